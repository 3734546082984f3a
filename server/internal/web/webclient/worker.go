package webclient

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"io/fs"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"
)

// serviceWorkerFile is the file name of the service worker, which lets the browser client start while the server is
// unreachable. The name never changes, so browsers still find the worker after a server upgrade. Browsers revalidate
// the file on each visit.
const serviceWorkerFile = "worker.js"

// versionHeader tells the service worker which version a page belongs to.
const versionHeader = "X-Phonghop-Client"

// buildServiceWorker generates the service worker's script. Call it after all files are registered.
func (c *Client) buildServiceWorker() error {
	text, err := fs.ReadFile(pageFS, "page/"+serviceWorkerFile)
	if err != nil {
		return err
	}

	var urls []string
	for _, f := range c.assetsByHashedName {
		urls = append(urls, f.url)
	}

	slices.Sort(urls)
	list, err := json.Marshal(urls)
	if err != nil {
		return err
	}

	pdfList, err := json.Marshal(append([]string{}, c.pdfFileURLs...))
	if err != nil {
		return err
	}

	var rendered bytes.Buffer // the page template is part of the version
	if err := indexTemplate.Execute(&rendered, pageData{Assets: assetLinks{c}, texts: []map[string]string{nil}}); err != nil {
		return err
	}

	sum := sha256.Sum256(slices.Concat(list, rendered.Bytes(), text))
	c.allFilesHash = hex.EncodeToString(sum[:8])
	c.serviceWorker = []byte(strings.NewReplacer("{{version}}", c.allFilesHash, "{{files}}", string(list), "{{pdfFiles}}", string(pdfList),
		"{{program}}", c.wasmAsset.url, "{{deskProgram}}", c.deskAsset.url).Replace(string(text)))

	return nil
}

// serveServiceWorker serves the service worker's script.
func (c *Client) serveServiceWorker(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h.Set("Content-Type", contentTypes[".js"])
	h.Set("Cache-Control", "no-cache")
	h.Set("Service-Worker-Allowed", "/")
	h.Set("Content-Security-Policy", "default-src 'none'; connect-src 'self'")
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	etag := `"` + c.allFilesHash + `"`
	h.Set("ETag", etag)

	if r.Header.Get("If-None-Match") == etag {
		w.WriteHeader(http.StatusNotModified)
		return
	}

	h.Set("Content-Length", strconv.Itoa(len(c.serviceWorker)))
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(chunkTimeout))
	if r.Method != http.MethodHead {
		_, _ = w.Write(c.serviceWorker) // the client has disconnected
	}
}
