package readerscreen

import (
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/controller"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/display"
	"phonghop/shared/domain/meeting"
)

// documentLoader loads the document at the reading position.
type documentLoader struct {
	services *controller.Controller
	file     session.DocumentRef
	position *readingPosition

	doc         display.Document
	loadedHash  string           // hash of doc
	loadedRules meeting.Handling // the rules under which doc was loaded
	attempt     display.LoadRetry
}

func newDocumentLoader(services *controller.Controller, file reader.File, position *readingPosition) *documentLoader {
	return &documentLoader{services: services, file: file.DocumentRef, position: position}
}

// load loads the document of the page to show.
func (l *documentLoader) load() {
	want := l.position.current().DocumentHash
	rules := l.position.current().Document.File.Handling
	isObsolete := want == "" || rules != l.loadedRules
	if isObsolete || (l.doc != nil && l.doc.IsOutdated()) {
		l.loadedRules = rules
		l.doc = nil
		l.loadedHash = ""
		l.forgetFailure()
	}

	if want == l.loadedHash {
		return
	}

	l.doc = l.attempt.Load(want, l.fetch)
	l.loadedHash = ""
	if l.doc != nil {
		l.loadedHash = want
	}
}

func (l *documentLoader) fetch(hash string) (doc display.Document, err error) {
	if l.file.Task != "" {
		doc, err = display.LoadedDocument(l.services.Reader.TaskDocument(l.file.Task, hash))
	} else {
		doc, err = display.LoadedDocument(l.services.Reader.Document(l.file.Meeting, l.position.current().Position.Item, hash))
	}

	if doc != nil && l.file.Hash != "" {
		l.position.setFilePageCount(doc.Pages())
	}

	return doc, err
}

// current returns the document, or nil while it is loading or has failed.
func (l *documentLoader) current() display.Document { return l.doc }

// hash returns the hash of the current document, or "" if there is none.
func (l *documentLoader) hash() string { return l.loadedHash }

// allows reports whether the rules under which the document was loaded allow a form.
func (l *documentLoader) allows(form meeting.FileForm) bool {
	return meeting.FileState{Handling: l.loadedRules}.Allows(form)
}

// err returns the last failure. It stays while the next attempt runs.
func (l *documentLoader) err() error { return l.attempt.Err }

// forgetFailure makes the next load try again without a delay.
func (l *documentLoader) forgetFailure() { l.attempt = display.LoadRetry{} }

// documentPageID identifies a page by document hash and page number.
type documentPageID struct {
	documentHash   string
	page           int
	textReplaced   bool // see display.Document; a change makes the holders of the page's text load it again
	isConfidential bool // likewise
}

// pageID returns the ID of the shown page, or the zero value if no document is loaded.
func (l *documentLoader) pageID() documentPageID {
	if l.doc == nil {
		return documentPageID{}
	}
	page := l.position.current().Page
	return documentPageID{
		documentHash:   l.loadedHash,
		page:           page,
		textReplaced:   l.doc.WasTextReplaced(page),
		isConfidential: !l.allows(meeting.FormExact),
	}
}
