// On a phone one sees what one has asked for, and buttons stay where they are.
import assert from "node:assert/strict";
import { BASE } from "../server.mjs";
import { button, open, reach, simulated } from "../acts.mjs";

const PHONE = { width: 360, height: 640 };
const scrolled = () => document.scrollingElement.scrollTop;

export default [
  {
    name: "phone: at the end of a story the next one is in view",
    tab: PHONE,
    async run(tab) {
      await open(tab, "backup.github", "?ui=story&lang=zh");
      await tab.find(".told-note .nav");
      await tab.press("End");
      await tab.until("the link above the transport", () => {
        const box = (part) => document.querySelector(part)?.getBoundingClientRect();
        return box(".ended a")?.bottom <= box("footer.transport").top;
      });
    },
  },
  {
    name: "phone: a story opens at its picture, and an experiment plays in view",
    tab: PHONE,
    async run(tab) {
      await tab.goto(BASE);
      await tab.find(".door");
      await tab.click('.door[href="#register.first"]');
      await simulated(tab);
      await tab.until("the top", () => document.scrollingElement.scrollTop === 0 && Boolean(document.querySelector(".told-note")));
      await tab.click(".experiment button");
      await reach(tab, "plays", (now) => now.playing);
      await tab.until("the picture", () => document.scrollingElement.scrollTop === 0);
      assert.equal(await tab.evaluate(scrolled), 0);
    },
  },
  {
    name: "phone: the button to go on stays in its place while messages fly",
    tab: PHONE,
    async run(tab) {
      await open(tab, "register.first", "?ui=story");
      const place = () => Math.round(document.querySelector(".told-note .next").getBoundingClientRect().top);
      const before = await tab.steady("the button", place);
      await tab.press(" ");
      const places = new Set();
      for (let note = 0; note < 3; note += 1) {
        await tab.until("a note", () => Boolean(document.querySelector(".reading-time")));
        places.add(await tab.evaluate(place));
        await tab.press(" ");
        await tab.until("messages in flight", () => document.querySelectorAll(".cluster g.message").length > 0);
        places.add(await tab.evaluate(place));
      }
      assert.deepEqual([...places], [before]);
    },
  },
  {
    name: "the arrow beside a story's title leads to its place in the gallery",
    async run(tab) {
      await open(tab, "raft.first", "?ui=story");
      await tab.click(".crumb .pick");
      await tab.until("the story", () => document.activeElement?.id === "story-raft.first");
      const top = await tab.evaluate(() => document.activeElement.getBoundingClientRect().top);
      assert.ok(top > 0 && top < 900, `${top}`);
      await tab.click(button("Splitbrain").replace("button", "link"));
      await tab.find(".door");
    },
  },
];
