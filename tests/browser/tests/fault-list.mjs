// Changing one's mind with a real pointer and keyboard: the list of faults, and earlier runs.
import assert from "node:assert/strict";
import { act, axe, button, open, openTab, pauseAt, reach, simulated, state } from "../acts.mjs";

const THREE_FAULTS = "paxos?until=300&q=5-0-blue&f=8d0-3-1.20b0-4.90c2";
const LIST = ".menu.of-faults";

const hasFaults = (tab, pattern) => reach(tab, `the faults ${pattern}`, (now) => now.drawn && pattern.test(now.link));
const verbs = (tab) =>
  tab.evaluate(() => [...document.querySelectorAll("select[aria-label='Fault type']")].map((it) => it.value));

/** Clicks the middle of the first element that matches, whatever lies over it. */
async function clickOn(tab, selector, text = "") {
  const point = await tab.steady(selector, ([selector, text]) => {
    const box = [...document.querySelectorAll(selector)].find((it) => it.textContent.includes(text))?.getBoundingClientRect();
    return box && [box.left + box.width / 2, box.top + box.height / 2];
  }, [selector, text]);
  await tab.page.mouse.click(...point);
}

export default [
  ...[{}, { width: 360, height: 640 }].map((size) => ({
    name: `fault list: it deletes, moves and changes faults, at ${size.width ?? 1440} px`,
    tab: size,
    async run(tab) {
      await open(tab, THREE_FAULTS, "?t=30");
      if (size.width) await openTab(tab, "Break it");
      await tab.click(button("Faults (3)"));
      await tab.click(`${LIST} >> ${button("~Delete: cut")}`);
      await hasFaults(tab, /f=8d0-3-1\.90c2&/);
      await tab.page.selectOption(`${LIST} select`, "duplicate");
      await hasFaults(tab, /f=8m0-3-1\.90c2&/);
      await tab.page.fill(`${LIST} input`, "9");
      await tab.press("Enter");
      await hasFaults(tab, /f=9m0-3-1\.90c2&/);
      await axe(tab);
      await tab.press("Escape");
      await tab.until("the focus on its button", () => document.activeElement.id === "fault-list");
    },
  })),
  {
    name: "fault list: a row and the focus stay with their fault, a double click deletes one, and Escape cancels",
    async run(tab) {
      await open(tab, "paxos?until=300&q=5-0-blue&f=10c2.20c3.30c4.40c1", "?t=5");
      await tab.click(button("Faults (4)"));
      const time = (row) => tab.page.locator(`${LIST} .fault input`).nth(row);
      const hasTimes = (text) =>
        tab.until(text, (text) => [...document.querySelectorAll(".of-faults .fault input")].map((it) => it.value).join() === text, text);

      await time(0).fill("50");
      await tab.click(`${LIST} >> ${button("~Delete: crash A2")}`);
      await hasFaults(tab, /f=30c4\.40c1\.50c2&/);

      await time(1).fill("60");
      await tab.press("Enter");
      await hasTimes("40,50,60");
      await tab.until("the focus in the moved row", () => document.activeElement.value === "60");

      await time(2).fill("7");
      await tab.press("Escape");
      await hasTimes("40,50,60");
      await time(2).fill("99999999999");
      await tab.press("Enter");
      await tab.find(".problem");
      await hasTimes("40,50,60");
      await tab.press("Escape");

      await tab.page.locator(`${LIST} .fault > button`).first().dblclick();
      await hasFaults(tab, /f=50c2\.60c4&/);
    },
  },
  {
    name: "fault list: a crash before sending comes back after another verb or another node",
    async run(tab) {
      await open(tab, "commit.transfer");
      await pauseAt(tab, 40);
      await act(tab, "C1", "Crash");
      await tab.click(button("Faults (1)"));
      const choose = async (name, label) => {
        const { undo } = await state(tab);
        await tab.page.selectOption(`${LIST} .fault select[aria-label='${name}']`, { label });
        return (await reach(tab, label, (now, undo) => now.undo > undo && now.drawn && now.finished, undo)).hash;
      };
      const hash = await choose("Fault type", "crash before it sends");
      await choose("Fault type", "pause");
      assert.equal(await choose("Fault type", "crash before it sends"), hash);
      await choose("Node", "R1");
      assert.equal(await choose("Node", "C1"), hash);
    },
  },
  {
    name: "fault list: a click on a fault's words, its mark on the slider or its crack opens it",
    async run(tab) {
      // By then no message covers the crack.
      await open(tab, THREE_FAULTS.replace("90c2", "250c2"), "?t=290");
      for (const [selector, text, verb] of [
        [".sequence text", "A1 crashes", "crash"],
        [".sequence text", "(dropped)", "drop"],
        [".cluster .crack .zigzag", "", "cut"],
        [".scrubber .crack-mark path", "", "drop"],
      ]) {
        await clickOn(tab, selector, text);
        await tab.find(`${LIST} select`);
        assert.deepEqual(await verbs(tab), [verb], selector);
        await tab.click(`${LIST} >> ${button("Close")}`);
        await pauseAt(tab, 290);
      }
    },
  },
  {
    name: "drafts: a sandbox stays one after a reload, and Redo goes on",
    tab: { shared: false },
    async run(tab) {
      await open(tab, "raft.sandbox");
      await pauseAt(tab, 400);
      await act(tab, "S1", "Crash");
      await tab.click(button("~Undo"));
      await tab.page.reload();
      await tab.click(button("~Redo"));
      await reach(tab, "the crash", (now) => now.faults === 1 && now.undo === 1);
      assert.equal(await tab.text("h1"), "Sandbox");
    },
  },
  {
    name: "earlier runs: the notice opens the run that an edit after Undo has left, and so does the title after a reload",
    tab: { shared: false },
    async run(tab) {
      await open(tab, "paxos.peace", "?t=10");
      await act(tab, "A1", "Crash");
      await tab.click(button("~Undo"));
      await act(tab, "A2", "Crash");
      await tab.find(".kept-notice");
      await axe(tab);
      await tab.click(button("Open it"));
      await hasFaults(tab, /f=\d+u?c2&/);

      await tab.page.reload();
      await simulated(tab);
      await reach(tab, "the earlier run", (now) => now.branches === 1);
      await tab.click("#title-menu");
      await tab.click(".dropdown-list .draft");
      await hasFaults(tab, /f=\d+u?c3&/);
      assert.equal((await state(tab)).branches, 1);
    },
  },
];
