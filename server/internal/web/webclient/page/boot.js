// Downloads the WebAssembly client, shows the progress and starts it. Texts and URLs come from the body's data attributes.
"use strict";
(function () {
  var config = document.body.dataset;
  var boot = document.getElementById("boot");
  var bar = document.getElementById("boot-progress");
  var start = window.phonghopStart; // undefined if the browser is too old for start.js
  var text = document.getElementById("boot-text");
  var lastProgramKey = "phonghop-program"; // localStorage key of the program URL that was last started
  var storedProgramKey = "phonghop-stored-program"; // localStorage key of the URL of the program in IndexedDB
  var maxRetries = 6; // for an interrupted download
  var failed = false; // once set, the error message is not overwritten
  var downloadAbort = window.AbortController ? new AbortController() : null; // cancels the download if the client cannot run

  function mark(name) {
    if (window.performance && performance.mark) performance.mark("phonghop-" + name);
  }

  // addAction adds a button or link to the error screen, once per id.
  function addAction(id, tag, message, configure) {
    if (document.getElementById(id)) return;
    var element = document.createElement(tag);
    element.id = id;
    element.className = "way";
    element.textContent = message;
    configure(element);
    boot.appendChild(element);
  }

  function showStatus(message) {
    if (!failed) text.textContent = message;
  }

  // fail shows an error, optionally with a reload button and a link to the reader that needs no scripts.
  function fail(message, offerReload, offerReader) {
    showStatus(message);
    failed = true;
    bar.hidden = true;
    if (start) start.close();
    boot.classList.remove("gone");
    boot.setAttribute("role", "alert");
    if (offerReload) addAction("boot-again", "button", config.again, function (b) { b.addEventListener("click", function () { location.reload(); }); });
    if (offerReader) addAction("boot-plain", "a", config.plain, function (a) { a.href = "/read"; });
    addAction("boot-help", "a", config.help, function (a) { a.href = "/help"; });
  }

  function lastProgramURL() {
    try { return localStorage.getItem(lastProgramKey); } catch (e) { return null; }
  }

  function saveProgramURL() {
    try { localStorage.setItem(lastProgramKey, config.program); } catch (e) { /* storage is unavailable in private browsing */ }
  }

  // chooseProgram selects the program that includes the desk if the client asks for it, or if this browser has used it before.
  function chooseProgram() {
    if (!/[?&]desk(=|&|$)/.test(location.search) && !/\/phonghop-desk-/.test(lastProgramURL())) return;
    config.program = config.deskProgram;
    config.hash = config.deskHash;
    config.bytes = config.deskBytes;
    config.wire = config.deskWire;
    config.worker += "?desk";
  }

  function hasWebGL() {
    try {
      var canvas = document.createElement("canvas");
      var gl = canvas.getContext("webgl") || canvas.getContext("experimental-webgl");
      if (!gl) return false;
      var lose = gl.getExtension("WEBGL_lose_context");
      if (lose) lose.loseContext();
      return true;
    } catch (e) { return false; }
  }

  var decimalSeparator = config.lang === "vi" ? "," : ".";

  function formatMegabytes(fraction) {
    var total = Number(config.wire) / 1e6;
    return (total * fraction).toFixed(1).replace(".", decimalSeparator) + "/" + total.toFixed(1).replace(".", decimalSeparator) + " MB";
  }

  function showProgress(fraction) {
    bar.value = fraction;
    showStatus(config.loading + " " + Math.floor(fraction * 100) + " % (" + formatMegabytes(fraction) + ")");
  }

  // trackProgress shows the download progress ten times a second, measured against the uncompressed size. It reads a clone
  // of the response, because browsers cache the compiled code only for an unmodified response.
  function trackProgress(response) {
    if (!response.body || !window.ReadableStream) return response;
    var total = Number(config.bytes), received = 0, lastShownAt = 0, reader = response.clone().body.getReader();
    function next() {
      return reader.read().then(function (step) {
        if (step.done) {
          mark("fetched");
          showStatus(config.starting);
          return;
        }
        received += step.value.length;
        var now = Date.now();
        if (now - lastShownAt >= 100) {
          lastShownAt = now;
          showProgress(Math.min(1, received / total));
        }
        return next();
      });
    }
    next().catch(function () { /* the compiler gets the same error */ });
    return response;
  }

  // Download errors: ReplacedError means that the server was upgraded after this page was loaded, and CaptivePortalError
  // that something other than the server responded. OldBrowserError means that Go's runtime does not run here.
  function ReplacedError() {}
  function CaptivePortalError() {}
  function OldBrowserError() {}

  function checkResponse(response, contentType) {
    if (response.status === 404) throw new ReplacedError();
    var kind = response.headers.get("Content-Type") || "";
    if (response.redirected || response.ok && kind.indexOf(contentType) !== 0 || response.status === 511) throw new CaptivePortalError();
    if (!response.ok) throw new TypeError("status " + response.status);
  }

  function fetchProgram() {
    return fetch(config.program, downloadAbort ? { credentials: "same-origin", signal: downloadAbort.signal } : { credentials: "same-origin" }).then(function (response) {
      checkResponse(response, "application/wasm");
      return keepCopy(response);
    });
  }

  // If the user has accepted a certificate warning, Chromium allows neither its HTTP cache nor a service worker, so the
  // program is kept in IndexedDB. downloadedProgram is the promise of a Blob, held until it is known to be needed.
  var downloadedProgram = null;

  function keepCopy(response) {
    if (window.isSecureContext && navigator.serviceWorker && !navigator.serviceWorker.controller) {
      downloadedProgram = response.clone().blob().catch(function () { return null; });
    }
    return response;
  }

  // withProgramStore resolves to the result of the request that use makes, or to null if storage fails or does not respond.
  function withProgramStore(mode, use) {
    return new Promise(function (resolve, reject) {
      var open = indexedDB.open("phonghop-program", 1), timer = setTimeout(reject, 3000);
      open.onerror = reject;
      open.onupgradeneeded = function () { open.result.createObjectStore("program"); };
      open.onsuccess = function () {
        clearTimeout(timer);
        try {
          var transaction = open.result.transaction("program", mode), request = use(transaction.objectStore("program"));
          transaction.oncomplete = function () { resolve(request.result); };
          transaction.onabort = reject;
        } catch (e) { reject(e); }
        open.result.close();
      };
    }).catch(function () { return null; });
  }

  // storeProgram replaces the stored program with the downloaded one. With keep = false it deletes the stored program.
  function storeProgram(keep) {
    var blob = keep ? downloadedProgram : null;
    downloadedProgram = null;
    if (keep && !blob || !keep && !storedProgramURL()) return;
    Promise.resolve(blob).then(function (blob) {
      return withProgramStore("readwrite", function (store) { return blob ? store.put(blob, "current") : store.clear(); });
    }).then(function (stored) {
      if (stored) localStorage.setItem(storedProgramKey, config.program);
      else localStorage.removeItem(storedProgramKey);
    }).catch(function () { /* the program is downloaded again next time */ });
  }

  function storedProgramURL() {
    try { return localStorage.getItem(storedProgramKey); } catch (e) { return null; }
  }

  // readStoredProgram rejects unless the stored program has the hash that the page names. Otherwise whoever once
  // impersonated the server could leave a program behind.
  function readStoredProgram() {
    return withProgramStore("readonly", function (store) { return store.get("current"); }).then(function (blob) {
      return blob.arrayBuffer();
    }).then(function (bytes) {
      return crypto.subtle.digest("SHA-256", bytes).then(function (sum) {
        var hex = Array.from(new Uint8Array(sum), function (b) { return b.toString(16).padStart(2, "0"); }).join("");
        if (hex !== config.hash) throw new Error("the stored program is damaged");
        return bytes;
      });
    });
  }

  var go = null; // Go's runtime, once its script is loaded
  var scripts = {}; // promises by URL

  // loadScript runs a script once. It is not part of the page, so that it does not delay the names on a slow link.
  function loadScript(url) {
    return scripts[url] = scripts[url] || new Promise(function (resolve, reject) {
      document.head.appendChild(Object.assign(document.createElement("script"), { src: url, onload: resolve, onerror: reject }));
    }).catch(function () {
      delete scripts[url];
      return fetch(url).then(function (response) { // only fetch tells why
        checkResponse(response, "text/javascript");
        throw new TypeError("cannot load " + url);
      });
    });
  }

  function load() {
    return Promise.all([config.runtime, config.mirror].map(loadScript)).then(function () {
      if (typeof Go !== "function") throw new OldBrowserError();
      go = new Go();
      return instantiate(go.importObject);
    });
  }

  function instantiate(imports) {
    if (storedProgramURL() !== config.program) return download(imports);
    bar.removeAttribute("value");
    showStatus(config.starting);
    return readStoredProgram().then(function (bytes) { return WebAssembly.instantiate(bytes, imports); }, function () { return download(imports); });
  }

  function download(imports) {
    if (!WebAssembly.instantiateStreaming) {
      return fetchProgram().then(function (a) { return trackProgress(a).arrayBuffer(); }).then(function (bytes) { return WebAssembly.instantiate(bytes, imports); });
    }
    // A cached program loads too quickly for a progress bar.
    if (lastProgramURL() !== config.program) return WebAssembly.instantiateStreaming(fetchProgram().then(trackProgress), imports);
    bar.removeAttribute("value");
    showStatus(config.starting);
    return WebAssembly.instantiateStreaming(fetchProgram(), imports);
  }

  // waitOrOnline resolves after ms, or as soon as the network is back.
  function waitOrOnline(ms) {
    return new Promise(function (go) {
      setTimeout(go, ms);
      window.addEventListener("online", go, { once: true });
    });
  }

  // loadWithRetry retries after network errors, with backoff. Some browsers resume the partial download.
  function loadWithRetry(attempt) {
    return load().catch(function (err) {
      // An interrupted download is a TypeError, or a CompileError in some browsers.
      var network = err instanceof TypeError || err instanceof WebAssembly.CompileError;
      if (!network || attempt >= maxRetries && !(err instanceof TypeError && start.isCovered())) throw err; // the HTML pages keep working meanwhile
      showStatus(config.retrying);
      return waitOrOnline(1000 << Math.min(attempt, 3)).then(function () { return loadWithRetry(attempt + 1); });
    });
  }

  // hideWhenDrawn hides the boot screen once the client has drawn its first frame.
  function hideWhenDrawn() {
    var observer = new MutationObserver(function () {
      if (!document.querySelector("body > canvas")) return;
      mark("canvas");
      observer.disconnect();
      requestAnimationFrame(function () { requestAnimationFrame(function () { setTimeout(start.whenUncovered, 120, start.reveal.bind(null, hideBootScreen)); }); });
    });
    observer.observe(document.body, { childList: true });
  }

  function hideBootScreen() {
    if (failed) return; // the client crashed after its first frame
    start.close();
    boot.classList.add("gone");
    mark("shown");
    registerWorker(0);
  }

  // registerWorker installs the service worker that lets the client start offline. That needs a trusted certificate;
  // everything else works without it. Browsers update an existing worker only when idle, so the update is requested
  // explicitly. Otherwise they would start an old server's client.
  function registerWorker(attempt) {
    if (!navigator.serviceWorker) return;
    navigator.serviceWorker.register(config.worker, { scope: "/", updateViaCache: "none" }).then(function (registration) {
      storeProgram(false);
      registration.onupdatefound = function () { watchInstall(registration.installing, attempt); };
      if (registration.active) return registration.update();
      registration.onupdatefound();
    }).catch(function (err) {
      console.info("phonghop: this browser does not start the client without the network: " + err.message);
      if (err instanceof TypeError) retryRegisterWorker(attempt); // a network error
      else storeProgram(true);
    });
  }

  // watchInstall retries if the worker fails to install. Files that were already downloaded stay cached.
  function watchInstall(worker, attempt) {
    if (!worker || worker.phonghopFollowed) return;
    worker.phonghopFollowed = true;
    var installed = false;
    worker.addEventListener("statechange", function () {
      if (worker.state === "installed") installed = true;
      if (worker.state === "redundant" && !installed) retryRegisterWorker(attempt);
    });
  }

  function retryRegisterWorker(attempt) {
    if (attempt < maxRetries) waitOrOnline(4000 << attempt).then(function () { registerWorker(attempt + 1); });
  }

  // reloadOnce loads an upgraded server's page, at most once to avoid a reload loop.
  function reloadOnce() {
    try {
      if (sessionStorage.getItem("phonghop-replaced") === config.program) return false;
      sessionStorage.setItem("phonghop-replaced", config.program);
      location.reload();
      return true;
    } catch (e) { return false; /* the user must reload by hand */ }
  }

  // failedOpenRequest returns an IndexedDB open request that fails with err.
  function failedOpenRequest(err) {
    var request = new EventTarget();
    request.readyState = "pending";
    request.error = err;
    request.result = undefined;
    Object.setPrototypeOf(request, IDBRequest.prototype); // Fyne checks the type of the request
    setTimeout(function () {
      request.readyState = "done";
      request.dispatchEvent(new Event("error"));
    }, 0);
    return request;
  }

  // patchIndexedDB makes indexedDB.open report failure with an error event, which Fyne expects. Without storage, some
  // browsers throw instead or have no IndexedDB at all.
  function patchIndexedDB() {
    var unavailable;
    try { unavailable = !window.indexedDB; } catch (e) { unavailable = true; }
    if (unavailable) {
      window.IDBRequest = window.IDBRequest || EventTarget;
      Object.defineProperty(window, "indexedDB", { value: { open: function () { return failedOpenRequest(new DOMException("no databases", "NotSupportedError")); } } });
      return;
    }
    var open = IDBFactory.prototype.open;
    IDBFactory.prototype.open = function () {
      try { return open.apply(this, arguments); } catch (e) { return failedOpenRequest(e); }
    };
  }

  // warmUpWebGL initializes WebGL in a web worker during the download, because the first context is slow to create. It then
  // calls checkWebGL, because the page may have fewer capabilities than the worker.
  function warmUpWebGL(checkWebGL) {
    if (!window.Worker || !window.OffscreenCanvas) { checkWebGL(); return; }
    try {
      var worker = new Worker(config.graphics);
      worker.onmessage = function () {
        worker.terminate();
        checkWebGL();
      };
    } catch (e) { /* the program detects missing WebGL itself */ }
  }

  // loadProgram resolves to the instantiated program. It first waits briefly for the last page's picture or, on a first visit, for
  // the HTML pages. On other visits those appear only if the program is late, because the browser has deleted its copy.
  function loadProgram() {
    var isFirstVisit = lastProgramURL() !== config.program, lastPage = start.showLastPage();
    var late = setTimeout(start.showPages, lastPage ? 8000 : 3000, true);
    var ready = Promise.race([isFirstVisit ? start.showPages() : lastPage, waitOrOnline(1500)]);
    return ready.then(function () { return loadWithRetry(0); }).then(function (result) {
      clearTimeout(late);
      mark("loaded");
      bar.removeAttribute("value");
      showStatus(config.starting);
      return start.whenReady().then(function () { return result; });
    });
  }

  function run() {
    if (!start || typeof WebAssembly !== "object" || typeof Promise !== "function" || !window.fetch) { fail(config.noWasm, false, true); return; }
    mark("boot");
    chooseProgram();
    patchIndexedDB();
    var loading = loadProgram(); // downloads while WebGL is checked
    var checked = false, running = false;
    // checkWebGL shows an error if WebGL is missing. It does not delay a program that is already loaded: if that exits, the
    // check runs afterwards to explain why.
    function checkWebGL() {
      if (checked || failed || running) return;
      checked = true;
      if (hasWebGL()) return;
      maxRetries = 0;
      if (downloadAbort) downloadAbort.abort();
      fail(config.noWebgl, false, true);
    }
    warmUpWebGL(checkWebGL);
    loading.then(function (result) {
      if (!window.WebGLRenderingContext) checkWebGL();
      if (failed) return;
      hideWhenDrawn();
      saveProgramURL();
      running = true;
      go.env = { GOGC: "800" }; // until the first screen is shown: most early allocations stay alive
      return go.run(result.instance).then(function () { throw new Error("the program exited"); });
    }).catch(function (err) {
      if (running) {
        running = false;
        checkWebGL();
      }
      if (failed) return;
      if (err instanceof ReplacedError && reloadOnce()) return;
      if (err instanceof OldBrowserError) { fail(config.noWasm, false, true); return; }
      console.error(err);
      if (err instanceof CaptivePortalError) { fail(config.captive, true, false); return; }
      var network = err instanceof TypeError || err instanceof ReplacedError;
      fail(network ? config.network : config.broken, true, !network);
    });
  }

  // polyfillClipboard copies with execCommand, because browsers have no Clipboard API over plain HTTP.
  function polyfillClipboard() {
    if (navigator.clipboard) return;
    Object.defineProperty(navigator, "clipboard", { value: {
      readText: function () { return Promise.resolve(""); },
      writeText: function (value) {
        var textarea = document.createElement("textarea");
        textarea.className = "copied";
        textarea.value = value;
        document.body.appendChild(textarea);
        textarea.select();
        var done = document.execCommand("copy");
        textarea.remove();
        return done ? Promise.resolve() : Promise.reject(new Error("not copied"));
      }
    } });
  }

  // phonghopReceivePages calls onReply with each reply of pdf-worker.js. It copies the bands that precede a reply to a
  // texture, which becomes the reply's "texture". Package pdfrender calls it; doing this in Go would take several times longer.
  window.phonghopReceivePages = function (worker, onReply) {
    var gl, texture;
    worker.onmessage = function (event) {
      var m = event.data;
      if (!m.band) {
        if (texture && m.error) gl.deleteTexture(texture);
        else m.texture = texture;
        texture = undefined;
        onReply(m);
        return;
      }
      gl = gl || document.querySelector("body > canvas").getContext("webgl");
      if (m.top === 0) texture = gl.createTexture();
      gl.bindTexture(gl.TEXTURE_2D, texture);
      if (m.top === 0) {
        gl.texParameteri(gl.TEXTURE_2D, gl.TEXTURE_MIN_FILTER, gl.LINEAR);
        gl.texParameteri(gl.TEXTURE_2D, gl.TEXTURE_WRAP_S, gl.CLAMP_TO_EDGE);
        gl.texParameteri(gl.TEXTURE_2D, gl.TEXTURE_WRAP_T, gl.CLAMP_TO_EDGE);
        gl.texImage2D(gl.TEXTURE_2D, 0, gl.RGBA, m.width, m.height, 0, gl.RGBA, gl.UNSIGNED_BYTE, null);
      }
      gl.texSubImage2D(gl.TEXTURE_2D, 0, 0, m.top, m.width, m.rows, gl.RGBA, gl.UNSIGNED_BYTE, m.band);
      worker.postMessage({ op: "recycle", band: m.band }, [m.band.buffer]);
    };
  };

  // phonghopFillArea replaces a rectangle of a 2D canvas with a filled SVG path. Package inkview calls it for each point of a stroke.
  window.phonghopFillArea = function (context, x, y, width, height, path) {
    context.save();
    context.beginPath();
    context.rect(x, y, width, height);
    context.clip();
    context.clearRect(x, y, width, height);
    context.fill(new Path2D(path));
    context.restore();
  };

  // Disable the browser's own gestures and context menu, which would interfere with the client.
  ["gesturestart", "gesturechange", "dblclick", "dragstart", "selectstart", "contextmenu"].forEach(function (name) {
    document.addEventListener(name, function (e) { if (!/^(keyboard|keyboard-lines|keyboard-editor|start)$/.test(e.target.id)) e.preventDefault(); }, { passive: false });
  });
  polyfillClipboard();
  run();
})();
