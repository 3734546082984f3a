package session

import (
	"bytes"
	"maps"
	"slices"
	"time"

	"phonghop/shared/protocol"
)

// The server recognises the text of scanned pages in the background. Until then, outlines, page texts and anchor maps are
// provisional. A provisional part is cached under its own name, so that it can be used offline and is never mistaken
// for the final one. recognitionLoop replaces it.

// recognitionPollInterval is how often the server is asked about a document that it is recognising.
const recognitionPollInterval = 10 * time.Second

// provisionalDocument lists the provisional parts of a document.
type provisionalDocument struct {
	partsByName map[string]documentPart
	// isPaused means that the server is not working on the document, so nothing changes before the next connection.
	isPaused bool
}

// isProvisional reports whether data is a provisional response for p.
func (p documentPart) isProvisional(data []byte) bool {
	if p.isTextRun {
		return hasPendingPage(data)
	}
	// The first is a field of a page text, and the second of the other parts. Within a string, quotes are escaped.
	return p.mayBeProvisional && (bytes.Contains(data, []byte(`"pending":true`)) || bytes.Contains(data, []byte(`"provisional":true`)))
}

// provisionalCopy returns the part under whose name a provisional response for p is cached.
func (p documentPart) provisionalCopy() documentPart {
	p.cacheBaseName += "-pending"
	return p
}

// trackProvisionalPart schedules the replacement of a part. The caller holds s.mu.
func (s *Session) trackProvisionalPart(p documentPart) {
	all := s.documentDownloads.provisionalDocuments
	if all[p.ref] == nil {
		all[p.ref] = &provisionalDocument{partsByName: map[string]documentPart{}}
	}

	if d := all[p.ref]; !d.partsByName[p.cacheBaseName].mayBeProvisional {
		d.partsByName[p.cacheBaseName] = p
		d.isPaused = false
		trySignal(s.wakeRecognitionLoop)
	}
}

// resumeRecognitionPolling is called after a new connection, because the server may have restarted. The caller holds
// s.mu.
func (s *Session) resumeRecognitionPolling() {
	for _, d := range s.documentDownloads.provisionalDocuments {
		d.isPaused = false
	}
	trySignal(s.wakeRecognitionLoop)
}

// storeDocumentPart caches a downloaded part. A final part replaces its provisional copy.
func (s *Session) storeDocumentPart(p documentPart, renderVersion int64, data []byte) {
	if p.isProvisional(data) {
		s.onDocumentPartStored(p, s.cacheDocumentPart(p.provisionalCopy(), renderVersion, data))
		s.mu.Lock()
		defer s.mu.Unlock()
		s.trackProvisionalPart(p)
		return
	}

	err := s.cacheDocumentPart(p, renderVersion, data)
	s.onDocumentPartStored(p, err)
	if !p.mayBeProvisional {
		return
	}

	replaced := s.isDocumentPartCached(p.provisionalCopy())
	if replaced && err == nil {
		s.evictDocumentPart(p.provisionalCopy())
	}

	s.mu.Lock()
	if d := s.documentDownloads.provisionalDocuments[p.ref]; d != nil && d.partsByName[p.cacheBaseName].mayBeProvisional {
		delete(d.partsByName, p.cacheBaseName)
		replaced = true
	}

	if replaced {
		s.documentDownloads.replacedParts[p.key()] = true
	}
	s.mu.Unlock()

	if replaced {
		s.notifyChanged()
	}
}

// WasPageTextReplaced reports whether a page's final text has replaced a pending one during this session. When the
// result changes, callers that hold the text must call PageText again.
func (s *Session) WasPageTextReplaced(r DocumentRef, page int) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.documentDownloads.replacedParts[pageTextPart(r, page).key()]
}

// HasFinalDocumentInfo reports whether the cache has an info that is not provisional. It does not block.
func (s *Session) HasFinalDocumentInfo(r DocumentRef) bool {
	return s.isDocumentPartCached(documentInfoPart(r))
}

// HasFinalAnchorMap reports whether the cache has an anchor map that is not provisional. It does not block.
func (s *Session) HasFinalAnchorMap(r DocumentRef, oldHash string) bool {
	return s.isDocumentPartCached(anchorMapPart(r, oldHash))
}

// Recognition returns the request for how far the server is with the document's scanned pages.
func (r DocumentRef) Recognition() protocol.Request[protocol.Recognition] {
	request := documentRequest(r, protocol.GetRecognition, protocol.GetTaskRecognition)
	request.Call = withHandlingParam(request.Call)
	return request
}

// recognitionLoop downloads the final versions of provisional parts as the server finishes them.
func (s *Session) recognitionLoop() {
	for {
		select {
		case <-s.ctx.Done():
			return
		case <-s.wakeRecognitionLoop:
		}

		for len(s.documentsToPoll()) > 0 {
			select {
			case <-s.ctx.Done():
				return
			case <-time.After(recognitionPollInterval):
			}
			s.splitProvisionalRuns()
			for ref, parts := range s.documentsToPoll() {
				s.replaceProvisionalParts(ref, parts)
			}
		}
	}
}

// documentsToPoll returns the provisional parts that the server may finish. It returns none while offline.
func (s *Session) documentsToPoll() map[DocumentRef][]documentPart {
	s.mu.Lock()
	defer s.mu.Unlock()

	out := map[DocumentRef][]documentPart{}
	for ref, d := range s.documentDownloads.provisionalDocuments {
		if len(d.partsByName) == 0 {
			delete(s.documentDownloads.provisionalDocuments, ref)
		} else if !d.isPaused && s.replica.IsReady() {
			out[ref] = slices.Collect(maps.Values(d.partsByName))
		}
	}

	return out
}

// replaceProvisionalParts downloads those of a document's parts that may be final by now.
func (s *Session) replaceProvisionalParts(ref DocumentRef, parts []documentPart) {
	s.setRecognitionPaused(ref, true) // before the request, so that a new part or connection undoes it
	progress, err := Fetch(s.ctx, s.opt.Server, ref.Recognition())
	pollAgain := progress.Running
	for _, p := range parts {
		if p.isTextRun { // it arrived after splitProvisionalRuns
			pollAgain = true
		} else if err == nil && !slices.Contains(progress.Pending, p.page) {
			var data []byte
			data, err = s.downloadDocumentPart(s.ctx, p)
			pollAgain = pollAgain || p.isProvisional(data) // an anchor map also waits for the earlier version
		}
	}

	if pollAgain && err == nil || isTemporary(err) {
		s.setRecognitionPaused(ref, false)
	}
}

func (s *Session) setRecognitionPaused(ref DocumentRef, paused bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if d := s.documentDownloads.provisionalDocuments[ref]; d != nil {
		d.isPaused = paused
	}
}
