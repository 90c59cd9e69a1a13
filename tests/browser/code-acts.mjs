// What a user does in the page with a real program.
import { readFileSync } from "node:fs";
import { builtNode } from "./code-worker.mjs";

const moduleNamed = (name) => readFileSync(builtNode(name));

export const says = (tab, selector, text) =>
  tab.until(`${selector} to say "${text}"`, ([selector, text]) => document.querySelector(selector)?.textContent.includes(text), [selector, text]);

export function drop(tab, name, bytes = moduleNamed(name.replace(".wasm", ""))) {
  return tab.evaluate(
    ([name, base64]) => {
      const data = new DataTransfer();
      data.items.add(new File([Uint8Array.fromBase64(base64)], name));
      const event = new DragEvent("drop", { bubbles: true, cancelable: true });
      Object.defineProperty(event, "dataTransfer", { value: data });
      document.body.dispatchEvent(event);
    },
    [name, bytes.toString("base64")],
  );
}

export async function fill(tab, selector, value) {
  await tab.find(selector);
  await tab.evaluate(
    ([selector, value]) => {
      const field = document.querySelector(selector);
      field.value = value;
      field.dispatchEvent(new Event(field.tagName === "SELECT" ? "change" : "input", { bubbles: true }));
    },
    [selector, value],
  );
}

/**
 * Runs the dropped module with the options of a command. The command can unfold more options and so
 * move the button, later on a busy machine: a click by position could miss it.
 */
export async function runCommand(tab, command) {
  await tab.until("a loaded module", () => document.querySelector(".test-form") && !document.querySelector(".test-status"));
  await fill(tab, "textarea[name=command]", command);
  await tab.evaluate(() => document.querySelector(".test-form [type=submit]").click());
}
