package office

import (
	"archive/zip"
	"os"
	"slices"

	"phonghop/server/internal/files/convert/htmldoc"
	"phonghop/server/internal/files/document"
)

// prepareHTML rewrites the current file as UTF-8 HTML whose tables fit the page.
func (r *conversion) prepareHTML() error {
	data, err := r.readTextFile()
	if err != nil {
		return err
	}
	return r.rewriteHTML(data)
}

// prepareWrappedHTML is like prepareHTML for a DOCX file that only wraps one HTML page, as web applications export it. It
// refuses a file that has other content too.
func (r *conversion) prepareWrappedHTML() error {
	z, err := zip.OpenReader(r.currentFilePath())
	if err != nil {
		return err
	}
	defer func() { _ = z.Close() }() // read-only

	const body = "word/document.xml"
	contents := 0
	walkPart(&z.Reader, body, func(e xmlToken) {
		if e.start != nil &&
			slices.Contains(
				[]string{"altChunk", "t", "drawing", "pict", "object", "headerReference", "footerReference"},
				e.start.Name.Local,
			) {
			contents++
		}
	})

	data, err := readPart(&z.Reader, findLinkedArchivePart(&z.Reader, body, "aFChunk"))
	if err != nil || contents != 1 {
		return document.Refuse(document.CodeBroken, "some of its text is a page of HTML")
	}

	return r.rewriteHTML(data)
}

// rewriteHTML writes a page as the next step's file.
func (r *conversion) rewriteHTML(data []byte) error {
	var page *htmldoc.Document
	err := r.decoder.run(func() (err error) {
		if page, err = htmldoc.Parse(data); err == nil {
			transcodeHTML(page, r.decoder)
		}
		return err
	})
	if err != nil {
		return document.Refuse(document.CodeBroken, "%v", err)
	}

	page.FitPage()
	r.sourceText = page.Passages()
	r.generatedText = page.Generated()

	if data, err = page.Bytes(); err != nil {
		return document.Refuse(document.CodeBroken, "%v", err)
	}

	return r.writeNextFile(formatHTML, data)
}

func transcodeHTML(page *htmldoc.Document, decoder *textDecoder) {
	p := paragraphDecoder{file: decoder}
	for _, block := range page.Blocks() {
		for _, run := range block.Runs {
			p.add(*run.Text, run.Font, func(text string) { *run.Text = text })
		}
		p.flush()
	}
}

// readTextFile returns the content of the current file, which is HTML or XML. It refuses more than maxPartBytes.
func (r *conversion) readTextFile() ([]byte, error) {
	if info, err := os.Stat(r.currentFilePath()); err == nil && info.Size() > maxPartBytes {
		return nil, document.Refuse(document.CodeNeedsTooMuchMemory, "more than %d bytes of %s", maxPartBytes, r.format)
	}
	return os.ReadFile(r.currentFilePath())
}
