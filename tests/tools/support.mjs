// Temporary folders and child processes for the tests of tools/ and of the plugins.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("../..", import.meta.url));

/** Returns a folder with these files, by path, that is removed after the test. */
export function folderWith(test, files = {}) {
  const folder = mkdtempSync(join(tmpdir(), "splitbrain-"));
  test.after(() => rmSync(folder, { recursive: true }));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content, { mode: String(content).startsWith("#!") ? 0o755 : 0o644 });
  }
  return folder;
}

/** Copies a file or folder of the repository, without what tools have left in it. */
export function copy(path, to) {
  const filter = (file) => !["node_modules", "__pycache__"].includes(basename(file));
  cpSync(join(ROOT, path), to, { recursive: true, filter });
}

/** Runs a program. `output` is its standard output and standard error. */
export function run(program, args, { env, ...options } = {}) {
  const result = spawnSync(program, args, { encoding: "utf8", env: { ...process.env, ...env }, ...options });
  assert.ifError(result.error);
  return { ...result, output: result.stdout + result.stderr };
}

/** Runs a program that must succeed, and returns its standard output. */
export function succeeds(program, args, options) {
  const { status, stdout, output } = run(program, args, options);
  assert.equal(status, 0, output);
  return stdout;
}
