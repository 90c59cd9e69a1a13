#!/usr/bin/env node
// Runs the tests of the built page in Chromium and Firefox.
//
//     node tests/browser/run.mjs [--chromium|--firefox] [--docs] [words in a test's name…]
//
// A test is `{name, run(tab, context), everywhere?, ownBrowser?, tab?}`, exported in a list by a file of tests/.
// All run in Chromium, and those that are about what browsers do differently also in Firefox: they
// have `everywhere: true`. Every test has a new tab with nothing stored, and fails on whatever its tab
// complains of. One that measures the whole browser has `ownBrowser: true`.
import { existsSync, readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { DIST, serve } from "./server.mjs";
import { launch, within } from "./tab.mjs";

const DEFAULT_TAB = { width: 1440, height: 900, dark: false, lang: "en", calm: false, shared: true };
const TEST_LIMIT_MS = 300_000;
/** How long a browser may take to open an empty tab, and to end. */
const BROWSER_LIMIT_MS = 30_000;

const words = process.argv.slice(2).filter((word) => !word.startsWith("--"));
const asked = ["chromium", "firefox"].filter((name) => process.argv.includes(`--${name}`));
const browsers = asked.length ? asked : ["chromium", "firefox"];

if (!existsSync(`${DIST}/index.html`)) {
  console.error("error: dist/ is missing: run `make build` first");
  process.exit(1);
}

const tests = [];
const folder = new URL(process.argv.includes("--docs") ? "docs/" : "tests/", import.meta.url);
for (const file of readdirSync(fileURLToPath(folder)).filter((f) => f.endsWith(".mjs")).sort()) {
  const { default: list } = await import(new URL(file, folder));
  tests.push(...list.filter(({ name }) => words.every((word) => name.includes(word))));
}

/** The tests that are not begun yet, by browser. */
const left = {
  chromium: [...tests],
  firefox: tests.filter((test) => test.everywhere),
};
let passed = 0;
/** The tests in which a browser stopped answering. */
const renewed = [];
const failures = [];
// Three at a time: a test waits for its page more than it computes.
await Promise.all([runAll(browsers), runAll(browsers), runAll(browsers.toReversed())]);

// The end of a long log may be all that is kept of it, so it has the causes again.
for (const title of renewed) console.log(`browser restarted: ${title}`);
for (const { title, error, command } of failures) console.log(`failed: ${title}\n${indented(error)}\nrepeat: ${command}`);
console.log(`\nbrowser tests: ${passed} passed, ${failures.length} failed`);
process.exit(failures.length || !passed ? 1 : 0);

/** Runs what is left for these browsers, one test after the other. */
async function runAll(names) {
  for (const name of names) if (left[name].length) await runLeft(name);
}

/** Runs what is left for one browser, in a process and on a server of their own. */
async function runLeft(name) {
  const server = await serve();
  let browser = await launch(name);
  for (let test = left[name].shift(); test; test = left[name].shift()) {
    const title = `${name}: ${test.name}`;
    const started = Date.now();
    if (test.ownBrowser) {
      await end(browser, "close");
      browser = await launch(name);
    }
    let error = await run(browser, server, test);
    if (error && !(await answers(browser, server))) {
      console.log(`! ${title}: ${name} no longer answers; again in a new one\n${indented(error)}`);
      renewed.push(title);
      await end(browser, "kill");
      browser = await launch(name);
      error = await run(browser, server, test);
    }
    const took = `${((Date.now() - started) / 1000).toFixed(1)} s`;
    if (error) {
      failures.push({ title, error, command: commandFor(name, test) });
      console.log(`✗ ${title} (${took})\n${indented(error)}`);
    } else {
      passed += 1;
      console.log(`✓ ${title} (${took})`);
    }
  }
  await end(browser, "close");
  await server.close();
}

/** The command that runs one test alone. */
function commandFor(browser, test) {
  const docs = process.argv.includes("--docs") ? " --docs" : "";
  return `node tests/browser/run.mjs --${browser}${docs} '${test.name.replaceAll("'", "'\\''")}'`;
}

function open(browser, server, looks) {
  return within(BROWSER_LIMIT_MS, "a new tab", browser.tab(server.origin, { ...DEFAULT_TAB, ...looks }));
}

/** Closes the tab or ends the browser, if it still can. */
function end(whom, how = "close") {
  return within(BROWSER_LIMIT_MS, how, whom[how]()).catch((error) => console.log(indented(error)));
}

/** Whether the browser itself is well: what hangs in a page is the page's fault. */
async function answers(browser, server) {
  try {
    await end(await open(browser, server));
    return true;
  } catch {
    return false;
  }
}

function indented(error) {
  return `    ${String(error).replaceAll("\n", "\n    ")}`;
}

/** Returns what went wrong, or nothing. */
async function run(browser, server, test) {
  server.missing.length = 0;
  server.refused.length = 0;
  server.answers.length = 0;
  let tab;
  try {
    tab = await open(browser, server, test.tab);
    await within(TEST_LIMIT_MS, "the test", test.run(tab, { browser, server }));
    const complaints = [...tab.complaints, ...server.missing.map((path) => `not found: ${path}`)];
    if (complaints.length) throw new Error(complaints.join("\n"));
    return undefined;
  } catch (error) {
    return error.stack ?? error;
  } finally {
    if (tab) await end(tab);
  }
}
