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
