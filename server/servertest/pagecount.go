package servertest

import (
	"context"
	"os"
	"regexp"

	"phonghop/server/internal/files/document"
)

// CountGeneratedPages restarts the server. From then on, a PDF that it generates has its true number of pages instead of one.
func (r *Room) CountGeneratedPages() {
	r.t.Helper()
	r.Stop()
	r.deps.Renderer = pageCounter{}
	r.Start()
}

// pageCounter is a Renderer that counts the pages of real PDF files.
type pageCounter struct{ Renderer }

// pageObject matches once for each page of a PDF file without object streams.
var pageObject = regexp.MustCompile(`/Type\s*/Page\b`)

// Inspect implements document.Renderer.
func (c pageCounter) Inspect(ctx context.Context, file string) (document.Info, error) {
	info, err := c.Renderer.Inspect(ctx, file)
	if err != nil {
		return info, err
	}

	data, err := os.ReadFile(file) //nolint:gosec // a test file
	for pages := len(pageObject.FindAll(data, -1)); len(info.PageSizes) < pages; {
		info.PageSizes = append(info.PageSizes, info.PageSizes[0])
	}

	return info, err
}
