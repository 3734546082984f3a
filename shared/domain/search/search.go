// Package search finds words in a meeting's titles, conclusions and document numbers, in a consultation's questions,
// and in a person's own notes, questions and opinions.
// The server uses it for all stored meetings, and a device for those it has cached.
package search

import (
	"cmp"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Index holds a meeting's searchable texts. It is immutable. It has no access control of its own: queries check
// visibility against a meeting.State.
type Index struct {
	texts, organizationUnits []entry
	textsByAuthor            map[meeting.PersonID][]entry
	files                    meeting.FileStates
}

// WithFileStates returns an index whose queries omit the documents that these states withdraw. Without it, only the meeting's own
// recalls count.
func (i Index) WithFileStates(files meeting.FileStates) Index {
	i.files = files
	return i
}

// entry is one indexed text and its location.
type entry struct {
	location          protocol.MeetingHit
	text              string
	forms             text.Forms
	isSecretariatNote bool
}

// New builds the search index for the meeting state s. It indexes the meeting's title, kind and venue. For each agenda
// item, it indexes the title, the responsible unit, the document titles and the current conclusion. It also indexes the
// official documents in force, and the questions and the note of a consultation.
func New(s meeting.State) (out Index) {
	add := func(to *[]entry, at protocol.MeetingHit, content string) {
		if content != "" {
			*to = append(*to, newEntry(at, content))
		}
	}

	for _, content := range []string{s.Title, s.Description.Kind, s.Place} {
		if !s.Purpose.IsShelf() {
			add(&out.texts, protocol.MeetingHit{In: protocol.HitInMeeting}, content)
		}
	}

	for _, ref := range s.RecordedOfficialRefs() {
		if v, ok := s.OfficialDocument(ref).InForce(); ok {
			at := OfficialLocation(s, meeting.OfficialVersion{Ref: ref, Version: v})
			add(&out.texts, at, at.Title+" "+s.OfficialSubject(ref, v))
		}
	}

	numbers := s.ItemNumbers()
	for _, id := range s.Agenda {
		brief := s.ItemDetails(id)
		c := s.Contents[id]

		at := protocol.MeetingHit{In: protocol.HitInItem, Item: string(id), Number: numbers[id], Title: brief.Title}
		if s.Purpose == meeting.ForOpinions { // its only item repeats the title
			at.In = protocol.HitInPoll
			for _, v := range c.Votes {
				add(&out.texts, at, v.Plan.Question)
			}
			add(&out.texts, at, s.Consultation.Note)
		} else {
			add(&out.texts, at, brief.Title)
		}

		add(&out.organizationUnits, at, brief.Unit)
		at.In = protocol.HitInConclusion
		stands, _ := c.Conclusion()
		add(&out.texts, at, stands.Text)

		for _, d := range c.Documents {
			add(&out.texts, documentLocation(s, id, numbers[id], d, d.LatestVersion()), d.Title)
		}
	}

	out.textsByAuthor = textsByAuthor(s)
	return out
}

// PageLocation returns a hit, without a page or a snippet, in a version of an item's document.
func PageLocation(s meeting.State, item meeting.ItemID, d meeting.Document, v meeting.Version) protocol.MeetingHit {
	out := documentLocation(s, item, s.ItemNumber(item), d, v)
	out.In = protocol.HitInPage
	out.Hash = v.Hash
	return out
}

func documentLocation(s meeting.State, item meeting.ItemID, number string, d meeting.Document, v meeting.Version) protocol.MeetingHit {
	out := protocol.MeetingHit{
		In:       protocol.HitInDocument,
		Item:     string(item),
		Number:   number,
		Title:    d.Title,
		Document: string(d.ID),
		Version:  v.Number,
	}
	if s.Purpose.IsShelf() {
		out.Day = org.DateOf(v.At)
	}

	return out
}

// OfficialLocation returns a hit, without a snippet, in the name of an official document.
func OfficialLocation(s meeting.State, v meeting.OfficialVersion) protocol.MeetingHit {
	return protocol.MeetingHit{
		In:          protocol.HitInOfficial,
		Item:        string(v.Ref.Item),
		Number:      s.ItemNumber(v.Ref.Item),
		Title:       s.OfficialTitle(v),
		Official:    v.Ref.Type,
		OfficialKey: v.Ref.Key,
		Hash:        v.SearchableFile().Hash,
		Version:     v.Version.Version,
		Day:         org.Date(v.Number.Date),
	}
}

// FileOf returns the item and the hash of the file that a hit is in. The hash is empty if it is in no file.
func FileOf(s meeting.State, h protocol.MeetingHit) (item meeting.ItemID, hash string) {
	if h.Official != "" {
		return h.OfficialRef().RouteItem(), h.Hash
	}

	item = meeting.ItemID(h.Item)
	d, _ := s.Contents[item].Document(meeting.DocumentID(h.Document))
	v, _ := d.Version(h.Version)
	return item, cmp.Or(h.Hash, v.Hash)
}

// IsWithdrawn reports whether a hit is in a recalled or erased file, or on a page of a file that is not ordinary. It does not
// check audiences.
func IsWithdrawn(s meeting.State, files meeting.FileStates, h protocol.MeetingHit) bool {
	state := files(FileOf(s, h))
	if h.In == protocol.HitInPage {
		return !state.Allows(meeting.FormExact)
	}
	return !state.Allows(meeting.FormEntry)
}

func newEntry(at protocol.MeetingHit, content string) entry {
	return entry{location: at, text: content, forms: text.SearchableForms(content)}
}

// matches reports whether the entry's text contains the query q and the given person may currently see the entry.
func (e entry) matches(s meeting.State, who meeting.PersonID, q text.Query) bool {
	at := e.location
	item := meeting.ItemID(e.location.Item)
	switch {
	case !q.Matches(e.forms), e.isSecretariatNote && !s.MayRead(who, meeting.SecretariatStream(item)):
		return false
	case at.Official != "":
		v, _ := s.OfficialDocument(at.OfficialRef()).Version(at.Version)
		return s.OfficialViewer(who, at.OfficialRef()).MayRead(v)
	case item != "":
		return s.MaySeeItem(who, item)
	}

	return !s.Exists() || s.MaySeeMeeting(who) // a device may have only the description from its meeting list
}

// Find returns up to limit matches for the query q in the titles and conclusions that the given person may currently
// see, by rank.
func (i Index) Find(s meeting.State, who meeting.PersonID, q text.Query, limit int) []protocol.MeetingHit {
	return i.find(i.texts, s, who, q, limit)
}

func (i Index) find(entries []entry, s meeting.State, who meeting.PersonID, q text.Query, limit int) (out []protocol.MeetingHit) {
	files := i.files
	if files == nil {
		files = s.FileState
	}

	best := 0
	for _, e := range entries {
		if best == limit {
			break
		}
		if !e.matches(s, who, q) || IsWithdrawn(s, files, e.location) {
			continue
		}

		if hit, ok := e.location.WithSnippet(e.text, q); ok {
			out = append(out, hit)
			if hit.Rank() == 0 {
				best++
			}
		}
	}

	return protocol.BestHits(out, limit)
}

// MatchesUnit reports whether the query q matches the name of the unit (department) of any agenda item that the given
// person may see.
func (i Index) MatchesUnit(s meeting.State, who meeting.PersonID, q text.Query) bool {
	return slices.ContainsFunc(i.organizationUnits, func(e entry) bool { return e.matches(s, who, q) })
}
