// The GIF of a run, decoded by the browser, whose decoder shares no code with our encoder.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { axe, button, open, shareAs, simulated } from "../acts.mjs";
import { ROOT } from "../native.mjs";

const [, README_SCENARIO] = readFileSync(`${ROOT}README.md`, "utf8").match(/```splitbrain.*\n(scenario [^`]+)```/);
const README_RUN = `input=${encodeURIComponent(README_SCENARIO)}`;
const BYTES_MAX = 2_000_000;

/**
 * Keeps the files that the page saves in `window.saved`, and the pictures that it paints in `window.painted`.
 * @param {import("../tab.mjs").Tab} tab
 */
function watch(tab) {
  return tab.evaluate(() => {
    Object.assign(window, { saved: [], painted: [] });
    const { createObjectURL } = URL;
    URL.createObjectURL = (blob) => (window.saved.push(blob), createObjectURL.call(URL, blob));
    HTMLAnchorElement.prototype.click = () => {};
    const { drawImage } = CanvasRenderingContext2D.prototype;
    CanvasRenderingContext2D.prototype.drawImage = function (image, ...place) {
      window.painted.push(image);
      drawImage.call(this, image, ...place);
    };
  });
}

/**
 * Records a view, and compares decoded frames with the pictures that were painted for them.
 * @param {import("../tab.mjs").Tab} tab
 * @param {string} view
 */
async function record(tab, view) {
  await tab.evaluate(() => Object.assign(window, { saved: [], painted: [] }) && null);
  await tab.click(button(`${view}, GIF`));
  await tab.until("the file", () => window.saved.length);
  return tab.evaluate(async () => {
    const [file] = window.saved;
    const decoder = new ImageDecoder({ data: await file.arrayBuffer(), type: "image/gif" });
    await decoder.tracks.ready;
    await decoder.completed;
    const { frameCount, repetitionCount } = decoder.tracks.selectedTrack;
    // Open until after the loop: Firefox returns this same frame when that decodes frame 0.
    const { image: first } = await decoder.decode();
    const { displayWidth: width, displayHeight: height } = first;
    const canvas = new OffscreenCanvas(width, height).getContext("2d", { willReadFrequently: true });
    const pixelsOf = (image) => (canvas.drawImage(image, 0, 0, width, height), canvas.getImageData(0, 0, width, height).data);
    const sums = new Set();
    let [seconds, error] = [0, 0];
    for (let frameIndex = 0; frameIndex < frameCount; frameIndex += 1) {
      const { image } = await decoder.decode({ frameIndex });
      seconds += image.duration / 1e6;
      // Each frame is drawn over those before it, so a sample shows their errors too.
      const isSample = (frameCount - 1 - frameIndex) % 5 === 0;
      const pictures = isSample ? [image, window.painted[frameIndex]].map(pixelsOf) : [];
      image.close();
      if (!isSample) continue;
      const [decoded, painted] = pictures;
      let sum = 0;
      for (let at = 0; at < decoded.length; at += 1) {
        error = Math.max(error, Math.abs(decoded[at] - painted[at]));
        sum += decoded[at];
      }
      sums.add(sum);
    }
    first.close();
    const repeats = repetitionCount === Infinity;
    return { bytes: file.size, width, frameCount, painted: window.painted.length, distinct: sums.size, seconds, error, repeats };
  });
}

/** @param {Awaited<ReturnType<typeof record>>} gif */
function assertPlays(gif) {
  const facts = JSON.stringify(gif);
  assert.ok(gif.bytes < BYTES_MAX && gif.width === 1440, facts);
  assert.ok(gif.frameCount === gif.painted && gif.distinct >= 4, facts);
  assert.ok(gif.repeats && gif.seconds > 10 && gif.seconds < 120, facts);
  // Only the smooth edges of shapes lose something, of 255.
  assert.ok(gif.error < 64, facts);
}

export default [
  {
    name: "GIF: the README's scenario decodes to its frames in either view, and is under 2 MB",
    firefox: "slow",
    async run(tab) {
      await open(tab, README_RUN);
      await watch(tab);
      await shareAs(tab, "Image");
      assert.ok(!tab.requests.some((url) => url.includes("/gif-")));
      for (const view of ["Cluster", "Timeline"]) assertPlays(await record(tab, view));
      assert.match(await tab.text(".pictures [role=status]"), /^The GIF is ready \(\d+ KB\)/);
    },
  },
  {
    name: "GIF: a recording shows its progress, and Cancel ends it",
    async run(tab) {
      await open(tab, "raft.overwrite");
      await watch(tab);
      await shareAs(tab, "Image");
      await axe(tab);
      await tab.click(button("Cluster, GIF"));
      await tab.until("some progress", () => document.querySelector(".pictures progress")?.value > 0);
      await tab.click(`.share >> ${button("Cancel")}`);
      await tab.until("the end", () => !document.querySelector(".pictures progress"));
      await tab.steady("the last frame", () => window.painted.length);
      assert.equal(await tab.evaluate(() => window.saved.length), 0);
    },
  },
  {
    name: "GIF: the offline file has its encoder",
    release: true,
    tab: { shared: false },
    async run(tab) {
      await tab.page.goto(`file://${ROOT}offline/splitbrain.html?ui=full#${README_RUN}`);
      await simulated(tab);
      await watch(tab);
      await shareAs(tab, "Image");
      assertPlays(await record(tab, "Cluster"));
    },
  },
];
