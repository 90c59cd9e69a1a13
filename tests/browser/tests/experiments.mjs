// The Experiments view: many runs as plots, in which every point opens its run.
import assert from "node:assert/strict";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { axe, button, noOverflow, open, reach, simulated, state } from "../acts.mjs";
import { native } from "../native.mjs";
import { BASE } from "../server.mjs";

const RAFT = "raft?n=3&q=none&until=800";
const ELECTIONS = `${RAFT}&runs=20&vary=spread-20-150&measure=leader`;
const GRID = `${RAFT}&runs=8&vary=spread-20-150.latency-3-22&measure=leader`;
const CHAOS = "raft?n=3&q=none&until=900&runs=6&vary=loss-0-50000&load=100-30&chaos=crash-600-100&measure=answered";
const AIMED = "raft?until=1500&f=400cL.700rT&runs=6&load=100&deadline=200&chaos=pause-500-50-L&measure=available";
const SCRIPT = "own?runs=10&vary=loss-0-200000&measure=messages";
const PLOT = "#first-plot [role=slider]";

const isDone = (now) => now.experiment?.running === false && now.drawn;
const finished = (tab) => reach(tab, "a finished experiment", isDone);

async function start(tab, payload, query = "") {
  await tab.goto(`${BASE}${query}#${payload}`);
  await tab.find(".experiment-page .plot");
}

async function run(tab, payload, query) {
  await start(tab, payload, query);
  const now = await finished(tab);
  // The page is drawn a moment after its state has changed.
  await tab.find(".open-run:enabled");
  return now;
}

/** Replaces the text of a field, and presses Enter. */
async function enter(tab, name, text) {
  await tab.click(`role=textbox|${name}`);
  await tab.press("Control+a");
  await tab.type(text);
  await tab.press("Enter");
}

function pick(tab, name, value) {
  return tab.until(name, ({ name, value }) => {
    const select = window.__find(`role=combobox|${name}`);
    if (select) select.value = value;
    return select?.dispatchEvent(new Event("change", { bubbles: true }));
  }, { name, value });
}

/** Presses a button, and returns the text that it saves. */
async function saved(tab, name) {
  await tab.evaluate(() => {
    delete window.kept;
    URL.createObjectURL = (blob) => ((window.kept = blob), "blob:");
    HTMLAnchorElement.prototype.click = () => {};
  });
  await tab.click(button(name));
  await tab.until("something saved", () => Boolean(window.kept));
  return tab.evaluate(() => window.kept.text());
}

async function nativeCsv(payload) {
  const folder = await mkdtemp(join(tmpdir(), "splitbrain-"));
  try {
    await native("sweep", payload, "--csv", join(folder, "runs.csv"));
    return await readFile(join(folder, "runs.csv"), "utf8");
  } finally {
    await rm(folder, { recursive: true });
  }
}

/** Makes the page believe in this many cores, and counts its workers and the batches that they get. */
function withCores(tab, cores) {
  return tab.page.addInitScript((cores) => {
    Object.defineProperty(navigator, "hardwareConcurrency", { value: cores });
    window.seen = { workers: 0, batches: 0 };
    window.Worker = class extends Worker {
      constructor(...args) {
        super(...args);
        window.seen.workers += 1;
      }
      postMessage(text) {
        window.seen.batches += text.startsWith('{"Run"') ? 1 : 0;
        super.postMessage(text);
      }
    };
  }, cores);
}

const selection = (tab) => tab.until("a selected run", (plot) => document.querySelector(plot)?.ariaValueText, PLOT);

/** Does something that selects another run, and returns that run's description. */
async function select(tab, act) {
  const before = await selection(tab);
  await act();
  return tab.until("another run", ({ plot, before }) => {
    const now = document.querySelector(plot).ariaValueText;
    return now !== before && now;
  }, { plot: PLOT, before });
}

const call = (tab, id, method) => tab.evaluate(({ id, method }) => document.getElementById(id)[method](), { id, method });

export default [
  {
    name: "experiments: the page saves the command line's CSV, to the byte",
    firefox: "always",
    async run(tab) {
      for (const payload of [ELECTIONS, CHAOS, AIMED, SCRIPT]) {
        await run(tab, payload);
        assert.equal(await saved(tab, "Save CSV"), await nativeCsv(payload), payload);
      }
    },
  },
  {
    name: "experiments: the form offers the leader's faults first, and a point has the leader's number",
    async run(tab) {
      await run(tab, "raft?until=3000&runs=6&measure=leader");
      const offers = await tab.evaluate(() => [...window.__find("role=combobox|Fault 1").options].map((it) => it.text));
      assert.deepEqual(offers.slice(1, 3), ["Crash the leader", "Isolate the leader"]);
      await pick(tab, "Fault 1", "crash-leader");
      await reach(tab, "a finished failover", (now) => isDone(now) && /f=600cL.*measure=failover/.test(now.link));
      await tab.click(".open-run:enabled");
      await simulated(tab);
      const { faults } = await tab.evaluate(() => window.splitbrain.getScenario());
      assert.match(faults[0].crash.node, /^S\d$/);
    },
  },
  {
    name: "experiments: the Measure menu shows the plotted measure when its offers change",
    async run(tab) {
      await run(tab, "raft?q=none&until=3000&runs=4&measure=leader");
      await pick(tab, "Fault 1", "crash-leader");
      await reach(tab, "a finished failover", (now) => isDone(now) && /measure=failover/.test(now.link));
      await tab.until("failover in the menu", () => window.__find("role=combobox|Measure").value === "failover");
    },
  },
  {
    name: "experiments: a fixed number is a row of the form",
    async run(tab) {
      await run(tab, ELECTIONS);
      await enter(tab, "Message loss (%)", "2.5");
      await reach(tab, "a lossy experiment", (now) => isDone(now) && now.link.includes("loss=25000"));
    },
  },
  {
    name: "experiments: one worker for each core but one, with the same results",
    tab: { shared: false },
    async run(tab) {
      await withCores(tab, 4);
      // A script is simulated in workers only.
      await run(tab, SCRIPT);
      const { workers, batches } = await tab.evaluate(() => window.seen);
      assert.equal(workers, 3);
      assert.ok(batches > 1, `${batches} batches`);
      assert.equal(await saved(tab, "Save CSV"), await nativeCsv(SCRIPT));
    },
  },
  {
    name: "experiments: where no worker may start, the page computes the same results",
    tab: { shared: false },
    async run(tab) {
      await tab.page.addInitScript(() => {
        window.Worker = function () {
          throw new DOMException("refused", "SecurityError");
        };
      });
      await run(tab, SCRIPT);
      assert.equal(await saved(tab, "Save CSV"), await nativeCsv(SCRIPT));
    },
  },
  {
    name: "experiments: a point opens its run, and Back returns to the finished plot",
    firefox: "slow",
    async run(tab) {
      const { link } = await run(tab, ELECTIONS);
      const selected = await select(tab, () => tab.click(`${PLOT} svg`, [0.5, 0.3]));
      await tab.click(button("Open this run"));
      await simulated(tab);
      const scenario = await tab.evaluate(() => window.splitbrain.getScenario());
      assert.match(selected, new RegExp(`seed ${scenario.seed ?? 1}:`));
      assert.equal(await tab.text(".way-back span"), selected);
      assert.doesNotMatch(await tab.evaluate(() => location.hash), /runs=/);
      // The state right after the event shows that nothing is computed again.
      const back = await tab.evaluate(() => new Promise((resolve) => {
        addEventListener("popstate", () => resolve(window.splitbrain.getState()), { once: true });
        history.back();
      }));
      assert.deepEqual([back.link, back.experiment], [link, { done: 40, total: 40, running: false }]);
      assert.equal(await selection(tab), selected);
    },
  },
  {
    name: "experiments: the keyboard selects a run, opens it and comes back",
    async run(tab) {
      await run(tab, ELECTIONS);
      await tab.evaluate((plot) => document.querySelector(plot).focus(), PLOT);
      for (const key of ["ArrowUp", "End", "ArrowLeft"]) await select(tab, () => tab.press(key));
      assert.match(await selection(tab), /^spread=20, .*rank 19 of 20$/);
      assert.match(await tab.text("[role=status].hidden"), /^40 of 40 runs\. .*median/);
      await tab.press("Enter");
      await simulated(tab);
      await tab.until("the focus at the way back", () => document.activeElement.id === "way-back");
      await tab.press("Tab");
      await tab.press("Enter");
      await finished(tab);
      await tab.until("the focus at the plot", () => document.activeElement.id === "first-plot");
      assert.match(await selection(tab), /rank 19 of 20$/);
    },
  },
  {
    name: "experiments: any scenario leads to one, whose form changes its link, which survives a reload",
    async run(tab) {
      await open(tab, "paxos.duel");
      await tab.click(".modes >> role=button|Experiments");
      await enter(tab, "Runs per setting", "5");
      await pick(tab, "First parameter", "loss");
      await enter(tab, "Values of loss (%)", "0, 2.5");
      const { link } = await reach(tab, "ten runs", (now) => now.experiment.total === 10 && !now.experiment.running);
      assert.match(link, /^paxos\.duel\?.*&runs=5&vary=loss-0-25000&/);
      assert.equal(await tab.evaluate(() => location.hash), `#${link}`);
      await tab.find(button("Run more"));
      const result = await tab.text(".finding");
      await tab.page.reload();
      await tab.find(button("Run more"));
      assert.equal(await tab.text(".finding"), result);
      await tab.click(".top >> role=button|Share");
      const shared = await tab.until("the link", () => document.querySelector(".share textarea")?.value);
      assert.equal(shared, `${tab.origin}${BASE}#${link}`);
    },
  },
  {
    name: "experiments: a limit is named at its field, or before a link opens",
    async run(tab) {
      const { link } = await run(tab, ELECTIONS);
      await enter(tab, "Runs per setting", "200,000");
      assert.match(await tab.text("fieldset[name=runs] [role=alert]"), /100,000/);
      assert.equal(await tab.count("[aria-invalid]"), 1);
      assert.equal((await state(tab)).link, link);
      await enter(tab, "Runs per setting", "3");
      await reach(tab, "fewer runs", (now) => now.experiment.total === 6);
      await tab.until("no error", () => !document.querySelector("[role=alert]"));
      await tab.goto(`${BASE}#${RAFT}&runs=200000`);
      assert.match(await tab.text(".problem .reason"), /100,000/);
    },
  },
  {
    name: "experiments: curves fill in live, Cancel stops them, and Continue goes on",
    async run(tab) {
      await start(tab, `${RAFT}&runs=100000&measure=messages`);
      await tab.find(".plot path.curve");
      await tab.click(button("Cancel"));
      const { experiment } = await finished(tab);
      assert.ok(experiment.done > 0 && experiment.done < experiment.total, JSON.stringify(experiment));
      assert.match(await tab.text(".finding"), /^Partial results/);
      await tab.click(button("Save CSV"));
      assert.match(await tab.text(".problem .reason"), /splitbrain sweep 'raft.*' --csv/);
      await tab.click(`.problem >> ${button("Close")}`);
      await tab.click(button("Continue"));
      await reach(tab, "more runs", (now, done) => now.experiment.done > done, experiment.done);
    },
  },
  {
    name: "experiments: a saved plot reopens its experiment",
    async run(tab) {
      const { link } = await run(tab, ELECTIONS);
      const svg = await saved(tab, "~Save SVG");
      await open(tab);
      await tab.evaluate((svg) => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([svg], "plot.svg"));
        document.dispatchEvent(new DragEvent("drop", { dataTransfer }));
      }, svg);
      assert.equal((await finished(tab)).link, link);
    },
  },
  {
    name: "experiments: the tuner reports the command line's winner, which can be used",
    async run(tab) {
      await run(tab, "raft?n=3&q=none&until=400&spread=10&runs=10&vary=spread-10-80&measure=leader");
      await pick(tab, "Goal", "least-p90-leader");
      const headline = await tab.text(".tuned h2");
      assert.equal(headline, "Best setting: spread=80");
      assert.ok((await native("sweep", (await state(tab)).link)).includes(headline));
      await axe(tab);
      await tab.click(button("Use this setting"));
      await reach(tab, "the winner alone", (now) => /spread=80/.test(now.link) && !/vary|goal/.test(now.link));
    },
  },
  ...[
    ["a desktop", { width: 1280, height: 720 }, "?theme=light&lang=en"],
    ["a small desktop", { width: 900, height: 700 }, "?theme=dark&lang=en"],
    ["a phone", { width: 360, height: 640 }, "?theme=dark&lang=zh"],
  ].map(([screen, size, query]) => ({
    name: `experiments: all three plots fit ${screen} and pass axe`,
    tab: size,
    async run(tab) {
      await run(tab, GRID, query);
      assert.equal(await tab.count(".plot"), 3);
      await noOverflow(tab, screen);
      await axe(tab);
    },
  })),
  {
    name: "experiments: a sandboxed figure opens a point in place, and another waits until it is seen",
    async run(tab) {
      await tab.goto("/experiments.html");
      const near = await tab.frame((url) => url.includes("vary="), "with the first experiment");
      const press = (name) => tab.until(name, (name) => {
        const found = window.__find(name);
        found?.click();
        return Boolean(found);
      }, button(name), near);
      await press("Open this run");
      await tab.until("the run", () => window.splitbrain.getState().finished, null, near);
      assert.equal((await call(tab, "near", "getState")).experiment, null);
      await press("Back to the plot");
      assert.deepEqual((await call(tab, "near", "getState")).experiment, { done: 40, total: 40, running: false });
      assert.equal((await call(tab, "far", "getState")).experiment.done, 0);
      await tab.point("#far");
      await tab.until("the second experiment", async () => (await document.getElementById("far").getState()).experiment.done === 20);
    },
  },
];
