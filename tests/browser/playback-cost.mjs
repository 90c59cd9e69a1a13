#!/usr/bin/env node
// The CPU time that all processes of Chromium spend on a second of playback, without a graphics card.
// It asks for no animation frames itself: they would wake a page that sleeps between events.
//
//     [RAFTSCOPE=DIR] playback-cost.mjs [LINK...]      DIR is a checkout of RaftScope with its submodules
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { chromium } from "playwright-core";
import { BASE, serve } from "./server.mjs";

const LINKS = ["raft", "pbft", "paxos.duel?seed=42", "ring"];
const [SETTLING_MS, WARM_UP_MS, MEASURED_MS] = [3_000, 1_000, 4_000];
const ROUNDS = 3;

const server = await serve();
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM || "/usr/bin/chromium", args: ["--disable-gpu"] });
const system = await browser.newBrowserCDPSession();
let peer;
if (process.env.RAFTSCOPE) {
  peer = await report("RaftScope", pathToFileURL(join(process.env.RAFTSCOPE, "index.html")).href, () => {
    if (!window.state?.current.time) throw new Error("RaftScope is not playing: are its submodules checked out?");
  });
} else console.log("RaftScope is left out: RAFTSCOPE is not set");
for (const link of process.argv.length > 2 ? process.argv.slice(2) : LINKS) {
  await report(`#${link}`, `${server.origin}${BASE}#${link}`, () => {
    window.splitbrain.seek(0);
    window.splitbrain.play();
  });
}
await browser.close();
await server.close();

/** Prints the median of some rounds, and returns its CPU time. */
async function report(name, url, play) {
  const rounds = [];
  while (rounds.length < ROUNDS) rounds.push(await measure(url, play));
  const { all, main, hasStopped } = rounds.sort((a, b) => a.all - b.all)[Math.floor(ROUNDS / 2)];
  const ratio = peer ? `, ${(all / peer).toFixed(2)} × RaftScope` : "";
  console.log(`${name}: ${all} CPU ms per second, ${main} on the main thread${ratio}${hasStopped ? " (stopped early)" : ""}`);
  return all;
}

async function measure(url, play) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(url);
  await page.waitForTimeout(SETTLING_MS);
  await page.evaluate(play);
  await page.waitForTimeout(WARM_UP_MS);
  const tab = await page.context().newCDPSession(page);
  await tab.send("Performance.enable", { timeDomain: "threadTicks" });
  const before = await cpuSeconds(tab);
  await page.waitForTimeout(MEASURED_MS);
  const [all, main] = (await cpuSeconds(tab)).map((after, nth) => Math.round((1e6 * (after - before[nth])) / MEASURED_MS));
  const hasStopped = await page.evaluate(() => window.splitbrain?.getState().playing === false);
  await page.close();
  return { all, main, hasStopped };
}

/** Of the whole browser, and of the tab's main thread. */
async function cpuSeconds(tab) {
  const { processInfo } = await system.send("SystemInfo.getProcessInfo");
  const { metrics } = await tab.send("Performance.getMetrics");
  return [processInfo.reduce((sum, it) => sum + it.cpuTime, 0), metrics.find((it) => it.name === "TaskDuration").value];
}
