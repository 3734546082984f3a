package pdf

import (
	"bytes"
	"io"
	"regexp"

	"phonghop/server/internal/files/document"
)

const (
	pdfHeaderPrefix = "%PDF"
	// maxHeaderOffset is how many bytes pdfium, like most readers, searches for the header.
	maxHeaderOffset = 1024
	// maxLeadingSpace is the maximum number of white space bytes that are skipped before the PDF header. Some web
	// applications add white space at the start of a file.
	maxLeadingSpace = 1 << 20
)

// missingHeaderPattern matches a PDF whose first line, the "%PDF" header, is missing. Such a file starts with the usual
// comment of binary bytes, followed by an object.
var missingHeaderPattern = regexp.MustCompile(`^%[^\r\n]{3,}(\s+|%[^\r\n]*)+\d+\s+\d+\s+obj\b`)

// normalizeHeader returns a view of f, and its size, with the PDF header where pdfium expects it. It refuses files
// that are empty or are not PDFs.
func normalizeHeader(f io.ReaderAt, size int64) (io.ReaderAt, int64, error) {
	if size == 0 {
		return nil, 0, document.Refuse(document.CodeEmpty, "the file has no bytes")
	}

	head, err := io.ReadAll(io.NewSectionReader(f, 0, maxHeaderOffset+int64(len(pdfHeaderPrefix))))
	if err != nil {
		return nil, 0, err
	}
	if bytes.Contains(head, []byte(pdfHeaderPrefix+"-")) {
		return f, size, nil
	}
	if missingHeaderPattern.Match(head) {
		return headerOverlay{f}, size, nil
	}
	if head, err = io.ReadAll(io.NewSectionReader(f, 0, maxLeadingSpace)); err != nil {
		return nil, 0, err
	}

	blanks := int64(len(head) - len(bytes.TrimLeft(head, "\x00\t\n\f\r ")))
	if bytes.HasPrefix(head[blanks:], []byte(pdfHeaderPrefix+"-")) {
		return io.NewSectionReader(f, blanks, size-blanks), size - blanks, nil
	}

	return nil, 0, document.Refuse(document.CodeNotPDF, "no PDF header in the first %d bytes, nor behind blanks", maxHeaderOffset)
}

// headerOverlay reads a file as if a PDF header replaced the comment at its start. It overwrites bytes instead of
// inserting them, so all object offsets stay valid.
type headerOverlay struct{ io.ReaderAt }

// ReadAt implements io.ReaderAt.
func (h headerOverlay) ReadAt(p []byte, at int64) (int, error) {
	n, err := h.ReaderAt.ReadAt(p, at)
	if at < int64(len(pdfHeaderPrefix)) {
		copy(p[:n], pdfHeaderPrefix[at:])
	}
	return n, err
}
