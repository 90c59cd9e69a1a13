#!/usr/bin/env node
// Trunk runs this for the worker that runs real programs (crates/code-worker, www/code-worker.js).
// `build` compiles its program, beside the page's. `place` adds the program and the script to the
// site, and links them from the page, which fetches them only when it starts the worker.
//
//     tools/code-worker.mjs build
//     tools/code-worker.mjs place [SITE]
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const TARGET = "wasm32-unknown-unknown";
const PROFILE = "code-worker";
const FILES = {
  js: "www/code-worker.js",
  wasm: join(process.env.CARGO_TARGET_DIR ?? "target", TARGET, PROFILE, "splitbrain_code_worker.wasm"),
};
/** What tools/env.sh sets to make the page small. The worker has to be fast instead. */
const SMALL_STD = /^(RUSTC_BOOTSTRAP|CARGO_UNSTABLE_BUILD_STD.*|CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS)$/;

function build() {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !SMALL_STD.test(name)));
  // As a cdylib only here, so that native builds need not link one.
  const options = ["--package", "splitbrain-code-worker", "--crate-type", "cdylib", "--target", TARGET, "--profile", PROFILE];
  // In `make dev`, a new dependency may change the lock file.
  if (process.env.TRUNK_PROFILE !== "debug") options.push("--locked");
  execFileSync("cargo", ["rustc", "--quiet", ...options], { env, stdio: "inherit" });
}

/** @param {string} site */
function place(site) {
  const links = Object.entries(FILES).map(([kind, file]) => {
    const bytes = readFileSync(file);
    const name = `code-worker-${createHash("sha256").update(bytes).digest("hex").slice(0, 16)}.${kind}`;
    writeFileSync(join(site, name), bytes);
    return `<link href="./${name}" data-start="code-${kind}">`;
  });
  const page = join(site, "index.html");
  writeFileSync(page, readFileSync(page, "utf8").replace("</head>", `${links.join("")}</head>`));
}

const [, , step, site = process.env.TRUNK_STAGING_DIR] = process.argv;
if (step === "build") build();
else if (step === "place" && site) place(site);
else throw new Error("usage: tools/code-worker.mjs build | place [SITE]");
