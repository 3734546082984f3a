package session

import (
	"context"
	"encoding/json"
	"slices"
	"strconv"

	"phonghop/shared/protocol"
	"phonghop/shared/textrun"
)

// Page texts are prefetched and cached in runs (textrun.Run), which are stored as they arrive. A page's text is a part
// of its own only if the user needed it before its run, or if it was pending in that run.

// textRuns is the value of prefetchItem.width for the runs. The item's page is the number of a run, from 1.
const textRuns = -3

// textRunNumber returns the number of the run that contains a page.
func textRunNumber(page int) int { return (page + protocol.TextRunPages - 1) / protocol.TextRunPages }

func textRunPart(r DocumentRef, number int) documentPart {
	first := (number-1)*protocol.TextRunPages + 1
	call := protocol.GetTextRun.At(r.Meeting, string(r.Item), r.Hash, strconv.Itoa(first)).Call
	return documentPart{
		ref:              r,
		cacheBaseName:    "r" + strconv.Itoa(number),
		mayBeProvisional: true,
		isTextRun:        true,
		page:             first,
		call:             call,
		validate: func(data []byte) error {
			_, err := textrun.Parse(data)
			return err
		},
	}
}

func pageTextPart(r DocumentRef, page int) documentPart {
	call := documentRequest(r, protocol.GetPageText, protocol.GetTaskPageText, strconv.Itoa(page)).Call
	return documentPart{
		ref:              r,
		cacheBaseName:    "x" + strconv.Itoa(page),
		mayBeProvisional: true,
		page:             page,
		call:             call,
		validate: func(data []byte) error {
			return json.Unmarshal(data, new(protocol.PageText))
		},
	}
}

// PageText returns a page's words and their positions. A confidential document has none.
func (s *Session) PageText(ctx context.Context, r DocumentRef, page int) (t protocol.PageText, err error) {
	if s.rulesOf(r.Hash).isConfidential {
		return protocol.PageText{Page: page}, nil
	}
	if data, isFinal := s.textInCachedRun(r, page, s.rendererVersions.current.Load()); isFinal && json.Unmarshal(data, &t) == nil {
		return t, nil
	}

	data, err := s.loadDocumentPart(ctx, pageTextPart(r, page))
	if err != nil {
		var ok bool
		if data, ok = s.CachedPageText(r, page); !ok || ctx.Err() != nil {
			return t, err
		}
	}

	err = s.decodeDocumentPart(pageTextPart(r, page), data, &t)
	return t, err
}

// CachedPageText is like PageText but reads only the cache, and returns the raw JSON of a protocol.PageText.
func (s *Session) CachedPageText(r DocumentRef, page int) ([]byte, bool) {
	data, isFinal := s.textInCachedRun(r, page, s.rendererVersions.current.Load())
	if isFinal {
		return data, true
	}
	if own, ok := s.readCachedDocumentPart(pageTextPart(r, page)); ok {
		return own, true
	}
	if data == nil {
		data, _ = s.textInCachedRun(r, page, s.rendererVersions.previous.Load())
	}

	return data, data != nil
}

// textInCachedRun returns the JSON of a page from a run of the given renderer version, or nil.
func (s *Session) textInCachedRun(r DocumentRef, page int, renderVersion int64) (data []byte, isFinal bool) {
	part := textRunPart(r, textRunNumber(page))
	run := s.cachedTextRun(part, renderVersion)

	at := page - part.page
	if at < 0 || at >= len(run) {
		return nil, false
	}

	data, err := run[at].JSON()
	if err != nil {
		return nil, false
	}

	return data, !run[at].Pending
}

// openTextRun is the run that was read last. A reader or a search usually needs the same one next, and reading it from the
// cache means to verify or decrypt all of its pages.
type openTextRun struct {
	document, name string // in the cache
	pages          textrun.Run
}

// cachedTextRun returns a run or its provisional copy, or nil if neither is cached.
func (s *Session) cachedTextRun(p documentPart, renderVersion int64) textrun.Run {
	document := s.cacheKey(p.ref.Hash)
	for _, name := range []string{p.cacheName(renderVersion), p.provisionalCopy().cacheName(renderVersion)} {
		if !s.opt.UserCache.HasDocumentPart(document, name) {
			continue
		}
		if last := s.documentDownloads.lastTextRun.Load(); last != nil && last.document == document && last.name == name {
			return last.pages
		}

		data, _ := s.opt.UserCache.GetDocumentPart(document, name)
		if pages, err := textrun.Parse(data); err == nil {
			s.documentDownloads.lastTextRun.Store(&openTextRun{document, name, pages})
			return pages
		}
	}

	return nil
}

func hasPendingPage(encodedRun []byte) bool {
	run, _ := textrun.Parse(encodedRun) // it has been validated
	return slices.ContainsFunc(run, func(page textrun.Page) bool { return page.Pending })
}

// splitProvisionalRuns tracks the pending pages of provisional runs instead of the runs. Each page is then replaced as soon
// as it is recognised, and the rest of its run is not downloaded again.
func (s *Session) splitProvisionalRuns() {
	for ref, parts := range s.documentsToPoll() {
		for _, run := range slices.DeleteFunc(parts, func(p documentPart) bool { return !p.isTextRun }) {
			pages := s.cachedTextRun(run, s.rendererVersions.current.Load())
			s.mu.Lock()
			if d := s.documentDownloads.provisionalDocuments[ref]; d != nil {
				delete(d.partsByName, run.cacheBaseName)
				for i, page := range pages {
					if own := pageTextPart(ref, run.page+i); page.Pending && !s.isDocumentPartCached(own) {
						s.trackProvisionalPart(own)
					}
				}
			}
			s.mu.Unlock()
		}
	}
}
