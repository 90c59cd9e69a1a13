// What browsers have stored in the format of released pages (commits 7313a8df, 3761911c, aa2ad7f9 and 73304a52) still opens whole.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { button, open, state } from "../acts.mjs";
import { comesToHave, script } from "../editor-acts.mjs";
import { BASE } from "../server.mjs";

const read = (name) => JSON.parse(readFileSync(new URL(`../../compat/${name}`, import.meta.url), "utf8"));
const STORED = read("storage.json");

async function restore(tab, stored = STORED) {
  await tab.goto("/blank.html");
  await tab.evaluate((stored) => Object.assign(localStorage, stored) && null, stored);
}

export default [
  {
    name: "storage: released settings apply",
    async run(tab) {
      await restore(tab);
      await open(tab);
      const look = await tab.evaluate(() => [document.documentElement.lang, document.documentElement.dataset.theme]);
      assert.deepEqual(look, ["zh-Hans", "dark"]);
      await tab.press("End");
      assert.equal((await state(tab)).time, 0, "shortcuts are off");
    },
  },
  {
    name: "storage: released progress and an unfinished script come back",
    async run(tab) {
      await restore(tab);
      await tab.goto(`${BASE}?lang=en`);
      await tab.until("the solved exercise", () => document.body.textContent.includes("1 of 14 solved"));
      await tab.click(button("Continue your work"));
      await tab.click(button("~node Client"));
      assert.equal(await script(tab), STORED["splitbrain.script"].split("\u0001").at(-1));
    },
  },
  {
    name: "storage: a released answer to an exercise comes back",
    async run(tab) {
      await restore(tab);
      await open(tab, "own.late", "?lang=en");
      assert.doesNotMatch(await script(tab), /log\.last \?\? 0/);
      await tab.click(button("Restore your draft"));
      await comesToHave(tab, "log.last ?? 0");
    },
  },
  {
    name: "storage: the drafts and the editor's width of 3761911c come back",
    async run(tab) {
      await restore(tab, read("3761911c/storage.json"));
      await tab.goto(`${BASE}?lang=en`);
      await tab.click(button("Continue your work"));
      await tab.click(button("~node Client"));
      assert.match(await script(tab), /\/\/ mine\s+node \(/);
      await tab.find('.resize[aria-valuenow="572"]');
      await open(tab, "own.late", "?lang=en");
      await tab.click(button("Restore your draft"));
      await comesToHave(tab, "我的答案");
    },
  },
  {
    name: "storage: the stories that were seen in aa2ad7f9 stay seen",
    async run(tab) {
      await restore(tab, read("aa2ad7f9/storage.json"));
      await tab.goto(`${BASE}#gallery`);
      await tab.find('a[href$="#raft.normal"]');
      const isSeen = (id) => tab.evaluate((id) => /Seen/.test(document.querySelector(`a[href$="#${id}"]`).textContent), id);
      assert.deepEqual(await Promise.all(["raft.normal", "ring.skew", "raft.failover"].map(isSeen)), [true, true, false]);
    },
  },
  {
    name: "storage: the course goes on where it was in 73304a52",
    async run(tab) {
      await restore(tab, read("73304a52/storage.json"));
      await tab.goto(`${BASE}?lang=en`);
      await tab.until("the score", () => document.body.textContent.includes("Right predictions: 1 of 2."));
      await tab.find(`.pitch a.primary[href="#ring.eight"]`);
    },
  },
];
