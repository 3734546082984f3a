package pdf

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"runtime/debug"

	"github.com/klippa-app/go-pdfium/requests"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/pdfjoin"
)

// WriteFragment runs pdfjoin.WriteFragment in a worker, and writes to outFile. It returns a *document.Refusal if the
// file cannot be copied or, with CodeNoSpace, if the disk is full.
func (p *Pool) WriteFragment(ctx context.Context, file, outFile string, part pdfjoin.Part) (pdfjoin.Fragment, error) {
	outFile, err := filepath.Abs(outFile)
	if err != nil {
		return pdfjoin.Fragment{}, err
	}

	res, _, err := p.call(ctx, request{Op: opFragment, File: file, OutputFile: outFile, Part: &part})
	if err != nil {
		return pdfjoin.Fragment{}, err
	}
	if res.Fragment == nil {
		return pdfjoin.Fragment{}, errors.New("invalid response from PDF worker")
	}

	return *res.Fragment, nil
}

// writeFragment handles opFragment. pdfium saves the file first, so that the fragment has the pages that devices show
// even if the file is damaged or encrypted.
func (e *engine) writeFragment(req request) (*pdfjoin.Fragment, error) {
	defer debug.FreeOSMemory()

	saved := req.OutputFile + ".saved"
	defer func() { _ = os.Remove(saved) }() // the directory is removed later anyway

	var fragment pdfjoin.Fragment
	var err error
	for _, save := range []func(*openFile, io.Writer) error{e.saveWithAppearances, (*openFile).savePages} {
		var pages int
		if pages, err = e.saveCopy(req.File, saved, save); err != nil {
			return nil, err
		}

		err = writeFile(req.OutputFile, func(w io.Writer) error {
			in, err := os.Open(saved)
			if err != nil {
				return err
			}
			defer func() { _ = in.Close() }() // read-only
			fragment, err = pdfjoin.WriteFragment(in, w, pages, *req.Part)
			return err
		})
		if !errors.Is(err, pdfjoin.ErrUnreadable) {
			return &fragment, err
		}
	}

	return nil, document.Refuse(document.CodeBroken, "%v", document.FirstLine(err))
}

// saveCopy writes what save produces to outFile, closes the file, and returns its number of pages. A failure to write
// is returned as it is, because pdfium would report it as a fault of the document.
func (e *engine) saveCopy(file, outFile string, save func(*openFile, io.Writer) error) (pages int, err error) {
	defer e.close()

	err = writeFile(outFile, func(w io.Writer) error {
		saveErr := e.withOpenFile(file, func(o *openFile) error {
			pages = o.pageCount
			return save(o, w)
		})
		if _, err := w.Write(nil); err != nil { // a bufio.Writer keeps its first error
			return err
		}
		return saveErr
	})

	return pages, err
}

// saveWithAppearances saves the whole document without encryption, and with the appearances that drawing would generate
// for form fields and markup.
func (e *engine) saveWithAppearances(o *openFile, w io.Writer) error {
	for number := 1; number <= o.pageCount && !o.isCompleted; number++ {
		if _, err := e.prepareMarkup(o, number, false); isWasmTrap(err) || errors.Is(err, errNeedsMarkup) {
			return err
		}
	}

	for number := 1; number <= o.pageCount; number++ {
		page, err := o.pageRef(number)
		if err == nil {
			_, err = o.initForm(page)
		}
		if isWasmTrap(err) {
			return err
		}
	}

	return o.saveUnencrypted(w)
}

// savePages saves a new document that has only the pages. That repairs a damaged page tree.
func (o *openFile) savePages(w io.Writer) error {
	created, err := o.pdfium.FPDF_CreateNewDocument(&requests.FPDF_CreateNewDocument{})
	if err != nil {
		return err
	}
	if _, err = o.pdfium.FPDF_ImportPages(&requests.FPDF_ImportPages{Source: o.doc, Destination: created.Document}); err != nil {
		return err
	}

	_, err = o.pdfium.FPDF_SaveAsCopy(&requests.FPDF_SaveAsCopy{Document: created.Document, FileWriter: w})
	return err
}
