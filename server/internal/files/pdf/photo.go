package pdf

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"runtime/debug"

	"phonghop/server/internal/files/convert/imagepdf"
)

// FromImage converts a JPEG, PNG or TIFF file to a PDF at outFile, overwriting it. It returns a *document.Refusal if the
// input is invalid.
func (p *Pool) FromImage(ctx context.Context, file, outFile string) error {
	outFile, err := filepath.Abs(outFile)
	if err != nil {
		return err
	}
	_, _, err = p.call(ctx, request{Op: opFromImage, File: file, OutputFile: outFile})
	return err
}

// convertImageToPDF handles opFromImage.
func (e *engine) convertImageToPDF(req request) error {
	e.close() // free pdfium's memory first
	defer debug.FreeOSMemory()

	in, err := os.Open(req.File)
	if err != nil {
		return err
	}
	defer func() { _ = in.Close() }() // read-only

	info, err := in.Stat()
	if err != nil {
		return err
	}

	return writeFile(req.OutputFile, func(w io.Writer) error { return imagepdf.Write(in, info.Size(), e.settings.MaxPages, w) })
}
