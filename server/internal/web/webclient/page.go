package webclient

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"html/template"
	"net/http"
	"regexp"
	"strconv"
	"time"

	"phonghop/shared/protocol"
)

// indexTemplate is the start page. It has no inline script or style, so that the content security policy can block
// injected ones. The client's text fields get their input from the page's input element, because tablets open their
// keyboard only for DOM elements. mirror.js fills the elements after it, for screen readers.
var indexTemplate = template.Must(template.New("index").Parse(`<!DOCTYPE html>
<html lang="{{.T "language.code"}}"><head><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1, interactive-widget=resizes-content">
<title>{{.Room}}</title>
<meta name="theme-color" content="#f6f5f1" media="(prefers-color-scheme: light)"><meta name="theme-color" content="#16191d" media="(prefers-color-scheme: dark)">
<meta name="mobile-web-app-capable" content="yes"><meta name="apple-mobile-web-app-capable" content="yes"><meta name="format-detection" content="telephone=no">
<link rel="manifest" href="{{.Assets.Manifest}}"><link rel="icon" type="image/svg+xml" href="{{.Assets.Icon "icon.svg"}}"><link rel="apple-touch-icon" href="{{.Assets.Icon "icon-touch.png"}}">
<meta name="apple-mobile-web-app-title" content="{{.Room}}"><meta name="apple-mobile-web-app-status-bar-style" content="default"><meta name="color-scheme" content="light dark">
<link rel="stylesheet" href="{{.Assets.Style}}">
<script defer src="{{.Assets.Script "start.js"}}"></script><script defer src="{{.Assets.Script "boot.js"}}"></script>
</head><body {{with .Assets.Program}}data-program="{{.URL}}" data-hash="{{.Hash}}" data-bytes="{{.Bytes}}" data-wire="{{.CompressedBytes}}"{{end}}
 {{with .Assets.Desk}}data-desk-program="{{.URL}}" data-desk-hash="{{.Hash}}" data-desk-bytes="{{.Bytes}}" data-desk-wire="{{.CompressedBytes}}"{{end}}
 data-runtime="{{.Assets.Runtime}}" data-mirror="{{.Assets.Script "mirror.js"}}" data-worker="{{.Assets.Worker}}" data-graphics="{{.Assets.Script "graphics.js"}}"
 data-pdf-worker="{{.Assets.Script "pdf-worker.js"}}" data-pdfium="{{.Assets.PDFium}}" data-pdf-fonts="{{.Assets.PDFFonts}}"
 data-texts="{{.ScriptTexts}}" data-no-wasm="{{.T "browser.no_wasm"}}" data-plain="{{.T "noscript.title"}}" data-help="{{.T "browser.help"}}">
<div id="live-strokes"></div><div id="start" hidden></div>
<main id="boot"><img src="{{.Assets.Icon "icon.svg"}}" alt="" width="88" height="88"><h1>{{.Room}}</h1>
<progress id="boot-progress" max="1" value="0" aria-label="{{.T "browser.loading"}}"></progress><p id="boot-text" role="status">{{.T "browser.loading"}}</p>
<noscript><p>{{.T "browser.no_script"}}</p><p><a class="way" href="/read">{{.T "noscript.title"}}</a></p></noscript></main>
<input id="keyboard" autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false" enterkeyhint="done" tabindex="-1">
<textarea id="keyboard-lines" autocomplete="off" autocapitalize="sentences" autocorrect="off" spellcheck="false" tabindex="-1"></textarea>
<textarea id="keyboard-editor" autocomplete="off" autocapitalize="sentences" autocorrect="off" spellcheck="false" tabindex="-1"></textarea>
<main id="mirror" aria-owns="keyboard keyboard-lines keyboard-editor" hidden></main><div id="announcements" aria-live="polite"></div><div id="focus-ring" hidden></div>
</body></html>
`))

// pageData is the data for indexTemplate.
type pageData struct {
	Room   string
	Assets assetLinks
	texts  []map[string]string // by language, the browser's first
}

// T returns the text for key in the browser's language.
func (d pageData) T(key string) string { return d.texts[0][key] }

// scriptTextKeys maps the names under which the scripts use texts to their translation keys.
var scriptTextKeys = map[string]string{
	"lang":     "language.code",
	"loading":  "browser.loading",
	"starting": "browser.starting",
	"network":  "browser.network",
	"broken":   "browser.broken",
	"noWasm":   "browser.no_wasm",
	"noWebgl":  "browser.no_webgl",
	"again":    "browser.again",
	"help":     "browser.help",
	"offline":  "browser.offline",
	"captive":  "browser.captive",
	"retrying": "browser.retrying",
	"plain":    "noscript.title",
}

// ScriptTexts returns the scripts' texts as JSON, by language code. Only the browser knows the language that the user has chosen.
func (d pageData) ScriptTexts() (string, error) {
	all := map[string]map[string]string{}
	for _, texts := range d.texts {
		named := map[string]string{}
		for name, key := range scriptTextKeys {
			named[name] = texts[key]
		}
		all[named["lang"]] = named
	}

	encoded, err := json.Marshal(all)
	return string(encoded), err
}

// assetLinks gives the template the URLs and sizes of the client's files.
type assetLinks struct{ client *Client }

func (l assetLinks) Program() programLink      { return newProgramLink(l.client.wasmAsset) }
func (l assetLinks) Desk() programLink         { return newProgramLink(l.client.deskAsset) }
func (l assetLinks) Worker() string            { return PathPrefix + serviceWorkerFile }
func (l assetLinks) Runtime() string           { return l.client.wasmExecScriptURL }
func (l assetLinks) Script(name string) string { return l.client.scriptURLs[name] }
func (l assetLinks) PDFium() string            { return l.client.pdfiumURL }
func (l assetLinks) PDFFonts() string          { return l.client.pdfFontsURL }
func (l assetLinks) Style() string             { return l.client.styleURL }
func (l assetLinks) Manifest() string          { return l.client.manifestURL }
func (l assetLinks) Icon(name string) string   { return l.client.iconURLs[name] }

// programLink describes a WebAssembly program to boot.js.
type programLink struct {
	URL, Hash       string
	Bytes           int64
	CompressedBytes int
}

func newProgramLink(f *asset) programLink {
	return programLink{URL: f.url, Hash: f.hash, Bytes: f.uncompressedSize, CompressedBytes: int(f.brotliContent.Size())}
}

// safeHostPattern matches a Host header that is safe to embed in a content security policy.
var safeHostPattern = regexp.MustCompile(`^[A-Za-z0-9.\-]{1,253}(:[0-9]{1,5})?$|^\[[0-9A-Fa-f:]{2,45}\](:[0-9]{1,5})?$`)

// contentSecurityPolicy returns the Content-Security-Policy of the start page. The page may use only this server,
// images that the client generates, and VGCA SignService on the user's own computer.
//
// The policy lists the WebSocket host explicitly, because in older Safari versions
// 'self' does not cover WebSocket URLs.
func contentSecurityPolicy(host, styleSource string) string {
	socket := ""
	if safeHostPattern.MatchString(host) {
		socket = " wss://" + host
	}
	return "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self' " + styleSource +
		"; img-src 'self' blob: data:; font-src 'self'; " +
		"connect-src 'self'" + socket + " " + protocol.SignServiceOrigin +
		"; manifest-src 'self'; worker-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'; object-src 'none'"
}

// Page serves the start page. texts has the translations of each language, the browser's first. Browsers must
// revalidate the cached page on each visit, so they load the new client after a server upgrade. styleSource allows the
// inline CSS of the HTML pages that start.js shows.
func (c *Client) Page(w http.ResponseWriter, r *http.Request, room string, texts []map[string]string, styleSource string) {
	var out bytes.Buffer
	if err := indexTemplate.Execute(&out, pageData{Room: room, Assets: assetLinks{c}, texts: texts}); err != nil {
		http.Error(w, "cannot render the page", http.StatusInternalServerError)
		return
	}

	sum := sha256.Sum256(out.Bytes())
	h := w.Header()
	h.Set("Content-Type", "text/html; charset=utf-8")
	h.Set("Content-Security-Policy", contentSecurityPolicy(r.Host, styleSource))
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	h.Set("Permissions-Policy", "camera=(), microphone=(), geolocation=(), payment=(), usb=(), screen-wake-lock=(self), fullscreen=(self)")
	h.Set("Cache-Control", "no-cache")
	h.Set(versionHeader, c.allFilesHash)
	h.Set("Vary", "Accept-Language, Accept-Encoding")
	body := out.Bytes()

	encoding := ""
	if parseAcceptEncoding(r.Header.Get("Accept-Encoding"))["gzip"] { // the page holds no secret that its size could reveal
		encoding = "gzip"
	}

	etag := `"` + hex.EncodeToString(sum[:8]) + etagSuffix(encoding) + `"`
	h.Set("ETag", etag)
	if r.Header.Get("If-None-Match") == etag {
		w.WriteHeader(http.StatusNotModified)
		return
	}

	if encoding != "" {
		h.Set("Content-Encoding", encoding)
		body = gzipBytes(body)
	}

	h.Set("Content-Length", strconv.Itoa(len(body)))
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(chunkTimeout))
	if r.Method != http.MethodHead {
		_, _ = w.Write(body) // the client has disconnected
	}
}
