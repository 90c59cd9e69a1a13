// Runs before the page starts, and opens what `splitbrain open` put into its file (see page.rs).
(() => {
  const POLL_MS = 10;
  /** A tab may be unable to keep files that are longer than this in Base64. */
  const KEPT_LENGTH_MAX = 2e6;

  const element = /** @type {HTMLElement} */ (document.getElementById("splitbrain-content"));
  /** @type {{query: string, fragment: string, files: {name: string, base64: string}[], waits: boolean}} */
  const { query, fragment, files, waits } = JSON.parse(element.textContent ?? "");
  element.remove();

  // After a reload, the address holds whatever the reader has changed or opened since.
  const length = files.reduce((sum, file) => sum + file.base64.length, 0);
  const isTraceLost = location.hash === "#trace" && (length > KEPT_LENGTH_MAX || !history.state);
  if (location.hash && location.hash !== fragment && !isTraceLost) return;
  const address = new URL(location.href);
  address.search ||= query;
  address.hash = fragment;
  history.replaceState(null, "", address);
  if (files.length > 0) dropOnceStarted();

  function isReady() {
    // An element with that id would be a property of the window, too.
    if (!Object.hasOwn(window, "splitbrain")) return false;
    if (!waits) return true;
    const { link, problem } = Reflect.get(window, "splitbrain").getState();
    return Boolean(link ?? problem);
  }

  function dropOnceStarted() {
    if (!isReady()) {
      setTimeout(dropOnceStarted, POLL_MS);
      return;
    }
    const data = new DataTransfer();
    for (const file of files) {
      const binary = atob(file.base64);
      const bytes = new Uint8Array(binary.length);
      for (let at = 0; at < bytes.length; at += 1) bytes[at] = binary.charCodeAt(at);
      data.items.add(new File([bytes], file.name));
    }
    const drop = new DragEvent("drop", { cancelable: true });
    // Not every browser takes this as an option of the constructor.
    Object.defineProperty(drop, "dataTransfer", { value: data });
    document.dispatchEvent(drop);
  }
})();
