// An edit plays out until the run has settled or is stuck, and a sandbox never ends.
import assert from "node:assert/strict";
import { act, axe, button, fromMenu, open, reach, state } from "../acts.mjs";

const NEW_LEADER = /S[23] is elected for term 2/;
const NOTE = ".told-note :is(.answer, p:not(.answer p))";
const ended = (tab, wanted) => reach(tab, wanted, (now, wanted) => now.ending?.state === wanted, wanted);

async function toLastNote(tab) {
  await tab.evaluate(() => {
    window.splitbrain.pause();
    window.splitbrain.seek(window.splitbrain.getState().until);
  });
  await reach(tab, "the end", (now) => now.time === now.until && now.drawn);
  await tab.find(".told-note :is(.answer, .ended)");
  return tab.text(NOTE);
}

export default [
  {
    name: "endings: on a phone the answer has one row of buttons, and leaves the stage its height",
    tab: { width: 360, height: 640 },
    async run(tab) {
      const stageHeight = () => tab.evaluate(() => document.querySelector(".stage").offsetHeight);
      for (const link of ["commit?n=2&f=26c0", "ring?f=1000c1"]) {
        await open(tab, link, "?t=0");
        await reach(tab, "an ending", (now) => now.ending);
        const before = await stageHeight();
        await toLastNote(tab);
        assert.equal(await stageHeight(), before, link);
        const buttons = await tab.evaluate(() => document.querySelector(".told-note .acts").offsetHeight);
        assert.ok(buttons < 2 * 44, `${link}: the buttons take ${buttons} px`);
      }
    },
  },
  {
    name: "under Why?, a click turns the deciding rule off, and shows what it prevents",
    async run(tab) {
      await open(tab, "commit?n=2&until=3000&f=30x2.700h");
      await ended(tab, "settled");
      await tab.click(button("Why?"));
      await tab.click(`.reruns >> ${button("Turn off “No unilateral decisions”")}`);
      await reach(tab, "a violation", (now) => now.violations.length > 0);
    },
  },
  {
    name: "endings: a crash of the leader at note 6 leads to a new leader, and a restart ends a stall",
    async run(tab) {
      await open(tab, "raft.normal", "?ui=story");
      for (let note = 1; note <= 6; note++) {
        await tab.press("PageDown");
        await tab.until(`note ${note}`, (note) => document.querySelector(".told-note .nav")?.textContent.includes(`${note} of`), note);
      }
      assert.match(await tab.text(".told-note .nav"), /6 of/);
      const before = await state(tab);
      await act(tab, "S1", "Crash");
      const after = await ended(tab, "settled");
      assert.ok(!after.playing && after.until > before.until);
      assert.match(await tab.evaluate(() => location.hash), new RegExp(`until=${after.until / 1000}&`));
      assert.match(await toLastNote(tab), /S[23] is elected for term 2|which now leads/);
      await axe(tab);
      await act(tab, "S2", "Crash");
      assert.match((await ended(tab, "stuck")).ending.text, /no majority is reachable|With 1 of 3 up/);
      await toLastNote(tab);
      await act(tab, "S1", "Restart");
      await ended(tab, "settled");
      await toLastNote(tab);
      await fromMenu(tab, "Keep running");
      await reach(tab, "an endless run", (now) => now.endless && now.playing);
      for (let edit = 0; edit < 4; edit++) await tab.evaluate(() => window.splitbrain.undo());
      assert.equal((await state(tab)).until, before.until);
    },
  },
  {
    name: "endings: an embedded figure names the new leader and says what has become of the request",
    async run(tab) {
      await tab.goto("/elements.html");
      await tab.evaluate(async () => {
        const figure = document.getElementById("one");
        await figure.load("raft.normal");
        await figure.inject({ at_us: 115_244, crash: { node: "S1" } });
      });
      const { until } = await tab.until("an ending", async () => {
        const now = await document.getElementById("one").getState();
        return now.ending && now;
      });
      await tab.evaluate((until) => document.getElementById("one").seek(until), until);
      const note = await tab.until("the last note", () => {
        const page = document.getElementById("one").shadowRoot.querySelector("iframe").contentDocument;
        const parts = [...page.querySelectorAll(".figure .told text, .figure .try-next")];
        return parts.map((part) => part.textContent).join(" ").match(/.*succeeds[.;].*crashes\..*Keep running/)?.[0];
      });
      assert.match(note, NEW_LEADER);
    },
  },
];
