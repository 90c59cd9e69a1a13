// The explorer in the page: what it finds is played, where it works does not matter, and it stops
// when it is told to.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { PROGRAM } from "../../../tools/lib/target-dir.mjs";
import { axe, button, noOverflow, open, openTab, reach, state } from "../acts.mjs";
import { PATIENCE_MS, pause } from "../tab.mjs";

/** The folder with a table of broken rules, `searches.txt`, for each protocol. */
const PROTOCOLS = fileURLToPath(new URL("../../../crates/protocols/src/", import.meta.url));

const DIALOG = "dialog[open]";
const SEARCH = `${DIALOG} >> role=button|~Model-check`;
const WITHIN = `${DIALOG} >> role=button|Check within these bounds`;
const OPEN = `${DIALOG} >> role=button|Open counterexample`;
const BROKEN = "paxos?one=break&q=2-0-blue.3-0-green";

async function dialog(tab, payload, query = "") {
  await open(tab, payload, query);
  await openTab(tab, "Checks");
  await tab.click(".properties >> role=button|~Model-check");
  await tab.find(SEARCH);
}

/** Opens what a person may say about the search. */
async function bounds(tab) {
  await tab.click(`${DIALOG} >> role=button|Bounds and limits`);
  await tab.find(WITHIN);
}

function fill(tab, name, value) {
  return tab.evaluate(
    ({ name, value }) => {
      const field = document.querySelector(`dialog[open] [name=${name}]`);
      field.value = value;
    },
    { name, value },
  );
}

/** What the card says once `test`, a function of it, holds. */
async function card(tab, what, test = (text) => text) {
  const since = Date.now();
  for (;;) {
    const text = await tab.evaluate(() => document.querySelector("dialog[open] .result")?.innerText);
    if (text && test(text)) return text;
    if (Date.now() > since + PATIENCE_MS) throw new Error(`${what}: ${text}${tab.complained()}`);
    await pause(since);
  }
}

/** What the native program prints, by its arguments: asked once for both browsers. */
const printed = new Map();

function native(...args) {
  const key = args.join(" ");
  if (!printed.has(key)) {
    const run = promisify(execFile)(PROGRAM, args, { maxBuffer: 2 ** 26 });
    printed.set(key, run.then(({ stdout }) => stdout.trimEnd()));
  }
  return printed.get(key);
}

/** The quick lines of the tables of broken rules: arguments for `explore`, and what is to break. */
function quickHunts() {
  const tables = readdirSync(PROTOCOLS, { recursive: true }).filter((path) => path.endsWith("searches.txt")).sort();
  const lines = tables.flatMap((path) => readFileSync(PROTOCOLS + path, "utf8").split("\n"));
  const columns = lines.filter((line) => line && !line.startsWith("#")).map((line) => line.split(" "));
  return columns.filter((line) => line[5] === "quick").map(([payload, budget, from, steps, , , , ...property]) => ({
    args: [payload, "--budget", budget === "-" ? "" : budget, ...(from === "-" ? [] : ["--from", from])],
    violated: `violated ${property.join(" ")} in ${steps} steps`,
  }));
}

/** As the page sees it when its tab goes to the back: no frames, and it is told. */
function hide(tab, hidden) {
  return tab.evaluate((hidden) => {
    Object.defineProperty(document, "hidden", { configurable: true, get: () => hidden });
    const state = hidden ? "hidden" : "visible";
    Object.defineProperty(document, "visibilityState", { configurable: true, get: () => state });
    document.dispatchEvent(new Event("visibilitychange"));
  }, hidden);
}

/** A search that the page is hidden in the middle of goes on, ends, and says how, seen or not. */
async function searchHidden(tab) {
  await dialog(tab, "paxos?adopt=ignore&q=2-0-blue.3-1-green");
  await tab.click(SEARCH);
  await tab.until("a search at work", () => /Checking/.test(document.querySelector("dialog[open] .result")?.innerText));
  await hide(tab, true);
  assert.match(await card(tab, "a violation", (text) => text.includes("Open counterexample")), /Violated in 22 steps/);
  await hide(tab, false);
  await tab.click(OPEN);
  await reach(tab, "the run", (now) => now.finished && now.violations.length > 0);
}

const over = (text) => !text.includes("Checking") && !text.includes("Shrinking");

export default [
  {
    name: "explore: a shortest violation is found, opened at what it breaks, linked, and undone",
    firefox: "always",
    async run(tab) {
      await dialog(tab, BROKEN);
      await tab.click(SEARCH);
      assert.match(await card(tab, "a violation", (text) => text.includes("Open counterexample")), /Violated in \d+ steps/);
      // As the native program says it.
      assert.match(await tab.text(`${DIALOG} .result`), /A1, A2 and A3 are interchangeable.*no longer have an effect/);
      await tab.click(OPEN);
      const found = await reach(tab, "the run", (now) => now.finished && now.violations.length > 0);
      assert.equal(found.time, Math.min(...found.violations.map(({ at }) => at)), JSON.stringify(found));
      assert.equal(found.undo, 1);
      const { hash, error } = await tab.evaluate((link) => window.splitbrain.run(link), found.link);
      assert.equal(error, null);
      assert.equal(hash, found.hash);
      await open(tab, found.link);
      assert.deepEqual((await state(tab)).violations, found.violations);
    },
  },
  {
    name: "explore: one button finds what takes faults, and what it found is at the top",
    async run(tab) {
      await dialog(tab, "commit?alone=abort&q=5-0-t1a2b30");
      assert.match(await tab.evaluate(() => document.querySelector(".broken-rules").innerText), /No unilateral decisions/);
      assert.equal(await tab.evaluate(() => document.querySelectorAll("dialog[open] .body .primary").length), 1);
      await tab.click(SEARCH);
      await card(tab, "a violation", (text) => text.includes("Violated in 11 steps"));
      const seen = await tab.evaluate(() => {
        const dialog = document.querySelector("dialog[open]");
        const found = window.__find("dialog[open] >> role=button|Open counterexample").getBoundingClientRect();
        return dialog.scrollTop === 0 && found.bottom < dialog.getBoundingClientRect().bottom;
      });
      assert.ok(seen, "the way to the run is seen without scrolling");
    },
  },
  {
    name: "explore: nothing found is said with its bounds, and one more is a click",
    async run(tab) {
      await dialog(tab, "commit?alone=abort&q=5-0-t1a2b30");
      await bounds(tab);
      await tab.click(WITHIN);
      await card(tab, "all gone through", (text) => /^Holds with no faults, for 1 request.*a rule is off/.test(text));
      await axe(tab);
      await tab.click(`${DIALOG} >> role=button|timeout`);
      await card(tab, "a violation", (text) => text.includes("Violated in 11 steps"));
      await axe(tab);
      await noOverflow(tab, "the dialog");
    },
  },
  {
    name: "explore: a rule that the run's requests can't show offers the search that does",
    async run(tab) {
      await dialog(tab, "paxos?one=break");
      await bounds(tab);
      await tab.click(WITHIN);
      await card(tab, "no tick", (text) => text.includes("“One value per ballot” is off"));
      await tab.click(`${DIALOG} >> role=button|Search a scenario that needs this rule`);
      await card(tab, "a violation", (text) => text.includes("for 2 requests") && text.includes("Open counterexample"));
      await tab.click(OPEN);
      await reach(tab, "the run", (now) => now.finished && now.violations.length > 0);
    },
  },
  {
    name: "explore: limits end a search, and each says so",
    async run(tab) {
      await dialog(tab, "paxos?q=2-0-blue.3-1-green");
      await bounds(tab);
      await fill(tab, "crash", 1);
      for (const [name, value, usual, word] of [
        ["states", 2000, 1000000, "state limit"],
        ["megabytes", 1, 512, "memory limit"],
        ["seconds", 1, 60, "time limit"],
      ]) {
        await fill(tab, name, value);
        await tab.click(WITHIN);
        const text = await card(tab, word, over);
        assert.ok(text.includes(word), text);
        await fill(tab, name, usual);
      }
    },
  },
  {
    name: "explore: a search is paused, goes on, is stopped; the page stays awake",
    async run(tab) {
      await dialog(tab, "paxos?q=2-0-blue.3-1-green");
      await bounds(tab);
      await fill(tab, "crash", 2);
      await tab.click(WITHIN);
      await tab.click(`${DIALOG} >> role=button|Statistics`);
      const states = (text) => Number(text.match(/states\s+([\d\u202f]+)/)?.[1].replaceAll("\u202f", "") ?? 0);
      const first = states(await card(tab, "states", (text) => /states\s+[1-9]/.test(text)));
      await tab.click(`${DIALOG} >> role=button|Pause`);
      await card(tab, "paused", (text) => text.includes("Paused"));
      // The worker ends its slice first, and may report it.
      await Promise.all(tab.page.workers().map((worker) => worker.evaluate(() => new Promise((next) => setTimeout(next)))));
      await tab.steady("the last report", () => window.__frames(5).then(() => document.querySelector("dialog[open] .result").innerText));
      const paused = states(await card(tab, "a card"));
      await tab.frames(25);
      assert.equal(states(await card(tab, "a card")), paused);
      assert.ok(paused >= first);
      await tab.click(`${DIALOG} >> role=button|Resume`);
      await tab.until(
        "more states",
        (paused) => {
          const text = document.querySelector("dialog[open] .result").innerText;
          return Number(text.match(/states\s+([\d\u202f]+)/)[1].replaceAll("\u202f", "")) > paused;
        },
        paused,
      );
      await tab.click(`${DIALOG} >> role=button|Stop`);
      await tab.find(SEARCH);
      assert.equal(await tab.count("dialog[open] .result"), 0);
    },
  },
  {
    name: "explore: where there are processors for it, the next round begins early and finds the same",
    async run(tab) {
      const found = [];
      for (const processors of [1, 4]) {
        await dialog(tab, "commit?alone=abort&q=5-0-t1a2b30");
        await tab.evaluate((count) => {
          Object.defineProperty(navigator, "hardwareConcurrency", { get: () => count });
          const { Worker } = window;
          window.most = 0;
          let running = 0;
          window.Worker = class extends Worker {
            constructor(...how) {
              super(...how);
              running += 1;
              window.most = Math.max(window.most, running);
            }
            terminate() {
              running -= 1;
              super.terminate();
            }
          };
        }, processors);
        await tab.click(SEARCH);
        found.push(await card(tab, "a violation", (text) => text.includes("Open counterexample")));
        assert.equal(await tab.evaluate(() => window.most), processors === 1 ? 1 : 2);
      }
      assert.equal(found[0], found[1]);
    },
  },
  {
    name: "explore: where no worker starts, the page itself does the same",
    firefox: "always",
    async run(tab, { server }) {
      server.refused.push("worker.js");
      await dialog(tab, BROKEN);
      await tab.click(SEARCH);
      await card(tab, "a violation", (text) => text.includes("Open counterexample"));
      await searchHidden(tab);
      server.refused.length = 0;
      tab.complaints = tab.complaints.filter((complaint) => !/503|worker/i.test(complaint));
    },
  },
  {
    name: "explore: a page hidden in the middle of a search finds what it would have found",
    run: searchHidden,
  },
  {
    name: "explore: the counterexample of every quick rule in the table breaks the same in the page",
    async run(tab) {
      await open(tab);
      for (const { args, violated } of quickHunts()) {
        const found = await native("explore", ...args, "--first", "--threads", "1");
        assert.ok(found.split("\n").includes(violated), `${args[0]}: ${found.slice(-200)}`);
        const link = found.match(/^link (.*)$/m)[1];
        const { hash, error, timeline } = await tab.evaluate((link) => window.splitbrain.run(link), link);
        assert.equal(error ?? null, null, link);
        assert.equal(timeline.trimEnd(), await native("run", link), link);
        assert.ok(timeline.includes(" ✗ ") && timeline.trimEnd().endsWith(hash), link);
      }
    },
  },
  {
    name: "explore: from the playhead on, what the run has done is part of what is found",
    async run(tab) {
      await dialog(tab, "commit.dare", "?t=20");
      await bounds(tab);
      await tab.click(`${DIALOG} input[value=here]`);
      await fill(tab, "timer", 1);
      await tab.click(WITHIN);
      const text = await card(tab, "a violation", (text) => text.includes("Open counterexample"));
      assert.ok(Number(text.match(/Violated in (\d+) steps/)[1]) < 11, text);
    },
  },
  {
    name: "explore: when it became inevitable is drawn under the scrubber",
    async run(tab) {
      await dialog(tab, "paxos.forget");
      await tab.click(`${DIALOG} >> role=button|When did it become inevitable?`);
      await tab.until("a sentence", () => /From .* ms on, all 40.*The model checker confirms it/.test(document.querySelector(".futures").innerText));
      await tab.press("Escape");
      assert.ok((await tab.count(".scrubber .chances title")) > 10);
    },
  },
  {
    name: "explore: a challenge is judged, and the explorer knows an answer",
    async run(tab) {
      await open(tab, "threephase.dare");
      const said = () => tab.evaluate(() => document.querySelector(".challenge .verdict").innerText);
      assert.match(await said(), /Not violated yet/);
      await tab.click(button("Show solution"));
      await card(tab, "an answer", (text) => text.includes("Open counterexample"));
      await tab.click(OPEN);
      await reach(tab, "the answer", (now) => now.finished && now.violations.length > 0);
      await tab.until("judged", () => document.querySelector(".challenge .verdict").innerText.includes("Solution"));
      // To see the answer is not to find it.
      assert.match(await said(), /Solution shown: /);
      await open(tab, "commit.dare?f=40c1");
      assert.match(await said(), /more faults than the challenge allows/);
    },
  },
];
