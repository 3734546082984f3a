// Package search finds phrases in a meeting's titles and conclusions, and in a person's own notes, questions and
// opinions. The server uses it for all stored meetings, and a device for those it has cached.
package search

import (
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Index holds a meeting's searchable texts. It is immutable. It has no access control of its own: queries check
// visibility against a meeting.State.
type Index struct {
	texts, organizationUnits []entry
	textsByAuthor            map[meeting.PersonID][]entry
}

// entry is one indexed text and its location.
type entry struct {
	location          protocol.MeetingHit
	text              string
	forms             text.Forms
	isSecretariatNote bool
}

// New builds the search index for the meeting state s. It indexes the meeting's title, kind and venue. For each agenda
// item, it indexes the title, the responsible unit, the document titles and the current conclusion.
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
	numbers := s.ItemNumbers()
	for _, id := range s.Agenda {
		brief, c := s.ItemDetails(id), s.Contents[id]
		at := protocol.MeetingHit{In: protocol.HitInItem, Item: string(id), Number: numbers[id], Title: brief.Title}
		add(&out.texts, at, brief.Title)
		add(&out.organizationUnits, at, brief.Unit)
		at.In = protocol.HitInConclusion
		stands, _ := c.Conclusion()
		add(&out.texts, at, stands.Text)
		at.In = protocol.HitInDocument
		for _, d := range c.Documents {
			at.Document, at.Version, at.Title = string(d.ID), d.LatestVersion().Number, d.Title
			add(&out.texts, at, d.Title)
		}
	}
	out.textsByAuthor = textsByAuthor(s)
	return out
}

func newEntry(at protocol.MeetingHit, content string) entry {
	return entry{location: at, text: content, forms: text.SearchableForms(content)}
}

// matches reports whether the entry's text contains the query q and the given person may currently see the entry.
func (e entry) matches(s meeting.State, who meeting.PersonID, q text.Query) bool {
	item := meeting.ItemID(e.location.Item)
	return q.Matches(e.forms) && (item == "" || s.MaySeeItem(who, item)) && (!e.isSecretariatNote || s.MayRead(who, meeting.SecretariatStream(item)))
}

// Find returns up to limit matches for the query q in the titles and conclusions that the given person may currently
// see, exact matches first.
func (i Index) Find(s meeting.State, who meeting.PersonID, q text.Query, limit int) []protocol.MeetingHit {
	return find(i.texts, s, who, q, limit)
}

func find(entries []entry, s meeting.State, who meeting.PersonID, q text.Query, limit int) (out []protocol.MeetingHit) {
	exact := 0
	for _, e := range entries {
		if exact == limit {
			break
		}
		if !e.matches(s, who, q) {
			continue
		}
		if hit, ok := e.location.WithSnippet(e.text, q); ok {
			if out = append(out, hit); !hit.Near {
				exact++
			}
		}
	}
	return protocol.ExactHitsFirst(out, limit)
}

// MatchesUnit reports whether the query q matches the name of the unit (department) of any agenda item that the given
// person may see.
func (i Index) MatchesUnit(s meeting.State, who meeting.PersonID, q text.Query) bool {
	return slices.ContainsFunc(i.organizationUnits, func(e entry) bool { return e.matches(s, who, q) })
}
