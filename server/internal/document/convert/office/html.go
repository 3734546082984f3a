package office

import (
	"errors"
	"os"

	"phonghop/server/internal/document"
	"phonghop/server/internal/document/convert/htmldoc"
)

// prepareHTML rewrites the current file as UTF-8 HTML whose tables fit the page.
func (r *conversion) prepareHTML() error {
	data, err := readFileUpTo(r.currentFilePath(), maxPartBytes)
	if errors.Is(err, errPartTooLarge) {
		return document.Refuse(document.CodeNeedsTooMuchMemory, "more than %d bytes of HTML", maxPartBytes)
	}
	if err != nil {
		return err
	}
	var page *htmldoc.Document
	err = r.decoder.run(func() (err error) {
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
	path, err := r.nextPath(formatHTML)
	if err != nil {
		return err
	}
	if data, err = page.Bytes(); err != nil {
		return document.Refuse(document.CodeBroken, "%v", err)
	}
	r.advanceStep(formatHTML)
	return os.WriteFile(path, data, 0o600)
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

// readFileUpTo returns errPartTooLarge if the file has more than limit bytes.
func readFileUpTo(file string, limit int64) ([]byte, error) {
	if info, err := os.Stat(file); err == nil && info.Size() > limit {
		return nil, errPartTooLarge
	}
	return os.ReadFile(file) //nolint:gosec // private work directory
}
