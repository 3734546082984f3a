package pdf

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"runtime/debug"
	"strings"
	"time"

	"github.com/klippa-app/go-pdfium"
	pdfiumerr "github.com/klippa-app/go-pdfium/errors"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"
	"github.com/klippa-app/go-pdfium/webassembly"
	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
	"github.com/tetratelabs/wazero/experimental"

	"phonghop/assets/fonts/pdffonts"
	"phonghop/server/internal/files/document"
)

// engine wraps pdfium inside a worker process. It has at most one file open and is not safe for concurrent use.
type engine struct {
	settings     workerSettings
	memoryBudget memoryBudget
	pdfium       pdfium.Pool
	currentFile  *openFile
	markup       *markup    // of the last file that needed it
	markupMode   markupMode // of the current request
}

// openFile is an open document with a separate pdfium instance. A running instance never gives memory back to the
// system, so each file gets a new instance.
type openFile struct {
	path           string
	stat           os.FileInfo
	file           *os.File
	pdfium         pdfium.Pdfium
	doc            references.FPDF_DOCUMENT
	pageCount      int
	maxWidthByPage map[int]int                // by page number; see maxUsefulWidth
	form           references.FPDF_FORMHANDLE // see initForm; empty until a page needs it
	isCompleted    bool                       // doc is markup.completed
}

// newEngine compiles pdfium (2 s) or loads it from the compilation cache (60 ms).
func newEngine(ctx context.Context, set workerSettings) (*engine, error) {
	e := &engine{settings: set, memoryBudget: memoryBudget{limitBytes: uint64(set.MemoryLimitBytes)}}
	config := wazero.NewRuntimeConfig().
		WithCoreFeatures(api.CoreFeaturesV2 | experimental.CoreFeaturesExceptionHandling)

	// memoryBudget enforces the memory limit, so wazero's WithMemoryLimitPages option is not set. With that option, an
	// allocation would fail before memoryBudget could record that the limit was reached.
	if set.CacheDir != "" {
		cache, err := wazero.NewCompilationCacheWithDir(set.CacheDir)
		if err != nil {
			return nil, fmt.Errorf("compilation cache: %w", err)
		}
		config = config.WithCompilationCache(cache)
	}

	pool, err := webassembly.Init(webassembly.Config{
		Context:       e.memoryBudget.withAllocator(ctx),
		MaxTotal:      1,
		FSConfig:      wazero.NewFSConfig().WithFSMount(memFS(pdffonts.Files()), "/"), // no host files
		RuntimeConfig: config,
		Stdout:        io.Discard,
		Stderr:        io.Discard,
	})
	if err != nil {
		return nil, fmt.Errorf("pdfium: %w", err)
	}

	e.pdfium = pool
	return e, nil
}

// ensureOpen opens the file at path, unless it is already open and unchanged.
func (e *engine) ensureOpen(path string) (*openFile, error) {
	stat, err := os.Stat(path)
	if err != nil {
		return nil, err
	}

	if o := e.currentFile; o != nil {
		if o.path == path && isSameFile(o.stat, stat) {
			return o, nil
		}
		e.close()
	}

	if e.markup != nil && e.markup.path != path {
		e.markup = nil
	}

	o, err := e.load(path, stat)
	if err != nil {
		return nil, e.classifyError(err)
	}

	e.currentFile = o
	if o.pageCount, err = o.countPages(); err != nil {
		return nil, e.classifyError(err)
	}

	switch {
	case o.pageCount == 0:
		e.close()
		return nil, document.Refuse(document.CodeBroken, "no page is found in it")
	case o.pageCount > e.settings.MaxPages:
		e.close()
		return nil, document.Refuse(document.CodeTooManyPages, "%d pages; at most %d are allowed", o.pageCount, e.settings.MaxPages)
	}

	return o, nil
}

func isSameFile(a, b os.FileInfo) bool { return a.Size() == b.Size() && a.ModTime().Equal(b.ModTime()) }

func (e *engine) load(path string, stat os.FileInfo) (_ *openFile, err error) {
	if !stat.Mode().IsRegular() {
		return nil, fmt.Errorf("%w: not a regular file", fs.ErrInvalid)
	}

	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}

	o := &openFile{path: path, stat: stat, file: f}
	defer func() {
		if err != nil {
			o.close()
		}
	}()

	bytes, size, err := normalizeHeader(f, stat.Size())
	if err != nil {
		return nil, err
	}

	e.memoryBudget.limitHit = false
	if o.pdfium, err = e.pdfium.GetInstance(30 * time.Second); err != nil {
		return nil, fmt.Errorf("pdfium instance: %w", err)
	}

	doc, err := o.pdfium.FPDF_LoadCustomDocument(&requests.FPDF_LoadCustomDocument{
		Reader: newBlockReader(bytes, size),
		Size:   size,
	})
	if err != nil {
		return nil, err
	}

	o.doc = doc.Document
	return o, nil
}

func (o *openFile) countPages() (int, error) {
	n, err := o.pdfium.FPDF_GetPageCount(&requests.FPDF_GetPageCount{Document: o.doc})
	if err != nil {
		return 0, err
	}
	return n.PageCount, nil
}

// close releases the instance and the file. Errors are ignored, because the memory is freed either way.
func (o *openFile) close() {
	if o.pdfium != nil {
		_ = o.pdfium.Close()
	}
	_ = o.file.Close()
}

func (e *engine) close() {
	if e.currentFile == nil {
		return
	}
	e.currentFile.close()
	e.currentFile = nil
	debug.FreeOSMemory()
}

// withOpenFile opens the file at path and passes it to the callback. If the pdfium instance crashes or runs out of
// memory, withOpenFile discards the instance.
func (e *engine) withOpenFile(path string, do func(*openFile) error) error {
	o, err := e.ensureOpen(path)
	if err != nil {
		return err
	}

	e.memoryBudget.limitHit = false
	err = do(o)
	if err == nil && !e.memoryBudget.limitHit {
		return nil
	}

	return e.classifyError(err)
}

// classifyError converts a pdfium error to a *document.Refusal. After a WebAssembly trap (a crash), it closes the
// pdfium instance, whose state is then unknown.
func (e *engine) classifyError(err error) error {
	refused := e.memoryBudget.limitHit
	if refused || isWasmTrap(err) {
		e.close()
		e.markup = nil // it may be the cause; see Pool.runWithMarkup
	}

	var refusal *document.Refusal
	switch {
	case refused:
		return document.Refuse(document.CodeNeedsTooMuchMemory, "needs more than %d MiB", e.settings.MemoryLimitBytes>>20)
	case errors.As(err, &refusal), errors.Is(err, fs.ErrNotExist), errors.Is(err, fs.ErrPermission):
		return err
	case errors.Is(err, pdfiumerr.ErrPassword), errors.Is(err, pdfiumerr.ErrSecurity):
		return document.Refuse(document.CodeEncrypted, "%v", err)
	default:
		return document.Refuse(document.CodeBroken, "%v", document.FirstLine(err))
	}
}

// isWasmTrap reports whether err is a trap: a crash that leaves the WebAssembly instance unusable. wazero has no error
// type for traps, so the function checks the error text.
func isWasmTrap(err error) bool {
	if err == nil {
		return false
	}
	s := err.Error()
	return strings.Contains(s, "wasm error") || strings.Contains(s, "panic occurred") || strings.Contains(s, "module closed")
}

// pageRef validates a 1-based page number and returns pdfium's reference to the page.
func (o *openFile) pageRef(number int) (requests.Page, error) {
	if number < 1 || number > o.pageCount {
		return requests.Page{}, document.Refuse(document.CodeNoSuchPage, "page %d of %d", number, o.pageCount)
	}
	return requests.Page{ByIndex: &requests.PageByIndex{Document: o.doc, Index: number - 1}}, nil
}

// pageSize returns the displayed size of a page in points, clamped to the document limits.
func (o *openFile) pageSize(number int) (document.Size, error) {
	got, err := o.pdfium.FPDF_GetPageSizeByIndex(&requests.FPDF_GetPageSizeByIndex{Document: o.doc, Index: number - 1})
	if err != nil {
		return document.Size{}, err
	}
	return document.Size{W: clampPageSide(got.Width), H: clampPageSide(got.Height)}, nil
}

func clampPageSide(v float64) float32 {
	if !(v > document.MinSidePoints) { // also catches NaN
		return document.MinSidePoints
	}
	return float32(min(v, document.MaxSidePoints))
}
