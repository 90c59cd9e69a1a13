// Runs before the page starts, and opens what `splitbrain open` put into its file (see page.rs).
(() => {
  const POLL_MS = 10;

  const element = /** @type {HTMLElement} */ (document.getElementById("splitbrain-content"));
  /** @type {{query: string, fragment: string, file: {name: string, base64: string} | null}} */
  const { query, fragment, file } = JSON.parse(element.textContent ?? "");
  element.remove();

  // After a reload, the address holds whatever the reader has changed or opened since.
  if (location.hash && location.hash !== fragment) return;
  const address = new URL(location.href);
  address.search ||= query;
  address.hash = fragment;
  history.replaceState(null, "", address);
  if (file) dropOnceStarted(file);

  /** @param {{name: string, base64: string}} file */
  function dropOnceStarted(file) {
    // An element with that id would be a property of the window, too.
    if (!Object.hasOwn(window, "splitbrain")) {
      setTimeout(dropOnceStarted, POLL_MS, file);
      return;
    }
    const binary = atob(file.base64);
    const bytes = new Uint8Array(binary.length);
    for (let at = 0; at < bytes.length; at += 1) bytes[at] = binary.charCodeAt(at);
    const data = new DataTransfer();
    data.items.add(new File([bytes], file.name));
    const drop = new DragEvent("drop", { cancelable: true });
    // Not every browser takes this as an option of the constructor.
    Object.defineProperty(drop, "dataTransfer", { value: data });
    document.dispatchEvent(drop);
  }
})();
