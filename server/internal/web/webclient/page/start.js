// Covers the time until the client runs: with the server's HTML pages on a first visit, and with a picture of the last page after
// a reload. See "The start" in docs/dev/browser-client.md. boot.js and client/tab_js.go call window.phonghopStart.
"use strict";
(function () {
  var config = document.body.dataset, host = document.getElementById("start"), query = new URLSearchParams(location.search);
  var pollMillis = 1500, requestTimeoutMillis = 20000;
  var maxCoverMillis = 15000; // from the client's first frame
  var reactionMillis = 700; // a tap this soon after the client appears was aimed at the HTML list of names
  var maxPicturePixels = 2.6e6; // of the last page's picture: a Full HD phone's screen. Encoding more would delay a reload.
  // Keys in localStorage.
  var deviceKey = "phonghop-device", signInKey = "phonghop-start-sign-in", signedOutKey = "phonghop-signed-out", lastPageKey = "phonghop-last-page";
  var usageKey = "phonghop-usage";

  var root = null; // the shadow root, once the pages are requested
  var shown = { url: "", etag: "", data: {} }; // data holds the data attributes of the page's main element
  var sheet = null, sharpSheet = null; // the image of the document page, and the one that will replace it
  var request = null, pollTimer = 0; // request is the AbortController of the running request
  var isRequestByUser = false, isTouched = false, hasNavigated = false, isFollowed = false, isClosed = false, skipsSignIn = false;
  var lastInputAt = Date.now(), idleLimitMillis = 0; // 0 means no idle lock
  var isLocked = false, hasUnreportedInput = false; // isLocked lasts until the next sign-in
  var pin = ""; // for the client's idle lock; never stored
  var onReady = null, isHandedOver = false, givesPlace = false;
  var onUncovered = null, isUncovered = false;
  var tappedPerson = "", onPersonTapped = null; // a name that was tapped while the client was starting, and its receiver
  var hasResponded = false, hasFailed = false; // the requests since limitCover was called
  var lastPage = null, pictureRequest = null;
  var colorScheme; // "light", "dark", or "" to follow the system

  // Some web views have no storage, and blocked storage throws when it is named. Go cannot catch that, so it gets a substitute.
  ["localStorage", "sessionStorage"].forEach(function (name) {
    var values = new Map();
    try { window[name].getItem(deviceKey); } catch (e) {
      Object.defineProperty(window, name, { value: {
        getItem: function (key) { return values.has(key) ? values.get(key) : null; },
        setItem: function (key, value) { values.set(key, String(value)); },
        removeItem: function (key) { values.delete(key); }
      } });
    }
  });

  function read(key) {
    try { return JSON.parse(localStorage.getItem(key)); } catch (e) { return null; }
  }

  function write(key, value) {
    try {
      localStorage.removeItem(key); // first, so that a full storage keeps no old value
      if (value) localStorage.setItem(key, JSON.stringify(value));
    } catch (e) { /* storage is unavailable or full */ }
  }

  function randomID() {
    return Array.from(crypto.getRandomValues(new Uint8Array(16)), function (b) { return (256 + b).toString(16).slice(1); }).join("");
  }

  var device = read(deviceKey), signIn = null;
  if (!device) write(deviceKey, device = { id: randomID(), key: randomID() });

  // applyPreferences uses the language and the theme with which the client will start; see preferences in client/settings.go.
  function applyPreferences() {
    var saved = read("fyne-preferences.json") || {}, look = (query.get("look") || "").split(" "), texts = JSON.parse(config.texts);
    var language = [query.get("lang"), saved.language, look[0], "vi"].find(function (code) { return code === "vi" || code === "en"; });
    Object.assign(config, texts[language]);
    document.documentElement.lang = language;
    document.getElementById("boot-text").textContent = config.loading;
    var mode = "theme-mode" in saved ? saved["theme-mode"] : look[1] || 1; // a theme.Mode
    colorScheme = ["", "light", "dark"][mode] || "";
    host.style.colorScheme = colorScheme;
    Array.from(document.styleSheets).forEach(applyColorScheme);
  }

  function applyColorScheme(styleSheet) {
    if (!colorScheme || !styleSheet) return;
    Array.from(styleSheet.cssRules).forEach(function (rule) {
      if (rule.media && /prefers-color-scheme/.test(rule.media.mediaText)) rule.media.mediaText = colorScheme === "dark" ? "screen" : "not all";
    });
  }

  applyPreferences();

  // showPages shows the HTML pages, and resolves when the first one has arrived or failed. With onlySignedIn, it shows no sign-in.
  function showPages(onlySignedIn) {
    if (root || isClosed || isHandedOver || query.has("projector") || query.has("desk") || !host.attachShadow || !window.AbortController) return Promise.resolve();
    skipsSignIn = !!onlySignedIn;
    root = host.attachShadow({ mode: "open" });
    root.addEventListener("click", onClick);
    root.addEventListener("submit", onSubmit);
    root.addEventListener("dragstart", function (e) { e.preventDefault(); }); // a pen that drifts would drag the link instead of tapping it
    root.addEventListener("contextmenu", function (e) { if (e.target.closest(".sheet")) e.preventDefault(); }); // it offers to save the page
    root.addEventListener("input", function (e) { if (e.target.type === "search") open(formURL(e.target.form)); });
    ["pointerdown", "keydown", "wheel"].forEach(function (name) { host.addEventListener(name, onInput, { passive: true }); });
    document.addEventListener("visibilitychange", lockIfIdle);
    // The cookie stays valid after a lock, and after a sign-out without a network.
    shown.url = (read(signedOutKey) ? "/read/sign-in" : "/read") + (query.has("person") ? "?person=" + encodeURIComponent(query.get("person")) : "");
    return load(shown.url, "poll");
  }

  function onInput() {
    lockIfIdle();
    isTouched = isTouched || !!root.querySelector("main");
    lastInputAt = Date.now();
    hasUnreportedInput = !isLocked && !!shown.data.person;
    if (hasUnreportedInput) storeLastInput();
  }

  // storeLastInput keeps the client's idle lock from counting the time in which these pages were used.
  function storeLastInput() {
    var stored = read(signInKey), record = stored || signIn; // an earlier page may have made the sign-in
    if (isHandedOver || !record || record.person !== shown.data.person) return;
    record.last_input = new Date().toISOString();
    if (stored) write(signInKey, stored);
  }

  function formURL(form) {
    return form.getAttribute("action") + "?" + new URLSearchParams(new FormData(form));
  }

  function onClick(e) {
    var link = e.target.closest("a");
    if (e.target === sheet) host.classList.toggle("large"); // the page has no pinch, whose zoom the client could not undo
    if (!link) return;
    e.preventDefault();
    if (link.pathname !== "/") {
      hasNavigated = hasNavigated || !!shown.data.person;
      open(link.pathname + link.search);
      return;
    }
    close(); // the user wants the client's own sign-in
    checkReady();
  }

  function onSubmit(e) {
    var form = e.target, fields = new URLSearchParams(new FormData(form));
    e.preventDefault();
    if (form.method !== "post") {
      hasNavigated = hasNavigated || !!shown.data.person;
      open(formURL(form));
      return;
    }
    if (form.id === "sign-in") fields.set("device", device.id);
    form.querySelector("button").disabled = true;
    load(form.getAttribute("action"), "open", fields).then(function () { form.querySelector("button").disabled = false; });
  }

  function open(url) {
    return load(url, "open");
  }

  // load requests a page, in place of any running request, and shows it. With fields, it submits a form.
  function load(url, cause, fields) {
    var headers = { "X-Phonghop-Start": cause, "X-Phonghop-Device-Key": device.key, "Accept-Language": config.lang };
    if (cause === "poll" && hasUnreportedInput) headers["X-Phonghop-Start"] = "input";
    hasUnreportedInput = false;
    if (cause === "poll" && shown.etag) headers["If-None-Match"] = shown.etag;
    if (request) request.abort();
    clearTimeout(pollTimer);
    var mine = request = new AbortController(), timeout = setTimeout(function () { mine.abort(); }, requestTimeoutMillis);
    isRequestByUser = cause === "open";
    return fetch(url, { method: fields ? "POST" : "GET", body: fields, headers: headers, cache: "no-store", signal: mine.signal }).then(function (response) {
      hasResponded = true;
      if (response.status === 409 && response.headers.get("Content-Length") === "0") return close(); // the client must wipe this device
      if (!idleLimitMillis && !isLocked) lastInputAt = Date.now(); // a sitting counts as input
      if (response.status < 500) idleLimitMillis = 1000 * response.headers.get("X-Phonghop-Idle-Limit");
      return response.text().then(function (html) { if (request === mine && response.status !== 304) return receive(url, response, html, fields); });
    }).catch(function () {
      if (request === mine) showOffline();
    }).then(function () {
      clearTimeout(timeout);
      if (request === mine) {
        request = null;
        if (shown.data.person || !root.querySelector("main")) pollTimer = setTimeout(load, pollMillis, shown.url, "poll");
      }
      checkReady();
    });
  }

  function receive(url, response, html, fields) {
    var page = new DOMParser().parseFromString(html, "text/html"), main = page.querySelector("main"), style = page.querySelector("style");
    var address = new URL(response.url);
    if (response.status >= 500 || address.origin !== location.origin || !main || !style) throw new Error("not a page of the room");
    var isSignInPage = !!main.querySelector("#sign-in, #names"), isSignIn = !!fields && fields.has("pin");
    if (isSignInPage && skipsSignIn && !shown.data.person) return close();
    if (fields && !isSignIn && response.redirected) return load(shown.url, "open"); // stay on the page after checking in
    if (isSignIn && main.dataset.person) {
      pin = (fields.get("new_pin") || fields.get("pin")).trim();
      var now = new Date().toISOString();
      write(signInKey, signIn = { person: main.dataset.person, at: now, last_input: now, pin_resets: JSON.parse(main.dataset.pinResets) });
      isLocked = false;
      write(signedOutKey, null);
    }
    var previous = shown, linked = query.get("open") || query.get("check_in"); // a meeting that the tab's address names
    var running = Array.from(main.querySelectorAll("[data-now]")).filter(function (a) { return !linked || a.getAttribute("href") === "/read/" + linked; });
    shown = { url: address.pathname + address.search, etag: response.headers.get("ETag"), data: Object.assign({}, main.dataset) };
    if (!isSignInPage && !shown.data.person) { // an error, which the next poll replaces
      shown = { url: previous.url === url ? "/read" : previous.url, etag: "", data: previous.data };
    } else if (running.length === 1 && !isFollowed) {
      shown.url = running[0].dataset.now; // polled, also if this request fails
      shown.etag = "";
      isFollowed = true;
      return load(shown.url, "open");
    }
    if (!root.firstChild) applyColorScheme(root.appendChild(style).sheet);
    show(main, url === previous.url);
  }

  function show(main, isSamePage) {
    var old = root.querySelector("main"), names = root.getElementById("names"), newNames = main.querySelector("#names");
    removeLastPage();
    host.hidden = false;
    if (root.getElementById("offline")) root.getElementById("offline").remove();
    if (names && newNames) return names.replaceWith(newNames); // the search field keeps the keyboard
    var paper = old && old.querySelector(".paper"), top = paper ? paper.scrollTop : 0;
    var oldImage = root.querySelector(".sheet"), image = main.querySelector(".sheet"), isSameImage = requestImage(image);
    if (image) image.remove();
    if (old) old.replaceWith(main);
    else root.appendChild(main);
    if (image) {
      var keepsOld = !sheet.complete && oldImage && oldImage.naturalWidth > 0 && oldImage !== sheet &&
        !("confidential" in image.dataset) && !("confidential" in oldImage.dataset); // the old one may have been recalled
      paper = main.querySelector(".paper");
      paper.appendChild(keepsOld ? oldImage : sheet).classList.toggle("old", !!keepsOld);
      paper.scrollTop = isSameImage || keepsOld ? top : 0;
    }
    if (!isSamePage) host.scrollTop = 0;
    var usage = main.querySelector("[name=usage][value=" + (query.has("shared") ? "shared" : read(usageKey)) + "]");
    if (usage && !main.querySelector("[name=usage]:checked")) usage.checked = true;
    var field = main.querySelector("[role=alert] ~ #pin");
    if (field) field.focus();
    if (performance.mark) performance.mark("phonghop-html");
  }

  // requestImage makes sheet a loading copy of image, which may be null. It reports whether sheet already was that image.
  // The smallest size comes first, because the program's download takes half of the link. A confidential page is requested once.
  function requestImage(image) {
    if (image && sheet && sheet.getAttribute("src") === image.getAttribute("src") && sheet.dataset.confidential === image.dataset.confidential) return true;
    [sheet, sharpSheet].forEach(stopDownload);
    var mine = sheet = image && document.importNode(image);
    if (!mine) return false;
    var smallest = mine.srcset.split(",")[0];
    if (!("confidential" in mine.dataset) && innerWidth * devicePixelRatio > parseInt(smallest.split(" ")[1], 10)) mine.srcset = smallest;
    mine.onload = function () {
      var old = root.querySelector(".sheet.old");
      mine.classList.toggle("wide", mine.naturalWidth > mine.naturalHeight);
      if (sheet !== mine) return;
      if (mine.srcset === smallest) sharpen(mine, image);
      if (!old) return;
      old.parentNode.scrollTop = 0;
      old.replaceWith(mine);
    };
    mine.onerror = function () {
      if (sheet !== mine) return;
      sheet = null;
      shown.etag = ""; // the next poll tries again
    };
    return false;
  }

  // sharpen replaces small with a copy of image once that has arrived. If it does not arrive, small stays.
  function sharpen(small, image) {
    var sharp = sharpSheet = document.importNode(image);
    sharp.decode().then(function () {
      if (sheet !== small) return;
      sharp.className = small.className;
      small.replaceWith(sheet = sharp);
    }, function () {});
  }

  function stopDownload(image) {
    if (image && !image.complete) ["srcset", "src"].forEach(function (name) { image.removeAttribute(name); });
  }

  // lockIfIdle clears the page after the idle timeout. Only the server's next response can fill it again.
  function lockIfIdle() {
    var main = root.querySelector("main");
    if (!main || !idleLimitMillis || Date.now() - lastInputAt < idleLimitMillis) return;
    main.textContent = shown.etag = "";
    requestImage(null);
    idleLimitMillis = 0;
    isLocked = true;
  }

  function showOffline() {
    var main = root.querySelector("main"), confidential = root.querySelector("[data-confidential]");
    shown.etag = "";
    hasFailed = true;
    if (confidential) { // it may be recalled meanwhile
      confidential.remove();
      requestImage(null);
    }
    lockIfIdle();
    if (!main || root.getElementById("offline")) return;
    var notice = Object.assign(document.createElement("p"), { id: "offline", className: "wrong", textContent: config.offline });
    notice.setAttribute("role", "alert");
    main.prepend(notice);
  }

  // whenReady resolves when the client may start. It does not interrupt a sign-in that the user has begun.
  function whenReady() {
    return new Promise(function (resolve) {
      onReady = resolve;
      checkReady();
    });
  }

  function checkReady() {
    if (!onReady || isHandedOver) return;
    var mustWait = !host.hidden && (!!request && isRequestByUser || isTouched && !shown.data.person);
    host.classList.toggle("ready", mustWait);
    if (mustWait) return;
    if (!isLocked && !idleLimitMillis) storeLastInput(); // a sitting counts as input
    isHandedOver = true;
    host.classList.add("waiting");
    if (!shown.data.person) stopRequests();
    if (hasNavigated) history.replaceState(null, "", location.pathname + location.search);
    givesPlace = !!shown.data.person && !location.hash;
    onReady();
  }

  // The client listens on the document, and must get no input while it is covered. The HTML page can still be scrolled.
  ["pointerdown", "pointerup", "mousedown", "mouseup", "touchstart", "touchmove", "click", "submit", "keydown", "wheel"].forEach(function (name) {
    addEventListener(name, function (e) {
      if (!isHandedOver || isClosed) return;
      e.stopImmediatePropagation();
      if (name === "click" || name === "submit") e.preventDefault();
      if (name === "click") rememberTappedName(e);
    }, { capture: true, passive: name !== "click" && name !== "submit" });
  });

  function rememberTappedName(e) {
    var link = e.composedPath().find(function (element) { return element.matches && element.matches("#names a"); });
    if (!link) return;
    tappedPerson = new URLSearchParams(link.search).get("person");
    root.querySelectorAll("#names a").forEach(function (a) { a.style.opacity = a === link ? "" : 0.45; });
    passTappedName();
  }

  function passTappedName() {
    if (tappedPerson && onPersonTapped) onPersonTapped(tappedPerson);
  }

  function isCovered() {
    return !isClosed && !isUncovered && !!(lastPage || shown.data.person);
  }

  // whenUncovered calls then once the client shows what the cover shows.
  function whenUncovered(then) {
    if (!isCovered()) return then();
    onUncovered = then;
    limitCover();
  }

  // limitCover removes the cover after maxCoverMillis. An HTML page stays while the server is unreachable, because the client
  // would only show its sign-in screen.
  function limitCover() {
    hasResponded = hasFailed = false;
    setTimeout(function () { (shown.data.person && !isClosed && (hasFailed || !hasResponded) ? limitCover : uncover)(); }, maxCoverMillis);
  }

  function uncover() {
    var then = onUncovered;
    isUncovered = true;
    onUncovered = null;
    if (then) then();
  }

  // reveal shows the client, and calls then when it may get input. The client's names are in other places than the HTML
  // page's, so the invisible HTML list takes the taps that were already under way.
  function reveal(then) {
    if (isClosed || !root || !root.getElementById("names")) return then();
    host.classList.add("invisible");
    setTimeout(then, reactionMillis);
  }

  function stopRequests() {
    if (request) request.abort();
    request = null;
    clearTimeout(pollTimer);
  }

  function close() {
    isClosed = host.hidden = true;
    stopRequests();
    removeLastPage();
    requestImage(null);
    if (root) root.textContent = "";
  }

  // place returns where the client must continue, as a shell.SavedScreenLocation, or null if the tab's address says that.
  function place() {
    var d = shown.data, paper = root && root.querySelector(".paper"), margin = 12;
    if (!givesPlace || isClosed) return null;
    var viewport = paper && d.page ? { page: Number(d.page), y: paper.scrollTop - margin } : undefined, image = root.querySelector(".sheet");
    if (viewport && image && host.classList.contains("large")) {
      var at = image.getBoundingClientRect(), view = paper.getBoundingClientRect();
      Object.assign(viewport, { width: at.width, x: view.left - at.left, y: view.top - at.top });
    }
    return { person: d.person, meeting: d.follows, address: d.follows ? "" : d.address, viewport: viewport, check_in: d.checkIn };
  }

  function routeOfTab() {
    try { return sessionStorage.getItem("phonghop-route"); } catch (e) { return null; }
  }

  // showLastPage shows the stored picture if it is of this tab's place. It returns a promise that resolves once the picture is
  // drawn, or null if there is none. The picture is used only once.
  function showLastPage() {
    var stored = read(lastPageKey), now = Date.now();
    write(lastPageKey, null);
    if (!stored || read(signedOutKey) || stored.route !== routeOfTab() || stored.hash !== location.hash || stored.window !== windowSize() ||
      now < stored.at || stored.until && now >= stored.until) return null;
    lastPage = Object.assign(new Image(), { id: "last-page", alt: "", src: stored.picture });
    ["left", "top", "width", "height"].forEach(function (name) { lastPage.style[name] = stored.area[name] + "px"; });
    host.hidden = false;
    document.body.appendChild(lastPage);
    addEventListener("resize", function () { if (stored.window !== windowSize()) removeLastPage(); });
    if (stored.until) setTimeout(removeLastPage, stored.until - now);
    return lastPage.decode().then(nextFrame, removeLastPage).then(nextFrame);
  }

  function nextFrame() {
    return new Promise(function (resolve) { requestAnimationFrame(resolve); });
  }

  function removeLastPage() {
    if (lastPage) lastPage.remove();
    lastPage = null;
  }

  function windowSize() {
    return innerWidth + "x" + innerHeight;
  }

  // storeLastPage runs when the tab is hidden or left, so it must not wait for anything.
  function storeLastPage(client) {
    pictureRequest = null;
    client();
    if (!pictureRequest) return;
    window.fyneDrawFrame(); // WebGL keeps a frame only until the end of the task that drew it
    var source = document.querySelector("body > canvas"), area = pictureRequest.area;
    var scale = Math.min(source.width / source.clientWidth, Math.sqrt(maxPicturePixels / (area.width * area.height)));
    var copy = Object.assign(document.createElement("canvas"), { width: area.width * scale, height: area.height * scale });
    copy.getContext("2d").drawImage(source, -area.left * scale, -area.top * scale, source.clientWidth * scale, source.clientHeight * scale);
    write(lastPageKey, { picture: copy.toDataURL("image/jpeg", 0.75), area: area, until: pictureRequest.until, at: Date.now(),
      route: routeOfTab(), hash: location.hash, window: windowSize() });
    copy.width = 0;
  }

  window.phonghopStart = {
    showPages: showPages, showLastPage: showLastPage, whenReady: whenReady, whenUncovered: whenUncovered, reveal: reveal, close: close,

    device: device, isCovered: isCovered, uncover: uncover,
    place: function () { return JSON.stringify(place()); },
    // takeSignIn returns the sign-in that these pages have made, as a device.PageSignIn.
    takeSignIn: function () {
      var stored = read(signInKey) || signIn; // another tab may have made it
      var result = JSON.stringify(stored && Object.assign({ pin: signIn && signIn.at === stored.at ? pin : "" }, stored));
      pin = "";
      return result;
    },
    // onPersonTapped registers the client's function that preselects a person, given their ID.
    onPersonTapped: function (client) {
      onPersonTapped = client;
      passTappedName();
    },
    setSignedIn: function (isSignedIn, usage) {
      if (usage) write(usageKey, usage);
      write(signedOutKey, !isSignedIn);
      write(signInKey, null);
      if (!isSignedIn) write(lastPageKey, null);
    },
    // onHidden registers the client's function that saves its place, and that may call requestPicture.
    onHidden: function (client) {
      document.addEventListener("visibilitychange", function () {
        if (document.hidden) storeLastPage(client);
        else write(lastPageKey, null);
      });
    },
    requestPicture: function (left, top, width, height, until) { pictureRequest = { area: { left: left, top: top, width: width, height: height }, until: until }; },
    deletePicture: function () { write(lastPageKey, null); }
  };
})();
