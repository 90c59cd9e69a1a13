// The script editor's keys, its column, and its list of errors.
import assert from "node:assert/strict";
import { axe, button, linkTo, noOverflow, open, simulated } from "../acts.mjs";
import { becomes, comesToHave, script, select, write } from "../editor-acts.mjs";

const SMALL = "node A {\n  let n = 0\n}\n";

/** Opens a script with the caret after the first `before`. */
async function edit(tab, text, before = text) {
  await open(tab, linkTo(text));
  await select(tab, text.indexOf(before) + before.length);
}

const width = (tab) => tab.steady("the width", () => document.querySelector(".editor").offsetWidth);

export const sharesPage = true;

export default [
  {
    name: "editor: names are completed, and an input method writes Chinese",
    async run(tab) {
      await edit(tab, SMALL, "n = 0");
      await tab.type("\nlet m = majo");
      await tab.click("role=option|majority");
      await tab.type("(A) // ");
      const cdp = await tab.page.context().newCDPSession(tab.page);
      await cdp.send("Input.imeSetComposition", { text: "duo", selectionStart: 3, selectionEnd: 3 });
      await tab.until("the new run", () => window.splitbrain.getState().undo > 0 || document.querySelector(".complaint") !== null);
      await cdp.send("Input.insertText", { text: "多数" });
      await becomes(tab, SMALL.replace("0", "0\n  let m = majority(A) // 多数"));
    },
  },
  {
    name: "editor: it is fetched only when it is shown, and again after a failure",
    ownPage: true,
    tab: { shared: false },
    async run(tab) {
      await open(tab, "own.writeskew");
      await tab.find(button("Show script"));
      assert.ok(!tab.requests.some((url) => url.includes("codemirror")));
      await tab.page.route(/codemirror/, (route) => route.fulfill({ status: 503 }));
      await tab.click(button("Show script"));
      await tab.find(button("Try again"));
      await tab.page.unroute(/codemirror/);
      await tab.click(button("Try again"));
      await tab.find("#script");
      tab.complaints = tab.complaints.filter((complaint) => !/503/.test(complaint));
    },
  },
  {
    name: "editor: an invalid text comes back with its error and its moment, after Back and after a reload",
    ownPage: true,
    firefox: "always",
    async run(tab) {
      await open(tab, "own");
      await write(tab, "word == question", "word == qq");
      await tab.find(".complaint");
      await tab.evaluate(() => window.splitbrain.seek(60_000));
      // Its entry has the same address.
      await tab.evaluate(() => window.splitbrain.load("own"));
      await comesToHave(tab, "word == question");
      for (const comeBack of [() => tab.evaluate(() => history.back()), () => tab.page.reload()]) {
        await comeBack();
        await comesToHave(tab, "word == qq");
        assert.match(await tab.text(".complaint"), /qq/);
        await tab.until("the moment", () => window.splitbrain.getState().time === 60_000);
      }
    },
  },
  {
    name: "editor: nested blocks are closed and indented, whether or not the braces are typed",
    firefox: "always",
    async run(tab) {
      const typed = `${SMALL}node B {\n  on start {\n    note "x"\n  }\n}`;
      await edit(tab, SMALL);
      await tab.type('node B {\non start {\nnote "x');
      await becomes(tab, typed);
      await edit(tab, SMALL);
      await tab.type('node B {\non start {\nnote "x"\n}\n}\nask(');
      await becomes(tab, `${typed}\nask()`);
      await tab.press("Backspace");
      await tab.press("Backspace");
      await becomes(tab, `${typed}\nas`);
    },
  },
  {
    name: "editor: Control+/ toggles a comment, and undo takes every edit back",
    firefox: "always",
    async run(tab) {
      await edit(tab, SMALL, "let n");
      await tab.press("Control+/");
      await becomes(tab, SMALL.replace("let", "// let"));
      await tab.press("Control+/");
      await becomes(tab, SMALL);
      await tab.type(" = [1], m");
      await becomes(tab, SMALL.replace("n =", "n = [1], m ="));
      await tab.until("the new run", () => window.splitbrain.getState().undo > 0);
      for (let edits = 0; edits < 20; edits += 1) await tab.press("Control+z");
      await becomes(tab, SMALL);
    },
  },
  {
    name: "editor: every error is listed, and leads to its line",
    async run(tab) {
      await edit(tab, SMALL, "n = 0");
      await tab.type("\non start { n = one }\non request { n = two }");
      await tab.until("two errors", () => document.querySelectorAll(".complaint p").length === 2);
      assert.match(await tab.text(".complaint"), /Line 3: .*one.*Line 4: .*two/);
      await tab.until("two marked lines", () => document.querySelectorAll(".cm-line.wrong").length === 2);
      await axe(tab);
      await tab.click(button("Line 3:"));
      const caret = (await script(tab)).indexOf("on start");
      await tab.until(
        "the caret on the line",
        (caret) => document.activeElement.id === "script" && window.splitbrainEditor.view().state.selection.main.head === caret,
        caret,
      );
    },
  },
  {
    name: "editor: the column is resized by pointer and keys, and keeps its width",
    ownPage: true,
    tab: { width: 1440, height: 900 },
    async run(tab) {
      await edit(tab, SMALL);
      assert.equal(await width(tab), 450);
      const { x, y } = await tab.point(".editor .resize");
      await tab.page.mouse.move(x, y);
      await tab.page.mouse.down();
      await tab.page.mouse.move(x + 100, y, { steps: 3 });
      await tab.page.mouse.up();
      assert.equal(await width(tab), 550);
      await tab.press("ArrowLeft");
      assert.equal(await width(tab), 518);
      await tab.page.reload();
      await simulated(tab);
      await tab.click(".editor .resize");
      assert.equal(await width(tab), 518);
      await tab.press("End");
      assert.equal(await width(tab), 800);
      await noOverflow(tab, "the widest column");
      await tab.press("Enter");
      assert.equal(await width(tab), 450);
    },
  },
  {
    name: "editor: values cover no code at any width, and long lines can scroll instead of wrapping",
    ownPage: true,
    firefox: "always",
    async run(tab) {
      const line = '  every t(10) { n += 1; note "a line that is long enough to wrap in the column" }';
      await open(tab, linkTo(`node A {\n  let n = 40\n${line}\n}`), "?t=15");
      assert.match(await tab.text(".ran-values"), /Line 3: .*41/);
      await tab.find(".code .values");
      const covered = await tab.evaluate(() => {
        const editor = document.querySelector(".editor");
        const values = document.querySelector(".code .values");
        const code = new Range();
        code.selectNodeContents(values.parentElement);
        code.setEndBefore(values);
        const widths = Array.from({ length: 120 }, (_, step) => 260 + 4 * step);
        return widths.filter((width) => {
          editor.style.setProperty("--width", `${width}px`);
          const box = values.getBoundingClientRect();
          const overlaps = (text) =>
            text.left < box.right && box.left < text.right && text.top + 3 < box.bottom && box.top < text.bottom - 3;
          return [...code.getClientRects()].some(overlaps);
        });
      });
      assert.deepEqual(covered, []);
      await tab.click(button("Wrap"));
      await tab.page.reload();
      await tab.find(".cm-content:not(.cm-lineWrapping)");
      const rows = await tab.evaluate(() => [...document.querySelectorAll(".cm-line")].map((it) => it.offsetHeight));
      assert.deepEqual(rows, [18, 18, 18, 18]);
      await noOverflow(tab, "unwrapped lines");
    },
  },
  {
    name: "editor: a very long line is coloured only at its start, and the next line as usual",
    async run(tab) {
      await open(tab, linkTo(`const many = [${"1, ".repeat(900)}1]\n${SMALL}`));
      await tab.find(".cm-line span");
      const [long, next] = await tab.evaluate(() =>
        [...document.querySelectorAll(".cm-line")].map((line) => line.querySelectorAll("span").length),
      );
      assert.ok(long > 300 && long < 400, `${long} tokens`);
      assert.ok(next > 0);
    },
  },
];
