// What a sandbox offers of its protocol: its failures, its table, and the runs that need its rules.
import assert from "node:assert/strict";
import { axe, button, open, openTab, reach, simulated, state } from "../acts.mjs";
import { BASE } from "../server.mjs";

/** The protocol, the failure, and where and how the page then shows it. */
const FAILURES = [
  ["paxos", "Dueling proposers", ".told-note", /stuck.*no value is chosen/],
  ["paxos", "Two values chosen", ".inv.bad", /Agreement/],
  ["commit", "Blocked participant", ".properties", /Blocked: R1, R2/],
  ["ring", "Hot spot", ".inv.bad", /A owns 240 keys/],
  ["ring", "Mass move under modulo", ".stage", /77.0/],
  ["raft", "Stale read", ".inv.bad", /Linearizab/],
  ["register", "Stale read", ".inv.bad", /Linearizab/],
  ["lock", "Stale lock holder", ".inv.bad", /Stale write/],
  ["pbft", "Equivocating primary", ".what-happened", /One copy of S1 sends/],
  ["swim", "False suspicion", ".what-happened", /refutes/],
  ["disks", "Lost stripe", ".inv.bad", /Durability/],
];

async function sandbox(tab, protocol) {
  await tab.goto(`${BASE}#${protocol}.sandbox`);
  await simulated(tab);
}

const shows = (tab, selector, pattern) =>
  tab.until(
    `${pattern} in ${selector}`,
    ([selector, source]) => [...document.querySelectorAll(selector)].some((it) => new RegExp(source, "i").test(it.textContent)),
    [selector, pattern.source],
  );

export default [
  ...FAILURES.map(([protocol, failure, selector, pattern]) => ({
    name: `sandbox: two clicks in ${protocol} give "${failure}"`,
    tab: { calm: true },
    async run(tab) {
      await sandbox(tab, protocol);
      const { link } = await state(tab);
      await tab.click(".toolbar .failures");
      await tab.click(`.toolbar >> ${button(failure)}`);
      await reach(tab, "the changed run", (now) => now.link !== link);
      await simulated(tab);
      await tab.press("End");
      await shows(tab, selector, pattern);
    },
  })),
  {
    name: "sandbox: a rule that is off links to a run that violates a property without it",
    tab: { calm: true },
    async run(tab) {
      await sandbox(tab, "paxos");
      await openTab(tab, "Rules");
      assert.equal(await tab.count(".rule .matters"), 0);
      await tab.click(".rule label span");
      await tab.click(".rule .matters");
      await reach(tab, "a violation", (now) => now.violations.length > 0);
    },
  },
  {
    name: "header: every page has the menu that leads to the sandboxes",
    async run(tab) {
      for (const page of ["", "gallery", "history", "code", "raft"]) {
        await tab.goto(`${BASE}#${page}`);
        await tab.click(button("Protocols and tools"));
        await tab.find(".site-menu");
        if (!page) await axe(tab);
        await tab.click(".site-menu a[href='#paxos.sandbox']");
        await tab.find(".mechanism");
      }
    },
  },
  {
    name: "files: one that can't be read, as a dropped folder, is named in an error",
    async run(tab) {
      await open(tab);
      await tab.evaluate(() => {
        Blob.prototype.arrayBuffer = () => Promise.reject(new DOMException("", "NotFoundError"));
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([], "store"));
        document.querySelector("main").dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
      });
      await shows(tab, ".problem", /“store” can’t be read/);
    },
  },
];
