package session

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"image"
	_ "image/jpeg" // register the decoders for page images
	_ "image/png"
	"strconv"

	"phonghop/client/internal/core/cache"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/reanchor"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// DocumentRef identifies one version of a document on the server.
type DocumentRef struct {
	Meeting string
	Item    meeting.ItemID
	Hash    string
	Task    task.ID // set instead of Meeting and Item for a task attachment
}

// documentRequest returns a request about a document, by the endpoint for a meeting's documents or for a task's. more
// holds the path arguments after the hash.
func documentRequest[Reply any](
	r DocumentRef,
	ofMeeting, ofTask protocol.Endpoint[protocol.None, Reply],
	more ...string,
) protocol.Request[Reply] {
	if r.Task != "" {
		return ofTask.At(append([]string{string(r.Task), r.Hash}, more...)...)
	}
	return ofMeeting.At(append([]string{r.Meeting, string(r.Item), r.Hash}, more...)...)
}

func (r DocumentRef) pdf() protocol.Request[protocol.File] {
	return documentRequest(r, protocol.GetDocument, protocol.GetTaskFile)
}

// PageImage returns the request for the image of a page (1-based) with a width in pixels.
func (r DocumentRef) PageImage(page, width int) protocol.Request[protocol.File] {
	return documentRequest(r, protocol.GetPageImage, protocol.GetTaskPageImage, strconv.Itoa(page)).Number("width", int64(width))
}

// documentPart is a piece of a document (info, page image, tile, text, piece of the PDF) that is fetched and cached as a unit.
type documentPart struct {
	ref           DocumentRef
	cacheBaseName string
	call          protocol.Call
	validate      func([]byte) error
	// byteRange is the Range header for a piece of the PDF. Such a part does not depend on the renderer version.
	byteRange string
	// mayBeProvisional is set for infos, page texts and anchor maps; see recognitionLoop. page is set for page texts,
	// and is the first page of a run of them.
	mayBeProvisional bool
	isTextRun        bool
	page             int
	// rules is set when the download starts. It decides the request and how the response is cached.
	rules fileRules
}

// key identifies the part among those of all documents.
func (p documentPart) key() string { return p.ref.Hash + "/" + p.cacheBaseName }

// maxImageSidePixels is the largest accepted image width or height, in pixels.
const maxImageSidePixels = 20000

func documentInfoPart(r DocumentRef) documentPart {
	call := documentRequest(r, protocol.GetDocumentInfo, protocol.GetTaskFileInfo).Call
	return documentPart{ref: r, cacheBaseName: "info", mayBeProvisional: true, call: call, validate: func(data []byte) error {
		var info protocol.DocumentInfo
		if err := json.Unmarshal(data, &info); err != nil {
			return err
		}
		if info.Pages < 1 || len(info.Sizes) != info.Pages {
			return fmt.Errorf("%d pages with %d sizes", info.Pages, len(info.Sizes))
		}

		for _, size := range info.Sizes {
			if !(size[0] > 0 && size[1] > 0) {
				return fmt.Errorf("invalid page size %v (points)", size)
			}
		}

		return nil
	}}
}

// pageImageNameFormat is the format of a page image's cache name: page number and width.
const pageImageNameFormat = "p%d-%d"

func pageImageCacheName(page, width int) string { return fmt.Sprintf(pageImageNameFormat, page, width) }

func pageImagePart(r DocumentRef, page, width int) documentPart {
	call := r.PageImage(page, width).Call
	return documentPart{ref: r, cacheBaseName: pageImageCacheName(page, width), call: call, validate: validateImage}
}

func tilePart(r DocumentRef, page, width, x, y int) documentPart {
	call := documentRequest(r, protocol.GetPageTile, protocol.GetTaskPageTile, strconv.Itoa(page)).
		Number("width", int64(width)).Query("x", strconv.Itoa(x)).Query("y", strconv.Itoa(y)).Call
	return documentPart{
		ref:           r,
		cacheBaseName: fmt.Sprintf("%s%d-%d-%d-%d", cache.TileNamePrefix, page, width, x, y),
		call:          call,
		validate:      validateImage,
	}
}

// anchorMapPart returns the document part that contains an anchor map. The map converts positions in an earlier
// document version (earlierVersionHash) to positions in version r.
func anchorMapPart(r DocumentRef, oldHash string) documentPart {
	call := protocol.GetPositionMap.At(r.Meeting, string(r.Item), r.Hash).Query("from", oldHash).Call
	return documentPart{ref: r, cacheBaseName: "c-" + oldHash, mayBeProvisional: true, call: call, validate: func(data []byte) error {
		return json.Unmarshal(data, new(reanchor.Map))
	}}
}

func validateImage(data []byte) error {
	c, _, err := image.DecodeConfig(bytes.NewReader(data))
	if err == nil && (c.Width < 1 || c.Height < 1 || c.Width > maxImageSidePixels || c.Height > maxImageSidePixels) {
		err = fmt.Errorf("invalid image size %d x %d", c.Width, c.Height)
	}
	return err
}

// DocumentInfo returns a document's page sizes and outline from the cache or the server.
func (s *Session) DocumentInfo(ctx context.Context, r DocumentRef) (info protocol.DocumentInfo, err error) {
	data, err := s.loadDocumentPart(ctx, documentInfoPart(r))
	if err != nil {
		return info, err
	}
	err = s.decodeDocumentPart(documentInfoPart(r), data, &info)
	return info, err
}

// RefreshDocumentInfo is like DocumentInfo but always asks the server, and replaces the cached copy.
func (s *Session) RefreshDocumentInfo(ctx context.Context, r DocumentRef) (info protocol.DocumentInfo, err error) {
	data, err := s.downloadAndPausePrefetching(ctx, documentInfoPart(r))
	if err != nil {
		return info, err
	}
	err = s.decodeDocumentPart(documentInfoPart(r), data, &info)
	return info, err
}

// CachedDocumentInfo is like DocumentInfo but reads only the cache.
func (s *Session) CachedDocumentInfo(r DocumentRef) (info protocol.DocumentInfo, ok bool) {
	data, ok := s.readCachedDocumentPart(documentInfoPart(r))
	if !ok {
		return info, false
	}

	ok = documentInfoPart(r).validate(data) == nil && json.Unmarshal(data, &info) == nil
	if info.Provisional {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.trackProvisionalPart(documentInfoPart(r))
	}

	return info, ok
}

// AnchorMap returns the map that converts positions in an earlier document version (earlierVersionHash) to positions
// in version r.
func (s *Session) AnchorMap(ctx context.Context, r DocumentRef, oldHash string) (m reanchor.Map, err error) {
	data, err := s.loadDocumentPart(ctx, anchorMapPart(r, oldHash))
	if err != nil {
		return m, err
	}
	err = s.decodeDocumentPart(anchorMapPart(r, oldHash), data, &m)
	return m, err
}

// CachedAnchorMap is like AnchorMap but reads only the cache.
func (s *Session) CachedAnchorMap(r DocumentRef, oldHash string) (m reanchor.Map, ok bool) {
	data, ok := s.readCachedDocumentPart(anchorMapPart(r, oldHash))
	ok = ok && json.Unmarshal(data, &m) == nil
	return m, ok
}

func (s *Session) decodeDocumentPart(p documentPart, data []byte, out any) error {
	if err := json.Unmarshal(data, out); err != nil {
		s.evictDocumentPart(p)
		return &Error{Code: CodeBadResponse, Detail: p.cacheBaseName, Err: err}
	}
	return nil
}

// PageImage returns the encoded image of a page at the given pixel width, from the cache or the server.
func (s *Session) PageImage(ctx context.Context, r DocumentRef, page, width int) ([]byte, error) {
	return s.loadDocumentPart(ctx, pageImagePart(r, page, width))
}

// CachedPageImage is like PageImage but reads only the cache.
func (s *Session) CachedPageImage(r DocumentRef, page, width int) ([]byte, bool) {
	return s.readCachedDocumentPart(pageImagePart(r, page, width))
}

// CoverImage returns an encoded image of a document's first page: a cached one, or else a small one from the server.
// That has its own cache name, so that the reader does not show it in place of a sharper image.
func (s *Session) CoverImage(ctx context.Context, r DocumentRef) ([]byte, error) {
	if width := s.CachedImageWidth(r, 1); width > 0 {
		return s.PageImage(ctx, r, 1, width)
	}
	part := pageImagePart(r, 1, protocol.WidthSmall)
	part.cacheBaseName = "cover"
	return s.loadDocumentPart(ctx, part)
}

// CachedImageWidth returns the width in pixels of the largest cached image of a page, or 0 if there is none that is
// large enough to read. It ignores images from the previous renderer version, and does not block.
func (s *Session) CachedImageWidth(r DocumentRef, page int) int {
	for _, width := range []int{protocol.WidthXL, protocol.WidthLarge, protocol.WidthSmall} {
		if s.isDocumentPartCached(documentPart{ref: r, cacheBaseName: pageImageCacheName(page, width)}) {
			return width
		}
	}
	return 0
}

// Tile returns the encoded image of one tile of a page.
func (s *Session) Tile(ctx context.Context, r DocumentRef, page, width, x, y int) ([]byte, error) {
	return s.loadDocumentPart(ctx, tilePart(r, page, width, x, y))
}

// CachedTile is like Tile but reads only the cache.
func (s *Session) CachedTile(r DocumentRef, page, width, x, y int) ([]byte, bool) {
	return s.readCachedDocumentPart(tilePart(r, page, width, x, y))
}

// EvictTile removes a corrupt tile from the cache.
func (s *Session) EvictTile(r DocumentRef, page, width, x, y int) {
	s.evictDocumentPart(tilePart(r, page, width, x, y))
}

// EvictPageImage removes a corrupt page image from the cache.
func (s *Session) EvictPageImage(r DocumentRef, page, width int) {
	s.evictDocumentPart(pageImagePart(r, page, width))
}

// inflightFetch is a running download of one document part. All callers that need that part share the download.
type inflightFetch struct {
	done        chan struct{}
	data        []byte
	err         error
	waiterCount int
	cancel      context.CancelFunc
}

// loadDocumentPart returns a document part that the user is waiting for, from the cache or the server. If the download
// fails, it falls back to a provisional copy, or to one from the previous version of the server's page renderer.
func (s *Session) loadDocumentPart(ctx context.Context, p documentPart) ([]byte, error) {
	if data, ok := s.readDocumentPartOfCurrentRenderer(p); ok {
		return data, nil
	}

	data, err := s.downloadAndPausePrefetching(ctx, p)
	if err != nil && ctx.Err() == nil {
		if old, ok := s.readCachedDocumentPart(p); ok {
			return old, nil
		}
	}

	return data, err
}

// downloadAndPausePrefetching downloads a part immediately and pauses prefetching meanwhile.
func (s *Session) downloadAndPausePrefetching(ctx context.Context, p documentPart) ([]byte, error) {
	s.mu.Lock()
	if s.connState == ConnOffline || s.connState == ConnEnded {
		s.mu.Unlock()
		return nil, &Error{Code: CodeNotCached, Detail: p.cacheBaseName}
	}

	s.documentDownloads.foregroundFetchCount++
	s.mu.Unlock()
	defer func() {
		s.mu.Lock()
		s.documentDownloads.foregroundFetchCount--
		s.mu.Unlock()
		trySignal(s.wakePrefetchLoop)
	}()

	return s.downloadDocumentPart(ctx, p)
}

// downloadDocumentPart downloads a part. Concurrent callers share one request.
func (s *Session) downloadDocumentPart(ctx context.Context, p documentPart) ([]byte, error) {
	p.rules = s.rulesOf(p.ref.Hash)
	key := p.rules.cacheKey(p.key()) // a download under earlier rules is not shared
	s.mu.Lock()

	if s.ctx.Err() != nil {
		s.mu.Unlock()
		return nil, s.ctx.Err()
	}

	if s.isErased(p.ref.Hash) {
		s.mu.Unlock()
		return nil, &Error{Code: CodeErased}
	}

	f, ok := s.documentDownloads.runningFetchByKey[key]
	if !ok {
		f = &inflightFetch{done: make(chan struct{})}
		var fetchCtx context.Context
		fetchCtx, f.cancel = context.WithCancel(s.ctx)
		s.documentDownloads.runningFetchByKey[key] = f
		s.wg.Go(func() { s.runFetch(fetchCtx, key, f, p) })
	}

	f.waiterCount++
	s.mu.Unlock()
	select {
	case <-f.done:
		return f.data, f.err
	case <-ctx.Done():
	}

	s.mu.Lock()
	f.waiterCount--
	if f.waiterCount == 0 {
		f.cancel()
		if s.documentDownloads.runningFetchByKey[key] == f {
			delete(s.documentDownloads.runningFetchByKey, key) // later callers start a new request
		}
	}
	s.mu.Unlock()

	return nil, ctx.Err()
}

func (s *Session) runFetch(ctx context.Context, key string, f *inflightFetch, p documentPart) {
	defer f.cancel()

	renderVersion := s.rendererVersions.current.Load()
	data, err := s.opt.Server.fetchRange(ctx, p.callFor(renderVersion), p.byteRange)
	if CodeOf(err) == CodeNetwork && ctx.Err() == nil && s.isConnected() {
		data, err = s.opt.Server.fetchRange(ctx, p.callFor(renderVersion), p.byteRange) // the connection was stale
	}

	if err == nil {
		if bad := p.validate(data); bad != nil {
			data = nil
			err = &Error{Code: CodeBadResponse, Detail: p.cacheBaseName, Err: bad}
		}
	}

	if err == nil && !p.rules.mustNotStore {
		s.storeDocumentPart(p, renderVersion, data)
	} else if CodeOf(err) == protocol.CodeSignInRequired {
		s.onUnauthorized()
	} else if CodeOf(err) == string(meeting.ConfidentialElsewhere) && p.key() == documentInfoPart(p.ref).key() {
		s.withholdDocument(p.ref) // not for other parts: an anchor map is also refused because of the earlier version
	}

	s.mu.Lock()
	f.data = data
	f.err = err

	if s.documentDownloads.runningFetchByKey[key] == f {
		delete(s.documentDownloads.runningFetchByKey, key)
	}
	s.mu.Unlock()
	close(f.done)
}

// onDocumentPartStored records a downloaded part and whether caching it succeeded. prefetchLoop publishes the progress.
func (s *Session) onDocumentPartStored(p documentPart, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.recordSaveResult(dataKindDocumentParts, err)
	if err == nil {
		s.documentDownloads.recordCachedPage(p.ref.Hash, p.cacheBaseName)
	}
}
