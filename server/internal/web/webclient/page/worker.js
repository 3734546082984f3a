// Service worker that lets the client start offline. It caches the page and all files of one version, and serves them when
// the server does not respond. API and WebSocket traffic never passes through it.
"use strict";
const version = "{{version}}";
const files = {{files}};
// Only one of the two programs is cached. boot.js adds the query on a device that uses the desk.
const programs = ["{{program}}", "{{deskProgram}}"];
// pdfium and its fonts are fetched by pdf-worker.js, after the sign-in, into a cache of their own.
const pdfFiles = {{pdfFiles}};
const neededFiles = files.filter((f) => !programs.includes(f) && !pdfFiles.includes(f)).concat(programs[location.search === "?desk" ? 1 : 0]);
const cacheName = "phonghop-client-" + version;
const pageTimeout = 4000; // ms to wait for the page on a stalled network

self.addEventListener("install", (e) => e.waitUntil(install()));
self.addEventListener("activate", (e) => e.waitUntil(activate()));
self.addEventListener("fetch", (e) => {
  const url = new URL(e.request.url);
  if (e.request.method !== "GET" || url.origin !== location.origin) return;
  if (e.request.mode === "navigate" && url.pathname === "/") e.respondWith(servePage(e));
  else if (files.includes(url.pathname)) e.respondWith(serveFile(e.request));
});

// install caches all files or fails, because a mix of two versions would not start.
async function install() {
  const cache = await caches.open(cacheName);
  const response = await fetch("/", { cache: "no-cache", credentials: "omit" });
  if (!isThisVersion(response)) throw new Error("the server has another version");
  await Promise.all([cache.put("/", response), ...neededFiles.map((f) => cache.match(f).then((cached) => cached || cache.add(f)))]);
  await updatePDFFiles();
  await self.skipWaiting();
}

// updatePDFFiles fetches those of pdfFiles that the device has in another version. Otherwise its documents would not open if
// this version first starts offline.
async function updatePDFFiles() {
  const withoutHash = (url) => url.replace(/-[0-9a-f]{16}\./, ".");
  const cache = await caches.open("phonghop-pdf"), stored = (await cache.keys()).map((key) => new URL(key.url).pathname);
  for (const f of pdfFiles) if (!stored.includes(f) && stored.map(withoutHash).includes(withoutHash(f))) await cache.add(f);
}

async function activate() {
  await deleteOldCaches();
  await self.clients.claim();
}

// deleteOldCaches deletes the caches of other versions.
async function deleteOldCaches() {
  for (const name of await caches.keys()) {
    if (name.startsWith("phonghop-client-") && name !== cacheName) await caches.delete(name);
  }
}

function isThisVersion(response) { return response.ok && response.headers.get("X-Phonghop-Client") === version; }

// servePage returns the server's page, which may be newer, and falls back to the cached one.
async function servePage(e) {
  let timer;
  try {
    const response = await Promise.race([fetch(e.request), new Promise((_, reject) => { timer = setTimeout(reject, pageTimeout, new Error("late")); })]);
    if (response.status >= 500) throw new Error("status " + response.status);
    if (isThisVersion(response)) e.waitUntil(updateCachedPage(response.clone()));
    return response;
  } catch (err) {
    return await caches.match("/", { cacheName, ignoreVary: true }) || fetch(e.request);
  } finally {
    clearTimeout(timer);
  }
}

// updateCachedPage stores the current page, but only in an existing cache: a replaced worker may still get requests and
// must not recreate its deleted cache. Old caches are deleted again, because a browser may stop a worker during activation.
async function updateCachedPage(response) {
  if (!await caches.has(cacheName)) return;
  await (await caches.open(cacheName)).put("/", response);
  await deleteOldCaches();
}

// serveFile prefers the cache, because file names contain a content hash.
async function serveFile(request) {
  return await caches.match(request, { cacheName, ignoreVary: true, ignoreSearch: true }) || fetch(request);
}
