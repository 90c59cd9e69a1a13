// Time: play, pause, step, rewind, seek, and no work at rest.
import assert from "node:assert/strict";
import { button, open, openTab, PAUSE, reach, simulated, state } from "../acts.mjs";
import { BASE } from "../server.mjs";

const REST_FRAMES = 45;
/** Accepting needs everybody and one is down: it never ends. Some 300,000 events. */
const LONG = "paxos?p=2&n=5&q2=all&until=5000000&q=0-0-blue.0-1-green&f=1c6";

/** The words of the page that tell the state. */
const told = (tab) =>
  tab.evaluate(() =>
    [".inspector", ".properties"].map((s) => document.querySelector(s)?.textContent),
  );

/** What the page did while the browser drew some frames: frames asked for, changes of the document. */
async function work(tab) {
  return tab.evaluate(async (frames) => {
    // The last frames of what went before.
    await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
    const before = { ...window.__work };
    await window.__frames(frames);
    return {
      frames: window.__work.frames - before.frames,
      changes: window.__work.changes - before.changes,
    };
  }, REST_FRAMES);
}

export const sharesPage = true;

export default [
  {
    name: "play: `drawn` is false until the document shows a change",
    ownPage: true,
    async run(tab) {
      await open(tab, "paxos?f=100c0");
      await tab.evaluate(() => window.splitbrain.seek(0));
      await reach(tab, "the start", (now) => now.time === 0 && now.drawn);
      const looks = await tab.evaluate(async () => {
        // Yew yields to the browser once it has worked for 16 ms, as it soon has on a busy machine.
        const now = Date.now;
        let ahead = 0;
        Date.now = () => now() + (ahead += 20);
        window.splitbrain.seek(150_000);
        const looks = [];
        do {
          looks.push([window.splitbrain.getState().drawn, Boolean(document.querySelector(".node.crashed"))]);
          await new Promise((resume) => setTimeout(resume));
        } while (!looks.at(-1)[0]);
        Date.now = now;
        return looks;
      });
      assert.deepEqual([looks[0], looks.at(-1)], [[false, false], [true, true]]);
    },
  },
  {
    name: "play moves the playhead, pause stops it, and a paused page does no work",
    ownPage: true,
    firefox: "slow",
    async run(tab) {
      await open(tab);
      assert.deepEqual(await work(tab), { frames: 0, changes: 0 });
      await tab.click(button("Play"));
      await reach(tab, "playing", (now) => now.playing && now.time > 3_000);
      await tab.click(PAUSE);
      const { time, applied } = await reach(tab, "paused", (now) => !now.playing);
      assert.deepEqual(await work(tab), { frames: 0, changes: 0 });
      const later = await state(tab);
      assert.deepEqual([later.time, later.applied], [time, applied]);
    },
  },
  {
    name: "a run plays to its end and stops",
    async run(tab) {
      await open(tab, "paxos.crash", "?speed=50");
      await tab.click(button("Play"));
      const now = await reach(tab, "the end", (now) => !now.playing && now.applied === now.events);
      assert.equal(now.time, now.until);
      assert.equal((await work(tab)).frames, 0);
    },
  },
  {
    name: "steps go on and back by one event, and by note",
    async run(tab) {
      await open(tab);
      const { applied } = await state(tab);
      for (const by of [1, 2, 3]) {
        await tab.click(button("Next event"));
        await reach(tab, "a step", (now, expected) => now.applied === expected, applied + by);
      }
      await tab.click(button("Previous event"));
      const back = await reach(tab, "a step back", (now, to) => now.applied === to, applied + 2);
      await tab.press("PageDown");
      const { time } = await reach(tab, "a note", (now, was) => now.time > was, back.time);
      await tab.press("PageDown");
      await reach(tab, "another note", (now, time) => now.time > time, time);
      await tab.press("PageUp");
      await reach(tab, "the note before", (now, time) => now.time === time, time);
      await tab.click(button("Go to start"));
      await reach(tab, "the start", (now) => now.time === 0);
    },
  },
  {
    name: "rewinding shows what was shown",
    async run(tab) {
      await open(tab);
      await openTab(tab, "State");
      const go = (applied) =>
        tab.evaluate((by) => window.splitbrain.step(by - window.splitbrain.getState().applied), applied);
      const at = async (applied) => {
        await go(applied);
        await reach(tab, "the step", (now, applied) => now.applied === applied, applied);
        return told(tab);
      };
      const { events } = await state(tab);
      const early = await at(9);
      const late = await at(events);
      assert.notDeepEqual(early, late);
      assert.deepEqual(await at(9), early);
      assert.deepEqual(await at(events), late);
    },
  },
  {
    name: "a long run can be sought while it is still simulated",
    ownPage: true,
    firefox: "slow",
    async run(tab) {
      // Not `open`, which waits for the end of the simulation.
      await tab.goto(`${BASE}?ui=full#${LONG}`);
      await tab.until("the first events", () => window.splitbrain?.getState()?.events > 1_000);
      // One task seeks and reads, so that the simulation can't go on in between.
      const seek = (share) =>
        tab.evaluate((share) => {
          const target = Math.round(window.splitbrain.getState().simulated * share);
          window.splitbrain.seek(target);
          return { ...window.splitbrain.getState(), target };
        }, share);
      const early = await seek(0.5);
      assert.ok(early.simulated < early.until, "the simulation is under way");
      assert.equal(early.time, early.target);

      await simulated(tab);
      const { events, time } = await state(tab);
      assert.ok(events > 200_000, `${events} events`);
      assert.equal(time, early.target, "the playhead stays where it was put");
      for (const share of [0.9, 0.1, 0.618, 0.236, 0.99, 0.5, 0.05]) {
        const { time, target } = await seek(share);
        assert.equal(time, target);
      }
    },
  },
];
