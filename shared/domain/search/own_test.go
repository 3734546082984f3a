package search_test

import (
	"strings"
	"testing"

	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/search"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/text"
)

func TestFindOwnReturnsOnlyTheAuthorsTexts(t *testing.T) { // [H24a]
	remark := func(who meeting.PersonID, s string) meeting.PersonMap[poll.Ballot] {
		return meeting.NewPersonMap(map[meeting.PersonID]poll.Ballot{who: {Remark: s}})
	}
	roll := poll.VoterRoll{Voters: []meeting.PersonID{"a", "c"}, StandIns: map[meeting.PersonID]meeting.PersonID{"c": "b"}}

	s := meeting.State{
		Phase:  meeting.Published,
		Agenda: []meeting.ItemID{"i1", "i2"},
		People: map[meeting.PersonID]meeting.Participant{
			"a": {Person: "a"},
			"b": {Person: "b"},
			"c": {Person: "c"},
			"s": {Person: "s", Roles: []meeting.Role{meeting.Secretary}},
		},
		Items: map[meeting.ItemID]meeting.AgendaItem{"i1": {ID: "i1"}, "i2": {ID: "i2", Restricted: true}},
		Contents: map[meeting.ItemID]meeting.Content{
			"i1": {
				Documents: []meeting.Document{{ID: "d", Versions: []meeting.Version{{Number: 1, Hash: "h"}}}},
				Floor:     floor.Floor{Questions: []floor.Question{{Asker: "a", To: "c", Text: "Vốn ở đâu?"}}},
				Votes:     []meeting.Voting{{ID: "v1", Roll: roll, Choices: remark("b", "Thiếu vốn")}, {ID: "v2", Roll: roll}},
			},
			"i2": {Floor: floor.Floor{Questions: []floor.Question{{Asker: "a", Text: "vốn"}}}}},
		Sealed: map[meeting.ItemID]meeting.UnpublishedVoteData{
			"i1": {Votes: map[meeting.VoteID]meeting.SealedVote{"v2": {Choices: remark("a", "Tăng vốn")}}},
		},
		Secretariat: map[meeting.ItemID]secretariat.State{
			"": {Notes: []secretariat.Note{{By: "s", Text: "vốn"}, {By: "c", Text: "vốn, by a former secretary"}}},
		},
	}

	typed := []notes.TypedNote{
		{Layer: meeting.LayerID{Item: "i1", Document: "d"}, Text: "hoi ve von"},
		{Layer: meeting.LayerID{Item: "i1", Document: "removed"}, Text: "vốn"},
	}
	index := search.New(s)
	q := mustParseQuery(t, "vốn").UpTo(text.WordsFit)
	for _, c := range []struct {
		author search.Author
		want   string
	}{
		{search.Author{Person: "a", Notes: typed}, "question opinion note"}, // the note is a near miss
		{search.Author{Person: "a", Notes: typed, Hash: "h"}, "note"},
		{search.Author{Person: "a", Notes: typed, Item: "i2"}, ""},
		{search.Author{Person: "b"}, "opinion"},
		{search.Author{Person: "c"}, ""},
		{search.Author{Person: "s"}, "note"},
	} {
		var got []string
		for _, h := range index.FindOwn(s, c.author, q, 9) {
			got = append(got, h.In)
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%+v finds %v, want %q", c.author, got, c.want)
		}
		if shared := index.Find(s, c.author.Person, q, 9); len(shared) > 0 {
			t.Errorf("Find returns a personal text: %+v", shared)
		}
	}
}
