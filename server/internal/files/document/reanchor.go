package document

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/text"
)

// maxCachedPageMaps limits how many position maps between two document versions are kept in memory. A map for 400 pages
// takes about 50 kB.
const maxCachedPageMaps = 100

// ReanchorMap maps positions in the document with oldHash to positions in the document with newHash. It extracts
// missing text first. The map is provisional while scanned pages of either document are being recognised. It returns a
// *Refusal if either document does not exist.
func (s *Service) ReanchorMap(ctx context.Context, oldHash, newHash string) (reanchor.Map, error) {
	return s.pageMaps.load(ctx, oldHash, newHash, func() (reanchor.Map, bool, error) {
		m, err := s.computeReanchorMap(ctx, oldHash, newHash)
		return m, m.Provisional, err
	})
}

func (s *Service) computeReanchorMap(ctx context.Context, oldHash, newHash string) (reanchor.Map, error) {
	from, err := s.loadPageLayouts(ctx, oldHash)
	if err != nil {
		return reanchor.Map{}, err
	}

	m := reanchor.IdentityMap(from.pages)
	if oldHash != newHash {
		to, err := s.loadPageLayouts(ctx, newHash)
		if err != nil {
			return reanchor.Map{}, err
		}
		m = reanchor.MapBetweenVersions(from.pages, to.pages)
		m.Provisional = from.hasPendingScans || to.hasPendingScans
	}

	return m, nil
}

// pageLayouts holds the pages of a document with their text lines.
type pageLayouts struct {
	pages           []reanchor.Page
	hasPendingScans bool // some pages are going to be recognised
}

func (s *Service) loadPageLayouts(ctx context.Context, hash string) (out pageLayouts, err error) {
	record, err := s.loadRecord(ctx, hash)
	if err != nil {
		return out, err
	}

	wasRecognizing := s.IsRecognizing(hash)
	for i, size := range record.Info.PageSizes {
		pageText, err := s.getOrExtractText(ctx, hash, i+1, true)
		if err != nil {
			return out, err
		}

		if pageText.Scan == ScanPending {
			out.hasPendingScans = out.hasPendingScans || wasRecognizing || s.IsRecognizing(hash)
		}

		page := reanchor.Page{
			Width:  float64(size.W),
			Height: float64(size.H),
			Lines:  linesForPageMatching(pageText),
			IsScan: pageText.Scan != NotScanned,
		}
		if len(page.Lines) == 0 || page.IsScan {
			if page.ImageHash, err = s.pageFingerprint(ctx, hash, i+1); err != nil {
				return out, err
			}
		}

		out.pages = append(out.pages, page)
	}

	return out, nil
}

// minPageTextBytes is the minimum amount of text for matching a page to another document version by its words. A page
// with less text may be a drawing whose only text is a caption.
const minPageTextBytes = 100

// linesForPageMatching returns the text lines that are used to match a page to another document version. It returns
// nil if the page's text is too short or illegible, or only that of a stamp.
func linesForPageMatching(t Text) []reanchor.Line {
	content := t.String()
	if len(content) < minPageTextBytes || !text.IsLegible(content) {
		return nil
	}
	if t.Scan == ScanPending && !isMostlyLegacyEncoded(t.Lines) { // the text is at most that of a stamp
		return nil
	}

	out := make([]reanchor.Line, 0, len(t.Lines))
	for _, l := range t.Lines {
		words := make([]string, len(l.Words))
		for i, w := range l.Words {
			words[i] = w.Text
		}

		b := l.Box()
		if t.Scan == ScanRecognized && len(l.Words) > 0 && b.W > b.H { // the box of a skewed line overlaps its neighbours
			b.Y += (b.H - l.Words[0].Box.H) / 2
			b.H = l.Words[0].Box.H
		}

		out = append(out, reanchor.Line{Text: strings.Join(words, " "), Box: ink.Box{
			MinX: float64(b.X),
			MinY: float64(b.Y),
			MaxX: float64(b.X + b.W),
			MaxY: float64(b.Y + b.H),
		}})
	}

	return out
}

// pageFingerprint returns a hash of the page's rendered image. A page that cannot be rendered gets a unique value, so
// that it matches no other page.
func (s *Service) pageFingerprint(ctx context.Context, hash string, page int) (string, error) {
	p, err := s.getOrRender(ctx, imageRequest{hash: hash, page: page, width: WidthSmall}, true)
	var refusal *Refusal
	if errors.As(err, &refusal) {
		return fmt.Sprintf("%s/%d", hash, page), nil
	}
	return p.ETag, err
}
