// Histories of real systems: opened, judged key by key, looked at, and copied as a test.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { axe, button, noOverflow } from "../acts.mjs";
import { BASE } from "../server.mjs";

const example = (name) =>
  readFileSync(new URL(`../../../crates/extras/screens/src/imported_history/examples/${name}`, import.meta.url), "utf8");

/** Drops a file, or pastes the text where there is no name. */
export function hand(tab, text, name) {
  return tab.evaluate(
    ({ text, name }) => {
      const data = new DataTransfer();
      if (name === undefined) data.setData("text/plain", text);
      else data.items.add(new File([text], name));
      const [Kind, how, key] =
        name === undefined
          ? [ClipboardEvent, "paste", "clipboardData"]
          : [DragEvent, "drop", "dataTransfer"];
      const event = new Kind(how, { bubbles: true, cancelable: true });
      Object.defineProperty(event, key, { value: data });
      document.body.dispatchEvent(event);
    },
    { text, name },
  );
}

const shown = (tab, words) =>
  tab.until("a verdict", (words) => document.querySelector(".verdict-head h2")?.textContent.includes(words), words);

const text = (tab, selector) => tab.until(selector, (selector) => document.querySelector(selector)?.textContent, selector);

async function begin(tab, query = "") {
  await tab.goto(`${BASE}${query}#history`);
  await tab.until("the page of histories", () => !!document.querySelector(".history-import h1"));
}

/** So many operations on some keys, one after another by each of four clients; one read is stale. */
function long(operations) {
  const lines = [];
  const values = new Map();
  for (let at = 0; at < operations; at += 1) {
    const [process, key, time] = [at % 4, (at * 7) % 16, at * 1_000_000];
    const isWrite = at % 3 === 0;
    const found = values.get(key) ?? null;
    if (isWrite) values.set(key, (found ?? 0) + 1);
    const isStale = at >= operations / 2 && !isWrite && found > 1 && !lines.stale;
    if (isStale) lines.stale = true;
    const value = isWrite ? values.get(key) : isStale ? found - 1 : found;
    const f = isWrite ? "write" : "read";
    const line = (type, value, time) =>
      `{"process": ${process}, "type": "${type}", "f": "${f}", "value": [${key}, ${value}], "time": ${time}}`;
    lines.push(line("invoke", isWrite ? value : null, time), line("ok", value, time + 900_000));
  }
  return lines.join("\n");
}

export default [
  {
    name: "history: an example breaks where the network was cut, with its proof; keys lead on",
    async run(tab) {
      await begin(tab);
      await axe(tab);
      await tab.click(".examples li:first-child button");
      await shown(tab, "Not linearizable: 3 of 8 keys");
      await tab.until("weaker promises", () => document.querySelectorAll(".verdict-head .level").length === 4);
      assert.equal(await tab.count(".key-row"), 8);
      assert.equal(await tab.count(".key-row.broken"), 3);
      assert.match(await text(tab, ".of-key"), /^Key 6/);
      assert.equal(await tab.count(".proof-words li"), 2);
      assert.equal(await tab.count(".history-lanes .proof"), 2);
      assert.equal(await tab.count(".history-lanes .culprit"), 1);
      assert.match(await text(tab, ".history-details .card"), /process 4.*violation/);
      assert.match(await text(tab, ".history-lines .here"), /280.*:ok :read \[6 5\]/);
      await axe(tab);
      await tab.press("j");
      await tab.until("the next break", () => document.querySelector(".of-key")?.textContent.startsWith("Key 1"));
      await tab.press("ArrowUp");
      await tab.until("the key before", () => document.querySelector(".of-key")?.textContent.startsWith("Key 6"));
      await tab.click(".key-row.holds");
      await tab.until("a key that holds", () => !document.querySelector(".proof-words"));
    },
  },
  {
    name: "history: a client, a key or a value is found, and Enter shows an operation large",
    async run(tab) {
      await begin(tab);
      await tab.click(".examples li:first-child button");
      await shown(tab, "Not linearizable");
      await tab.click(".history-search input");
      await tab.type("4");
      await tab.press("Enter");
      await tab.find(".history-search >> role=button|~Client: 1 of");
      assert.match(await text(tab, ".history-details .card"), /process 4/);
      await tab.find(".history-search >> role=button|~Key: ");
      await tab.find(".history-search >> role=button|~Value: ");
      await tab.click(".history-search >> role=button|~Client: 1 of");
      await tab.find(".history-search >> role=button|~Client: 2 of");
      await tab.evaluate(() => document.activeElement.blur());
      const width = () => document.querySelector(".history-lanes .picked rect.body")?.width.baseVal.value ?? 0;
      const before = await tab.evaluate(width);
      await tab.press("Enter");
      await tab.until("a large bar", (before) => {
        const bar = document.querySelector(".history-lanes .picked rect.body");
        return Boolean(bar) && bar.width.baseVal.value > Math.max(before, 200);
      }, before);
    },
  },
  {
    name: "history: a transaction has a part on its bar for each of its reads and writes",
    async run(tab) {
      await begin(tab);
      await hand(tab, [
        "{:process 0, :type :invoke, :f :txn, :value [[:r x nil] [:append y 3]]}",
        "{:process 0, :type :ok, :f :txn, :value [[:r x [1 2]] [:append y 3]]}",
      ].join("\n"));
      await tab.until("its parts", () => document.querySelectorAll(".history-lanes .operation").length === 2);
      const parts = await tab.evaluate(() => [...document.querySelectorAll(".history-lanes .operation text")].map((t) => t.textContent));
      assert.deepEqual(parts, ["x→[1 2]", "y+3"]);
    },
  },
  {
    name: "history: a dropped log of Jepsen is judged, and what is no history is said with its place",
    async run(tab) {
      await tab.goto(`${BASE}#paxos.peace`);
      await tab.until("a run", () => window.splitbrain?.getState()?.finished);
      await hand(tab, example("raft.log"), "raft.log");
      await shown(tab, "Not linearizable");
      assert.match(await text(tab, ".proof-words"), /process 0 received 3 \(line 69\), but the value could only have been 2 or 1/);
      // The write of 3, the operation that replaced it, and the read.
      assert.match(await text(tab, ".history-details"), /Evidence: 3 operations/);
      assert.equal(await tab.evaluate(() => location.hash), "#history");
      await hand(tab, '{:process 0, :type :invoke, :f :read}\n{:process 0, :type :okay, :f :read}', "bad.edn");
      assert.match(await text(tab, ".history-failed"), /bad\.edn.*line 2, column 1: an event needs a :type/);
      // What is pasted has no name. Missing answers are no mistake, but they prove nothing.
      await hand(tab, "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 1, :type :invoke, :f :read}");
      await shown(tab, "Linearizable: unknown");
      assert.match(await text(tab, ".verdict-head"), /0 ok, 0 failed, 2 unknown/);
    },
  },
  {
    name: "history: the files of clients are merged, and an option overrides what is assumed",
    async run(tab) {
      await begin(tab);
      const file = (f, value, time) =>
        ["invoke", "ok"].map((type, at) => JSON.stringify({ process: time, type, f, value, time: time + at })).join("\n");
      await tab.evaluate((files) => {
        const data = new DataTransfer();
        for (const [name, text] of files) data.items.add(new File([text], name));
        const event = new DragEvent("drop", { bubbles: true, cancelable: true });
        Object.defineProperty(event, "dataTransfer", { value: data });
        document.body.dispatchEvent(event);
      }, [["a.jsonl", file("write", 1, 30)], ["b.jsonl", file("read", 0, 10)]]);
      await shown(tab, "Not linearizable");
      assert.match(await text(tab, ".history-details .card"), /line 2 of b\.jsonl/);
      assert.match(await text(tab, ".history-assumed"), /Order\s*by time/);
      assert.match(await text(tab, ".history-hint"), /set “Initial value” to 0/);
      await tab.click(".history-options input[name=initial]");
      await tab.type("0");
      await tab.press("Enter");
      await shown(tab, "The history is linearizable");
    },
  },
  {
    name: "history: 10,000 operations are opened, and the frame moves through them",
    firefox: "always",
    async run(tab) {
      await begin(tab);
      await hand(tab, long(10_000), "long.jsonl");
      await shown(tab, "Not linearizable: 1 of 16 keys");
      // The weaker promises are judged in a worker meanwhile.
      const levels = () => document.querySelectorAll(".verdict-head .level").length === 4;
      await tab.until("weaker promises", levels);
      const width = () => tab.evaluate(() => document.querySelector(".overview .frame").width.baseVal.value);
      const near = await width();
      await tab.click(button("Whole history"));
      const isWider = (near) => document.querySelector(".overview .frame").width.baseVal.value > 20 * near;
      await tab.until("a frame around all of it", isWider, near);
      // Its right edge is pulled to the left.
      const edge = ".overview .edge:last-child";
      const whole = await width();
      await tab.drag(edge, [0.5, 0.5], [-40, 0.5]);
      await tab.until("a narrower frame", (whole) => document.querySelector(".overview .frame").width.baseVal.value < whole - 100, whole);
    },
  },
  {
    name: "history: a check that takes long can be canceled",
    async run(tab) {
      // Concurrent swaps along all edges of a graph, and two into a value that none of them leaves.
      const swaps = Array.from({ length: 56 }, (_, at) => [Math.floor(at / 7), (Math.floor(at / 7) + 1 + (at % 7)) % 8]);
      swaps.push([0, 9], [1, 9]);
      const events = (type) => swaps.map((swap, at) => `${at + 1} :${type} :cas [${swap.join(" ")}]`);
      await begin(tab);
      await hand(tab, ["0 :invoke :write 0", "0 :ok :write 0", ...events("invoke"), ...events("ok")].join("\n"), "hard.log");
      await tab.until("progress", () => document.querySelector(".history-wait button") && document.querySelector(".history-wait progress").value > 0);
      await tab.click(button("Cancel"));
      assert.match(await text(tab, ".of-key"), /the check was canceled/);
      await hand(tab, example("raft.log"), "raft.log");
      await shown(tab, "Not linearizable");
    },
  },
  {
    name: "history: on a phone and in Chinese it fits as well",
    tab: { width: 360, height: 640, dark: true },
    async run(tab) {
      await begin(tab, "?lang=zh");
      await noOverflow(tab, "the page without a history");
      await tab.click(".examples li:first-child button");
      await shown(tab, "不满足线性一致");
      await tab.until("weaker promises", () => document.querySelectorAll(".verdict-head .level").length === 4);
      await noOverflow(tab, "a judged history");
      await axe(tab);
    },
  },
];
