// The renderer: the code of `splitbrain render` as a WebAssembly module. It takes and returns JSON, which
// crates/extras/renderer/src/bin/renderer.rs describes.
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";

/**
 * @typedef {{ input: string, name?: string, script?: string, pictures: object[] }} Request
 * @typedef {{ svg: string, width: number, height: number }} Picture
 * @typedef {{ link: string, title: string, description: string, warnings: string[], notes: string[], pictures: Picture[] }} Rendered
 * @typedef {{ id: string } & Record<"en" | "zh", { title: string, summary: string }>} Story
 * @typedef {{ memory: WebAssembly.Memory, request(length: number): number }
 *   & Record<"render" | "stories" | "decode" | "response", () => number>} Exports
 */

/** The zip file has it beside the plugins. The npm package keeps it out of the folder that sites publish. */
function findModule() {
  const beside = fileURLToPath(new URL("renderer.wasm", import.meta.url));
  if (existsSync(beside)) return beside;
  try {
    return createRequire(import.meta.url).resolve("splitbrain/renderer.wasm");
  } catch {
    return null;
  }
}

const FILE = findModule();
export const hasRenderer = FILE !== null;

/** @type {WebAssembly.Module | undefined} */
let module;
/** @type {Exports | undefined} */
let instance;

function instantiate() {
  if (!FILE) throw new Error("renderer.wasm is missing: install the package splitbrain again");
  module ??= new WebAssembly.Module(readFileSync(FILE));
  /** @type {Record<string, Record<string, () => never>>} */
  const imports = {};
  // The drawings share code with the page, so they import functions of a browser, but call none.
  for (const { module: from, name } of WebAssembly.Module.imports(module)) {
    (imports[from] ??= {})[name] = () => {
      throw new Error(`the renderer called ${name}`);
    };
  }
  return /** @type {Exports} */ (/** @type {unknown} */ (new WebAssembly.Instance(module, imports).exports));
}

/**
 * Simulates the input once and draws each picture. Throws the reason if it can't.
 * @param {Request} request
 * @returns {Rendered}
 */
export const renderAll = (request) => call("render", Buffer.from(JSON.stringify(request)));

/** @returns {Story[]} */
export const stories = () => call("stories", Buffer.alloc(0));

/**
 * Decodes a file as the native program does. Throws the line at which it is not valid.
 * @param {Uint8Array} bytes
 * @param {string} name
 * @returns {string}
 */
export const decode = (bytes, name) => call("decode", Buffer.concat([Buffer.from(`${name}\0`), bytes])).text;

/**
 * @param {"render" | "stories" | "decode"} name
 * @param {Buffer} bytes
 */
function call(name, bytes) {
  const exports = instance ?? instantiate();
  // After a trap its memory is in no known state.
  instance = undefined;
  const start = exports.request(bytes.length) >>> 0;
  bytes.copy(Buffer.from(exports.memory.buffer), start);
  const length = exports[name]();
  const response = JSON.parse(Buffer.from(exports.memory.buffer, exports.response() >>> 0, length).toString());
  instance = exports;
  if (response.error) throw new Error(response.error);
  return response;
}
