// <split-brain>: the element in somebody's documentation, and the methods it has.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { gzipSync } from "node:zlib";
import { open } from "../acts.mjs";
import { BASE, DIST } from "../server.mjs";

const SIZE_MAX = 5_500;
const WIDE = { width: 1024, height: 800 };

/** The tests that share this page leave alone the figures that later ones need. */
async function host(tab) {
  if (!tab.isHandedOver) await tab.goto("/elements.html");
}

/** Calls a method of the element and waits for what it promises; an error becomes its message. */
function call(tab, id, method, ...args) {
  return tab.evaluate(
    async ({ id, method, args }) => {
      try {
        return await document.getElementById(id)[method](...args);
      } catch (error) {
        return `failed: ${error.message}`;
      }
    },
    { id, method, args },
  );
}

/** The state once `test` holds of it. */
async function reach(tab, id, what, test) {
  const deadline = Date.now() + 20_000;
  for (;;) {
    const now = await call(tab, id, "getState");
    if (test(now)) return now;
    if (Date.now() > deadline) throw new Error(`${what}: ${JSON.stringify(now)}`);
    await new Promise((resume) => setTimeout(resume, 50));
  }
}

/** Notes every event of an element from now on. */
function record(tab, id) {
  return tab.evaluate((id) => {
    window.heard = [];
    const names = "ready load error play pause step note caption inject violation change resize end";
    for (const name of names.split(" ")) {
      document.getElementById(id).addEventListener(name, ({ detail }) => window.heard.push([name, detail]));
    }
  }, id);
}

const heard = (tab) => tab.evaluate(() => window.heard);
const finished = (now) => now.finished && now.link !== null;

export const sharesPage = true;

export default [
  {
    name: "embed: six figures on a page with a strict policy, each with its own run, theme and language",
    ownPage: true,
    firefox: "slow",
    tab: WIDE,
    async run(tab) {
      await host(tab);
      const runs = {};
      for (const id of ["one", "two", "three", "four", "six"]) {
        runs[id] = (await reach(tab, id, "a run", finished)).link;
      }
      assert.match(runs.three, /^commit\.blocked/);
      assert.match(runs.four, /^ring\.join/);
      const looks = await tab.evaluate(() =>
        ["two", "four", "six"].map((id) => {
          const root = document.getElementById(id).shadowRoot.querySelector("iframe").contentDocument.documentElement;
          return `${root.dataset.theme} ${root.lang}`;
        }),
      );
      assert.deepEqual(looks, ["dark en", "light en", "dark zh-Hans"]);
      await tab.evaluate(() => document.documentElement.setAttribute("data-theme", "light"));
      await tab.until("the theme of the page around", () => {
        const frame = document.getElementById("two").shadowRoot.querySelector("iframe");
        return frame.contentDocument.documentElement.dataset.theme === "light" && frame.style.colorScheme === "light";
      });
    },
  },
  {
    name: "embed: an attribute that is set as a property stays beside the method of its name",
    tab: WIDE,
    async run(tab) {
      await host(tab);
      const made = await tab.evaluate(() => {
        const element = document.createElement("split-brain");
        element.step = 30;
        element.pause = "notes";
        return ["step", "pause"].map((name) => `${element.getAttribute(name)} ${typeof element[name]}`);
      });
      assert.deepEqual(made, ["30 function", "notes function"]);
    },
  },
  {
    name: "embed: far below nothing is fetched, what is to be clicked waits, and words stand in until then",
    tab: WIDE,
    async run(tab) {
      await host(tab);
      await reach(tab, "one", "a run", finished);
      const frames = () => tab.evaluate(() => ["five", "seven"].map((id) => document.getElementById(id).shadowRoot.querySelectorAll("iframe").length));
      assert.deepEqual(await frames(), [0, 0]);
      assert.ok(await tab.evaluate(() => document.querySelector("#seven p").getBoundingClientRect().height > 0));
      await tab.evaluate(() => document.getElementById("seven").scrollIntoView());
      await tab.until("a frame", () => Boolean(document.getElementById("seven").shadowRoot.querySelector("iframe")));
      await reach(tab, "seven", "a run", finished);
      assert.equal(await tab.evaluate(() => document.querySelector("#seven p").getBoundingClientRect().height), 0);
      await tab.evaluate(() => document.getElementById("five").shadowRoot.querySelector("button").click());
      await reach(tab, "five", "a run", finished);
    },
  },
  {
    name: "embed: its methods do what they say and its events tell of it",
    tab: WIDE,
    async run(tab) {
      await host(tab);
      await reach(tab, "three", "a run", finished);
      await record(tab, "three");
      await call(tab, "three", "seek", 30_000);
      assert.equal((await call(tab, "three", "getState")).time, 30_000);
      await call(tab, "three", "step", 2);
      await call(tab, "three", "inject", { crash: { node: "R2" } });
      const injected = await reach(tab, "three", "a fault more", (now) => now.finished && now.undo === 1);
      const scenario = await call(tab, "three", "getScenario");
      assert.ok(scenario.faults.some(({ crash }) => crash?.node === "R2"), JSON.stringify(scenario.faults));
      await call(tab, "three", "undo");
      assert.notEqual((await reach(tab, "three", "undone", finished)).hash, injected.hash);
      await call(tab, "three", "load", "paxos.forget");
      assert.match(await call(tab, "three", "getLink"), /^paxos\.forget/);
      await call(tab, "three", "seek", 250_000);
      await call(tab, "three", "load", scenario);
      assert.equal((await reach(tab, "three", "the scenario", finished)).hash, injected.hash);
      const names = new Set((await heard(tab)).map(([name]) => name));
      for (const name of ["step", "inject", "change", "load", "violation", "end"]) {
        assert.ok(names.has(name), `${name} of ${[...names]}`);
      }
    },
  },
  {
    name: "embed: a method that is called before the figure is ready is carried out when it is",
    ownPage: true,
    tab: WIDE,
    async run(tab) {
      await host(tab);
      const early = await tab.evaluate(async () => {
        const figure = document.getElementById("seven");
        const [, state] = await Promise.all([figure.seek(20_000), figure.getState()]);
        return state;
      });
      assert.equal(early.time, 20_000);
      assert.ok(early.finished && early.events > 0, JSON.stringify(early));
    },
  },
  {
    name: "embed: the example of the documentation works as it stands there, at the first click",
    ownPage: true,
    firefox: "slow",
    tab: WIDE,
    async run(tab) {
      const chapter = await readFile(new URL("../../../docs/api.md", import.meta.url), "utf8");
      const [, example] = chapter.match(/```html\n(.*?)```/s);
      const here = example.replaceAll("https://example.org/splitbrain/", `${tab.origin}${BASE}`);
      await tab.goto("/blank.html");
      await tab.page.setContent(`<!doctype html><div style="height: 3000px"></div>${here}`);
      await tab.until("the element", () => Boolean(customElements.get("split-brain")));
      await tab.evaluate(() => document.getElementById("crash").click());
      await reach(tab, "figure", "the crash", ({ faults, playing }) => faults === 1 && playing);
      // Browsers draw no frame that is out of sight.
      await tab.evaluate(() => document.getElementById("figure").scrollIntoView());
      await reach(tab, "figure", "play behind the crash", ({ time }) => time > 44_000);
    },
  },
  {
    name: "embed: playing is told, and notes as they come",
    tab: WIDE,
    async run(tab) {
      await host(tab);
      await reach(tab, "one", "a run", finished);
      await record(tab, "one");
      await call(tab, "one", "play");
      await tab.until("a note", () => window.heard.some(([name]) => name === "note"));
      await tab.until("the first written note", () => window.heard.some(([name, { index }]) => name === "caption" && index === 0));
      await call(tab, "one", "pause");
      const names = (await heard(tab)).map(([name]) => name);
      assert.ok(names.indexOf("play") >= 0 && names.indexOf("play") < names.indexOf("pause"), names.join(" "));
    },
  },
  {
    name: "embed: a figure pauses at each note if it is told to, and a whole link says where it starts",
    tab: WIDE,
    async run(tab) {
      await host(tab);
      await tab.evaluate(() => {
        const figure = document.createElement("split-brain");
        Object.assign(figure, { id: "paused", pause: "notes" });
        figure.setAttribute("run", "https://example.org/?ui=story&t=20#paxos.crash");
        document.querySelector("h1").after(figure);
      });
      assert.equal((await reach(tab, "paused", "a run", finished)).time, 20_000);
      await record(tab, "paused");
      for (const count of [1, 2]) {
        await call(tab, "paused", "play");
        await tab.until(`pause and note ${count}`, (count) => {
          const times = (event) => window.heard.filter(([name]) => name === event).length;
          return times("pause") === count && times("note") === count;
        }, count);
      }
    },
  },
  {
    name: "embed: a figure on a page without colours is light for a dark system, unless the page allows both",
    ownPage: true,
    tab: WIDE,
    async run(tab) {
      for (const [scheme, theme] of [["", "light"], ["light dark", "dark"]]) {
        await tab.goto("/blank.html");
        await tab.page.emulateMedia({ colorScheme: "dark" });
        await tab.evaluate(({ scheme, src }) => {
          document.documentElement.style.colorScheme = scheme;
          document.body.innerHTML = '<split-brain run="paxos.duel" loading="click" poster="data:,light" poster-dark="data:,dark"></split-brain>';
          document.head.append(Object.assign(document.createElement("script"), { src }));
        }, { scheme, src: `${BASE}embed.js` });
        await tab.until(theme, (theme) => document.querySelector("split-brain").shadowRoot?.querySelector("img")?.src === `data:,${theme}`, theme);
      }
    },
  },
  {
    name: "embed: a poster follows the theme of the page around",
    ownPage: true,
    tab: WIDE,
    async run(tab) {
      await host(tab);
      await tab.evaluate(() => {
        const figure = document.createElement("split-brain");
        const attributes = { id: "posted", run: "paxos.duel", loading: "click", poster: "data:,light", "poster-dark": "data:,dark" };
        for (const [name, value] of Object.entries(attributes)) figure.setAttribute(name, value);
        document.querySelector("h1").after(figure);
      });
      const shows = (poster) => tab.until(poster, (poster) => document.getElementById("posted").shadowRoot.querySelector("img").src === poster, poster);
      await shows("data:,dark");
      await tab.evaluate(() => document.documentElement.setAttribute("data-theme", "light"));
      await shows("data:,light");
    },
  },
  {
    name: "embed: a frame whose program does not come says so, and the element keeps its words",
    ownPage: true,
    firefox: "slow",
    tab: WIDE,
    async run(tab, { server }) {
      server.refused.push(".wasm");
      await tab.goto(`${BASE}?embed=1#paxos.duel`);
      await tab.until("the reason", () => /has not started.*Error/s.test(document.body.innerText));
      await host(tab);
      await tab.evaluate(() => document.getElementById("one").scrollIntoView());
      await tab.until("a frame", () => Boolean(document.getElementById("one").shadowRoot.querySelector("iframe")));
      assert.ok(await tab.evaluate(() => document.querySelector("#one p").getBoundingClientRect().height > 0));
      await tab.goto("/blank.html");
      tab.complaints.length = 0;
    },
  },
  {
    name: "embed: what cannot be done is refused with a reason, and harms nothing",
    tab: WIDE,
    async run(tab) {
      await host(tab);
      const before = await reach(tab, "two", "a run", finished);
      assert.match(await call(tab, "two", "load", "paxos.nowhere"), /^failed: .*nowhere/);
      assert.match(await call(tab, "two", "load", { scenario: 7 }), /^failed: /);
      assert.match(await call(tab, "two", "inject", { crash: { node: "Z9" } }), /^failed: .*Z9/);
      assert.match(await call(tab, "two", "inject", "<img src=x onerror=alert(1)>"), /^failed: /);
      assert.match(await call(tab, "two", "call", "constructor", []), /^failed: .*no function|^failed: .*unknown method|^failed: /);
      assert.equal((await call(tab, "two", "getState")).hash, before.hash);
      await tab.evaluate(() => {
        const frame = document.getElementById("two").shadowRoot.querySelector("iframe").contentWindow;
        for (const data of [null, 1, "x", { splitbrain: "connect" }, { splitbrain: {} }, [], { method: "play" }]) {
          frame.postMessage(data, "*");
        }
      });
      assert.equal((await call(tab, "two", "getState")).hash, before.hash);
    },
  },
  {
    name: "embed: a display option that changes takes effect",
    tab: WIDE,
    async run(tab) {
      await host(tab);
      await reach(tab, "two", "a run", finished);
      const set = (name, value) => tab.evaluate(([name, value]) => document.getElementById("two").setAttribute(name, value), [name, value]);
      await set("t", "38.5");
      await reach(tab, "two", "the time", ({ time }) => time === 38_500);
      await set("readonly", "");
      assert.match(await call(tab, "two", "inject", { crash: { node: "A1" } }), /only be watched/);
      assert.equal((await call(tab, "two", "getState")).time, 38_500);
    },
  },
  {
    name: "embed: an element that is moved, renamed, or taken away",
    tab: WIDE,
    async run(tab) {
      await host(tab);
      await reach(tab, "two", "a run", finished);
      await tab.evaluate(() => document.getElementById("two").setAttribute("run", "paxos.peace"));
      await reach(tab, "two", "another run", (now) => now.finished && now.link?.startsWith("paxos.peace"));
      await tab.evaluate(() => document.body.append(document.getElementById("six")));
      await reach(tab, "six", "the run after the move", finished);
      await call(tab, "two", "destroy");
      assert.equal(await tab.evaluate(() => document.getElementById("two").shadowRoot.querySelectorAll("iframe").length), 0);
      assert.match(await call(tab, "two", "play"), /not attached to a document/);
    },
  },
  {
    name: "embed: a figure has its height before it loads, or the one that it is told",
    ownPage: true,
    tab: WIDE,
    async run(tab) {
      await host(tab);
      for (const id of ["three", "four"]) await reach(tab, id, "a run", finished);
      const height = (id) => tab.evaluate((id) => document.getElementById(id).shadowRoot.querySelector("iframe").offsetHeight, id);
      assert.equal(await height("four"), 300);
      const reserved = () => tab.evaluate(() => document.getElementById("seven").offsetHeight);
      assert.deepEqual([await reserved(), await height("three")], [530, 530]);
      await reach(tab, "seven", "a run", finished);
      assert.equal(await reserved(), 530);
    },
  },
  {
    name: "embed: a narrow figure at a violation has room for the picture and for what broke",
    ownPage: true,
    async run(tab) {
      for (const width of [320, 375, 480]) {
        await tab.page.setViewportSize({ width, height: 400 });
        await open(tab, "paxos.crash?adopt=ignore", "?embed=1&ui=player&t=140");
        await tab.find(".figure .violated");
        const [picture, note, line, controls] = await tab.steady("the figure", () =>
          [".stage", ".band", ".violated", "footer.transport"].map((selector) => document.querySelector(selector).getBoundingClientRect().toJSON()));
        assert.ok(picture.height >= 150, `${width}: the picture has ${picture.height} pixels`);
        assert.ok(picture.bottom <= note.top + 1 && note.bottom <= controls.top && controls.bottom <= 400, `${width}`);
        assert.ok(line.right <= width && line.bottom <= note.bottom, `${width}`);
      }
    },
  },
  {
    name: "embed: no key and no wheel is taken from the page around",
    ownPage: true,
    firefox: "slow",
    tab: WIDE,
    async run(tab) {
      await host(tab);
      await reach(tab, "one", "a run", finished);
      const point = await tab.evaluate(() => {
        const box = document.getElementById("one").getBoundingClientRect();
        return { x: box.left + box.width / 2, y: box.top + box.height / 2 };
      });
      await tab.page.mouse.move(point.x, point.y);
      await tab.wheel(300);
      await tab.until("the page scrolled", () => window.scrollY > 100);
      await tab.press(" ");
      assert.equal((await call(tab, "one", "getState")).playing, false);
    },
  },
  {
    name: "embed: the script is small",
    release: true,
    async run() {
      const script = await readFile(`${DIST}/embed.js`);
      assert.ok(gzipSync(script, { level: 9 }).length < SIZE_MAX);
    },
  },
];
