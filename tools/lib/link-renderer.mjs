#!/usr/bin/env node
// Makes one whole module of a renderer that was built with the feature `split`. Such a program imports a
// loader for each file and a getter for each chunk (crates/base/src/chunk.rs), though it has their code.
//
//     tools/lib/link-renderer.mjs INPUT OUTPUT
import { readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";

const require = createRequire(join(process.env.NODE_TOOLS ?? "", "/"));
const { default: binaryen } = await import(require.resolve("binaryen"));

const PLACEHOLDER = "__wasm_split_placeholder__";
const LOADER = "__wasm_split_load_";

/**
 * The loaders that a request does not call. The chunks of their files would seem to be missing.
 * @param {WebAssembly.Module} module
 */
function unusedLoaders(module) {
  const needed = WebAssembly.Module.imports(module);
  const unused = new Set(needed.map(({ name }) => name).filter((name) => name.startsWith(LOADER)));
  /** @type {WebAssembly.Imports} */
  const imports = {};
  for (const { module: from, name } of needed) (imports[from] ??= {})[name] = () => unused.delete(name);
  const { request } = new WebAssembly.Instance(module, imports).exports;
  /** @type {(length: number) => number} */ (request)(0);
  return [...unused];
}

/**
 * The code that replaces an import: a loader reports success, and a getter calls its export.
 * @param {any} module Binaryen's
 * @param {string} name
 * @returns {number} an expression
 */
function bodyOf(module, name) {
  const { i32, none } = binaryen.Type;
  if (name.startsWith(LOADER)) {
    const table = binaryen.getTableInfo(module.getTableByIndex(0)).name;
    const [arrived, waiting] = [module.local.get(0, i32), module.local.get(1, i32)];
    return module.call_indirect(table, arrived, [waiting, module.i32.const(1)], binaryen.createType([i32, i32]), none);
  }
  const getter = module.getExport(name.replace("_import_", "_export_"));
  if (!getter) throw new Error(`no export belongs to ${name}`);
  return module.call(binaryen.getExportInfo(getter).value, [], i32);
}

const [, , input, output] = process.argv;
if (!output) throw new Error("usage: tools/lib/link-renderer.mjs INPUT OUTPUT");
const bytes = readFileSync(input);
const unused = unusedLoaders(new WebAssembly.Module(bytes));
if (unused.length) throw new Error(`all_files in crates/catalog/src/chunks.rs lacks the file of ${unused.join(", ")}`);

const module = binaryen.readBinary(bytes);
const functions = Array.from({ length: module.getNumFunctions() }, (_, index) =>
  binaryen.getFunctionInfo(module.getFunctionByIndex(index)));
for (const { name, base, params, results } of functions.filter((it) => it.module === PLACEHOLDER)) {
  module.removeFunction(name);
  module.addFunction(name, params, results, [], bodyOf(module, base));
}

// Wasmtime compiles all of it before a site's first figure. wasm-bindgen's exports keep much alive.
binaryen.setPassArgument("remove-exports", "__*");
module.runPasses(["remove-exports", "remove-unused-module-elements", "strip-debug"]);
writeFileSync(output, module.emitBinary());
