#!/usr/bin/env node
// The front page in `make bench`: how soon a first visit shows a violation, and whether memory
// stays flat while its run loops for an hour.
import { BASE, serve } from "./server.mjs";
import { launch } from "./tab.mjs";

const LOOKS = { width: 1440, height: 900, calm: false };
const MINUTES = [5, 20, 40, 60];
/** A frame that the page does not shorten. */
const FRAME_MS = 100;

const server = await serve();
const browser = await launch("chromium");
await firstViolation();
await hour();
await browser.close();
await server.close();

async function firstViolation() {
  const tab = await browser.tab(server.origin, LOOKS);
  await tab.goto(BASE);
  const seen = await tab.page.waitForFunction(() => document.querySelector(".demo-verdict.violated") && performance.now());
  console.log(`front page: the first violation shows after ${((await seen.jsonValue()) / 1000).toFixed(1)} s`);
  await tab.close();
}

/** Runs the page's frames on a clock of its own, so that an hour takes minutes. */
async function hour() {
  const tab = await browser.tab(server.origin, LOOKS);
  await tab.page.addInitScript((frameMs) => {
    const { Memory } = WebAssembly;
    const buffer = Object.getOwnPropertyDescriptor(Memory.prototype, "buffer").get;
    Object.defineProperty(Memory.prototype, "buffer", {
      get() {
        window.__memory = this;
        return buffer.call(this);
      },
    });
    const channel = new MessageChannel();
    const waiting = [];
    window.__clock = 0;
    window.requestAnimationFrame = (frame) => {
      channel.port1.postMessage(null);
      return waiting.push(frame);
    };
    performance.now = () => window.__clock;
    // The page rests between events: its timers, too, fire in the next frame, which is that much later.
    window.setTimeout = (wake, ms) => {
      window.__clock += Math.max(0, ms - frameMs);
      return window.requestAnimationFrame(() => wake());
    };
    channel.port2.onmessage = () => {
      if (waiting.length > 0) window.__clock += frameMs;
      for (const frame of waiting.splice(0)) frame(window.__clock);
      const isViolated = Boolean(document.querySelector(".demo-verdict.violated"));
      window.__loops = (window.__loops ?? 0) + Number(isViolated && !window.__wasViolated);
      window.__wasViolated = isViolated;
    };
  }, FRAME_MS);
  const session = await tab.page.context().newCDPSession(tab.page);
  await session.send("Performance.enable");
  await tab.goto(BASE);
  for (const minute of MINUTES) {
    await tab.page.waitForFunction((ms) => window.__clock >= ms, minute * 60_000, { polling: 500, timeout: 0 });
    await session.send("HeapProfiler.collectGarbage");
    const { metrics } = await session.send("Performance.getMetrics");
    const metric = (wanted) => metrics.find(({ name }) => name === wanted).value;
    const [loops, bytes] = await tab.evaluate(() => [window.__loops, window.__memory.buffer.byteLength]);
    console.log(
      `  after ${minute} min and ${loops} loops: WebAssembly ${megabytes(bytes)}, ` +
        `JavaScript heap ${megabytes(metric("JSHeapUsedSize"))}, ${metric("Nodes")} DOM nodes`,
    );
  }
  await tab.close();
}

function megabytes(bytes) {
  return `${(bytes / 2 ** 20).toFixed(1)} MB`;
}
