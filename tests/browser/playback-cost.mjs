#!/usr/bin/env node
// The CPU time that all processes of Chromium spend on a frame of playback, without a graphics card.
//
//     [RAFTSCOPE=DIR] frame-cost.mjs [LINK...]      DIR is a checkout of RaftScope with its submodules
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { chromium } from "playwright-core";
import { BASE, serve } from "./server.mjs";

const LINKS = ["raft", "pbft", "paxos.duel?seed=42", "ring"];
const [WARM_UP_MS, MEASURED_MS] = [2_000, 6_000];

const server = await serve();
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM || "/usr/bin/chromium", args: ["--disable-gpu"] });
const system = await browser.newBrowserCDPSession();
for (const link of process.argv.length > 2 ? process.argv.slice(2) : LINKS) {
  await measure(`#${link}`, `${server.origin}${BASE}#${link}`, () => window.splitbrain.play());
}
if (process.env.RAFTSCOPE) {
  await measure("RaftScope", pathToFileURL(join(process.env.RAFTSCOPE, "index.html")).href, () => {
    if (!window.state?.current.time) throw new Error("RaftScope is not playing: are its submodules checked out?");
  });
} else console.log("RaftScope is left out: RAFTSCOPE is not set");
await browser.close();
await server.close();

async function measure(name, url, play) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(url, { waitUntil: "networkidle" });
  await page.evaluate(countFrames, WARM_UP_MS);
  await page.evaluate(play);
  await page.evaluate(countFrames, WARM_UP_MS);
  const tab = await page.context().newCDPSession(page);
  await tab.send("Performance.enable", { timeDomain: "threadTicks" });
  const before = await cpuSeconds(tab);
  const frames = await page.evaluate(countFrames, MEASURED_MS);
  const [all, main] = (await cpuSeconds(tab)).map((after, nth) => ((1000 * (after - before[nth])) / frames).toFixed(1));
  const stopped = (await page.evaluate(() => window.splitbrain?.getState().playing === false)) ? " (stopped early)" : "";
  console.log(`${name}: ${Math.round((1000 * frames) / MEASURED_MS)} frames/s, ${all} CPU ms per frame, ${main} on the main thread${stopped}`);
  await page.close();
}

/** Of the whole browser, and of the tab's main thread. */
async function cpuSeconds(tab) {
  const { processInfo } = await system.send("SystemInfo.getProcessInfo");
  const { metrics } = await tab.send("Performance.getMetrics");
  return [processInfo.reduce((sum, it) => sum + it.cpuTime, 0), metrics.find((it) => it.name === "TaskDuration").value];
}

async function countFrames(ms) {
  let count = 0;
  for (const end = performance.now() + ms; performance.now() < end; count += 1) await new Promise(requestAnimationFrame);
  return count;
}
