// Package search finds phrases in a meeting's titles and conclusions. The server uses it for all stored meetings, and
// a device for those it has cached.
package search

import (
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Index holds a meeting's searchable texts. It is immutable. It has no access control of its own: queries check
// visibility against a meeting.State.
type Index struct{ texts, organizationUnits []entry }

// entry is one indexed text and its location.
type entry struct {
	location                                  protocol.MeetingHit
	text, textWithAccents, textWithoutAccents string
}

// New builds the search index for the meeting state s. It indexes the meeting's title, kind and venue. For each agenda
// item, it indexes the title, the responsible unit, the document titles and the current conclusion.
func New(s meeting.State) (out Index) {
	add := func(to *[]entry, at protocol.MeetingHit, content string) {
		if exact, folded := text.SearchableForms(content); folded != "" {
			*to = append(*to, entry{at, content, exact, folded})
		}
	}
	for _, content := range []string{s.Title, s.Description.Kind, s.Place} {
		add(&out.texts, protocol.MeetingHit{In: protocol.HitInMeeting}, content)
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
	return out
}

// matches reports whether the entry's text contains the query q and the given person may currently see the entry.
func (e entry) matches(s meeting.State, who meeting.PersonID, q text.Query) bool {
	return q.Matches(e.textWithAccents, e.textWithoutAccents) && (e.location.Item == "" || s.MaySeeItem(who, meeting.ItemID(e.location.Item)))
}

// Find returns the first matches for the query q, up to limit. It returns only matches that the given person may
// currently see.
func (i Index) Find(s meeting.State, who meeting.PersonID, q text.Query, limit int) (out []protocol.MeetingHit) {
	for _, e := range i.texts {
		if len(out) == limit {
			break
		}
		if e.matches(s, who, q) {
			at := e.location
			at.Before, at.Match, at.After, _ = protocol.Snippet(e.text, q)
			out = append(out, at)
		}
	}
	return out
}

// MatchesUnit reports whether the query q matches the name of the unit (department) of any agenda item that the given
// person may see.
func (i Index) MatchesUnit(s meeting.State, who meeting.PersonID, q text.Query) bool {
	return slices.ContainsFunc(i.organizationUnits, func(e entry) bool { return e.matches(s, who, q) })
}
