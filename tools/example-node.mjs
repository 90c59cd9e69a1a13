#!/usr/bin/env node
// Trunk runs this for the page's example of real code (www/example-node). `build` compiles its two
// modules. `place` adds them to the site, and links them from the page, which fetches them on demand.
//
//     tools/example-node.mjs build
//     tools/example-node.mjs place [SITE]
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";

const TARGET = "wasm32-wasip1-threads";
const OUT = join(process.env.CARGO_TARGET_DIR ?? "target", "example-node");
const MODULES = ["broadcast", "broadcast-fixed"];
/** Flags that are meant for the page, such as those with which tools/env.sh makes it small. */
const PAGE_FLAGS = /^(RUSTC_BOOTSTRAP|CARGO_UNSTABLE_BUILD_STD.*)$/;

function build() {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !PAGE_FLAGS.test(name)));
  // Panic messages would name the builder's home directory.
  env.CARGO_ENCODED_RUSTFLAGS = `--remap-path-prefix=${process.env.CARGO_HOME ?? join(homedir(), ".cargo")}=/cargo`;
  const options = ["--manifest-path", "www/example-node/Cargo.toml", "--target", TARGET, "--target-dir", OUT];
  execFileSync("cargo", ["build", "--quiet", "--locked", "--release", ...options], { env, stdio: "inherit" });
}

/** @param {string} site */
function place(site) {
  const links = MODULES.map((module) => {
    const bytes = readFileSync(join(OUT, TARGET, "release", `${module}.wasm`));
    const name = `example-${module}-${createHash("sha256").update(bytes).digest("hex").slice(0, 16)}.wasm`;
    writeFileSync(join(site, name), bytes);
    return `<link href="./${name}" data-example="${module}">`;
  });
  const page = join(site, "index.html");
  writeFileSync(page, readFileSync(page, "utf8").replace("</head>", `${links.join("")}</head>`));
}

const [, , step, site = process.env.TRUNK_STAGING_DIR] = process.argv;
if (step === "build") build();
else if (step === "place" && site) place(site);
else throw new Error("usage: tools/example-node.mjs build | place [SITE]");
