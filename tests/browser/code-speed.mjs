#!/usr/bin/env node
// `tools/bench.sh code`: how soon the page shows a dropped module's run, and how many seeds one worker
// runs in a minute. The test is a broadcast on 5 nodes with 200 requests and partitions.
import { readFileSync } from "node:fs";
import { drop, runCommand } from "./code-acts.mjs";
import { builtNode, jobOf, nativeTest, openWithoutPage, startWorker } from "./code-worker.mjs";
import { BASE, serve } from "./server.mjs";
import { launch } from "./tab.mjs";

const NODES = [["Go", "go"], ["Rust with threads", "node"], ["tokio", "tokio"]];
const TEST = "broadcast -w broadcast --time-limit 20 --rate 10 --nemesis partition";
const SEEDS = 10;

/** The time from the drop to the form, plus that from the form's button to the verdict and the picture. */
async function firstPictureMs(tab, node) {
  await tab.goto(`${BASE}#code`);
  await tab.find(".test-setup .drop");
  await tab.evaluate(() => {
    window.waits = [];
    for (const [kind, selector] of [["drop", ".test-form"], ["submit", "body:has(.test-verdict) .cluster svg"]]) {
      const measure = ({ timeStamp }) => {
        const look = () => (document.querySelector(selector) ? window.waits.push(performance.now() - timeStamp) : requestAnimationFrame(look));
        look();
      };
      document.addEventListener(kind, measure, { capture: true });
    }
  });
  await drop(tab, `${node}.wasm`);
  await runCommand(tab, TEST);
  return tab.until("the picture", () => window.waits.length === 2 && Math.round(window.waits[0] + window.waits[1]));
}

const server = await serve();
for (const name of ["chromium", "firefox"]) {
  const browser = await launch(name);
  const tab = await browser.tab(server.origin, { width: 1440, height: 900, lang: "en" });
  for (const [language, node] of NODES) {
    const results = await nativeTest("--no-shrink", "--bin", builtNode(node), ...TEST.split(" "));
    const pictureMs = await firstPictureMs(tab, node);
    await openWithoutPage(tab);
    const ask = await startWorker(tab);
    await ask("Load", readFileSync(builtNode(node)));
    let ms = 0;
    for (let seed = 1; seed <= SEEDS; seed += 1) ms += (await ask({ Try: jobOf(results, seed) })).ms;
    const rate = Math.round((SEEDS * 60_000) / ms);
    console.log(`${name}, ${language}: first picture in ${pictureMs} ms, ${rate} seeds per minute`);
  }
  await browser.close();
}
await server.close();
