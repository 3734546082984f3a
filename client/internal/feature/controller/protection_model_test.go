//go:build !js

package controller_test

import (
	"fmt"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// protectionModel says what SPEC [A20] to [A25] allow for each file. It uses no function of the server or the client.
type protectionModel struct {
	files     []*modelFile
	documents []*modelDocument
	// isClosed and isDiscarded are by meeting. hasEnded and isRemoved are by item.
	isClosed, isDiscarded map[string]bool
	hasEnded, isRemoved   map[place]bool
}

// place is an agenda item, a folder, a task or the official documents of a meeting: a FileRef without a hash.
type place protocol.FileRef

func (p place) String() string { return p.Meeting + "/" + string(p.Item) + string(p.Task) }

func (p place) isOfficial() bool { return p.Item == official.RouteItem }

func (p place) isItem() bool { return p.Task == "" && !meeting.IsShelfID(p.Meeting) && !p.isOfficial() }

func (p place) ref(f *modelFile) protocol.FileRef {
	p.Hash = f.hash
	return protocol.FileRef(p)
}

// modelFile is a stored PDF. An upload and its turned copies have the same word, and so share their rules.
type modelFile struct {
	hash, word string
	isErased   bool
	// isIssued is true for the files of an issued document, which cannot be erased.
	isIssued bool
}

func (f *modelFile) String() string { return f.word + ":" + f.hash[:4] }

type modelDocument struct {
	place     place
	id        meeting.DocumentID
	versions  []*modelFile
	rules     meeting.Handling
	isRemoved bool
	// official is set for the scan or the own text of an official document.
	official meeting.OfficialRef
	// hasHighlight is true if the place's owner has marked the word in the latest version.
	hasHighlight bool
	// isAddedAfterClose is true if it may be removed although its meeting is closed.
	isAddedAfterClose bool
	// kept has the versions of a removed document that its rules still protect.
	kept []*modelFile
}

func (d *modelDocument) String() string { return fmt.Sprint(d.place, "/", d.id, d.versions) }

func (d *modelDocument) latest() *modelFile { return d.versions[len(d.versions)-1] }

// protectedFiles returns the files to which the document gives rules.
func (d *modelDocument) protectedFiles() []*modelFile {
	switch {
	case d.isRemoved:
		return d.kept
	case d.rules.Watermark:
		return d.versions
	}
	return nil
}

// access is what a reader gets of a file in a place. Each value allows more than those before it.
type access int

const (
	withheld access = iota
	onlineOnly
	watermarked
	ordinary
)

func (a access) String() string {
	return []string{"withheld", "online only", "watermarked", "ordinary"}[a]
}

// protectors returns the documents whose rules protect the files with a word.
func (m *protectionModel) protectors(word string) []*modelDocument {
	return filter(m.documents, func(d *modelDocument) bool {
		return slices.ContainsFunc(d.protectedFiles(), func(f *modelFile) bool { return f.word == word })
	})
}

func (m *protectionModel) isOrdinary(f *modelFile) bool {
	return !f.isErased && len(m.protectors(f.word)) == 0
}

// isSecret reports whether no file with a word is ordinary.
func (m *protectionModel) isSecret(word string) bool {
	return !slices.ContainsFunc(m.files, func(f *modelFile) bool { return f.word == word && m.isOrdinary(f) })
}

// isListed reports whether a document is on an agenda, on a shelf or in a task.
func (m *protectionModel) isListed(d *modelDocument) bool {
	return !d.isRemoved && !m.isRemoved[d.place] && !m.isDiscarded[d.place.Meeting]
}

func (m *protectionModel) isRecalled(d *modelDocument) bool {
	return !m.isListed(d) ||
		d.rules.Recall == meeting.RecallNow ||
		(d.rules.Recall != "" && m.isClosed[d.place.Meeting]) ||
		(d.rules.Recall == meeting.RecallAfterItem && m.hasEnded[d.place])
}

func (m *protectionModel) access(p place, f *modelFile) access {
	if m.isOrdinary(f) {
		return ordinary
	}

	all := m.protectors(f.word)
	own := filter(all, func(d *modelDocument) bool { return d.place == p && slices.Contains(d.protectedFiles(), f) })
	isOnlineOnly := func(d *modelDocument) bool { return d.rules.NoOffline }
	switch {
	case f.isErased, len(own) == 0, slices.ContainsFunc(own, m.isRecalled):
		return withheld
	case slices.ContainsFunc(own, isOnlineOnly):
		return onlineOnly
	case slices.ContainsFunc(all, isOnlineOnly):
		return withheld
	}

	return watermarked
}

// bestAccess returns the most that any place allows of a file.
func (m *protectionModel) bestAccess(f *modelFile) access {
	best := m.access(place{}, f)
	for _, d := range m.documents {
		best = max(best, m.access(d.place, f))
	}
	return best
}

// attach adds a document, which gets the rules that its file already has.
func (m *protectionModel) attach(d *modelDocument, rules meeting.Handling) {
	for _, other := range m.protectors(d.latest().word) {
		rules.Watermark = true
		rules.NoDownload = rules.NoDownload || other.rules.NoDownload
		rules.NoOffline = rules.NoOffline || other.rules.NoOffline
		if rules.Recall == "" && other.rules.Recall != "" {
			rules.Recall = meeting.RecallAfterMeeting
		}
	}

	m.documents = append(m.documents, d)
	m.setRules(d, rules)
}

// setRules replaces a document's rules, and with them those that its item has kept for the same files.
func (m *protectionModel) setRules(d *modelDocument, rules meeting.Handling) {
	if rules == d.rules {
		return
	}

	d.rules = rules
	for _, other := range m.documents {
		if other.place == d.place {
			other.kept = filter(other.kept, func(f *modelFile) bool { return !slices.Contains(d.versions, f) })
		}
	}
}

func (m *protectionModel) remove(d *modelDocument) {
	files := d.protectedFiles()
	d.isRemoved = true
	d.kept = filter(files, func(f *modelFile) bool {
		return d.rules.Recall == meeting.RecallNow || !slices.ContainsFunc(m.documents, func(other *modelDocument) bool {
			return other.place == d.place && !other.isRemoved && slices.Contains(other.protectedFiles(), f)
		})
	})
}

func filter[T any](all []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), func(v T) bool { return !keep(v) })
}
