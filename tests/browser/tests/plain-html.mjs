// A figure without an image: its width, its height, and paper.
import assert from "node:assert/strict";
import { BASE } from "../server.mjs";

const TEXT = `
scenario commit n=2
title A lost vote aborts the transfer
C1: transfer 40 from Checking to Savings
drop Yes from R2 to C1
wait until R1 R2 receive Abort
note No money moved.
`;
const SCRIPT = `<script src="${BASE}embed.js"></script>`;

async function post(tab, server, body) {
  const html = `<!doctype html><html lang="en" data-theme="dark"><title>Post</title><link rel="icon" href="data:,"><body style="margin: 0">${body}`;
  server.answers.unshift((path) => path === "/post.html" && html);
  await tab.page.goto(`${tab.origin}/post.html`);
}

/** Adds the script to a post that is already laid out, as `async` does, and returns each height of its figure. */
async function heightsWithLateScript(tab) {
  await tab.evaluate((src) => {
    const element = document.querySelector("split-brain");
    // The box of an inline element lacks the gap that its font leaves between lines.
    element.style.display = "block";
    window.heights = new Set([element.offsetHeight]);
    element.style.display = "";
    new ResizeObserver(() => element.shadowRoot && window.heights.add(element.offsetHeight)).observe(element);
    document.head.append(Object.assign(document.createElement("script"), { src }));
  }, `${BASE}embed.js`);
  await tab.until("the figure", () => {
    const element = document.querySelector("split-brain");
    return element.shadowRoot?.querySelector(".live") && window.heights.has(element.offsetHeight);
  });
  return tab.evaluate(() => [...window.heights]);
}

export default [
  {
    name: "plain HTML: a figure fills a centering container, and before it loads it prints its title and text",
    tab: { width: 700, height: 600 },
    async run(tab, { server }) {
      const figure = `<split-brain loading="click">${TEXT}</split-brain>`;
      const containers = [
        `<div style="display: flex; justify-content: center">${figure}</div>`,
        `<div style="display: flex; flex-direction: column; align-items: center">${figure}</div>`,
        `<div style="display: grid; place-items: center">${figure}</div>`,
        `<div style="display: flex; justify-content: center"><figure style="margin: 0">${figure}</figure></div>`,
      ];
      await post(tab, server, `${SCRIPT}<main style="width: 600px">${containers.join("")}</main>`);
      const widths = await tab.evaluate(() => [...document.querySelectorAll("split-brain")].map((element) => element.offsetWidth));
      assert.deepEqual(widths, [600, 600, 600, 600]);
      await tab.page.emulateMedia({ media: "print" });
      const printed = await tab.evaluate(() => {
        const element = document.querySelector("split-brain");
        return { link: element.shadowRoot.querySelector("a").innerText, own: element.innerText };
      });
      assert.equal(printed.link, "A lost vote aborts the transfer");
      assert.equal(printed.own.trim(), TEXT.trim());
    },
  },
  {
    name: "plain HTML: a figure that was there before the script changes its height once, also without a text or a run",
    tab: { width: 900, height: 600 },
    async run(tab, { server }) {
      for (const figure of [`>${TEXT}`, ' run="paxos.crash">', ' run="servers">', ">scenario commit\nC1: dance"]) {
        await post(tab, server, `<p>Before</p><split-brain${figure}</split-brain><p>After</p>`);
        const heights = await heightsWithLateScript(tab);
        assert.ok(heights.length === 2 && heights[1] > 300, `${figure}: ${heights}`);
      }
    },
  },
  {
    name: "plain HTML: under a strict policy, the style sheet reserves a figure's height",
    tab: { width: 900, height: 600 },
    async run(tab, { server }) {
      const head = `<meta http-equiv="Content-Security-Policy" content="default-src 'self'; img-src data:"><link rel="stylesheet" href="${BASE}embed.css">`;
      const html = `<!doctype html><html lang="en"><title>Post</title><link rel="icon" href="data:,">${head}<split-brain height="530"><pre>${TEXT}</pre></split-brain>`;
      server.answers.unshift((path) => path === "/post.html" && html);
      await tab.page.goto(`${tab.origin}/post.html`);
      assert.deepEqual(await heightsWithLateScript(tab), [530]);
    },
  },
  {
    name: "plain HTML: a figure out of view changes its height once, and prints whole and light",
    tab: { width: 900, height: 600 },
    async run(tab, { server }) {
      // A sandboxed frame is of another origin, which browsers don't lay out while it is out of view.
      const figure = `<split-brain view="spacetime" loading="eager" sandbox>${TEXT}</split-brain>`;
      await post(tab, server, `<div style="height: 2000px"></div>${figure}`);
      const heights = await heightsWithLateScript(tab);
      assert.ok(heights.length === 2 && heights[1] > 600, `${heights}`);
      const [frame] = tab.page.mainFrame().childFrames();
      const isWhole = (height) => [...document.querySelectorAll(".stage")].some((it) => Math.abs(height - it.getBoundingClientRect().bottom) < 20);
      await tab.until("the timeline to end with its frame", isWhole, heights[1], frame);
      // The box of a note is as wide as the timeline, once that knows its own width.
      const hasWideNote = () => [...document.querySelectorAll(".stage .annotation")].some((it) => it.getBoundingClientRect().width > 750);
      await tab.until("the note across the timeline", hasWideNote, undefined, frame);
      assert.equal(await tab.evaluate(() => scrollY), 0);
      await tab.page.emulateMedia({ media: "print" });
      await tab.page.setViewportSize({ width: 500, height: 700 });
      const paper = await tab.evaluate(() => {
        const frame = document.querySelector("split-brain").shadowRoot.querySelector("iframe");
        return { drawn: Math.round(frame.getBoundingClientRect().width), laidOut: frame.offsetWidth };
      });
      assert.deepEqual(paper, { drawn: 500, laidOut: 900 });
      assert.equal(await frame.evaluate(() => getComputedStyle(document.documentElement).colorScheme), "light");
      const controls = await frame.evaluate(() => {
        const all = document.querySelectorAll(".figure > :not(.stage) :is(button, input, a, [role=slider])");
        return { all: all.length, seen: [...all].filter((it) => it.getClientRects().length).length };
      });
      assert.ok(controls.all > 0 && controls.seen === 0, JSON.stringify(controls));
    },
  },
  {
    name: "plain HTML: on paper, a figure shrinks with its box, also in a browser that can't divide lengths",
    firefox: "always",
    tab: { width: 900, height: 600 },
    async run(tab, { server }) {
      await post(tab, server, `${SCRIPT}<split-brain view="spacetime" loading="eager" height="1200">${TEXT}</split-brain>`);
      await tab.until("the figure", () => document.querySelector("split-brain").shadowRoot?.querySelector(".live")?.tagName);
      const sizes = await tab.evaluate(() => {
        const root = document.querySelector("split-brain").shadowRoot;
        const [sheet] = root.adoptedStyleSheets;
        const measure = () => {
          // As for a printout, the figure is laid out anew.
          root.host.hidden = true;
          root.host.getBoundingClientRect();
          root.host.hidden = false;
          return ["div", "iframe"].map((tag) => Math.round(root.querySelector(tag).getBoundingClientRect().height));
        };

        // Firefox can't be told to emulate print.
        const [screen, print] = [...sheet.cssRules].filter((rule) => rule.media);
        screen.media.mediaText = "not all";
        print.media.mediaText = "all";
        const own = measure();
        const fallback = [...print.cssRules].find((rule) => rule instanceof CSSSupportsRule);
        for (const rule of fallback.cssRules) sheet.insertRule(rule.cssText, sheet.cssRules.length);
        return [own, measure()];
      });
      for (const [box, frame] of sizes) assert.ok(box === 570 && frame <= box && frame > 0.95 * box, `${sizes}`);
    },
  },
];
