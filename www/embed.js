// <split-brain run="paxos.duel"></split-brain>: a live figure in anybody's page. It needs nothing
// else; put it beside the site it is from and load it once, as a module or not. In place of `run`, a
// scenario's text may stand between the tags.
(() => {
  // A server that renders pages has no elements.
  if (!globalThis.customElements) return;
  const HERE = (document.currentScript ?? [...document.scripts].findLast(({ src }) => /\/embed\.js(\?|$)/.test(src)))?.src;
  /** Where the page is: beside this script, unless it is part of a bundle, which says it. */
  const SITE = globalThis.splitbrainSite ?? new URL(".", HERE ?? location).href;
  // The attributes of the element itself, and those that are display options of its frame.
  // Written by tools/options.mjs.
  const OWN = ["run", "label", "loading", "poster", "poster-dark", "height", "theme", "lang", "sandbox"];
  const VIEW = ["ui", "view", "axis", "hide", "t", "upto", "step", "lookup", "speed", "autoplay", "loop", "pause", "readonly", "motion", "keys"];
  // End of generated code.
  const METHODS = [
    "play", "pause", "step", "seek", "load", "inject", "keepRunning", "undo", "redo",
    "getScenario", "getState", "getLink", "setTheme", "setLang",
  ];
  /** How long before it is seen a lazy figure is fetched. */
  const NEAR = "300px";
  /** A pointer that leaves sooner was on its way to something else. */
  const HOVER_MS = 300;
  const DARK = "(prefers-color-scheme: dark)";
  /** Below this scale the text of an image is too small, and the player takes the layout of its own width. */
  const SCALE_MIN = 0.65;
  /** How long after its document a frame's script may first speak. In a bundle it is fetched only then. */
  const SILENCE_MS = globalThis.splitbrainFrame ? 15_000 : 500;
  /** The length of the longest address that is printed for a figure that has not loaded. */
  const PRINTED_LINK_MAX = 160;
  const TEXTS = {
    en: ["Could not load", "the page was opened from disk, not over HTTP"],
    zh: ["无法加载", "请通过 HTTP 打开"],
  };
  /** For each kind of figure, the height that is reserved without an image. Percentages are of the width. */
  const HEIGHTS = {
    player: "calc(clamp(320px, 50%, 460px) + 150px)",
    diagram: "clamp(250px, 50%, 460px)",
    full: "760px",
    "player experiment": "590px",
    "diagram experiment": "470px",
  };
  /** Rules that set `--fit`, the scale at which a frame of 10em fits its box, in steps of 4%. */
  const FITS = Array.from({ length: 70 }, (_, step) =>
    `@container(width<${10 * 0.96 ** step}em){iframe{--fit:${0.96 ** (step + 1)}}}`).join("");
  const SHEET = `
    :host { display: block; box-sizing: border-box; width: 100%; margin: 1em 0; }
    :host([hidden]) { display: none; }
    div { position: relative; box-sizing: border-box; break-inside: avoid; }
    /* The width in a container that fits its content. */
    .reserved::before { content: ""; display: grid; grid-template-columns: minmax(0, 720px); }
    iframe { position: absolute; inset: 0; width: 100%; height: 100%; border: 0; visibility: hidden; }
    img { display: block; width: 100%; object-fit: contain; }
    button { position: absolute; left: 12px; bottom: 5px; width: 40px; height: 40px; padding: 0 0 0 3px; border: 2px solid #fff;
      border-radius: 50%; background: #1c2330; color: #fff; font: 15px/1 sans-serif; }
    .drawn button:not(:focus) { opacity: 0; }
    .reserved:not(.held) slot { white-space: pre-line; }
    ::slotted(pre) { white-space: pre-wrap; }
    button, .waiting { cursor: pointer; }
    progress { position: absolute; left: 0; bottom: 0; width: 100%; height: 10px; }
    p { position: absolute; inset: auto 0 50px; margin: 0; padding: 8px 12px; background: #1c2330; color: #fff; font: 14px/1.4 sans-serif; }
    .scaled iframe { inset: 50%; width: var(--width); height: var(--height); translate: -50% -50%; scale: var(--scale); }
    a, p:empty, div:not(.loading) progress, div:not(.waiting) button { display: none; }
    .started iframe { visibility: inherit; }
    .loading iframe { opacity: 0; pointer-events: none; }
    @media screen {
      .reserved:not(.held) { padding-top: var(--reserved); }
      .reserved:not(.held) :is(slot, img) { display: block; position: absolute; inset: 0; height: 100%; overflow: auto; }
      .reserved button { inset: 0; margin: auto; }
      .reserved:is(.live, .poster) slot { display: none; }
      .live:not(.scaled) { min-height: var(--least); }
      .live :is(slot, img) { visibility: hidden; }
    }
    @media print {
      /* The height that an inline style reserves is that of a screen. */
      :host([height]) { height: auto !important; overflow: visible !important; }
      img { content: var(--printed); }
      button, progress, p, div:not(.reserved.live) iframe, .poster :is(slot, iframe), .reserved:is(.live, .link) slot { display: none; }
      .reserved:not(.live, .poster) a { display: block; white-space: pre-line; overflow-wrap: anywhere; color: inherit; }
      /* The frame keeps the layout that it has on the screen, and shrinks to fit a sheet. */
      .reserved.live:not(.poster) { container-type: inline-size; aspect-ratio: var(--across) / var(--down);
        width: calc(var(--across) * 1px); max-width: min(100%, 95vh * var(--across) / var(--down)); }
      iframe { width: calc(var(--across) * 1px); height: calc(var(--down) * 1px); transform-origin: 0 0;
        scale: tan(atan2(100cqw, var(--across) * 1px)); }
      /* Firefox 140 can't divide these lengths, but it can compare them. Without the clip, it would shrink the whole page. */
      @supports not (scale: tan(atan2(1cqw, 1px))) {
        .reserved.live:not(.poster) { font-size: calc(var(--across) * 0.1px); overflow: clip; }
        iframe { scale: var(--fit); }
      }
    }
  `;

  /** The parsed SHEET, which all figures share. */
  let sheet;

  const create = (tag, properties) => Object.assign(document.createElement(tag), properties);

  /** One word is a link. The page decides what anything else is (crates/page/src/shell/input.rs). */
  const isLink = (input) => /^[^\s{]+$/.test(input);

  /** Whether a colour is dark; nothing, if what is behind it shows or it is told otherwise. */
  function isDark(colour) {
    const [red, green, blue, alpha = 1] = (colour.match(/[\d.]+/g) ?? []).map(Number);
    return /^rgb/.test(colour) && alpha > 0.5 ? 0.3 * red + 0.59 * green + 0.11 * blue < 128 : null;
  }

  /**
   * What the page around says of its theme; documentation generators each say it their way. Where
   * nothing is said, its ground tells.
   */
  function hostTheme() {
    const roots = [document.documentElement, document.body].filter(Boolean);
    for (const element of roots) {
      const { theme, mdColorScheme, bsTheme, colorMode } = element.dataset;
      const said = theme ?? mdColorScheme ?? bsTheme ?? colorMode;
      if (/^(dark|slate)$/.test(said)) return "dark";
      if (/^(light|default)$/.test(said)) return "light";
      if (element.matches(".dark, .theme-dark, .coal, .navy, .ayu")) return "dark";
      if (element.matches(".light, .theme-light, .rust")) return "light";
    }
    const [page, body] = roots.map((element) => isDark(getComputedStyle(element).backgroundColor));
    // Without a background, a browser paints a page white unless that page allows a dark scheme.
    const schemes = getComputedStyle(roots[0]).colorScheme.replace("normal", "")
      || (document.querySelector("meta[name=color-scheme]")?.content ?? "");
    const looks = body ?? page ?? (/dark/.test(schemes) && (!/light/.test(schemes) || matchMedia(DARK).matches));
    return looks ? "dark" : "light";
  }

  /** The media queries of an image's sources, as they were written. */
  const written = new WeakMap();

  /** Makes a `source` follow a theme that the device doesn't have. */
  function followTheme(source, theme) {
    if (!written.has(source)) written.set(source, source.media);
    const forced = theme === "dark" ? "(min-width: 0px)" : "(max-width: 0px)";
    const media = written.get(source).replace(DARK, matchMedia(DARK).matches === (theme === "dark") ? DARK : forced);
    if (source.media !== media) source.media = media;
  }

  /** A generator writes the address of the `img` alone. A `source` with a file's name is beside that. */
  function followImage(source, image) {
    if (!source.dataset.name || !image) return;
    source.srcset ||= new URL(source.dataset.name, image.src);
    image.loading = "eager";
  }

  /** The size for which an image was laid out, and the factor by which it is shown. */
  function measure(image) {
    const sources = [...image.parentNode.querySelectorAll("source[width]")];
    const shown = sources.find(({ media }) => matchMedia(media).matches) ?? image;
    const [width, height] = ["width", "height"].map((name) => shown.getAttribute(name));
    const style = getComputedStyle(image);
    return { width, height, scale: Math.min(parseFloat(style.width) / width, parseFloat(style.height) / height) };
  }

  /** Elements that are made before this is set were in the page before the script. */
  let isDefined = false;

  class SplitBrain extends HTMLElement {
    static observedAttributes = [...OWN, ...VIEW];
    #root = this.attachShadow({ mode: "open" });
    #box;
    #frame;
    #port;
    /** Tells the frame's document from the one that it is after a reload. */
    #session;
    /** The calls that have no answer yet. A frame that says hello is sent them all. */
    #calls = new Map();
    #number = 0;
    #watch;
    #dressed;
    /** The run or the text that the frame was last given. */
    #given;
    /** Settles when that has been loaded. */
    #loaded = Promise.resolve();
    /** Whether the frame is to be shown. It may be loaded before, behind the image. */
    #isWanted = false;
    /** Whether the frame has something to show. */
    #isStarted = false;
    /** The image stays until the frame plays. */
    #isCueing = false;
    /** The `progress` of the program's download, or `why` it has failed. Empty until the frame's script runs. */
    #download = {};
    /** The height that the frame has asked for. */
    #needed;
    /** Whether the element keeps the height that it had before this script, so that the page moves only once. */
    #isHeld = !isDefined;

    connectedCallback() {
      if (this.#watch) return this.#forget();
      this.#draw();
      const follow = () => this.#update();
      const changes = new MutationObserver(follow);
      for (const element of [document.documentElement, document.body]) {
        changes.observe(element, { attributes: true });
      }
      // The parser adds the children after it has connected the element.
      changes.observe(this, { childList: true, characterData: true, subtree: true });
      const listeners = new AbortController();
      const { signal } = listeners;
      matchMedia(DARK).addEventListener("change", follow, { signal });
      addEventListener("message", (event) => this.#hear(event), { signal });
      this.#expectReader(signal);
      const near = new IntersectionObserver(
        (entries) => entries.some((entry) => entry.isIntersecting) && this.#near(near),
        { rootMargin: NEAR },
      );
      const sizes = new ResizeObserver(follow);
      sizes.observe(this);
      if (this.#loading() === "eager") this.#show();
      else near.observe(this);
      this.#watch = () => {
        changes.disconnect();
        near.disconnect();
        sizes.disconnect();
        listeners.abort();
      };
    }

    /** Moved within the page, the frame starts anew; what was asked of it is asked again. */
    #forget() {
      this.#port?.close();
      this.#port = null;
    }

    disconnectedCallback() {
      queueMicrotask(() => this.isConnected || this.destroy());
    }

    attributeChangedCallback(name, before, now) {
      if (!this.#watch || before === now) return;
      this.#update();
      if (["loading", "autoplay"].includes(name) && this.#loading() !== "click") this.#show();
      if (!this.#frame) return;
      if (name === "t") this.#seekStart(true);
      else if (VIEW.includes(name) || name === "sandbox") this.#reopen();
    }

    /** Follows a change of the run or of the text between the tags. */
    #update() {
      const input = this.#input();
      if (this.#frame && input !== this.#given) {
        this.#given = input;
        this.#loaded = this.#send("load", [input]);
        this.#seekStart();
      }
      this.#lay();
    }

    #seekStart(isAsked) {
      const time = () => Math.round(parseFloat(this.#link().query.get("t") ?? 0) * 1000);
      // A run that does not open is reported as an event.
      this.#loaded.then(() => (isAsked || time()) && this.#send("seek", [time()])).catch(() => {});
    }

    async destroy() {
      this.#watch?.();
      this.#watch = null;
      this.#forget();
      this.#root.replaceChildren(create("slot"));
      this.#frame = null;
      this.#isWanted = this.#isStarted = false;
      for (const { reject } of this.#calls.values()) reject(new Error("the figure was removed"));
      this.#calls.clear();
    }

    /** The box, with what stands between the tags and a button that plays. */
    #draw() {
      // A page with a strict policy refuses style elements, but not these.
      if (!sheet) (sheet = new CSSStyleSheet()).replaceSync(SHEET + FITS);
      this.#root.adoptedStyleSheets = [sheet];
      this.#box = create("div");
      const button = create("button", { type: "button", textContent: "▶\ufe0e" });
      this.#box.append(create("slot"), create("a"), button, create("progress"), create("p", { role: "alert" }));
      this.#root.replaceChildren(this.#box);
      this.#lay();
    }

    /** Brings the box up to date. Its size is that of the image, or else depends on the attributes alone. */
    #lay() {
      const box = this.#box;
      const hasPoster = this.hasAttribute("poster");
      const height = parseInt(this.getAttribute("height"), 10);
      const { query, run } = this.#link();
      const kind = query.get("ui") + (/[?&](runs|vary|measure|goal)=/.test(run) ? " experiment" : "");
      const usual = HEIGHTS[kind] ?? HEIGHTS[query.get("ui")] ?? HEIGHTS.full;
      const reserved = height > 0 ? `${height}px` : usual;
      const least = `${height > 0 ? height : this.#needed ?? 0}px`;
      // The player has the layout of its image, so it is scaled as that is.
      const image = this.querySelector("[data-image] img");
      const isFigure = kind === "player" || kind === "diagram";
      const size = image && isFigure && this.#frame ? measure(image) : {};
      const lengths = { reserved, least, width: `${size.width}px`, height: `${size.height}px`, scale: size.scale };
      for (const name in lengths) box.style.setProperty(`--${name}`, lengths[name]);
      const failure = this.#isWanted && !this.#isStarted && this.#download.why;
      const waiting = failure || (!this.#isWanted && this.#loading() === "click");
      if (waiting || height > 0 || !isFigure || this.#hasImage()) this.#isHeld = false;
      // A frame that is cueing or held is transparent and not hidden, or the browser might stop it.
      const started = this.#isWanted && this.#isStarted;
      const live = started && !this.#isCueing && !this.#isHeld;
      const loading = this.#isWanted && !live && !failure;
      const states = {
        reserved: hasPoster || !this.querySelector("img"),
        poster: hasPoster,
        // The image of a player has a button drawn in it.
        drawn: kind === "player" && image,
        scaled: size.scale >= SCALE_MIN,
        link: !this.getAttribute("run") && isLink(this.#input()),
        held: this.#isHeld,
        waiting,
        loading,
        started,
        live,
      };
      const title = this.getAttribute("label") || this.title || this.#input().match(/^\s*title:? +(.+)/im)?.[1] || "Splitbrain";
      const progress = box.querySelector("progress");
      progress.value = this.#download.progress ?? 0;
      progress.ariaLabel = title;
      box.querySelector("p").textContent = failure ? `${TEXTS[this.#lang()][0]} Splitbrain: ${failure}` : "";
      for (const name in states) box.classList.toggle(name, Boolean(states[name]));
      if (!matchMedia("print").matches) {
        box.style.setProperty("--across", box.offsetWidth);
        box.style.setProperty("--down", box.offsetHeight);
      }
      const href = `${SITE}#${run}`;
      // A scenario's text is printed as it is, and nobody types a long address.
      const isTyped = isLink(this.#input()) && href.length <= PRINTED_LINK_MAX;
      Object.assign(box.querySelector("a"), { href, textContent: isTyped ? `${title}\n${href}` : title });
      const poster = box.querySelector("img");
      if (!hasPoster) poster?.remove();
      else if (!poster) box.prepend(create("img", { alt: title }));
      box.querySelector("button").ariaLabel = `▶ ${title}`;
      if (this.#frame) this.#frame.title = title;
      this.#dress();
    }

    #hasImage() {
      return this.hasAttribute("poster") || Boolean(this.querySelector("img"));
    }

    #loading() {
      const autoplays = !/^(0|false|off|no)$/.test(this.#link().query.get("autoplay") ?? "no");
      const loading = this.getAttribute("loading");
      return loading ?? (this.#hasImage() && !autoplays ? "click" : "lazy");
    }

    #near(observer) {
      observer.disconnect();
      // Its image may not have been parsed yet.
      if (document.readyState === "loading" && !this.nextSibling && !this.#hasImage()) {
        document.addEventListener("DOMContentLoaded", () => this.#watch && observer.observe(this));
      } else if (this.#loading() === "lazy") {
        this.#show();
      }
    }

    /** Loads the program when the reader points at the image or focuses it, and plays at a click. */
    #expectReader(signal) {
      const on = (kind, act, capture) => this.addEventListener(kind, act, { signal, capture });
      const prepare = () => this.hasAttribute("loading") || !this.#hasImage() || this.#open();
      let hover;
      on("pointermove", ({ pointerType, movementX, movementY }) => {
        // Browsers also report a pointer under which the page scrolls.
        if (pointerType === "mouse" && (movementX || movementY)) hover ??= setTimeout(() => signal.aborted || prepare(), HOVER_MS);
      });
      on("pointerleave", () => (hover = clearTimeout(hover)));
      on("focusin", prepare);
      on("click", (event) => {
        const link = event.target.closest("a");
        if ((link && !link.querySelector("img")) || !this.#box.matches(".waiting, .loading")) return;
        // Captured and stopped, or a lightbox would enlarge the image in front of the player.
        event.stopPropagation();
        if (link && (event.ctrlKey || event.metaKey || event.shiftKey)) return;
        event.preventDefault();
        if (this.#isCueing && !this.#download.why) return;
        if (this.#download.why && !this.#isStarted) this.#reopen();
        this.#isCueing = true;
        // An experiment has nothing to play.
        this.call("playImage", []).catch(() => {}).then(() => {
          this.#isCueing = false;
          this.#lay();
          // The keyboard follows the button that has gone. After a pointer's click, the keys stay with the page.
          if (event.detail === 0) this.#frame?.focus();
        });
      }, true);
    }

    /** What is to be shown: the attribute `run`, or else the text between the tags. */
    #input() {
      return (this.getAttribute("run") || this.textContent).trim();
    }

    /** The run, and its display options. A whole link has both, and attributes override its options. */
    #link() {
      const query = new URLSearchParams({ embed: "1", ui: "player" });
      const input = this.#input();
      const link = isLink(input) ? input : `input=${encodeURIComponent(input)}`;
      const [, said, run] = link.match(/^(?:[^?#]*\??([^#]*)#)?(.*)$/s);
      const linked = new URLSearchParams(said);
      // What is a story on the page is played here.
      if (linked.get("ui") === "story") linked.delete("ui");
      for (const name of VIEW) {
        const value = this.getAttribute(name) ?? linked.get(name);
        if (value !== null) query.set(name, value || "1");
      }
      return { query, run };
    }

    #show() {
      this.#isWanted = true;
      this.#open();
      this.#lay();
    }

    #open() {
      if (this.#frame) return;
      const { query, run } = this.#link();
      query.set("theme", this.#theme());
      query.set("lang", this.#lang());
      const frame = create("iframe", { allow: "fullscreen; clipboard-write" });
      if (this.hasAttribute("sandbox")) frame.sandbox = "allow-scripts";
      const address = `${SITE}?${query}#${run}`;
      // In a bundle the page's files have other names, which the npm package knows.
      frame.src = globalThis.splitbrainFrame?.(frame, address) ?? address;
      this.#frame = frame;
      this.#given = this.#input();
      const silence = (this.#download = {});
      frame.onload = () => setTimeout(() => {
        // This counts only if the frame has said nothing, so that not even its script runs.
        const hint = this.hasAttribute("sandbox") ? " (CORS?)" : "";
        silence.why = location.protocol === "file:" ? TEXTS[this.#lang()][1] : SITE + hint;
        this.#lay();
      }, SILENCE_MS);
      this.#lay();
      this.#box.append(frame);
    }

    /** The page reads its display options only when it starts. */
    #reopen() {
      this.#frame.remove();
      this.#frame = null;
      this.#forget();
      this.#open();
    }

    #theme() {
      const own = this.getAttribute("theme");
      return own && own !== "auto" ? own : hostTheme();
    }

    #lang() {
      return /^zh/.test(this.closest("[lang]")?.lang ?? navigator.language) ? "zh" : "en";
    }

    #dress() {
      const [theme, lang] = [this.#theme(), this.#lang()];
      const [picture, image] = [this.#box.querySelector("img"), this.querySelector("img")];
      const poster = (theme === "dark" && this.getAttribute("poster-dark")) || this.getAttribute("poster");
      if (picture && picture.getAttribute("src") !== poster) picture.src = poster;
      for (const source of this.querySelectorAll("source")) {
        followTheme(source, theme);
        followImage(source, image);
      }
      // A browser that prints chooses no other `source`, but it waits for the images of its styles.
      const paper = this.getAttribute("poster") ?? this.querySelector("[media=print]")?.srcset ?? image?.src;
      if (paper) this.#box.style.setProperty("--printed", `url("${new URL(paper, document.baseURI)}")`);
      if (!this.#frame) return;
      this.#frame.style.colorScheme = theme === "dark" ? "dark" : "light";
      if (!this.#port || this.#dressed === `${theme} ${lang}`) return;
      this.#dressed = `${theme} ${lang}`;
      // Nobody waits for these.
      this.#send("setTheme", [theme]).catch(() => {});
      this.#send("setLang", [lang]).catch(() => {});
    }

    /** The frame says hello; it gets a channel of its own, and no other frame does. */
    #hear({ source, data }) {
      if (!this.#frame || source !== this.#frame.contentWindow) return;
      if (data?.splitbrain === "loading") {
        this.#download = data;
        this.#lay();
      }
      if (data?.splitbrain !== "hello") return;
      if (this.#port && data.session === this.#session) return;
      this.#forget();
      this.#session = data.session;
      this.#dressed = "";
      const { port1, port2 } = new MessageChannel();
      this.#port = port1;
      port1.onmessage = ({ data }) => this.#told(data);
      // A sandboxed frame has no origin to name.
      source.postMessage({ splitbrain: "connect" }, "*", [port2]);
      for (const { message } of this.#calls.values()) port1.postMessage(message);
      // An image is better than a frame that waits for its protocol.
      this.#isStarted ||= !this.#hasImage();
      this.#lay();
    }

    #told({ event, detail, id, result, error }) {
      if (event === undefined) {
        const call = this.#calls.get(id);
        this.#calls.delete(id);
        if (error === undefined) call?.resolve(result);
        else call?.reject(new Error(error));
        return;
      }
      // A run that does not open has no height.
      const isSized = detail.height || event === "error";
      if (isSized) this.#isHeld = false;
      if (isSized || !this.#isStarted) {
        this.#isStarted = true;
        this.#needed = detail.height ?? this.#needed;
        this.#lay();
      }
      this.dispatchEvent(new CustomEvent(event, { detail }));
    }

    async call(method, args) {
      if (!this.#watch) throw new Error("the figure is not attached to a document");
      if (!this.#isWanted) this.#show();
      return this.#send(method, args);
    }

    #send(method, args) {
      const message = { id: (this.#number += 1), method, args };
      return new Promise((resolve, reject) => {
        this.#calls.set(message.id, { message, resolve, reject });
        this.#port?.postMessage(message);
      });
    }
  }

  for (const method of METHODS) {
    SplitBrain.prototype[method] = function (...args) {
      return this.call(method, args);
    };
  }
  // React and Vue set a property where an element has one of an attribute's name.
  for (const name of ["step", "pause"]) {
    const method = SplitBrain.prototype[name];
    Object.defineProperty(SplitBrain.prototype, name, {
      get: () => method,
      set(value) {
        if (value === null || value === undefined) this.removeAttribute(name);
        else this.setAttribute(name, value);
      },
    });
  }
  if (!customElements.get("split-brain")) customElements.define("split-brain", SplitBrain);
  isDefined = true;
})();
