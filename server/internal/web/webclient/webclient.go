// Package webclient serves the browser client: a small page that appears at once, and the WebAssembly program that the
// page downloads and starts.
//
// The program is built and compressed before the server, and embedded in it. A server built without it reports
// [ErrClientNotBuilt] and otherwise works normally.
package webclient

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
)

//go:embed all:files
var buildFS embed.FS

//go:embed page
var pageFS embed.FS

// ErrClientNotBuilt means that the server was built without the browser client.
var ErrClientNotBuilt = errors.New("this server has no browser client; build it with make browser")

// Names of the build outputs. The programs, pdfium and its fonts are stored only in compressed form, with the further
// extensions .br and .gz.
const (
	buildInfoFile = "built.json"
	programFile   = "phonghop.wasm"
	deskFile      = "phonghop-desk.wasm" // the program with the secretary's and administrator's screens
	pdfiumFile    = "pdfium.wasm"
	pdfFontsFile  = "pdf-fonts.json" // the index of the fonts
	wasmExecFile  = "wasm_exec.js"
)

// buildInfo describes the build outputs. A build without pdfium shows the server's page images.
type buildInfo struct {
	fileInfo           // the program
	Desk     *fileInfo `json:"desk"` // nil if the program includes the desk
	PDFium   *fileInfo `json:"pdfium"`
	PDFFonts *fileInfo `json:"pdf_fonts"`

	Fonts map[string]*fileInfo `json:"fonts"` // pdfium's substitute fonts, by file name
}

// fileInfo describes a compressed build output.
type fileInfo struct {
	Hash              string `json:"hash"`               // SHA-256 of the content, hex
	UncompressedBytes int64  `json:"uncompressed_bytes"` // uncompressed size
}

// Client serves the files of the browser client. It is safe for concurrent use.
type Client struct {
	assetsByHashedName     map[string]*asset // by hashed file name
	wasmAsset, deskAsset   *asset
	wasmExecScriptURL      string
	pdfiumURL, pdfFontsURL string            // empty if the build has no pdfium
	pdfFileURLs            []string          // pdfium, the fonts and their index
	scriptURLs             map[string]string // URLs by source file name
	styleURL               string
	manifestURL            string
	serviceWorker          []byte
	allFilesHash           string // hash of all files
	iconURLs               map[string]string
}

// asset is an immutable file whose name contains its hash. Large contents are read from the executable for each request, so
// that they take no heap, and no memory at all unless a browser asks for them.
type asset struct {
	contentType         string
	uncompressedContent *io.SectionReader // nil if only compressed forms are stored
	gzipContent         *io.SectionReader // nil if not worth compressing
	brotliContent       *io.SectionReader
	hash                string
	url                 string
	uncompressedSize    int64 // uncompressed
}

// Open loads the embedded client. It returns ErrClientNotBuilt if there is none.
func Open() (*Client, error) {
	sub, err := fs.Sub(buildFS, "files")
	if err != nil {
		return nil, err
	}
	return load(sub)
}

func load(files fs.FS) (*Client, error) {
	data, err := fs.ReadFile(files, buildInfoFile)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, ErrClientNotBuilt
	}
	if err != nil {
		return nil, err
	}

	var info buildInfo
	if err := json.Unmarshal(data, &info); err != nil {
		return nil, errInvalidBuildInfo
	}

	c := &Client{assetsByHashedName: map[string]*asset{}, iconURLs: map[string]string{}, scriptURLs: map[string]string{}}
	if c.wasmAsset, err = c.addCompressedFile(files, programFile, &info.fileInfo); err != nil {
		return nil, err
	}

	c.deskAsset = c.wasmAsset
	if info.Desk != nil {
		if c.deskAsset, err = c.addCompressedFile(files, deskFile, info.Desk); err != nil {
			return nil, err
		}
	}

	if info.PDFium != nil {
		if err := c.addPDFFiles(files, info); err != nil {
			return nil, err
		}
	}

	wasmExec, err := fs.ReadFile(files, wasmExecFile)
	if err != nil {
		return nil, fmt.Errorf("the browser client is incomplete, build it again with make browser: %w", err)
	}

	c.wasmExecScriptURL = c.addFile(wasmExecFile, wasmExec)
	if err := c.loadPageAssets(); err != nil {
		return nil, err
	}

	return c, c.buildServiceWorker()
}

// addPDFFiles registers pdfium, the index of its fonts, and the fonts.
func (c *Client) addPDFFiles(files fs.FS, built buildInfo) error {
	all := map[string]*fileInfo{pdfiumFile: built.PDFium, pdfFontsFile: built.PDFFonts}
	maps.Copy(all, built.Fonts)

	urls := map[string]string{}
	for name, info := range all {
		f, err := c.addCompressedFile(files, name, info)
		if err != nil {
			return err
		}
		urls[name] = f.url
	}

	c.pdfiumURL = urls[pdfiumFile]
	c.pdfFontsURL = urls[pdfFontsFile]
	c.pdfFileURLs = slices.Sorted(maps.Values(urls))
	return nil
}

var errInvalidBuildInfo = errors.New(buildInfoFile + " is invalid: rebuild with make browser")

// addCompressedFile registers a build output that is stored only in compressed form.
func (c *Client) addCompressedFile(files fs.FS, name string, info *fileInfo) (f *asset, err error) {
	if info == nil || len(info.Hash) != 2*sha256.Size || info.UncompressedBytes <= 0 {
		return nil, errInvalidBuildInfo
	}

	f = &asset{contentType: contentTypes[path.Ext(name)], hash: info.Hash, uncompressedSize: info.UncompressedBytes}
	for extension, content := range map[string]**io.SectionReader{".br": &f.brotliContent, ".gz": &f.gzipContent} {
		if *content, err = openContent(files, name+extension); err != nil {
			return nil, fmt.Errorf("the browser client is incomplete, build it again with make browser: %w", err)
		}
	}

	c.registerAsset(name, f)
	return f, nil
}

// openContent opens a file for random access. Embedded files need not be closed.
func openContent(files fs.FS, name string) (*io.SectionReader, error) {
	file, err := files.Open(name)
	if err != nil {
		return nil, err
	}

	info, err := file.Stat()
	if err != nil {
		return nil, err
	}

	content, ok := file.(io.ReaderAt)
	if !ok {
		return nil, fmt.Errorf("%s: %w", name, errors.ErrUnsupported)
	}

	return io.NewSectionReader(content, 0, info.Size()), nil
}

func contentOf(data []byte) *io.SectionReader {
	return io.NewSectionReader(bytes.NewReader(data), 0, int64(len(data)))
}

// loadPageAssets loads the page's files. The manifest comes last, because it refers to the icons.
func (c *Client) loadPageAssets() error {
	for _, name := range []string{
		"boot.js", "start.js", "mirror.js", "graphics.js", "pdf-worker.js", "boot.css", "icon.svg", "icon-192.png",
		"icon-512.png", "icon-maskable.png", "icon-touch.png", "app.webmanifest",
	} {
		data, err := fs.ReadFile(pageFS, path.Join("page", name))
		if err != nil {
			return err
		}

		switch path.Ext(name) {
		case ".svg", ".png":
			c.iconURLs[name] = c.addFile(name, data)
		case ".js":
			c.scriptURLs[name] = c.addFile(name, data)
		case ".css":
			c.styleURL = c.addFile(name, data)
		default:
			for icon, address := range c.iconURLs {
				data = bytes.ReplaceAll(data, []byte(`"`+icon+`"`), []byte(`"`+address+`"`))
			}
			c.manifestURL = c.addFile(name, data)
		}
	}

	return nil
}

// contentTypes maps file extensions to content types.
var contentTypes = map[string]string{
	".js": "text/javascript; charset=utf-8", ".css": "text/css; charset=utf-8", ".svg": "image/svg+xml",
	".png": "image/png", ".webmanifest": "application/manifest+json", ".wasm": "application/wasm", ".json": "application/json",
	".ttf": "font/ttf",
}

// addFile registers a small file and returns its URL.
func (c *Client) addFile(name string, data []byte) string {
	sum := sha256.Sum256(data)
	f := &asset{
		contentType:         contentTypes[path.Ext(name)],
		uncompressedContent: contentOf(data),
		uncompressedSize:    int64(len(data)),
		hash:                hex.EncodeToString(sum[:]),
	}
	if path.Ext(name) != ".png" && len(data) > 1000 {
		f.gzipContent = contentOf(gzipBytes(data))
	}

	return c.registerAsset(name, f)
}

// registerAsset registers a file under a URL that contains the hash of the file's content, and returns that URL.
func (c *Client) registerAsset(name string, f *asset) string {
	ext := path.Ext(name)
	unique := strings.TrimSuffix(name, ext) + "-" + f.hash[:16] + ext
	c.assetsByHashedName[unique] = f
	f.url = PathPrefix + unique
	return f.url
}

func gzipBytes(data []byte) []byte {
	var out bytes.Buffer
	w, err := gzip.NewWriterLevel(&out, gzip.BestCompression)
	if err != nil {
		return nil
	}
	_, _ = w.Write(data) // writing to memory cannot fail
	_ = w.Close()
	return out.Bytes()
}
