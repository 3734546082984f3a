package meeting_test

import (
	"slices"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

// withSubItems adds the sub-items "one" and "two" to "alpha", and attaches the file of its annex to "gamma" as well.
func (s sitting) withSubItems() sitting {
	for _, id := range []meeting.ItemID{"one", "two"} {
		s.accept(meeting.AddItem{ID: id, Parent: "alpha", Type: meeting.ItemDecide, Details: meeting.ItemDetails{Title: string(id)}})
	}
	s.accept(meeting.AttachDocument{Item: "gamma", Document: "draft", Hash: fakeHash("b"), Name: "b.pdf", Pages: 3, Bytes: 100})
	return s
}

func TestRecusalCoversTheWholeMatter(t *testing.T) { // [Q2]
	forEachWayOfVoting(t, func(t *testing.T, way wayOfVoting) {
		for _, c := range []struct {
			declaredIn, votedIn meeting.ItemID
			about               meeting.DocumentID
			isCovered           bool
		}{
			{"alpha", "alpha", "", true},
			{"alpha", "one", "", true},
			{"one", "alpha", "", true},
			{"alpha", "gamma", "draft", true},
			{"one", "two", "", false},
			{"alpha", "gamma", "", false},
		} {
			s := newSitting(t, 5, official.CommitteeBody).withSubItems()
			s.mustDo(t, "m5", meeting.DeclareRecusal{Item: c.declaredIn, Person: "m5", Reason: "Có người thân dự thầu"})
			plan := way.plan()
			plan.About.Document = c.about
			v := s.vote(c.votedIn, plan, 1, 1, 0, 0)

			isListed := slices.Equal(v.Roll.Recused, []poll.Recusal{{Person: "m5", Reason: "Có người thân dự thầu"}})
			if isListed != c.isCovered || v.Roll.MayVote("m5") == c.isCovered {
				t.Errorf("%+v: the roll is %+v", c, v.Roll)
			}
		}
	})
}

func TestRecusedMemberCastsNoBallotInASubItem(t *testing.T) { // [Q2]
	s := newSitting(t, 5, official.CommitteeBody).withSubItems()
	s.accept(recuse("m5"), meeting.SetItemState{Item: "one", To: meeting.Running},
		meeting.PrepareVote{Item: "one", Vote: "hands", Plan: waysOfVoting[3].plan()},
		meeting.PrepareVote{Item: "one", Vote: "v", Plan: waysOfVoting[0].plan()})
	s.refuse(meeting.Invalid, meeting.EnterManualTally{Item: "one", Vote: "hands", Tally: newShowOfHandsTally(3, 2, 0)})

	s.accept(meeting.OpenVote{Item: "one", Vote: "v"})
	cast := meeting.CastVote{Item: "one", Vote: "v", Person: "m5", Ballot: ballotFor(0)}
	wantRefusal(t, s.meetingFixture, "m5", cast, meeting.Recused)
	s.refuse(meeting.Recused, cast)

	changes := []meeting.Command{recuse("m4"), meeting.WithdrawRecusal{Item: "alpha", Person: "m5"}}
	s.refuse(meeting.VoteIsOpen, changes...)
	s.accept(meeting.DeclareRecusal{Item: "two", Person: "m4", Reason: "Việc khác"}, meeting.CloseVote{Item: "one", Vote: "v"})
	s.refuse(meeting.VoteIsOpen, changes...)
	s.accept(meeting.AnnounceVote{Item: "one", Vote: "v"})
	s.accept(changes...)
}

func TestCarriedRecusalWaitsForTheMember(t *testing.T) { // [Q2]
	s := newSitting(t, 4, official.CommitteeBody)
	room := *s.room
	room.People = map[meeting.PersonID]roster.Person{"late": {ID: "late", Name: "Lê Văn Bình"}}
	s.room = &room

	carried := []poll.Recusal{{Person: "late", Reason: "Có người thân dự thầu"}, {Person: "removed", Reason: "Việc riêng"}}
	earlier := meeting.State{Contents: map[meeting.ItemID]meeting.Content{"old": {Recusals: carried}}}
	s.accept(earlier.CarryRecusals("old", "alpha", nil, room)...)
	s.refuse(meeting.NotFound, meeting.DeclareRecusal{Item: "alpha", Person: "removed", Reason: "Việc riêng"})
	s.accept(meeting.SetParticipant{Participant: meeting.Participant{Person: "late", Name: "Lê Văn Bình", Member: true}})

	v := s.vote("alpha", waysOfVoting[0].plan(), 0, 0, 0)
	if len(v.Roll.Recused) != 1 || v.Roll.MayVote("late") {
		t.Errorf("the roll is %+v", v.Roll)
	}
}

func TestItemCarriesEveryRecusalThatCoversIt(t *testing.T) { // [Q2]
	room := roster.State{People: map[meeting.PersonID]roster.Person{"m5": {ID: "m5"}}}
	for _, c := range []struct {
		declaredIn, carried meeting.ItemID
		omitted             []meeting.ItemID
		want                int
	}{
		{"alpha", "gamma", nil, 1}, // the same file
		{"alpha", "one", nil, 1},
		{"one", "alpha", nil, 1},
		{"one", "alpha", []meeting.ItemID{"one"}, 0}, // or it would cover "two"
		{"one", "two", nil, 0},
	} {
		s := newSitting(t, 5, official.CommitteeBody).withSubItems()
		s.accept(meeting.DeclareRecusal{Item: c.declaredIn, Person: "m5", Reason: "Có người thân dự thầu"})
		if got := s.state.CarryRecusals(c.carried, "new", c.omitted, room); len(got) != c.want {
			t.Errorf("%+v: %+v", c, got)
		}
	}
}

func TestReasonOfARecusalStaysInItsRestrictedItem(t *testing.T) { // [Q2]
	s := newSitting(t, 5, official.CommitteeBody)
	s.accept(meeting.AddItem{
		ID:         "closed",
		Parent:     "alpha",
		Type:       meeting.ItemDecide,
		Details:    meeting.ItemDetails{Title: "Nhân sự"},
		Restricted: true,
		Audience:   []meeting.PersonID{"m5"},
	})

	s.accept(meeting.DeclareRecusal{Item: "closed", Person: "m5", Reason: "Đang bị xem xét kỷ luật"})

	v := s.vote("alpha", waysOfVoting[0].plan(), 0, 0, 0)
	if !slices.Equal(v.Roll.Recused, []poll.Recusal{{Person: "m5", ByOther: true}}) {
		t.Errorf("the roll of the unrestricted parent has %+v", v.Roll.Recused)
	}
}
