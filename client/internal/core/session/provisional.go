package session

import (
	"bytes"
	"maps"
	"slices"
)

// The server recognises the text of scanned pages in the background. Until then, outlines, page texts and anchor maps are
// provisional. A provisional part is cached under its own name, so that it can be used offline and is never mistaken
// for the final one. The recognitionPoller replaces it.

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

// provisionalParts records which cached parts wait for text recognition. Callers hold the session lock.
type provisionalParts struct {
	documents    map[DocumentRef]*provisionalDocument
	replacedKeys map[string]bool // of the parts that have become final
	pollDue      signal
}

// provisionalDocument lists the provisional parts of a document.
type provisionalDocument struct {
	partsByName map[string]documentPart
	// isPaused means that the server is not working on the document, so nothing changes before the next connection.
	isPaused bool
}

func newProvisionalParts(pollDue signal) *provisionalParts {
	return &provisionalParts{documents: map[DocumentRef]*provisionalDocument{}, replacedKeys: map[string]bool{}, pollDue: pollDue}
}

// track schedules the replacement of a part.
func (pp *provisionalParts) track(p documentPart) {
	if pp.documents[p.ref] == nil {
		pp.documents[p.ref] = &provisionalDocument{partsByName: map[string]documentPart{}}
	}

	if d := pp.documents[p.ref]; !d.partsByName[p.cacheBaseName].mayBeProvisional {
		d.partsByName[p.cacheBaseName] = p
		d.isPaused = false
		pp.pollDue.send()
	}
}

// untrack cancels the replacement of a part. It returns false if no part of the document is known.
func (pp *provisionalParts) untrack(p documentPart) (isDocumentKnown bool) {
	d := pp.documents[p.ref]
	if d != nil {
		delete(d.partsByName, p.cacheBaseName)
	}
	return d != nil
}

// markFinal records the arrival of a final part, and reports whether it replaces a provisional one. hadCopy means that
// the cache had a provisional copy.
func (pp *provisionalParts) markFinal(p documentPart, hadCopy bool) (replaced bool) {
	d := pp.documents[p.ref]
	wasTracked := d != nil && d.partsByName[p.cacheBaseName].mayBeProvisional
	if !wasTracked && !hadCopy {
		return false
	}

	pp.untrack(p)
	pp.replacedKeys[p.key()] = true
	return true
}

func (pp *provisionalParts) wasReplaced(p documentPart) bool { return pp.replacedKeys[p.key()] }

// unpaused returns the parts that the server may finish. It drops the documents that have no parts left.
func (pp *provisionalParts) unpaused() map[DocumentRef][]documentPart {
	out := map[DocumentRef][]documentPart{}
	for ref, d := range pp.documents {
		if len(d.partsByName) == 0 {
			delete(pp.documents, ref)
		} else if !d.isPaused {
			out[ref] = slices.Collect(maps.Values(d.partsByName))
		}
	}

	return out
}

func (pp *provisionalParts) setPaused(ref DocumentRef, paused bool) {
	if d := pp.documents[ref]; d != nil {
		d.isPaused = paused
	}
}

// resumeAll is called after a new connection, because the server may have restarted.
func (pp *provisionalParts) resumeAll() {
	for _, d := range pp.documents {
		d.isPaused = false
	}
	pp.pollDue.send()
}

func (pp *provisionalParts) forgetFile(hash string) {
	maps.DeleteFunc(pp.documents, func(ref DocumentRef, _ *provisionalDocument) bool { return ref.Hash == hash })
}
