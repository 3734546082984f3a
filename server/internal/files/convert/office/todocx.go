package office

import (
	"context"
	"os"
	"path/filepath"
	"slices"

	"phonghop/server/internal/files/document"
)

// ToDOCX implements document.Converter. It also accepts RTF, HTML and XML, which programs often save with a .doc extension.
func (c *Converter) ToDOCX(ctx context.Context, data []byte) ([]byte, error) {
	work, err := os.MkdirTemp(c.dir, "run-")
	if err != nil {
		return nil, err
	}
	defer func() { _ = os.RemoveAll(work) }() // the next startup removes leftovers

	file := filepath.Join(work, "upload")
	if err := os.WriteFile(file, data, 0o600); err != nil {
		return nil, err
	}

	format, err := detectFormat(file)
	switch {
	case err != nil:
		return nil, err
	case !slices.Contains([]fileFormat{formatDOC, rtf, formatHTML, wordXML, flatOPC}, format):
		return nil, document.Refuse(document.CodeNotPDF, "not a readable Word 97-2003 file")
	case c.libreOfficePath == "":
		return nil, document.Refuse(document.CodeLibreOfficeMissing, "LibreOffice is not installed")
	case c.sandbox.lacksSandbox:
		return nil, errNoSandbox
	}

	r := conversion{decoder: newTextDecoder(), usesCurrentDate: true, converter: c, dir: work, format: format}
	if err := r.copyInputFile(file); err != nil {
		return nil, err
	}
	if err := r.toDOCX(ctx); err != nil {
		return nil, err
	}

	return os.ReadFile(r.currentFilePath())
}

func (r *conversion) toDOCX(ctx context.Context) error {
	if err := r.prepareXML(); err != nil {
		return err
	}

	switch r.format {
	case docx:
		return nil
	case xlsx, pptx:
		return document.Refuse(document.CodeNotPDF, "not a Word file")
	case formatHTML:
		if err := r.prepareHTML(); err != nil {
			return err
		}
	}

	return r.convertToEditable(ctx, docx)
}
