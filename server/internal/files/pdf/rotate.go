package pdf

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime/debug"

	"github.com/klippa-app/go-pdfium/enums"
	"github.com/klippa-app/go-pdfium/requests"

	"phonghop/server/internal/files/annotate"
	"phonghop/server/internal/files/document"
)

// Rotate writes a copy of file to outFile, with the given pages rotated clockwise by a multiple of 90 degrees. Page
// numbers start at 1, and an empty list means all pages. An existing outFile is overwritten. Only the pages' /Rotate
// entries change. Rotate uses pdfium, so it accepts any file that can be rendered. It returns a *document.Refusal if
// the file cannot be rewritten.
func (p *Pool) Rotate(ctx context.Context, file, outFile string, pages []int, degrees int) error {
	outFile, err := filepath.Abs(outFile)
	if err != nil {
		return err
	}
	_, _, err = p.call(ctx, request{Op: opRotate, File: file, OutputFile: outFile, Pages: pages, Degrees: degrees})
	return err
}

// rotate handles opRotate.
func (e *engine) rotate(req request) error {
	e.close() // rendering may have added field appearances
	defer debug.FreeOSMemory()
	defer e.close() // the in-memory pages are rotated too

	err := e.withOpenFile(req.File, func(o *openFile) error {
		pages := req.Pages
		if len(pages) == 0 {
			for n := range o.pageCount {
				pages = append(pages, n+1)
			}
		}

		for _, n := range pages {
			if err := o.rotatePage(n, req.Degrees); err != nil {
				return err
			}
		}

		flags, err := chooseSaveFlags(req.File)
		if err != nil {
			return err
		}

		return writeFile(req.OutputFile, func(w io.Writer) error {
			_, err := o.pdfium.FPDF_SaveAsCopy(&requests.FPDF_SaveAsCopy{Document: o.doc, Flags: flags, FileWriter: w})
			return err
		})
	})

	var refusal *document.Refusal
	if err != nil && !errors.As(err, &refusal) {
		return fmt.Errorf("rotate pages: %w", err)
	}

	return err
}

// chooseSaveFlags selects an incremental save for signed files, which preserves the signed bytes.
func chooseSaveFlags(file string) (requests.SaveFlags, error) {
	in, err := os.Open(file)
	if err != nil {
		return 0, err
	}
	defer func() { _ = in.Close() }() // read-only

	signed, err := annotate.IsSigned(in)
	if signed {
		return requests.SaveFlagIncremental, err
	}

	return 0, err
}

func (o *openFile) rotatePage(number, degrees int) error {
	page, err := o.pageRef(number)
	if err != nil {
		return err
	}

	got, err := o.pdfium.FPDFPage_GetRotation(&requests.FPDFPage_GetRotation{Page: page})
	if err != nil {
		return err
	}

	quarters := ((int(got.PageRotation)+degrees/90)%4 + 4) % 4
	_, err = o.pdfium.FPDFPage_SetRotation(&requests.FPDFPage_SetRotation{Page: page, Rotate: enums.FPDF_PAGE_ROTATION(quarters)})
	return err
}
