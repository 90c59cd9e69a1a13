#!/usr/bin/env node
// `tools/bench.sh code`: how soon a new worker has loaded a module and run it once, and how many
// seeds it then runs in a minute. The test is a broadcast on 5 nodes with 200 requests and partitions.
import { readFileSync } from "node:fs";
import { builtNode, jobOf, nativeTest, openWithoutPage, startWorker } from "./code-worker.mjs";
import { serve } from "./server.mjs";
import { launch } from "./tab.mjs";

const NODES = [["Go", "go"], ["Rust with threads", "node"], ["tokio", "tokio"]];
const TEST = "broadcast -w broadcast --time-limit 20 --rate 10 --nemesis partition";
const SEEDS = 10;

const server = await serve();
for (const name of ["chromium", "firefox"]) {
  const browser = await launch(name);
  const tab = await browser.tab(server.origin, { width: 800, height: 600, lang: "en" });
  for (const [language, node] of NODES) {
    const results = await nativeTest("--no-shrink", "--bin", builtNode(node), ...TEST.split(" "));
    await openWithoutPage(tab);
    const ask = await startWorker(tab);
    const load = await ask("Load", readFileSync(builtNode(node)));
    const first = await ask({ Run: jobOf(results, 1) });
    let ms = 0;
    for (let seed = 1; seed <= SEEDS; seed += 1) ms += (await ask({ Try: jobOf(results, seed) })).ms;
    const rate = Math.round((SEEDS * 60_000) / ms);
    console.log(`${name}, ${language}: loaded in ${load.ms} ms, first run in ${first.ms} ms, ${rate} seeds per minute`);
  }
  await browser.close();
}
await server.close();
