package document

import (
	"context"
	"maps"

	"phonghop/shared/text"
)

// TextCoverage describes how much of a document is searchable.
type TextCoverage struct {
	TotalPages     int // total
	ExtractedPages int // pages whose text has been extracted
	BlankPages     int // extracted pages that are unreadable or have no text, except those in PendingScans
	PendingScans   int // extracted pages with ScanPending
}

// Search passes each page that matches q to the found callback, until the callback returns false. The callback must not
// block. Search visits the documents in the order of the hashes argument, and their pages in page order. The skip
// argument is the number of initial matches to omit. Only pages with extracted text are searched; see Coverage.
func (s *Service) Search(
	ctx context.Context,
	hashes []string,
	q text.Query,
	skip int,
	found func(hash string, page int, text Text) bool,
) error {
	return s.config.Store.Search(ctx, s.withoutErased(hashes), q, skip, found)
}

// SearchAll searches all documents and returns a map from document hash to the number of pages that match q. The caller
// must check access rights.
func (s *Service) SearchAll(ctx context.Context, q text.Query) (pages map[string]int, err error) {
	pages, err = s.config.Store.SearchAll(ctx, q)
	maps.DeleteFunc(pages, func(hash string, _ int) bool { return s.isErased(hash) })
	return pages, err
}

// Coverage returns how much of each document is searchable. Unknown documents are omitted.
func (s *Service) Coverage(ctx context.Context, hashes []string) (map[string]TextCoverage, error) {
	return s.config.Store.Coverage(ctx, s.withoutErased(hashes))
}
