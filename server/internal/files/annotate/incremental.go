package annotate

import (
	"bytes"
	"errors"
	"fmt"
	"io"

	"github.com/pdfcpu/pdfcpu/pkg/api"
)

// IsSigned reports whether a file has a digital signature that may still be valid. It looks for the PDF key that lists
// the signed bytes (ISO 32000-1, 12.8.1). In a valid signature, that key is never compressed or encrypted.
func IsSigned(src io.ReadSeeker) (bool, error) { return containsText(src, "/ByteRange") }

// HasObjectStreams reports whether a file has compressed objects (ISO 32000-1, 7.5.7). If a signed file was saved again
// in that form, only a parser can find its signatures.
func HasObjectStreams(src io.ReadSeeker) (bool, error) { return containsText(src, "/ObjStm") }

func containsText(src io.ReadSeeker, text string) (bool, error) {
	if _, err := src.Seek(0, io.SeekStart); err != nil {
		return false, fmt.Errorf("reread file: %w", err)
	}

	window := make([]byte, 0, 1<<16)
	for {
		n, err := io.ReadFull(src, window[len(window):cap(window)])
		window = window[:len(window)+n]
		if bytes.Contains(window, []byte(text)) {
			return true, nil
		}
		if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
			return false, nil
		}
		if err != nil {
			return false, fmt.Errorf("reread file: %w", err)
		}

		kept := copy(window, window[len(window)-len(text)+1:])
		window = window[:kept]
	}
}

// writeIncremental copies the file unchanged and appends an incremental update, so that signatures stay valid for the
// signed revision (ISO 32000-1, 7.5.6).
func (w *annotationWriter) writeIncremental(src io.ReadSeeker, out io.Writer) error {
	if _, err := src.Seek(0, io.SeekStart); err != nil {
		return fmt.Errorf("reread file: %w", err)
	}

	size, err := io.Copy(out, src)
	if err != nil {
		return fmt.Errorf("copy the file: %w", err)
	}
	if len(w.changedPages) == 0 {
		return nil
	}

	n, err := io.WriteString(out, "\n") // the file may not end with a newline
	if err != nil {
		return fmt.Errorf("copy the file: %w", err)
	}

	writeCtx := w.ctx.Write
	writeCtx.Increment = true
	writeCtx.Offset = size + int64(n)
	w.ctx.WriteObjectStream = false
	w.ctx.WriteXRefStream = w.ctx.Read.UsingXRefStreams // mixing xref tables and streams confuses viewers

	for _, objectNumber := range w.changedPages {
		writeCtx.IncrementWithObjNr(objectNumber)
	}

	for objectNumber := w.firstNewObjectNumber; objectNumber < *w.ctx.Size; objectNumber++ {
		writeCtx.IncrementWithObjNr(objectNumber)
	}

	if err := api.WriteIncrement(noDeadline, w.ctx, out); err != nil {
		return fmt.Errorf("%w: %w", ErrCannotAnnotate, err)
	}

	return nil
}
