// One page in one browser. The same few verbs over Playwright (Chromium) and Puppeteer (Firefox),
// with real mouse and key events. A console error, an uncaught error, a refused load or a request
// to another origin is remembered as a complaint, and a test with complaints fails.
import { existsSync } from "node:fs";
import { chromium } from "playwright-core";
import puppeteer from "puppeteer-core";
import { BASE } from "./server.mjs";

/** How long a test waits for anything. It ends a test that hangs, and is no measure of speed. */
export const PATIENCE_MS = Number(process.env.SPLITBRAIN_PATIENCE_MS ?? 90_000);
/** Longer than any one command takes, shorter than a test may. */
const PROTOCOL_LIMIT_MS = 60_000;
const STEADY_AFTER = 3;
const ASKED_EVERY_MS = 25;
/** Each question costs the processor some milliseconds, so a long wait has fewer of them. */
const ASKED_AT_LEAST_EVERY_MS = 100;
/** The Chromium that `make ci` installs. */
const HEADLESS_SHELL = "/usr/bin/chromium-headless-shell";
const CHROMIUM_FLAGS = [
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--disable-dev-shm-usage",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  // The tabs of one profile share a process, and with it the compiled program: see `sharedProfile`.
  "--process-per-site",
];

/**
 * Runs in every page before its own scripts. `__find` understands CSS, and `role=button|Play`: the
 * first visible element of that role whose accessible name is, or with `~` begins with, the words;
 * `… >> role=…` looks inside an element.
 * `__work` counts what a page at rest must not do.
 */
function prepare() {
  const native = {
    banner: "header",
    button: "button, [role=button], summary",
    link: "a[href], [role=link]",
    tab: "[role=tab]",
    switch: "[role=switch]",
    slider: "input[type=range], [role=slider]",
    textbox: "input:not([type]), input[type=text], input[type=search], textarea",
    combobox: "select, [role=combobox]",
    dialog: "dialog[open], [role=dialog]",
    menuitem: "[role=menuitem]",
    option: "option, [role=option]",
    region: "section, [role=region]",
    img: "img, [role=img]",
    group: "[role=group], fieldset",
  };
  const tidy = (text) => text.replace(/\s+/g, " ").trim();
  const byIds = (ids) =>
    ids.split(/\s+/).map((id) => document.getElementById(id)?.textContent ?? "");
  window.__name = (element) => {
    const { ariaLabel } = element;
    if (ariaLabel) return tidy(ariaLabel);
    const ids = element.getAttribute("aria-labelledby");
    if (ids) return tidy(byIds(ids).join(" "));
    if (element.labels?.length) return tidy(element.labels[0].textContent);
    return tidy(element.textContent || element.title || "");
  };
  window.__find = (selector) => {
    const match = /^(?:(.+) >> )?role=(\w+)\|(~?)(.*)$/s.exec(selector);
    if (!match) return document.querySelector(selector);
    const [, scope, role, loose, words] = match;
    const fits = (name) => (loose ? name.startsWith(words) : name === words);
    const within = scope ? window.__find(scope) : document;
    const all = [...(within?.querySelectorAll(native[role] ?? `[role=${role}]`) ?? [])];
    // With `display: contents`, only the children have boxes.
    const isShown = (e) => e.getClientRects().length || e.firstElementChild?.getClientRects().length;
    return all.find((e) => fits(window.__name(e)) && isShown(e)) ?? null;
  };
  window.__work = { frames: 0, changes: 0 };
  const request = window.requestAnimationFrame.bind(window);
  window.__frames = async (count) => {
    for (let frame = 0; frame < count; frame += 1) await new Promise(request);
  };
  window.requestAnimationFrame = (callback) =>
    request((time) => {
      window.__work.frames += 1;
      callback(time);
    });
  new MutationObserver((changes) => {
    window.__work.changes += changes.length;
  }).observe(document, { subtree: true, childList: true, attributes: true, characterData: true });
}

/**
 * Starts a browser. `tab(origin, looks)` opens a page in a profile of its own; with `shared` among
 * the looks, Chromium opens it in one that is emptied for it, where the page opens sooner.
 */
export async function launch(name, chromiumFlags = []) {
  return name === "chromium" ? launchChromium(chromiumFlags) : launchFirefox();
}

/** What `work` comes to, or an error if that takes longer than `limit` milliseconds. */
export function within(limit, what, work) {
  let timer;
  const late = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error(`${what}: not done after ${limit / 1000} s`)), limit);
  });
  return Promise.race([work, late]).finally(() => clearTimeout(timer));
}

/** Waits before the page is asked again by somebody who began to ask at `since`. */
export function pause(since) {
  const ms = Math.min(Math.max((Date.now() - since) / 10, ASKED_EVERY_MS), ASKED_AT_LEAST_EVERY_MS);
  return new Promise((resume) => setTimeout(resume, ms));
}

async function launchChromium(flags) {
  const browser = await chromium.launch({
    executablePath: process.env.CHROMIUM || (existsSync(HEADLESS_SHELL) ? HEADLESS_SHELL : "/usr/bin/chromium"),
    args: [...CHROMIUM_FLAGS, ...flags],
  });
  let profile;
  return {
    name: "chromium",
    close: () => browser.close(),
    // Playwright itself ends the process if it does not close.
    kill: () => browser.close(),
    tab: async (origin, { width, height, dark, lang, calm, shared }) => {
      if (shared) profile ??= await sharedProfile(browser, origin, lang);
      const isShared = shared && profile.lang === lang;
      const context = isShared ? await profile.emptied() : await newProfile(browser, lang);
      const page = await context.newPage();
      await page.setViewportSize({ width, height });
      await page.emulateMedia({
        colorScheme: dark ? "dark" : "light",
        reducedMotion: calm ? "reduce" : "no-preference",
      });
      const wheel = (by) => page.mouse.wheel(0, by);
      return new Tab(page, origin, () => (isShared ? profile.closeTabs() : context.close()), wheel);
    },
  };
}

async function newProfile(browser, lang) {
  const context = await browser.newContext({ locale: lang, permissions: ["clipboard-read", "clipboard-write"] });
  await context.addInitScript(prepare);
  return context;
}

/**
 * A profile for one test after the other. A tab of it stays open and holds every WebAssembly file of
 * the page, so that Chromium keeps what it has compiled of them.
 */
async function sharedProfile(browser, origin, lang) {
  const context = await newProfile(browser, lang);
  const holder = await context.newPage();
  await holder.goto(`${origin}/blank.html`);
  await holder.evaluate(async (base) => {
    // A served page names files that are still being built.
    const html = (await (await fetch(base)).text()).replaceAll(/<link [^>]* data-building>/g, "");
    const files = new Set(html.match(/[\w-]+\.wasm\b/g));
    window.held = await Promise.all([...files].map((file) => WebAssembly.compileStreaming(fetch(base + file))));
  }, BASE);
  return {
    lang,
    emptied: () => holder.evaluate(() => (localStorage.clear(), caches.delete("splitbrain.modules"))).then(() => context),
    closeTabs: () => Promise.all(context.pages().filter((page) => page !== holder).map((page) => page.close())),
  };
}

async function launchFirefox() {
  const browser = await puppeteer.launch({
    browser: "firefox",
    executablePath: process.env.FIREFOX || "/usr/bin/firefox-esr",
    headless: true,
    protocolTimeout: PROTOCOL_LIMIT_MS,
    extraPrefsFirefox: { "intl.accept_languages": "en" },
  });
  // Puppeteer stops reading once it has connected, and Firefox blocks when its warnings fill the pipe.
  browser.process().stderr.resume();
  return {
    name: "firefox",
    close: () => browser.close(),
    kill: async () => browser.process().kill("SIGKILL"),
    tab: async (origin, { width, height }) => {
      const context = await browser.createBrowserContext();
      const page = await context.newPage();
      await page.setViewport({ width, height });
      await page.evaluateOnNewDocument(prepare);
      const wheel = (by) => page.mouse.wheel({ deltaY: by });
      return new Tab(page, origin, () => context.close(), wheel);
    },
  };
}

export class Tab {
  /** Whatever a page of ours must never do. */
  complaints = [];
  /** Every address asked for. */
  requests = [];
  /** The path that was loaded last. */
  path = "";
  /** Whether the page is as the test before has left it. */
  isHandedOver = false;

  constructor(page, origin, close, wheel) {
    this.page = page;
    this.origin = origin;
    this.close = close;
    /** Turns the wheel by so many pixels where the pointer is. */
    this.wheel = wheel;
    page.setDefaultNavigationTimeout(PATIENCE_MS);
    page.on("console", (message) => {
      // On a busy machine a page takes seconds to use what it has loaded.
      if (/preloaded using link preload but not used/.test(message.text())) return;
      if (["error", "warning", "warn", "assert"].includes(message.type())) {
        this.complaints.push(`console: ${message.text()}`);
      }
    });
    page.on("pageerror", (error) => this.complaints.push(`uncaught: ${error.stack ?? error}`));
    page.on("request", (request) => {
      const url = request.url();
      this.requests.push(url);
      if (!/^(data|blob|about|file):/.test(url) && new URL(url).origin !== origin) {
        this.complaints.push(`request to another origin: ${url}`);
      }
    });
    page.on("requestfailed", (request) => {
      const why = request.failure()?.errorText ?? "";
      // Going on to another page gives up what is still being loaded.
      if (/ABORTED/.test(why)) return;
      this.complaints.push(`failed: ${request.url()} ${why}`);
    });
  }

  /** Leaves the page to another test, without pointer, focus and anything stored. */
  async handOver() {
    await this.page.mouse.move(0, 0);
    await this.evaluate(() => {
      window.splitbrain?.pause();
      document.activeElement.blur();
      scrollTo(0, 0);
      localStorage.clear();
    });
    this.isHandedOver = true;
  }

  /** Loads a page. On the front page, waits until the program has taken over from the stand-in. */
  async goto(path) {
    await this.gotoEarly(path);
    if (!/#./.test(path)) await this.until("the program", () => !document.getElementById("stand-in"));
  }

  async gotoEarly(path) {
    [this.path, this.isHandedOver] = [path, false];
    // A new fragment alone would not load the page again.
    if (this.page.url() !== "about:blank") await this.page.goto("about:blank");
    await this.page.goto(this.origin + path);
  }

  evaluate(work, argument) {
    return this.page.evaluate(work, argument);
  }

  /** Asks the page again and again until `work` returns something truthy, and returns that. */
  async until(what, work, argument, where = this.page) {
    const since = Date.now();
    for (;;) {
      const answer = await where.evaluate(work, argument);
      if (answer) return answer;
      if (Date.now() > since + PATIENCE_MS) {
        throw new Error(`waited ${PATIENCE_MS / 1000} s for ${what}${this.complained()}`);
      }
      await pause(since);
    }
  }

  /** Asks until the answer stays the same: sizes are found only some frames after the start. */
  async steady(what, work, argument) {
    let [before, same] = ["", 0];
    const since = Date.now();
    for (;;) {
      const answer = await this.evaluate(work, argument);
      same = JSON.stringify(answer) === before ? same + 1 : 0;
      if (same === STEADY_AFTER) return answer;
      if (Date.now() > since + PATIENCE_MS) throw new Error(`waited ${PATIENCE_MS / 1000} s for ${what}`);
      before = JSON.stringify(answer);
      await pause(since);
    }
  }

  /** Waits for so many frames, in which whatever plays would move, however busy the machine is. */
  frames(count) {
    return this.evaluate((count) => window.__frames(count), count);
  }

  complained() {
    return this.complaints.length ? `\n      ${this.complaints.join("\n      ")}` : "";
  }

  /** Waits for the element to be there and laid out; scrolls to it. `at` is a share of its box. */
  async point(selector, at = [0.5, 0.5]) {
    return this.until(
      selector,
      ({ selector, at }) => {
        const element = window.__find(selector);
        if (!element) return null;
        const before = element.getBoundingClientRect();
        if (!before.width && !before.height) return null;
        const inView =
          before.top >= 0 &&
          before.left >= 0 &&
          before.bottom <= innerHeight &&
          before.right <= innerWidth;
        // What has a scroll bar may hide it, too.
        const place = inView ? "nearest" : "center";
        element.scrollIntoView({ block: place, inline: place });
        const box = element.getBoundingClientRect();
        // A popup waits above the window until it has been measured.
        if (box.bottom < 0) return null;
        return { x: box.left + box.width * at[0], y: box.top + box.height * at[1] };
      },
      { selector, at },
    );
  }

  /** Waits for the element, whether or not it can be seen. */
  find(selector) {
    return this.until(selector, (s) => Boolean(window.__find(s)), selector);
  }

  /** Whether the element is there now. */
  has(selector) {
    return this.evaluate((s) => Boolean(window.__find(s)), selector);
  }

  async click(selector, at) {
    const { x, y } = await this.point(selector, at);
    await this.page.mouse.click(x, y);
  }

  async drag(selector, from, to, steps = 12) {
    const start = await this.point(selector, from);
    const end = await this.point(selector, to);
    await this.page.mouse.move(start.x, start.y);
    await this.page.mouse.down();
    await this.page.mouse.move(end.x, end.y, { steps });
    await this.page.mouse.up();
  }

  type(text) {
    return this.page.keyboard.type(text);
  }

  /** The frame whose address `fits`, as soon as it has that address. */
  async frame(fits, what) {
    const since = Date.now();
    for (;;) {
      const found = this.page.frames().find((frame) => fits(frame.url()));
      if (found) return found;
      if (Date.now() > since + PATIENCE_MS) throw new Error(`no frame ${what}${this.complained()}`);
      await pause(since);
    }
  }

  /** Presses a key, perhaps with another one held: `Control+z`. */
  async press(keys) {
    const { keyboard } = this.page;
    const [, held, key] = keys.match(/^(?:(Control|Shift)\+)?(.+)$/);
    if (held) await keyboard.down(held);
    await keyboard.press(key);
    if (held) await keyboard.up(held);
  }

  text(selector) {
    return this.until(selector, (s) => window.__find(s)?.textContent.trim(), selector);
  }

  count(selector) {
    return this.evaluate((s) => document.querySelectorAll(s).length, selector);
  }

  screenshot(path) {
    return this.page.screenshot({ path });
  }
}
