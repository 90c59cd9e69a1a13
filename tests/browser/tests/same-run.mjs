// The same link gives the same run everywhere: the native program and the page in this browser
// print the same time line and the same hash, for the gallery and for random scenarios.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { BASE } from "../server.mjs";

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
const PROGRAM = `${ROOT}target/debug/splitbrain`;
const AT_ONCE = 4;

/** Promises of what the native program prints, by payload: asked once for both browsers. */
const printed = new Map();

async function native(...args) {
  try {
    const { stdout } = await promisify(execFile)(PROGRAM, args, { maxBuffer: 2 ** 28 });
    return stdout.trimEnd();
  } catch (error) {
    throw new Error(`splitbrain ${args.join(" ")}: ${error.stderr || error}`);
  }
}

/** Scenarios of every protocol, as `cargo test -p splitbrain-catalog links_for_browsers` has drawn them. */
async function randomLinks() {
  const links = await readFile(`${ROOT}target/tmp/random-links.txt`, "utf8");
  return links.trim().split("\n");
}

async function printAll(payloads) {
  const left = [...payloads];
  const work = async () => {
    for (let payload = left.shift(); payload; payload = left.shift()) {
      if (!printed.has(payload)) printed.set(payload, native("run", payload));
      await printed.get(payload);
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));
}

async function compare(tab, payloads) {
  await printAll(payloads);
  await tab.goto(BASE);
  await tab.until("the test hooks", () => Boolean(window.splitbrain));
  for (const payload of payloads) {
    const run = await tab.evaluate((payload) => window.splitbrain.run(payload), payload);
    assert.equal(run.error ?? null, null, payload);
    const here = run.timeline.trimEnd();
    assert.ok(here.endsWith(run.hash), payload);
    const there = await printed.get(payload);
    if (here !== there) assert.fail(difference(payload, there, here));
  }
}

function difference(payload, native, here) {
  const [left, right] = [native.split("\n"), here.split("\n")];
  const at = left.findIndex((line, index) => line !== right[index]);
  return `${payload}\nline ${at + 1}\n  native  ${left[at]}\n  browser ${right[at]}`;
}

export default [
  {
    name: "every gallery scenario runs as it does natively",
    async run(tab) {
      const gallery = await native("gallery");
      const ids = gallery.split("\n").map((line) => line.trim().split(/\s/)[0]);
      const payloads = ids.filter((id) => /^[a-z]+\.[a-z0-9]+$/.test(id));
      assert.ok(payloads.length >= 7, gallery);
      await compare(tab, payloads);
    },
  },
  {
    name: "random scenarios of every protocol run as they do natively",
    everywhere: true,
    async run(tab) {
      await compare(tab, await randomLinks());
    },
  },
];
