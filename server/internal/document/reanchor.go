package document

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/reanchor"
	"phonghop/shared/text"
)

// maxCachedPageMaps limits how many position maps between two document versions are kept in memory. A map for 400 pages
// takes about 50 kB.
const maxCachedPageMaps = 100

// pageMapCache caches the maps that translate positions from one document version to another. When a document is
// replaced, all clients request the same map at once. The cache computes one map at a time, so that this map is
// computed only once.
type pageMapCache struct {
	sem chan struct{}

	mu             sync.Mutex
	mapsByHashPair map[[2]string]reanchor.Map
}

func newPageMapCache() *pageMapCache {
	return &pageMapCache{sem: make(chan struct{}, 1), mapsByHashPair: map[[2]string]reanchor.Map{}}
}

func (c *pageMapCache) get(key [2]string) (reanchor.Map, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	m, ok := c.mapsByHashPair[key]
	return m, ok
}

func (c *pageMapCache) put(key [2]string, m reanchor.Map) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for other := range c.mapsByHashPair {
		if len(c.mapsByHashPair) < maxCachedPageMaps {
			break
		}
		delete(c.mapsByHashPair, other)
	}
	c.mapsByHashPair[key] = m
}

// ReanchorMap maps positions in the document with oldHash to positions in the document with newHash. It extracts
// missing text first. It returns a *Refusal if either document does not exist.
func (s *Service) ReanchorMap(ctx context.Context, oldHash, newHash string) (reanchor.Map, error) {
	key := [2]string{oldHash, newHash}
	if m, ok := s.pageMaps.get(key); ok {
		return m, nil
	}
	select {
	case s.pageMaps.sem <- struct{}{}:
		defer func() { <-s.pageMaps.sem }()
	case <-ctx.Done():
		return reanchor.Map{}, context.Cause(ctx)
	}
	if m, ok := s.pageMaps.get(key); ok { // computed while this call waited
		return m, nil
	}
	from, err := s.pageLayouts(ctx, oldHash)
	if err != nil {
		return reanchor.Map{}, err
	}
	m := reanchor.IdentityMap(from)
	if oldHash != newHash {
		to, err := s.pageLayouts(ctx, newHash)
		if err != nil {
			return reanchor.Map{}, err
		}
		m = reanchor.MapBetweenVersions(from, to)
	}
	s.pageMaps.put(key, m)
	return m, nil
}

// pageLayouts returns the pages of a document with their text lines.
func (s *Service) pageLayouts(ctx context.Context, hash string) ([]reanchor.Page, error) {
	record, err := s.loadRecord(ctx, hash)
	if err != nil {
		return nil, err
	}
	out := make([]reanchor.Page, record.Info.PageCount())
	for i, size := range record.Info.PageSizes {
		pageText, err := s.getOrExtractText(ctx, hash, i+1, true)
		if err != nil {
			return nil, err
		}
		out[i] = reanchor.Page{Width: float64(size.W), Height: float64(size.H), Lines: linesForPageMatching(pageText)}
		if len(out[i].Lines) == 0 {
			if out[i].ImageHash, err = s.pageFingerprint(ctx, hash, i+1); err != nil {
				return nil, err
			}
		}
	}
	return out, nil
}

// minPageTextBytes is the minimum amount of text for matching a page to another document version by its words. A page
// with less text may be a scan whose only text is a signature stamp.
const minPageTextBytes = 100

// linesForPageMatching returns the text lines that are used to match a page to another document version. It returns
// nil if the page's text is too short or illegible.
func linesForPageMatching(t Text) []reanchor.Line {
	content := t.String()
	if len(content) < minPageTextBytes || !text.IsLegible(content) {
		return nil
	}
	out := make([]reanchor.Line, 0, len(t.Lines))
	for _, l := range t.Lines {
		words := make([]string, len(l.Words))
		for i, w := range l.Words {
			words[i] = w.Text
		}
		b := l.Box()
		out = append(out, reanchor.Line{Text: strings.Join(words, " "), Box: ink.Box{MinX: float64(b.X), MinY: float64(b.Y), MaxX: float64(b.X + b.W), MaxY: float64(b.Y + b.H)}})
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
