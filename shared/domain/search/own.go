package search

import (
	"slices"

	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Author selects one person's own texts.
type Author struct {
	Person meeting.PersonID
	// Notes holds the person's private notes. They are passed with each query and never enter the Index, which all
	// participants share.
	Notes []notes.TypedNote
	// Item, if set, limits the search to one agenda item. Hash, if set, limits it to the notes on the document that has
	// this file as one of its versions.
	Item meeting.ItemID
	Hash string
}

// FindOwn returns up to limit matches for the query q in the author's own notes, questions and opinions, by rank.
// It omits the texts on items that the author may no longer see, and the notes on removed, recalled or
// erased documents.
func (i Index) FindOwn(s meeting.State, author Author, q text.Query, limit int) []protocol.MeetingHit {
	var entries []entry
	for _, n := range author.Notes {
		if item := n.Layer.Item; n.Layer.Document == "" && author.Hash == "" && slices.Contains(s.Agenda, item) {
			hit := protocol.MeetingHit{
				In:     protocol.HitInNote,
				Item:   string(item),
				Number: s.ItemNumber(item),
				Title:  s.ItemDetails(item).Title,
			}
			entries = append(entries, newEntry(hit, n.Text))
		}

		d, ok := s.Contents[n.Layer.Item].Document(n.Layer.Document)
		if ok && (author.Hash == "" || d.HasFile(author.Hash)) {
			entries = append(entries, newEntry(protocol.MeetingHit{
				In:       protocol.HitInNote,
				Item:     string(n.Layer.Item),
				Number:   s.ItemNumber(n.Layer.Item),
				Title:    d.Title,
				Document: string(d.ID),
				Version:  n.Version,
				Page:     n.Page,
			}, n.Text))
		}
	}

	if author.Hash == "" {
		entries = append(entries, i.textsByAuthor[author.Person]...)
	}

	entries = slices.DeleteFunc(entries, func(e entry) bool { return author.Item != "" && e.location.Item != string(author.Item) })
	return i.find(entries, s, author.Person, q, limit)
}

// textsByAuthor indexes the secretaries' notes, the formal questions and the comments on ballots. Secret ballots have
// no comments.
func textsByAuthor(s meeting.State) map[meeting.PersonID][]entry {
	out := map[meeting.PersonID][]entry{}
	numbers := s.ItemNumbers()
	for _, id := range append([]meeting.ItemID{""}, s.Agenda...) {
		add := func(author meeting.PersonID, in, content string) {
			e := newEntry(protocol.MeetingHit{
				In:     in,
				Item:   string(id),
				Number: numbers[id],
				Title:  s.ItemDetails(id).Title,
			}, content)
			e.isSecretariatNote = in == protocol.HitInNote
			out[author] = append(out[author], e)
		}

		for _, n := range s.Secretariat[id].Notes {
			add(n.By, protocol.HitInNote, n.Text)
		}

		for _, question := range s.Contents[id].Floor.Questions {
			if question.State != floor.Moved {
				add(question.Asker, protocol.HitInQuestion, question.Text)
			}
		}

		for _, v := range s.Contents[id].Votes {
			for _, voter := range v.Roll.Electors() {
				if b, _ := s.BallotOf(id, v.ID, voter); b.Remark != "" {
					add(voter, protocol.HitInOpinion, b.Remark)
				}
			}
		}
	}

	return out
}
