// Share: the code that embeds a run, a preview, a pattern for telephones.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { axe, button, noOverflow, open, shareAs, state } from "../acts.mjs";
import { ROOT, native } from "../native.mjs";
import { BASE, DIST } from "../server.mjs";

async function openShare(tab, payload, query, way = "Embed") {
  await open(tab, payload, query);
  await shareAs(tab, way);
  await tab.find(`.share >> role=tabpanel|${way}`);
}

function pick(tab, nth, label) {
  return tab.evaluate(
    ({ nth, label }) => {
      const select = document.querySelectorAll(".share .embeds select")[nth];
      select.selectedIndex = [...select.options].findIndex((option) => option.text === label);
      select.dispatchEvent(new Event("change", { bubbles: true }));
    },
    { nth, label },
  );
}

const code = (tab, test) =>
  tab.until(
    "an embed code",
    (test) => {
      const texts = [...document.querySelectorAll(".share .embeds textarea")].map(({ value }) => value);
      return texts.some((text) => text.includes(test)) ? texts : null;
    },
    test,
  );

/** Without its line breaks, every step would be part of the comment. */
const COMMENTED = `scenario commit n=2
# Only one bank hears the decision.
title A < B & {C}
C1: transfer 30 from Checking to Savings

drop Commit from C1 to R2
wait until R1 commits
crash C1
`;

export const sharesPage = true;

export default [
  {
    name: "share: the code of an element, pasted into a page, is a figure of the run",
    ownPage: true,
    firefox: "slow",
    async run(tab) {
      await openShare(tab, "paxos.duel?n=5");
      const [tag] = await code(tab, "<split-brain");
      // It reserves its height, and leads to the run where no script runs.
      assert.match(tag, / height="\d+">\n<a href="[^"]+#paxos\.duel\?[^"]+">[^<]+<\/a>\n<\/split-brain>$/);
      await tab.goto("/blank.html");
      await tab.evaluate((html) => {
        document.body.innerHTML = html;
        document.querySelector("split-brain").id = "pasted";
      }, tag);
      await tab.until("the run", async () => {
        const state = await document.getElementById("pasted").getState();
        return state.finished && /^paxos\.duel.*n=5/.test(state.link);
      });
    },
  },
  {
    name: "share: the three formats have the same layout and height",
    async run(tab) {
      await openShare(tab, "commit.blocked");
      const heights = new Set();
      for (const [layout, option] of [["player", /./], ["timeline", /view="?spacetime/], ["picture only", /ui="?diagram/]]) {
        await pick(tab, 1, layout);
        for (const [format, start] of [["HTML", "<split-brain"], ["iframe", "<iframe"], ["Markdown", "```splitbrain"]]) {
          await pick(tab, 0, format);
          const [text] = await code(tab, start);
          assert.match(text, option);
          heights.add(`${layout} ${text.match(/height="?(\d+)/)[1]}`);
        }
      }
      assert.equal(heights.size, 3, [...heights].join());
      await noOverflow(tab, "Share");
    },
  },
  {
    name: "share: the HTML of a text plays the same run after Prettier and a minifier, and shifts nothing",
    ownPage: true,
    async run(tab, { server }) {
      const [{ format }, { minify }] = await Promise.all([import("prettier"), import("html-minifier-terser")]);
      await openShare(tab, `input=${encodeURIComponent(COMMENTED)}`);
      const { hash, faults } = await state(tab);
      assert.equal(faults, 2);
      await pick(tab, 1, "timeline");
      const [copied] = await code(tab, 'view="spacetime"');
      const page = `<!doctype html><html lang="en"><link rel="icon" href="data:,"><main><p>Before</p>${copied}<p id="after">After</p></main>`;
      const pretty = await format(page, { parser: "html" });
      const options = { collapseWhitespace: true, removeAttributeQuotes: true, decodeEntities: true, minifyCSS: true };
      for (const html of [page, pretty, await minify(page, options), await minify(pretty, options)]) {
        // The script comes late, as it may with `async`.
        let resolve;
        const promise = new Promise((it) => (resolve = it));
        server.answers.unshift((path) => (path === "/post.html" && html) || (path === `${BASE}embed.js` && promise));
        await tab.page.goto(`${tab.origin}/post.html`, { waitUntil: "domcontentloaded" });
        const after = () => tab.evaluate(() => document.getElementById("after").offsetTop);
        const before = await after();
        assert.match(await tab.evaluate(() => document.body.innerText), /\ntitle A < B & \{C\}\nC1: transfer/);
        resolve(readFileSync(`${DIST}/embed.js`));
        const played = await tab.until("the run", async () => {
          const now = await document.querySelector("split-brain").getState?.();
          return now?.finished && now;
        });
        assert.equal(played.hash, hash, html);
        assert.equal(await after(), before);
      }
    },
  },
  {
    name: "share: the manual's recipe is the code that Share gives",
    ownPage: true,
    async run(tab) {
      const [, recipe, text] = readFileSync(`${ROOT}docs/embedding.md`, "utf8").match(/```html\n(.*?<pre.*?\n(.*?)<\/pre>.*?)\n```/s);
      await openShare(tab, `input=${encodeURIComponent(text)}`);
      const [copied] = await code(tab, "<pre");
      assert.equal(copied.replaceAll(tab.origin + BASE, "https://example.org/splitbrain/"), recipe);
    },
  },
  {
    name: "share: the preview is the figure, in the page's theme",
    async run(tab) {
      await openShare(tab, "paxos.crash", "?theme=dark");
      await axe(tab);
      await tab.click(".share >> role=button|Preview");
      const frame = await tab.frame((url) => url.includes("embed=1"), "of the preview");
      await tab.until("a run", () => window.splitbrain?.getState().finished, null, frame);
      assert.equal(await frame.evaluate(() => document.documentElement.dataset.theme), "dark");
      await tab.click(".share >> role=tab|Link");
      await tab.find(".qr");
      assert.ok(await tab.evaluate(() => document.querySelector(".qr path").getAttribute("d").length > 1000));
    },
  },
  {
    name: "share: the self-playing SVG is the one that the program draws",
    async run(tab) {
      for (const [run, theme] of [["paxos.crash?adopt=ignore", "Light"], ["raft.overwrite", "Dark"]]) {
        await openShare(tab, run, "", "Image");
        const [download] = await Promise.all([tab.page.waitForEvent("download"), tab.click(button(`Self-playing SVG, ${theme}`))]);
        const drawn = await native("render", run, "--animate", "--width", "400", "--theme", theme.toLowerCase());
        assert.ok(readFileSync(await download.path(), "utf8").trimEnd() === drawn, run);
        const readme = await tab.evaluate(() => document.querySelector(".pictures textarea").value);
        assert.ok(readme.includes(`${theme === "Dark" ? "srcset" : "src"}="${download.suggestedFilename()}"`), readme);
      }
    },
  },
  {
    name: "share: where stories have previews, an unchanged story's link leads to its own",
    ownPage: true,
    async run(tab, { server }) {
      const link = `<link rel="previews" href="${tab.origin}${BASE}story/">`;
      const html = readFileSync(`${DIST}/index.html`, "utf8").replace("</head>", `${link}</head>`);
      server.answers.push((path) => path === BASE && html);
      const shared = async (run) => {
        await openShare(tab, run, "", "Link");
        return new URL(await tab.evaluate(() => document.querySelector(".shared-link").value));
      };
      const story = await shared("paxos.duel");
      assert.deepEqual([story.pathname, story.hash.split("?")[0]], [`${BASE}story/paxos.duel.html`, "#paxos.duel"]);
      assert.equal((await shared("paxos.duel?n=5")).pathname, BASE);
    },
  },
];
