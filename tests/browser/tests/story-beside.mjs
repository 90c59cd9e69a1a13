// What stands beside a story: the challenge, and the ways into the workbench.
import assert from "node:assert/strict";
import { button, node, open, reach, simulated, state } from "../acts.mjs";

const STORY = "?ui=story";

/** Whether the element with this id is within the visible part of its column. */
const isInView = (id) => {
  const title = document.getElementById(id)?.getBoundingClientRect();
  const column = document.getElementById(id)?.closest("aside")?.getBoundingClientRect();
  return Boolean(title && title.top >= column.top && title.top < column.bottom - 20);
};

export default [
  {
    name: "beside a story: a switched rule says what holds now, and the experiment and the promise stay",
    async run(tab) {
      await open(tab, "paxos.first?q2=all", STORY);
      await tab.find(".put-aside");
      assert.doesNotMatch(await tab.text(".law"), /majority/);
      assert.equal(await tab.count(".beside-note .experiment button"), 1);
      assert.equal(await tab.count(".beside-note .inv"), 1);
    },
  },
  {
    name: "story: on a tablet the button over the picture covers no node",
    tab: { width: 768, height: 1024 },
    async run(tab) {
      await open(tab, "raft.first", STORY);
      await tab.find(".logs");
      await tab.until("nodes below the button", () => {
        const { bottom } = document.querySelector(".pictures > .corner").getBoundingClientRect();
        const nodes = [...document.querySelectorAll(".cluster circle.body")];
        return nodes.length > 0 && nodes.every((body) => body.getBoundingClientRect().top >= bottom);
      });
    },
  },
  {
    name: "story: Space goes on after a node was clicked, and presses one that was reached by keyboard",
    async run(tab) {
      await open(tab, "paxos.crash", STORY);
      await tab.click(node("A2"));
      await tab.find(".menu");
      await tab.press("Escape");
      await tab.until("no menu", () => !document.querySelector(".menu"));
      await tab.press(" ");
      await reach(tab, "playing", (now) => now.playing);
      assert.equal(await tab.count(".menu"), 0);
      await tab.press("k");
      await tab.evaluate(() => document.querySelector(".beside-note button").focus());
      const onNode = () => Boolean(document.activeElement.closest(".stage g[role=button]"));
      for (let presses = 0; !(await tab.evaluate(onNode)); presses += 1) {
        assert.ok(presses < 150, "no node is ever focused");
        await tab.press("Shift+Tab");
      }
      await tab.press(" ");
      await tab.find(".menu");
    },
  },
  {
    name: "story: a changed run is told again after a reload, and its author's introduction is not",
    async run(tab) {
      await open(tab, "paxos.first", STORY);
      await tab.click(button("Break something"));
      await tab.click(".palette >> role=button|Crash");
      await tab.click(node("A2"));
      await tab.until("another run", () => Boolean(document.querySelector(".crumb .alarm")));
      await simulated(tab);
      assert.doesNotMatch(await tab.text(".told-note"), /Nothing fails/);
      const { link } = await state(tab);
      await tab.page.reload();
      await simulated(tab);
      assert.equal((await state(tab)).link, link);
      assert.equal(await tab.count(".telling"), 1);
      // Who has crashed a node is not asked what would happen if one crashed.
      await tab.press("End");
      await tab.find(".ended");
      assert.equal(await tab.count(".ended .dare-it"), 0);
    },
  },
  {
    name: "beside a story: each row opens the workbench at its panel",
    async run(tab) {
      for (const [row, title] of [
        ["All nodes", "state-title"],
        ["All rules", "rules-title"],
        ["Faults and requests", "faults-title"],
      ]) {
        await open(tab, "paxos.crash", STORY);
        await tab.click(`role=button|~${row}`);
        await tab.until(row, isInView, title);
      }
    },
  },
  {
    name: "beside a story: a challenge says what to break, and has its tools ready",
    async run(tab) {
      await open(tab, "paxos.dare", STORY);
      await tab.find(".palette");
      assert.match(await tab.text(".beside-note .challenge"), /Not broken yet/);
    },
  },
];
