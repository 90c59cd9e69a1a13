// All text is at least 12 px and 4.5:1, and overlaps no other text: in stories, at two moments.
// Nothing of an ending is cut off: in stories and every step of a lesson, in both languages.
import assert from "node:assert/strict";
import { load, open, reach, setLang, state, toPoint } from "../acts.mjs";
import { cutOff, illegible } from "../legibility.mjs";
import { galleryIds, sandboxNames } from "../native.mjs";
import { BASE } from "../server.mjs";

/** The stories take turns. With SLOW_TESTS, all of them are measured, each in every look. */
const LOOKS = [
  { width: 1440, height: 900, ui: "story", theme: "light", lang: "en" },
  { width: 1280, height: 720, ui: "story", theme: "dark", lang: "zh" },
  { width: 360, height: 640, ui: "story", theme: "light", lang: "zh" },
  { width: 1440, height: 900, ui: "full", theme: "dark", lang: "en" },
  { width: 1280, height: 720, ui: "story", theme: "contrast", lang: "en" },
  { width: 360, height: 640, ui: "story", theme: "dark", lang: "en" },
];

/** The stories of the tutorial's three algorithms, which are always measured. */
const OF_TUTORIAL = /^(ring|paxos|commit)\./;

/** The stories whose turn it is. Of those outside the tutorial, only every sixth unless with SLOW_TESTS. */
async function storiesOf(turn) {
  const ids = (await galleryIds()).filter((_, at) => at % LOOKS.length === turn);
  return ids.filter((id, at) => process.env.SLOW_TESTS || OF_TUTORIAL.test(id) || at % LOOKS.length === turn);
}

/** What is cut off in either language. Leaves the page in the other one. */
async function cutInEitherLanguage(tab) {
  const faults = await tab.evaluate(cutOff);
  await setLang(tab, (await state(tab)).lang === "en" ? "zh" : "en");
  return [...faults, ...(await tab.evaluate(cutOff))];
}

async function faultsOf(tab, id) {
  await load(tab, id);
  const { until, lang } = await state(tab);
  const faults = [];
  for (const time of [Math.round(until / 2), until]) {
    await tab.evaluate((time) => window.splitbrain.seek(time), time);
    await reach(tab, `${id} drawn`, (now) => now.drawn);
    await tab.steady("the layout", () => window.__work.changes);
    faults.push(...(await tab.evaluate(illegible)).map((fault) => `${id} at ${time / 1000} ms: ${fault}`));
  }
  faults.push(...(await cutInEitherLanguage(tab)).map((fault) => `${id}: ${fault}`));
  await setLang(tab, lang);
  return faults;
}

// A test for each part of the stories, so that each ends within the limit of time.
const parts = LOOKS.flatMap((look, own) => (process.env.SLOW_TESTS ? [...LOOKS.keys()] : [own]).map((turn) => ({ ...look, turn })));

const stories = parts.map(({ width, height, ui, theme, lang, turn }) => ({
  name: `legible: stories at ${width}×${height}, ${ui}, ${theme}, ${lang}, part ${turn + 1}`,
  tab: { width, height, calm: true },
  async run(tab) {
    const ids = await storiesOf(turn);
    await open(tab, ids[0], `?ui=${ui}&theme=${theme}&lang=${lang}`);
    const faults = [];
    for (const id of ids) faults.push(...(await faultsOf(tab, id)));
    assert.equal(faults.length, 0, faults.join("\n"));
  },
}));

const lessons = LOOKS.slice(1, 3).flatMap((look) => [0, 1].map((turn) => ({ ...look, turn }))).map(({ width, height, turn }) => ({
  name: `legible: the points of lessons at ${width}×${height}, part ${turn + 1}`,
  tab: { width, height, calm: true },
  async run(tab) {
    await open(tab);
    const [faults, sections] = [[], new Set()];
    for (const name of (await sandboxNames()).filter((_, at) => at % 2 === turn)) {
      await load(tab, `${name}.sandbox`);
      await tab.find(".try-next button");
      for (let step = 1; await tab.count(".try-next button"); step++) {
        await tab.click(".try-next button");
        await toPoint(tab, step);
        const found = [...(await tab.evaluate(illegible)), ...(await cutInEitherLanguage(tab))];
        faults.push(...found.map((fault) => `${name}, step ${step}: ${fault}`));
      }
      sections.add(await tab.evaluate(() => document.querySelector(".try-next a").hash.slice(1)));
    }
    assert.equal(faults.length, 0, faults.join("\n"));
    await tab.click(".try-next a");
    for (const id of sections) await tab.find(`section[id="${id}"]`);
  },
}));

const doors = LOOKS.slice(0, 3).map(({ width, height, theme, lang }) => ({
  name: `legible: front page and gallery at ${width}×${height}, ${theme}, ${lang}`,
  tab: { width, height, calm: true },
  async run(tab) {
    for (const fragment of ["", "#gallery"]) {
      await tab.goto(`${BASE}?theme=${theme}&lang=${lang}${fragment}`);
      await tab.find("h1");
      await tab.steady("the layout", () => window.__work.changes);
      assert.deepEqual(await tab.evaluate(illegible), []);
    }
  },
}));

const measure = {
  name: "legible: the measure finds small, faint, overlapping and cut text",
  async run(tab) {
    await tab.goto("/blank.html");
    await tab.evaluate(() => {
      document.body.style.background = "white";
      document.body.innerHTML = `
        <svg class="a" width="200" height="100" viewBox="0 0 400 200" font-size="26">
          <text x="0" y="30" font-size="16">small</text>
          <g opacity="0.3"><text x="0" y="70">faint</text></g>
          <rect y="80" width="200" height="40" fill="#222"/><text x="0" y="110">dark</text>
          <text x="100" y="110" fill="white">fine</text>
          <text x="0" y="160">one</text><text x="10" y="165">two</text>
        </svg>`;
    });
    const expected = ['8.0 px: "small" (.a)', '2.1:1: "faint" (.a)', '1.3:1: "dark" (.a)', '"two" (.a) overlaps "one" (.a)'];
    assert.deepEqual(await tab.evaluate(illegible), expected);
    await tab.evaluate(() => {
      document.body.innerHTML = `
        <div class="told-note"><p>whole</p><p style="width: 40px; height: 20px; overflow: auto">more than one line</p></div>`;
    });
    assert.deepEqual(await tab.evaluate(cutOff), ['cut off: "more than one line"']);
  },
};

export default [measure, ...stories, ...lessons, ...doors];
