package pdf

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime/debug"

	"github.com/klippa-app/go-pdfium/requests"

	"phonghop/server/internal/files/annotate"
	"phonghop/server/internal/files/document"
)

// Annotate writes a copy of file to outFile, overwriting it, with strokes added as PDF annotations. It returns a
// *document.Refusal with CodeCannotExportAnnotations if the file cannot be rewritten; outFile is then unusable.
func (p *Pool) Annotate(ctx context.Context, file, outFile string, strokes []annotate.Stroke) error {
	outFile, err := filepath.Abs(outFile)
	if err != nil {
		return err
	}
	_, _, err = p.call(ctx, request{Op: opAnnotate, File: file, OutputFile: outFile, Strokes: strokes})
	return err
}

// annotateFile handles an opAnnotate request. If the file is damaged, annotateFile first rebuilds it from the pages
// that pdfium can read; the rebuilt file has no outline. A signed file is never rebuilt, because that would remove the
// signature.
func (e *engine) annotateFile(req request) error {
	e.close() // free pdfium's memory first
	defer debug.FreeOSMemory()

	err := writeAnnotations(req.File, req.OutputFile, req.Strokes)
	if !errors.Is(err, annotate.ErrCannotAnnotate) {
		return err
	}

	rebuilt := req.OutputFile + ".pages"
	defer func() { _ = os.Remove(rebuilt) }() // the directory is removed later anyway

	if flags, readErr := chooseSaveFlags(req.File); readErr == nil && flags != requests.SaveFlagIncremental {
		if _, saveErr := e.saveCopy(req.File, rebuilt, (*openFile).savePages); saveErr == nil {
			err = writeAnnotations(rebuilt, req.OutputFile, req.Strokes)
		}
	}

	if errors.Is(err, annotate.ErrCannotAnnotate) {
		return document.Refuse(document.CodeCannotExportAnnotations, "%v", document.FirstLine(err))
	}

	return err
}

func writeAnnotations(file, outFile string, strokes []annotate.Stroke) (err error) {
	in, err := os.Open(file)
	if err != nil {
		return err
	}
	defer func() { _ = in.Close() }() // read-only
	return writeFile(outFile, func(w io.Writer) error { return annotate.Write(withAppearances(in), w, strokes) })
}

// withAppearances returns a file in which the annotations of other programs have an appearance, without which printers drop them. If they
// cannot be read, it returns the file as it is.
func withAppearances(in *os.File) io.ReadSeeker {
	stat, err := in.Stat()
	if err != nil || stat.Size() > maxMarkupFileBytes {
		return in
	}
	data, err := io.ReadAll(in)
	if err != nil {
		return io.NewSectionReader(in, 0, stat.Size())
	}

	var completed bytes.Buffer
	if annotate.MayHaveMarkup(data) {
		if file, err := annotate.Open(bytes.NewReader(data)); err == nil {
			if written, err := file.AddAppearances(&completed); written && err == nil {
				data = completed.Bytes()
			}
		}
	}
	return bytes.NewReader(data)
}

func writeFile(path string, fill func(io.Writer) error) (err error) {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()

	w := bufio.NewWriter(f)
	if err := fill(w); err != nil {
		return err
	}
	if err := w.Flush(); err != nil {
		return fmt.Errorf("write the annotated file: %w", err)
	}

	return nil
}
