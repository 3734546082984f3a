package session

import (
	"context"
	"encoding/json"
	"sync"

	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/protocol"
)

// Documents reads the info, page images and texts of documents, from the cache or else from the server. For a file
// that is withheld, the cache has nothing, and an error has the reason as its code.
type Documents struct {
	*partCache // for CachedImageWidth and CachedPageText

	mu          *sync.Mutex // the session lock
	downloader  *partDownloader
	provisional *provisionalParts
	watch       func(DocumentRef) // is FileGate.Watch
}

// DocumentInfo returns a document's page sizes and outline from the cache or the server.
func (d *Documents) DocumentInfo(ctx context.Context, r DocumentRef) (info protocol.DocumentInfo, err error) {
	d.watch(r)
	data, err := d.downloader.load(ctx, documentInfoPart(r))
	if err != nil {
		return info, err
	}
	err = d.decodePart(documentInfoPart(r), data, &info)
	return info, err
}

// RefreshDocumentInfo is like DocumentInfo but always asks the server, and replaces the cached copy.
func (d *Documents) RefreshDocumentInfo(ctx context.Context, r DocumentRef) (info protocol.DocumentInfo, err error) {
	data, err := d.downloader.downloadInForeground(ctx, documentInfoPart(r))
	if err != nil {
		return info, err
	}
	err = d.decodePart(documentInfoPart(r), data, &info)
	return info, err
}

// CachedDocumentInfo is like DocumentInfo but reads only the cache.
func (d *Documents) CachedDocumentInfo(r DocumentRef) (info protocol.DocumentInfo, ok bool) {
	d.watch(r)
	data, ok := d.readPart(documentInfoPart(r))
	if !ok {
		return info, false
	}

	ok = documentInfoPart(r).validate(data) == nil && json.Unmarshal(data, &info) == nil
	if info.Provisional {
		d.mu.Lock()
		defer d.mu.Unlock()
		d.provisional.track(documentInfoPart(r))
	}

	return info, ok
}

// HasFinalDocumentInfo reports whether the cache has an info that is not provisional. It does not block.
func (d *Documents) HasFinalDocumentInfo(r DocumentRef) bool {
	return d.hasPart(documentInfoPart(r))
}

// AnchorMap returns the map that converts positions in an earlier document version (earlierVersionHash) to positions
// in version r.
func (d *Documents) AnchorMap(ctx context.Context, r DocumentRef, oldHash string) (m reanchor.Map, err error) {
	data, err := d.downloader.load(ctx, anchorMapPart(r, oldHash))
	if err != nil {
		return m, err
	}
	err = d.decodePart(anchorMapPart(r, oldHash), data, &m)
	return m, err
}

// CachedAnchorMap is like AnchorMap but reads only the cache.
func (d *Documents) CachedAnchorMap(r DocumentRef, oldHash string) (m reanchor.Map, ok bool) {
	data, ok := d.readPart(anchorMapPart(r, oldHash))
	ok = ok && json.Unmarshal(data, &m) == nil
	return m, ok
}

// HasFinalAnchorMap reports whether the cache has an anchor map that is not provisional. It does not block.
func (d *Documents) HasFinalAnchorMap(r DocumentRef, oldHash string) bool {
	return d.hasPart(anchorMapPart(r, oldHash))
}

// PageImage returns the encoded image of a page at the given pixel width, from the cache or the server.
func (d *Documents) PageImage(ctx context.Context, r DocumentRef, page, width int) ([]byte, error) {
	return d.downloader.load(ctx, pageImagePart(r, page, width))
}

// CachedPageImage is like PageImage but reads only the cache.
func (d *Documents) CachedPageImage(r DocumentRef, page, width int) ([]byte, bool) {
	return d.readPart(pageImagePart(r, page, width))
}

// EvictPageImage removes a corrupt page image from the cache.
func (d *Documents) EvictPageImage(r DocumentRef, page, width int) {
	d.evictPart(pageImagePart(r, page, width))
}

// CoverImage returns an encoded image of a document's first page: a cached one, or else a small one from the server.
// That has its own cache name, so that the reader does not show it in place of a sharper image.
func (d *Documents) CoverImage(ctx context.Context, r DocumentRef) ([]byte, error) {
	if width := d.CachedImageWidth(r, 1); width > 0 {
		return d.PageImage(ctx, r, 1, width)
	}
	part := pageImagePart(r, 1, protocol.WidthSmall)
	part.cacheBaseName = "cover"
	return d.downloader.load(ctx, part)
}

// Tile returns the encoded image of one tile of a page.
func (d *Documents) Tile(ctx context.Context, r DocumentRef, page, width, x, y int) ([]byte, error) {
	return d.downloader.load(ctx, tilePart(r, page, width, x, y))
}

// CachedTile is like Tile but reads only the cache.
func (d *Documents) CachedTile(r DocumentRef, page, width, x, y int) ([]byte, bool) {
	return d.readPart(tilePart(r, page, width, x, y))
}

// EvictTile removes a corrupt tile from the cache.
func (d *Documents) EvictTile(r DocumentRef, page, width, x, y int) {
	d.evictPart(tilePart(r, page, width, x, y))
}

// PageText returns a page's words and their positions. A confidential document has none.
func (d *Documents) PageText(ctx context.Context, r DocumentRef, page int) (t protocol.PageText, err error) {
	if d.states.of(r).Handling.IsConfidential() {
		return protocol.PageText{Page: page}, nil
	}
	if data, isFinal := d.textInCachedRun(r, page, d.rendererVersion()); isFinal && json.Unmarshal(data, &t) == nil {
		return t, nil
	}

	data, err := d.downloader.load(ctx, pageTextPart(r, page))
	if err != nil {
		var ok bool
		if data, ok = d.CachedPageText(r, page); !ok || ctx.Err() != nil {
			return t, err
		}
	}

	err = d.decodePart(pageTextPart(r, page), data, &t)
	return t, err
}

// WasPageTextReplaced reports whether a page's final text has replaced a pending one during this session. When the
// result changes, callers that hold the text must call PageText again.
func (d *Documents) WasPageTextReplaced(r DocumentRef, page int) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.provisional.wasReplaced(pageTextPart(r, page))
}

func (d *Documents) decodePart(p documentPart, data []byte, out any) error {
	if err := json.Unmarshal(data, out); err != nil {
		d.evictPart(p)
		return &Error{Code: CodeBadResponse, Detail: p.cacheBaseName, Err: err}
	}
	return nil
}
