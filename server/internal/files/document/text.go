package document

import (
	"context"
	"errors"
	"fmt"
	"image"
	"math"
	"runtime/debug"
	"time"

	"phonghop/server/internal/files/outline"
	"phonghop/server/internal/files/versiondiff"
	"phonghop/shared/pagetext"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

const (
	maxCachedOutlines    = 500
	maxCachedComparisons = 30
	// maxAnalyzedBytes bounds the text of a document that is held for an outline or a comparison: about 1,000 full pages.
	// Each word counts wordOverheadBytes besides its letters.
	maxAnalyzedBytes  = 24 << 20
	wordOverheadBytes = 48
	// outlineTimeout is how long the search for headings may delay the opening of a document.
	outlineTimeout = 3 * time.Second
)

// outlineVersion must be incremented whenever package outline can give another result for a stored document. The server keeps
// outlines in memory only, but devices cache them.
const outlineVersion = 1

// DeviceCacheVersion is the render_version of the protocol (SPEC [H20a]). When it increases, devices download their documents again.
// Unlike RendererVersion, it does not make the server render or extract anything again.
const DeviceCacheVersion = RendererVersion + outlineVersion

// Outline is the table of contents of a document.
type Outline struct {
	Entries       []protocol.OutlineEntry
	IsProvisional bool // some text has not been read yet
}

// Outline returns the file's bookmarks or the headings in its text; see outline.Choose. It does not wait for text extraction.
func (s *Service) Outline(ctx context.Context, record Record) Outline {
	var bookmarks []protocol.OutlineEntry
	for _, e := range record.Info.Outline {
		bookmarks = append(bookmarks, protocol.OutlineEntry(e))
	}

	found := s.findHeadings(ctx, record.Hash)
	return Outline{Entries: outline.Choose(bookmarks, found.headings), IsProvisional: found.isProvisional}
}

// foundHeadings are the first MaxOutlineEntries headings in the text of a document.
type foundHeadings struct {
	headings      []outline.Heading
	isProvisional bool
}

func (s *Service) findHeadings(ctx context.Context, hash string) foundHeadings {
	if s.prefetcher.isExtracting(hash) {
		return foundHeadings{isProvisional: true}
	}

	ctx, cancel := context.WithTimeout(ctx, outlineTimeout)
	defer cancel()

	out, err := s.headings.load(ctx, hash, hash, func() (foundHeadings, bool, error) {
		pages, isProvisional, err := s.loadPageTexts(ctx, hash)
		found := foundHeadings{isProvisional: isProvisional}
		all := outline.Find(pages)
		for _, h := range all[:min(len(all), MaxOutlineEntries)] {
			h.Title = CleanTitle(h.Title)
			found.headings = append(found.headings, h)
		}
		return found, isProvisional, err
	})
	if err != nil { // the document can be read without an outline, and the client asks again
		return foundHeadings{isProvisional: true}
	}

	return out
}

// Changes compares two documents, and returns a *Refusal if either does not exist. It extracts missing text and renders the pages
// first, which goes on after ctx is done, so that a later call finds the result. The caller must not modify the result.
func (s *Service) Changes(ctx context.Context, oldHash, newHash string) (protocol.Changes, error) {
	return s.compareOnce(ctx, s.comparisons, oldHash, newHash, versiondiff.Form{})
}

// ChangesOfFairCopy is like Changes, and gives each change its scope. form must be the same in all calls for two hashes.
func (s *Service) ChangesOfFairCopy(ctx context.Context, oldHash, newHash string, form versiondiff.Form) (protocol.Changes, error) {
	return s.compareOnce(ctx, s.fairCopies, oldHash, newHash, form)
}

func (s *Service) compareOnce(
	ctx context.Context,
	cache *derivedCache[protocol.Changes],
	oldHash, newHash string,
	form versiondiff.Form,
) (protocol.Changes, error) {
	load := func(ctx context.Context) (protocol.Changes, error) {
		return cache.load(ctx, oldHash, newHash, func() (protocol.Changes, bool, error) {
			out, err := s.compare(ctx, oldHash, newHash, form)
			return out, out.Provisional, err
		})
	}

	if _, isCached := cache.get(oldHash, newHash); isCached { // it must not wait for another comparison
		return load(ctx)
	}
	return runJob(ctx, s.comparisonQueue, fmt.Sprintf("%p/%s/%s", cache, oldHash, newHash), false, load)
}

func (s *Service) compare(ctx context.Context, oldHash, newHash string, form versiondiff.Form) (_ protocol.Changes, err error) {
	defer recoverFromComparison(oldHash, newHash, &err)

	older, isOldProvisional, err := s.loadForComparison(ctx, oldHash)
	if err != nil {
		return protocol.Changes{}, err
	}

	newer, isNewProvisional, err := s.loadForComparison(ctx, newHash)
	if err != nil {
		return protocol.Changes{}, err
	}

	if oldHash == newHash {
		older.Render = nil
	}

	out, err := versiondiff.Compare(older, newer, form)
	if _, isUnrenderable := errors.AsType[*Refusal](err); isUnrenderable {
		out, err = versiondiff.Compare(versiondiff.Document{Pages: older.Pages}, versiondiff.Document{Pages: newer.Pages}, form)
	}

	out.WordsOnly = out.WordsOnly && oldHash != newHash
	out.Provisional = isOldProvisional || isNewProvisional
	return out, err
}

// recoverFromComparison turns a panic into an error. The layout comes from an upload, and must not stop a meeting.
func recoverFromComparison(oldHash, newHash string, err *error) {
	if v := recover(); v != nil {
		*err = fmt.Errorf("compare %s with %s: %v\n%s", oldHash, newHash, v, debug.Stack())
	}
}

// loadForComparison renders in the background, and at the widths that readers ask for.
func (s *Service) loadForComparison(ctx context.Context, hash string) (out versiondiff.Document, isProvisional bool, err error) {
	out.Pages, isProvisional, err = s.loadPageTexts(ctx, hash)
	out.Render = func(page int) (image.Image, error) {
		const maxPortraitWidth = 640 // points
		request := imageRequest{hash: hash, page: page, width: WidthLarge}
		if out.Pages[page-1].Width > maxPortraitWidth {
			request.width = WidthXL
		}

		rendered, err := s.getOrRender(ctx, request, true)
		if err != nil {
			return nil, err
		}
		return rendered.Decode()
	}

	return out, isProvisional, err
}

// loadPageTexts returns all pages of a document. Those beyond maxAnalyzedBytes have no text.
func (s *Service) loadPageTexts(ctx context.Context, hash string) (pages []pagetext.Page, isProvisional bool, err error) {
	record, err := s.loadRecord(ctx, hash)
	if err != nil {
		return nil, false, err
	}

	wasRecognizing := s.IsRecognizing(hash)
	used := 0
	for i, size := range record.Info.PageSizes {
		t := Text{Truncated: true}
		if used < maxAnalyzedBytes {
			if t, err = s.getOrExtractText(ctx, hash, i+1, true); err != nil {
				return nil, false, err
			}
		}

		for _, w := range t.WordTexts() {
			used += len(w) + wordOverheadBytes
		}

		if t.Scan == ScanPending {
			isProvisional = isProvisional || wasRecognizing || s.IsRecognizing(hash)
		}

		pages = append(pages, t.Page(size))
	}

	return pages, isProvisional, nil
}

// Page returns the text in the form in which it is analysed.
func (t Text) Page(size Size) pagetext.Page {
	return pagetext.Page{
		Width:        float64(size.W),
		Height:       float64(size.H),
		Lines:        t.convertLines(),
		IsRecognized: t.IsRecognized(),
		IsIncomplete: t.Truncated || t.Scan == ScanPending || t.Scan == ScanUnreadable,
	}
}

func (t Text) convertLines() []pagetext.Line {
	lines := make([]pagetext.Line, 0, len(t.Lines))
	for _, line := range t.Lines {
		words := make(pagetext.Words, 0, len(line.Words))
		for _, word := range line.Words {
			if !line.LegacyEncoded {
				word.Text = text.RepairLetters(word.Text)
			}
			words = append(words, pagetext.Word{Text: word.Text, Box: word.Box.edges()})
		}
		lines = append(lines, pagetext.Line{Words: words, Bold: line.Bold, Italic: line.Italic, CustomEncoding: line.LegacyEncoded})
	}

	return lines
}

// PageText returns the text of a page (1-based) in the form of the protocol.
func (t Text) PageText(page int) protocol.PageText {
	out := protocol.PageText{
		Page:       page,
		Lines:      t.convertLines(),
		Pending:    t.Scan == ScanPending,
		Recognized: t.IsRecognized(),
		Unreadable: t.Scan == ScanUnreadable,
		Comments:   ToProtocolComments(t.Comments),
	}

	for _, l := range t.Links {
		out.Links = append(out.Links, protocol.PageLink{Page: l.Page, URI: l.URI, Box: l.Box.edges()})
	}

	return out
}

// edges returns left, top, right and bottom, rounded to a hundredth of a point.
func (b Box) edges() [4]float64 {
	round := func(v float32) float64 { return math.Round(float64(v)*100) / 100 }
	return [4]float64{round(b.X), round(b.Y), round(b.X + b.W), round(b.Y + b.H)}
}
