package webclient

import (
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/andybalholm/brotli"
)

var fakeWasmProgram = bytes.Repeat([]byte("\x00asm a program "), 20_000)

// fakeBuild returns the build outputs for the test program.
func fakeBuild(t *testing.T) fstest.MapFS {
	t.Helper()
	var br, gz bytes.Buffer
	for _, w := range []io.WriteCloser{brotli.NewWriterLevel(&br, 4), gzip.NewWriter(&gz)} {
		if _, err := w.Write(fakeWasmProgram); err != nil {
			t.Fatal(err)
		}
		if err := w.Close(); err != nil {
			t.Fatal(err)
		}
	}

	return fstest.MapFS{
		"built.json": {
			Data: []byte(`{"hash":"` + strings.Repeat("ab", 32) + `","uncompressed_bytes":` + itoa(len(fakeWasmProgram)) + `}`),
		},
		"phonghop.wasm.br": {Data: br.Bytes()}, "phonghop.wasm.gz": {Data: gz.Bytes()},
		"wasm_exec.js": {Data: []byte("// runtime")},
	}
}

func itoa(n int) string {
	if n < 10 {
		return string(rune('0' + n))
	}
	return itoa(n/10) + itoa(n%10)
}

func newTestClient(t *testing.T) *Client {
	t.Helper()
	c, err := load(fakeBuild(t))
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func get(c *Client, address string, header map[string]string) *httptest.ResponseRecorder {
	r := httptest.NewRequest("GET", address, nil)
	for k, v := range header {
		r.Header.Set(k, v)
	}

	w := httptest.NewRecorder()
	if name, ok := strings.CutPrefix(address, PathPrefix); ok {
		r.SetPathValue("file", name)
		if !c.File(w, r) {
			w.WriteHeader(http.StatusNotFound)
		}
	} else {
		c.Page(w, r, `Phòng "1" <b>`, []map[string]string{{"language.code": "vi", "browser.loading": "Đang tải"}}, "'sha256-x'")
	}

	return w
}

func TestContentEncodingNegotiation(t *testing.T) {
	c := newTestClient(t)
	for accept, want := range map[string]string{
		"gzip, deflate, br, zstd": "br", "gzip, deflate": "gzip", "br;q=0, gzip;q=0.5": "gzip", "": "", "identity": "", "GZIP": "gzip",
		"br;q=x, gzip": "gzip", strings.Repeat("br,", 500): "",
	} {
		resp := get(c, c.wasmAsset.url, map[string]string{"Accept-Encoding": accept})
		var body io.Reader = resp.Body
		switch resp.Header().Get("Content-Encoding") {
		case "br":
			body = brotli.NewReader(body)
		case "gzip":
			z, err := gzip.NewReader(body)
			if err != nil {
				t.Fatal(err)
			}
			body = z
		}

		data, err := io.ReadAll(body)
		if err != nil || !bytes.Equal(data, fakeWasmProgram) {
			t.Errorf("%.30q: %d bytes, %v", accept, len(data), err)
		}

		h := resp.Header()
		if got := h.Get("Content-Encoding"); got != want {
			t.Errorf("%.30q: encoding %q, want %q", accept, got, want)
		}

		if h.Get("Content-Type") != "application/wasm" ||
			!strings.Contains(h.Get("Cache-Control"), "immutable") ||
			h.Get("Vary") != "Accept-Encoding" {
			t.Errorf("%.30q: %v", accept, h)
		}

		again := get(c, c.wasmAsset.url, map[string]string{"Accept-Encoding": accept, "If-None-Match": h.Get("ETag")})
		if again.Code != http.StatusNotModified {
			t.Errorf("%.30q: asked again: %d", accept, again.Code)
		}
	}
}

// An interrupted download is resumed only if the content encoding and the ETag match those of the first response.
func TestInterruptedDownloadResumes(t *testing.T) {
	c := newTestClient(t)
	whole := get(c, c.wasmAsset.url, map[string]string{"Accept-Encoding": "br"})

	all := whole.Body.Bytes()
	etag := whole.Header().Get("ETag")
	half := len(all) / 2
	for name, tc := range map[string]struct {
		byteRange, ifRange string
		status             int
		from, to           int
	}{
		"the rest":           {"bytes=" + itoa(half) + "-", etag, http.StatusPartialContent, half, len(all)},
		"without condition":  {"bytes=" + itoa(half) + "-", "", http.StatusPartialContent, half, len(all)},
		"a part":             {"bytes=3-9", etag, http.StatusPartialContent, 3, 10},
		"more than there is": {"bytes=3-999999999", etag, http.StatusPartialContent, 3, len(all)},
		"other ETag":         {"bytes=3-", `"another"`, http.StatusOK, 0, len(all)},
		"beyond the end":     {"bytes=" + itoa(len(all)) + "-", etag, http.StatusOK, 0, len(all)},
		"from the end":       {"bytes=-5", etag, http.StatusOK, 0, len(all)},
		"backwards":          {"bytes=9-3", etag, http.StatusOK, 0, len(all)},
		"several":            {"bytes=0-1,5-6", etag, http.StatusOK, 0, len(all)},
		"nonsense":           {"bytes=x-y", etag, http.StatusOK, 0, len(all)},
	} {
		got := get(c, c.wasmAsset.url, map[string]string{"Accept-Encoding": "br", "Range": tc.byteRange, "If-Range": tc.ifRange})
		if got.Code != tc.status ||
			!bytes.Equal(got.Body.Bytes(), all[tc.from:tc.to]) ||
			got.Header().Get("Content-Encoding") != "br" ||
			got.Header().Get("ETag") != etag {
			t.Errorf("%s: %d, %d bytes, %v", name, got.Code, got.Body.Len(), got.Header())
		}

		want := "bytes " + itoa(tc.from) + "-" + itoa(tc.to-1) + "/" + itoa(len(all))
		if tc.status == http.StatusPartialContent && got.Header().Get("Content-Range") != want {
			t.Errorf("%s: %s, want %s", name, got.Header().Get("Content-Range"), want)
		}
	}
}

func TestPageAndManifestURLsResolve(t *testing.T) {
	c := newTestClient(t)
	page, err := io.ReadAll(get(c, "/", nil).Body)
	if err != nil {
		t.Fatal(err)
	}

	manifest, err := io.ReadAll(get(c, c.manifestURL, nil).Body)
	if err != nil {
		t.Fatal(err)
	}

	found := regexp.MustCompile(`"(/client/[^"]+)"`).FindAllSubmatch(append(page, manifest...), -1)
	if len(found) < 9 {
		t.Fatalf("%d addresses in %s", len(found), page)
	}

	for _, f := range found {
		if resp := get(c, string(f[1]), nil); resp.Code != http.StatusOK {
			t.Errorf("%s: %d", f[1], resp.Code)
		}
	}

	if bytes.Contains(page, []byte("<b>")) ||
		bytes.Contains(page, []byte("<style")) ||
		regexp.MustCompile(`<script[^>]*>[^<]`).Match(page) {
		t.Errorf("page has unescaped input, or inline style or script:\n%s", page)
	}
}

func TestPageIsCompressedIfTheBrowserAcceptsIt(t *testing.T) {
	c := newTestClient(t)
	plain := get(c, "/", nil)
	packed := get(c, "/", map[string]string{"Accept-Encoding": "gzip, br"})

	z, err := gzip.NewReader(packed.Body)
	if err != nil {
		t.Fatal(err)
	}
	if page, err := io.ReadAll(z); err != nil || !bytes.Equal(page, plain.Body.Bytes()) {
		t.Errorf("the decompressed page differs: %v", err)
	}
	if h := packed.Header(); h.Get("Content-Encoding") != "gzip" || h.Get("ETag") == plain.Header().Get("ETag") {
		t.Errorf("headers of the compressed page: %v", h)
	}
}

func TestPageSecurityHeaders(t *testing.T) {
	c := newTestClient(t)
	resp := get(c, "/", map[string]string{"Host": "x"})
	h := resp.Header()

	policy := h.Get("Content-Security-Policy")
	for _, want := range []string{
		"default-src 'none'",
		"script-src 'self' 'wasm-unsafe-eval'",
		"frame-ancestors 'none'",
		"base-uri 'none'",
		"form-action 'none'",
		"object-src 'none'",
	} {
		if !strings.Contains(policy, want) {
			t.Errorf("the policy lacks %s: %s", want, policy)
		}
	}

	if strings.Contains(policy, "unsafe-inline") || strings.Contains(policy, "'unsafe-eval'") {
		t.Errorf("policy allows unsafe scripts: %s", policy)
	}
	if h.Get("Cross-Origin-Opener-Policy") != "same-origin" || h.Get("Cache-Control") != "no-cache" {
		t.Errorf("headers: %v", h)
	}
	if again := get(c, "/", map[string]string{"If-None-Match": h.Get("ETag")}); again.Code != http.StatusNotModified {
		t.Errorf("asked again: %d", again.Code)
	}
}

func TestContentSecurityPolicyAcceptsOnlySafeHosts(t *testing.T) {
	for host, wantInPolicy := range map[string]bool{
		"phonghop.local": true, "192.168.1.10:8443": true, "[fe80::1]:8443": true,
		"": false, "a;script-src *": false, "a b": false, "a:123456": false, "*": false, "a,b": false,
	} {
		got := strings.Contains(strings.Replace(contentSecurityPolicy(host, ""), " wss://127.0.0.1:8987;", ";", 1), "wss://")
		if got != wantInPolicy {
			t.Errorf("%q in the policy: %v", host, got)
		}
	}
}

func TestContentSecurityPolicyAllowsSignService(t *testing.T) {
	policy := contentSecurityPolicy("phonghop.local", "")
	if !strings.Contains(policy, "connect-src 'self' wss://phonghop.local wss://127.0.0.1:8987;") {
		t.Error(policy)
	}
}

func TestUnknownFilesAreNotServed(t *testing.T) {
	c := newTestClient(t)
	for _, name := range []string{"", "phonghop.wasm", "../built.json", "phonghop-0000000000000000.wasm"} {
		r := httptest.NewRequest("GET", "/client/x", nil)
		r.SetPathValue("file", name)
		if c.File(httptest.NewRecorder(), r) {
			t.Errorf("File(%q) = true, want false", name)
		}
	}
}

func TestIncompleteBuildsFailToLoad(t *testing.T) {
	if _, err := load(fstest.MapFS{"README.md": {}}); !errors.Is(err, ErrClientNotBuilt) {
		t.Errorf("not built: %v", err)
	}

	for name := range fakeBuild(t) {
		f := fakeBuild(t)
		f[name] = &fstest.MapFile{Data: []byte("{}")}
		if name == "built.json" {
			if _, err := load(f); err == nil {
				t.Error("empty built.json was accepted")
			}
		}

		delete(f, name)
		if _, err := load(f); err == nil || errors.Is(err, ErrClientNotBuilt) != (name == "built.json") {
			t.Errorf("without %s: %v", name, err)
		}
	}
}

// The service worker caches the start page and all client files. The worker's script changes whenever a client file
// changes.
func TestServiceWorkerCachesOneVersion(t *testing.T) {
	c := newTestClient(t)
	resp := get(c, PathPrefix+serviceWorkerFile, nil)
	script := resp.Body.String()

	h := resp.Header()
	if h.Get("Service-Worker-Allowed") != "/" ||
		h.Get("Cache-Control") != "no-cache" ||
		!strings.HasPrefix(h.Get("Content-Type"), "text/javascript") {
		t.Errorf("headers: %v", h)
	}

	for name := range c.assetsByHashedName {
		if !strings.Contains(script, `"`+PathPrefix+name+`"`) {
			t.Errorf("service worker does not cache %s", name)
		}
	}

	if strings.Contains(script, "{{") || !strings.Contains(script, `"`+c.allFilesHash+`"`) {
		t.Error("the script is not filled in")
	}

	page := get(c, "/", nil)
	if page.Header().Get("X-Phonghop-Client") != c.allFilesHash || !strings.Contains(page.Body.String(), PathPrefix+serviceWorkerFile) {
		t.Error("page lacks the version header or the service worker URL")
	}

	again := get(c, PathPrefix+serviceWorkerFile, map[string]string{"If-None-Match": h.Get("ETag")})
	if again.Code != http.StatusNotModified {
		t.Errorf("asked again: %d", again.Code)
	}

	for name, data := range map[string]string{
		"wasm_exec.js": "// another",
		"built.json":   `{"hash":"` + strings.Repeat("cd", 32) + `","uncompressed_bytes":5}`,
	} {
		f := fakeBuild(t)
		f[name] = &fstest.MapFile{Data: []byte(data)}
		other, err := load(f)
		if err != nil {
			t.Fatal(err)
		}
		if other.allFilesHash == c.allFilesHash || bytes.Equal(other.serviceWorker, c.serviceWorker) {
			t.Errorf("changing %s does not change the version", name)
		}
	}
}

func TestProgramsAreNotCopiedToTheHeap(t *testing.T) {
	const size = 16 << 20
	files := fakeBuild(t)
	files["phonghop.wasm.br"].Data = make([]byte, size)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	_, err := load(files)
	runtime.ReadMemStats(&after)
	if allocated := after.TotalAlloc - before.TotalAlloc; err != nil || allocated > size {
		t.Errorf("loading allocated %d bytes: %v", allocated, err)
	}
}

func TestPDFEngineIsOfferedOnlyIfBuilt(t *testing.T) {
	if links := (assetLinks{newTestClient(t)}); links.PDFium() != "" || links.PDFFonts() != "" {
		t.Errorf("a build without pdfium offers %q and %q", links.PDFium(), links.PDFFonts())
	}

	files := fakeBuild(t)
	info := `"hash":"` + strings.Repeat("cd", 32) + `","uncompressed_bytes":` + itoa(len(fakeWasmProgram))
	files["built.json"].Data = []byte(
		`{` + info + `,"pdfium":{` + info + `},"pdf_fonts":{` + info + `},"fonts":{"Arial.ttf":{` + info + `}}}`,
	)
	if _, err := load(files); err == nil {
		t.Error("a build with missing files was loaded")
	}

	for _, name := range []string{pdfiumFile, pdfFontsFile, "Arial.ttf"} {
		files[name+".br"] = files["phonghop.wasm.br"]
		files[name+".gz"] = files["phonghop.wasm.gz"]
	}

	c, err := load(files)
	if err != nil {
		t.Fatal(err)
	}

	for _, url := range []string{c.pdfiumURL, c.pdfFontsURL, PathPrefix + "Arial-cdcdcdcdcdcdcdcd.ttf", c.scriptURLs["pdf-worker.js"]} {
		if got := get(c, url, nil); got.Code != 200 || !bytes.Contains(c.serviceWorker, []byte(url)) {
			t.Errorf("%q has status %d, or the service worker does not know it", url, got.Code)
		}
	}

	policy := get(c, c.scriptURLs["pdf-worker.js"], nil).Header().Get("Content-Security-Policy")
	if !strings.Contains(policy, "default-src 'none'") {
		t.Errorf("the worker's policy is %q", policy)
	}
}
