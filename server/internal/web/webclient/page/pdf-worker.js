// Web worker that renders PDF pages with the same WebAssembly build of pdfium, the same fonts and the same calls as the
// server (package files/pdf). Its caller is package pdfrender of the client, which sends one call at a time:
//
//   {op: "start", pdfium, fonts}   URLs of pdfium and of the index of its fonts; replies {supported}
//   {op: "render", id, page, pageWidth, pageHeight, turns, x, y, width, height, colors}   replies {pixels}, in RGBA order
//   {op: "recycle", band}          returns the array of a band; no reply
//   {op: "check", id, page, last}  tries some pages; replies {next}, the first page that was not checked
//   {op: "close"}                  drops all documents; no reply
//
// A region of more than bandPixels is sent in horizontal bands instead, as {band, top, rows, width, height}, followed by an
// empty reply. The caller must recycle each band. A whole page on a tablet has 30 MB, and would otherwise be held in pdfium,
// in an array and in the browser's upload buffer. boot.js copies the bands to a texture.
//
// "render" and "check" reply {needsFile} if document id is not open, and are then repeated with the PDF as "file". They
// reply {error} if the document cannot be rendered here. With {awaitsFont} as well, that lasts only until a font has arrived:
// each font is downloaded when pdfium first reads it.
//
// Documents are untrusted. Each has its own instance of pdfium, which can only read the fonts.
"use strict";

const maxMemoryBytes = 384 << 20; // per document
const maxOpenDocuments = 3; // two side by side, and one that is being checked
const idleMillis = 30000; // after this time, only the last document stays open
const checkMillis = 50; // per "check" call
const checkSidePixels = 64;
const bandPixels = 1 << 20;

let pdfium; // the compiled module
let fonts; // Map from path to Font
const awaitedFonts = new Map(); // by document id
const documents = new Map(); // by id, least recently used first
let idleTimer;
let closeCount = 0;
const freeBands = [new Uint8Array(4 * bandPixels), new Uint8Array(4 * bandPixels)]; // one is filled while one is uploaded
let onBandRecycled = () => {};

onmessage = async ({ data: m }) => {
  if (m.op === "start") start(m);
  else if (m.op === "close") {
    documents.clear();
    awaitedFonts.clear();
    closeCount++;
  } else if (m.op === "recycle") {
    freeBands.push(m.band);
    onBandRecycled();
  } else {
    const reply = await handle(m);
    postMessage(reply, reply.pixels ? [reply.pixels.buffer] : []);
  }
};

// A module with one empty try_table. pdfium needs this form of exception handling.
const tryTableModule = [0, 97, 115, 109, 1, 0, 0, 0, 1, 4, 1, 96, 0, 0, 3, 2, 1, 0, 10, 8, 1, 6, 0, 0x1f, 0x40, 0, 11, 11];

async function start(m) {
  try {
    if (!WebAssembly.validate(new Uint8Array(tryTableModule))) throw new Error("WebAssembly has no try_table");
    pdfium = await WebAssembly.compile(await load(m.pdfium));
    const index = JSON.parse(new TextDecoder().decode(await load(m.fonts)));
    fonts = new Map(index.map((entry) => [entry.path, new Font(entry, m.fonts)]));
    // Cached documents may need the fonts that this device has used before, also after an upgrade has changed them.
    const stored = await storedURLs();
    for (const font of fonts.values()) {
      if (stored.includes(font.url)) font.adopt(await loadStored(font.url));
      if (stored.map(withoutHash).includes(withoutHash(font.url))) font.load();
    }
    // Without Cache Storage, as over plain HTTP, a document that an earlier run has checked could lack its fonts offline.
    if (!await self.caches?.open(cacheName).catch(() => null)) for (const font of fonts.values()) font.adopt(await load(font.url));
    postMessage({ supported: true });
  } catch (err) {
    console.info("phonghop: this browser shows the server's page images: " + err.message);
    postMessage({ supported: false });
  }
}

// Font is a substitute font. Until it is downloaded, it has only the parts that pdfium reads to list it.
class Font {
  // The first argument is an entry of the index; see indexedFont in packaging/browser.
  constructor({ path, hash, size, parts }, indexURL) {
    this.url = indexURL.replace(/[^/]*$/, path.split("/").pop().replace(".ttf", "-" + hash.slice(0, 16) + ".ttf"));
    this.size = size;
    this.parts = parts.map(({ offset, data }) => ({ offset, bytes: Uint8Array.from(atob(data), (c) => c.charCodeAt(0)) }));
    this.state = "listed"; // then "loading", and "loaded" or "refused"
  }

  adopt(buffer) {
    if (buffer) Object.assign(this, { parts: [{ offset: 0, bytes: new Uint8Array(buffer) }], state: "loaded" });
  }

  load() {
    if (this.state !== "listed") return;
    this.state = "loading";
    load(this.url).then((buffer) => this.adopt(buffer), () => { this.state = "refused"; });
  }

  // bytesFrom returns the available bytes from a position on. They may end before the file does, and the C library then asks
  // for the rest only if it needs it. If there are none, it starts the download, and aborts the running call to pdfium.
  bytesFrom(position) {
    if (position >= this.size) return new Uint8Array(0);
    const part = this.parts.find(({ offset, bytes }) => position >= offset && position < offset + bytes.length);
    if (part) return part.bytes.subarray(position - part.offset);
    this.load();
    throw Object.assign(new Error("cannot load " + this.url), { font: this });
  }
}

// The files are kept in Cache Storage. If the user has accepted a certificate warning, there is no HTTP cache and no
// service worker. See also updatePDFFiles in worker.js.
const cacheName = "phonghop-pdf";
const withoutHash = (url) => url.replace(/-[0-9a-f]{16}\./, ".");

// storedURLs lists the stored files, oldest first.
async function storedURLs() {
  try {
    return (await (await caches.open(cacheName)).keys()).map((key) => new URL(key.url).pathname);
  } catch (err) { // no Cache Storage
    return [];
  }
}

// loadStored returns a stored file if it has the hash that its URL contains, and otherwise undefined.
async function loadStored(url) {
  try {
    const stored = await (await caches.match(url, { cacheName, ignoreVary: true })).arrayBuffer();
    const sum = new DataView(await crypto.subtle.digest("SHA-256", stored));
    if (url.includes("-" + sum.getBigUint64(0).toString(16).padStart(16, "0") + ".")) return stored;
  } catch (err) { /* not stored, or no Cache Storage */ }
}

// load returns a stored file, or downloads and stores it.
async function load(url) {
  const stored = await loadStored(url), body = stored ?? await download(url);
  await keep(url, stored ? undefined : body).catch(() => { /* downloaded again next time */ });
  return body;
}

// keep stores a file if body is given, and deletes its other versions but the latest: an offline start runs the previous
// client until the service worker has installed this one.
async function keep(url, body) {
  const cache = await caches.open(cacheName);
  const others = (await storedURLs()).filter((other) => other !== url && withoutHash(other) === withoutHash(url));
  for (const old of others.slice(0, -1)) await cache.delete(old, { ignoreVary: true });
  if (body) await cache.put(url, new Response(body));
}

// download retries until the network or the server is back.
async function download(url) {
  for (let delay = 1000; ; delay = Math.min(2 * delay, 30000)) {
    const response = await fetch(url, { priority: "low", redirect: "error" }).catch(() => null);
    if (response && !response.ok && response.status < 500 && response.status !== 429) throw new Error("status " + response.status);
    const body = response && response.ok && await response.arrayBuffer().catch(() => null);
    if (body) return body;
    await new Promise((resolve) => setTimeout(resolve, delay));
  }
}

async function handle(m) {
  const closeCountBefore = closeCount;
  let doc = documents.get(m.id);
  if (awaitedFonts.get(m.id)?.state === "loading") return { error: "a font is being downloaded", awaitsFont: true };
  awaitedFonts.delete(m.id);
  if (!doc && !m.file) return { needsFile: true };
  documents.delete(m.id); // a document that fails is not put back, because its instance may be corrupt
  try {
    if (!doc) {
      keepNewest(maxOpenDocuments - 1);
      doc = new PDFDocument(m.file);
    }
    const reply = m.op === "render" ? await doc.render(m) : doc.check(m);
    if (closeCount === closeCountBefore && (doc.wasRendered || reply.next <= m.last)) documents.set(m.id, doc);
    clearTimeout(idleTimer);
    idleTimer = setTimeout(keepNewest, idleMillis, 1);
    return reply;
  } catch (err) {
    if (err.font) awaitedFonts.set(m.id, err.font);
    return { error: String(err), awaitsFont: !!err.font && err.font.state !== "refused" };
  }
}

function keepNewest(count) {
  for (const id of documents.keys()) if (documents.size > count) documents.delete(id);
}

// Constants of pdfium's API.
const renderFlags = 0x01 | 0x10; // FPDF_ANNOT | FPDF_REVERSE_BYTE_ORDER
const isMarkup = (subtype) => subtype >= 1 && subtype <= 15 && subtype !== 2; // FPDF_ANNOT_TEXT to _INK, without _LINK
const imageObjectType = 3; // FPDF_PAGEOBJ_IMAGE
const formFillInfoBytes = 512; // at least the size of FPDF_FORMFILLINFO

class PDFDocument {
  constructor(file) {
    const memory = () => this.api.memory.buffer;
    const api = this.api = new WebAssembly.Instance(pdfium, importsFor(memory)).exports;
    api._initialize();
    api.FPDF_InitLibrary();
    this.appearanceKey = this.copyIn(new TextEncoder().encode("AP\0"));
    this.handle = required(api.FPDF_LoadMemDocument(this.copyIn(file), file.length, 0), "open the file");
    this.form = this.page = this.pageNumber = 0;
    this.wasRendered = false;
  }

  copyIn(bytes) {
    const at = required(this.api.malloc(bytes.length), "allocate memory");
    new Uint8Array(this.api.memory.buffer).set(bytes, at);
    return at;
  }

  // loadPage makes a page current. It stays loaded, with its decoded images, until another page is needed.
  loadPage(number) {
    const api = this.api;
    if (number === this.pageNumber) return;
    if (this.page) {
      if (this.hasAnnotations && this.form) api.FORM_OnBeforeClosePage(this.page, this.form);
      api.FPDF_ClosePage(this.page);
    }
    this.page = required(api.FPDF_LoadPage(this.handle, number - 1), "load page " + number);
    this.pageNumber = number;
    const count = api.FPDFPage_GetAnnotCount(this.page);
    for (let i = 0; i < count; i++) this.checkAnnotation(i);
    this.hasAnnotations = count > 0;
    if (this.hasAnnotations) this.prepareForm();
  }

  // checkAnnotation refuses markup without an appearance stream, which only the server can generate.
  checkAnnotation(index) {
    const api = this.api, annotation = api.FPDFPage_GetAnnot(this.page, index);
    if (isMarkup(api.FPDFAnnot_GetSubtype(annotation)) && !api.FPDFAnnot_HasKey(annotation, this.appearanceKey)) {
      throw new Error("page " + this.pageNumber + " has markup without an appearance");
    }
    api.FPDFPage_CloseAnnot(annotation);
  }

  // prepareForm starts pdfium's form module, which draws form fields and seals. It gets no callbacks, so no action runs.
  prepareForm() {
    if (!this.form) {
      const info = new Uint8Array(formFillInfoBytes);
      info[0] = 1; // version
      this.form = this.api.FPDFDOC_InitFormFillEnvironment(this.handle, this.copyIn(info));
    }
    if (this.form) this.api.FORM_OnAfterLoadPage(this.page, this.form);
  }

  check({ page, last }) {
    const deadline = performance.now() + checkMillis;
    do this.checkPage(page++); while (page <= last && performance.now() < deadline);
    return { next: page };
  }

  // checkPage draws a small picture of a page, because pdfium loads the fonts for missing glyphs and annotations only then.
  // It leaves out the page's images, which have no fonts and take long to decode.
  checkPage(number) {
    this.loadPage(number);
    const api = this.api, side = checkSidePixels;
    const images = Array.from({ length: api.FPDFPage_CountObjects(this.page) }, (_, i) => api.FPDFPage_GetObject(this.page, i))
      .filter((object) => api.FPDFPageObj_GetType(object) === imageObjectType);
    for (const image of images) api.FPDFPageObj_SetIsActive(image, 0);
    this.draw({ pageWidth: side, pageHeight: side, turns: 0, x: 0, y: 0, width: side, height: side }, new Uint8Array(4 * side * side));
    for (const image of images) api.FPDFPageObj_SetIsActive(image, 1);
  }

  async render(m) {
    const { width, height } = m;
    this.wasRendered = true;
    this.loadPage(m.page);
    if (width * height <= bandPixels) return { pixels: this.draw(m, new Uint8Array(4 * width * height)) };
    for (let top = 0, rows; top < height; top += rows) {
      rows = Math.min(Math.floor(bandPixels / width), height - top);
      if (!freeBands.length) await new Promise((resolve) => { onBandRecycled = resolve; });
      this.draw({ ...m, y: m.y + top, height: rows }, freeBands[0]);
      const band = freeBands.shift(); // only now, so that an error does not lose it
      postMessage({ band, top, rows, width, height }, [band.buffer]);
    }
    return {};
  }

  // draw renders a region of the current page into the start of pixels, and returns pixels.
  draw({ pageWidth, pageHeight, turns, x, y, width, height, colors }, pixels) {
    const api = this.api;
    const bitmap = required(api.FPDFBitmap_Create(width, height, 0), "allocate the bitmap");
    const at = api.FPDFBitmap_GetBuffer(bitmap), view = () => new Uint8Array(api.memory.buffer, at, 4 * width * height);
    view().fill(255); // white; pdfium does not change the fourth byte, so it serves as alpha
    api.FPDF_RenderPageBitmap(bitmap, this.page, -x, -y, pageWidth, pageHeight, turns, renderFlags);
    if (this.hasAnnotations && this.form) api.FPDF_FFLDraw(this.form, bitmap, this.page, -x, -y, pageWidth, pageHeight, turns, renderFlags);
    pixels.set(view());
    api.FPDFBitmap_Destroy(bitmap);
    if (colors) mapColors(new Int32Array(pixels.buffer, 0, width * height), colors);
    return pixels;
  }
}

function required(pointer, action) {
  if (!pointer) throw new Error("cannot " + action);
  return pointer;
}

// mapColors applies a pdfrender.ColorMap.
function mapColors(pixels, { invert, black, white }) {
  const [reds, greens, blues] = [0, 1, 2].map((c) => Uint8Array.from({ length: 256 }, (_, v) => Math.round(black[c] + v * (white[c] - black[c]) / 255)));
  let from = 0, to = 0;
  for (let i = 0; i < pixels.length; i++) {
    if (pixels[i] !== from) {
      from = pixels[i];
      const r = from & 255, g = from >> 8 & 255, b = from >> 16 & 255;
      const shift = invert ? 255 - Math.max(r, g, b) - Math.min(r, g, b) : 0;
      to = reds[r + shift] | greens[g + shift] << 8 | blues[b + shift] << 16 | 255 << 24;
    }
    pixels[i] = to;
  }
}

// Constants of WASI preview 1.
const errno = { badFile: 8, notFound: 44, notSupported: 52 };
const fileType = { directory: 3, file: 4 };
const rootDescriptor = 3;

// importsFor returns the imports of one instance. Those that rendering does not need do nothing or fail.
function importsFor(memory) {
  const imports = {
    wasi_snapshot_preview1: fontFileSystem(memory),
    env: {
      emscripten_notify_memory_growth() {
        if (memory().byteLength > maxMemoryBytes) throw new Error("the document needs too much memory");
      },
    },
  };
  for (const { module, name } of WebAssembly.Module.imports(pdfium)) imports[module][name] ??= () => module === "env" ? 0 : errno.notSupported;
  return imports;
}

// lookUp returns the font file or directory at a path, or undefined.
function lookUp(path) {
  path = path.split("/").filter((part) => part && part !== ".").join("/");
  if (fonts.has(path)) return { type: fileType.file, font: fonts.get(path), size: fonts.get(path).size, position: 0 };
  const prefix = path && path + "/";
  const names = new Set([...fonts.keys()].filter((p) => p.startsWith(prefix)).map((p) => p.slice(prefix.length).split("/")[0]));
  return names.size ? { type: fileType.directory, size: 0, prefix, names: [...names] } : undefined;
}

// fontFileSystem implements the WASI calls with which pdfium finds and reads fonts.
function fontFileSystem(memory) {
  const open = new Map([[rootDescriptor, lookUp("")]]);
  let lastDescriptor = rootDescriptor;
  const view = () => new DataView(memory()), bytes = (at, length) => new Uint8Array(memory(), at, length);
  const put32 = (at, value) => (view().setUint32(at, value, true), 0), put64 = (at, value) => (view().setBigUint64(at, BigInt(value), true), 0);
  const withFile = (call) => (fd, ...rest) => open.has(fd) ? call(open.get(fd), ...rest) : errno.badFile;
  const find = (directory, at, length) => lookUp(directory.prefix + new TextDecoder().decode(bytes(at, length)));
  const stat = (file, out) => {
    bytes(out, 64).fill(0)[16] = file.type;
    return put64(out + 32, file.size);
  };
  return {
    environ_sizes_get: (count, size) => put32(count, 0) + put32(size, 0),
    environ_get: () => 0,
    clock_time_get: (clock, precision, out) => put64(out, BigInt(Date.now()) * 1000000n),
    proc_exit() { throw new Error("pdfium exited"); },
    fd_prestat_get: (fd, out) => fd === rootDescriptor ? put32(out, 0) + put32(out + 4, 1) : errno.badFile,
    fd_prestat_dir_name: (fd, out) => (bytes(out, 1)[0] = "/".charCodeAt(0), 0),
    fd_close: (fd) => open.delete(fd) ? 0 : errno.badFile,
    fd_fdstat_get: withFile((file, out) => (bytes(out, 24).fill(255).fill(0, 0, 8)[0] = file.type, 0)),
    fd_filestat_get: withFile(stat),
    path_filestat_get: withFile((directory, flags, path, length, out) => {
      const file = find(directory, path, length);
      return file ? stat(file, out) : errno.notFound;
    }),
    path_open: withFile((directory, lookupFlags, path, length, openFlags, rights, inheritedRights, flags, out) => {
      const file = find(directory, path, length);
      if (!file) return errno.notFound;
      open.set(++lastDescriptor, file);
      return put32(out, lastDescriptor);
    }),
    fd_seek: withFile((file, offset, whence, out) => {
      file.position = Math.max(0, Number(offset) + [0, file.position, file.size][whence]);
      return put64(out, file.position);
    }),
    fd_read: withFile((file, vectors, count, out) => {
      const from = file.position, available = file.font.bytesFrom(from);
      for (let at = vectors; at < vectors + 8 * count; at += 8) {
        const part = available.subarray(file.position - from).subarray(0, view().getUint32(at + 4, true));
        bytes(view().getUint32(at, true), part.length).set(part);
        file.position += part.length;
      }
      return put32(out, file.position - from);
    }),
    fd_readdir: withFile((directory, buffer, size, cookie, out) => {
      let used = 0;
      for (let i = Number(cookie); i < directory.names.length && used < size; i++) {
        const name = new TextEncoder().encode(directory.names[i]), entry = new Uint8Array(24 + name.length), header = new DataView(entry.buffer);
        header.setUint32(0, i + 1, true); // cookie of the next entry
        header.setUint32(8, i + 1, true); // inode
        header.setUint32(16, name.length, true);
        entry[20] = lookUp(directory.prefix + directory.names[i]).type;
        entry.set(name, 24);
        const part = entry.subarray(0, size - used);
        bytes(buffer + used, part.length).set(part);
        used += part.length;
      }
      return put32(out, used);
    }),
  };
}
