package servertest

import (
	"context"
	"errors"
	"os"
	"path/filepath"

	"phonghop/server/internal/files/document"
)

// converter is a fake document.Converter. Its PDF has the file's name, but nothing of its content.
type converter struct{ dir string }

// Convert implements document.Converter.
func (c converter) Convert(_ context.Context, file, name string, use func(document.Conversion) error) error {
	out := filepath.Join(c.dir, filepath.Base(file))
	if err := os.WriteFile(out, PDF(name, 1), 0o600); err != nil {
		return err
	}
	return errors.Join(use(document.Conversion{PDF: out}), os.Remove(out))
}

// ToDOCX implements document.Converter.
func (converter) ToDOCX(context.Context, []byte) ([]byte, error) {
	return nil, document.Refuse(document.CodeNotPDF, "the fake converter writes only PDF")
}
