package document

import (
	"context"

	"phonghop/shared/text"
)

// TextCoverage describes how much of a document is searchable.
type TextCoverage struct {
	TotalPages     int // total
	ExtractedPages int // pages whose text has been extracted
	BlankPages     int // extracted pages without text, such as scans
}

// Search calls found for each page that matches q, in the order of hashes and then of pages, until found returns
// false. It skips the first skip matches. Only pages with extracted text are searched; see Coverage. found must not
// block.
func (s *Service) Search(ctx context.Context, hashes []string, q text.Query, skip int, found func(hash string, page int, text Text) bool) error {
	return s.config.Store.Search(ctx, hashes, q, skip, found)
}

// SearchAll returns the number of matching pages per document. The caller must check access rights.
func (s *Service) SearchAll(ctx context.Context, q text.Query) (pages map[string]int, err error) {
	return s.config.Store.SearchAll(ctx, q)
}

// Coverage returns how much of each document is searchable. Unknown documents are omitted.
func (s *Service) Coverage(ctx context.Context, hashes []string) (map[string]TextCoverage, error) {
	return s.config.Store.Coverage(ctx, hashes)
}
