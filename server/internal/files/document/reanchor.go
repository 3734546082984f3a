package document

import (
	"context"
	"errors"
	"fmt"

	"phonghop/server/internal/files/versiondiff"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/protocol"
)

// maxCachedPageMaps limits how many position maps between two document versions are kept in memory. A map takes about
// 5 kB for each page that has changed.
const maxCachedPageMaps = 40

// ReanchorMap maps positions in the document with oldHash to positions in the document with newHash. It extracts
// missing text first. The map is provisional while scanned pages of either document are being recognised. It returns a
// *Refusal if either document does not exist.
func (s *Service) ReanchorMap(ctx context.Context, oldHash, newHash string) (reanchor.Map, error) {
	return s.pageMaps.load(ctx, oldHash, newHash, func() (reanchor.Map, bool, error) {
		m, err := s.computeReanchorMap(ctx, oldHash, newHash)
		return m, m.Provisional, err
	})
}

func (s *Service) computeReanchorMap(ctx context.Context, oldHash, newHash string) (_ reanchor.Map, err error) {
	defer recoverFromComparison(oldHash, newHash, &err)

	older, isOldProvisional, err := s.loadLayout(ctx, oldHash)
	if err != nil || oldHash == newHash {
		return versiondiff.SamePositions(older.Pages), err
	}

	newer, isNewProvisional, err := s.loadLayout(ctx, newHash)
	if err != nil {
		return reanchor.Map{}, err
	}

	m := versiondiff.MapPositions(older, newer)
	m.Provisional = isOldProvisional || isNewProvisional
	return m, nil
}

// minPageTextBytes is the least text by which a page is identified. A page with less may be a drawing with a caption.
const minPageTextBytes = 100

func (s *Service) loadLayout(ctx context.Context, hash string) (out versiondiff.Layout, isProvisional bool, err error) {
	if out.Pages, isProvisional, err = s.loadPageTexts(ctx, hash); err != nil {
		return out, false, err
	}

	out.ImageHashes = make([]string, len(out.Pages))
	for i, page := range out.Pages {
		size := 0
		for _, line := range page.Lines {
			size += len(line.Words.Text())
		}

		if page.IsRecognized || page.IsIncomplete || size < minPageTextBytes || !(protocol.PageText{Lines: page.Lines}).HasLegibleText() {
			if out.ImageHashes[i], err = s.pageFingerprint(ctx, hash, i+1); err != nil {
				return out, false, err
			}
		}
	}

	return out, isProvisional, nil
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
