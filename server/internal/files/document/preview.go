package document

import (
	"context"
	"errors"
	"os"
	"path/filepath"
)

// Preview renders one page (1-based) of a PDF without storing or caching anything, and returns the number of pages. A page
// beyond the last has no image. width is in pixels, from WidthThumb to WidthLarge. It returns a *Refusal if the width is
// out of range or the file cannot be rendered. Calls run one at a time.
func (s *Service) Preview(ctx context.Context, pdf []byte, page, width int) (img Image, pages int, err error) {
	if page < 1 || width < WidthThumb || width > WidthLarge {
		return img, 0, Refuse(CodeBadRequest, "page %d at width %d", page, width)
	}

	s.previewMu.Lock()
	defer s.previewMu.Unlock()

	// All calls share a directory: Windows cannot remove a file while a worker has it open, so a later call does.
	dir := filepath.Join(s.tempDir, "preview")
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return img, 0, err
	}
	defer os.RemoveAll(dir)

	f, err := os.CreateTemp(dir, "*.pdf")
	if err != nil {
		return img, 0, err
	}

	_, err = f.Write(pdf)
	if err := errors.Join(err, f.Close()); err != nil {
		return img, 0, err
	}

	info, err := s.config.Renderer.Inspect(ctx, f.Name())
	if err == nil && page <= info.PageCount() {
		img, err = s.config.Renderer.Draw(ctx, f.Name(), page, width, Rect{})
	}

	return img, info.PageCount(), err
}
