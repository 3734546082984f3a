package roster

import (
	"testing"

	"phonghop/shared/domain/org"
)

const lastDay, dayAfter org.Date = "2026-06-30", "2026-07-01"

// roomWith returns a roster with the person "p", and a Committee that has one other member.
func roomWith(positions []org.Position, memberships ...org.Membership) State {
	committee := org.Body{ID: "b", IssuesForOtherMeetings: true, Members: append(memberships, org.Membership{Person: "other"})}
	return State{
		People: map[PersonID]Person{"p": {ID: "p", Kind: KindPerson}},
		Org:    org.State{Positions: positions, Bodies: map[org.BodyID]org.Body{"b": committee}},
	}
}

func TestStanding(t *testing.T) { // [U16]
	ended := org.Period{Until: lastDay}
	endedPost := org.Position{Person: "p", Title: "Chuyên viên", Period: ended}
	endedSeat := org.Membership{Person: "p", Period: ended}
	expired := roomWith(nil)
	expired.People["p"] = Person{ID: "p", Kind: KindPerson, Until: lastDay}
	removed := PersonRemoved{Person: "p", Day: dayAfter}.apply(roomWith(nil))

	for name, c := range map[string]struct {
		room               State
		hasLeft, outOfTerm bool
	}{
		"nothing is recorded":    {room: roomWith(nil)},
		"the only post ends":     {room: roomWith([]org.Position{endedPost}), hasLeft: true, outOfTerm: true},
		"a later post follows":   {room: roomWith([]org.Position{endedPost, {Person: "p", Period: org.Period{From: "2026-08-01"}}})},
		"he retires as a member": {room: roomWith([]org.Position{endedPost}, org.Membership{Person: "p"})},
		"only his seat ends":     {room: roomWith([]org.Position{{Person: "p"}}, endedSeat), outOfTerm: true},
		"he was only a member":   {room: roomWith(nil, endedSeat), hasLeft: true, outOfTerm: true},
		"the account expires":    {room: expired, hasLeft: true, outOfTerm: true},
		"the account is removed": {room: removed, hasLeft: true, outOfTerm: true},
		"the account is locked":  {room: PersonLocked{Person: "p", On: true}.apply(roomWith(nil, org.Membership{Person: "p"}))},
	} {
		before := c.room.StandingOn("p", lastDay)
		after := c.room.StandingOn("p", dayAfter)
		if before.HasLeft || before.IsOutOfTerm("b") || after.HasLeft != c.hasLeft || after.IsOutOfTerm("b") != c.outOfTerm {
			t.Errorf("%s: before %+v, after %+v", name, before.HasLeft, after.HasLeft)
		}
		if c.hasLeft && after.LastDay != lastDay {
			t.Errorf("%s: the last day is %q", name, after.LastDay)
		}
		if unknownDay := c.room.StandingOn("p", ""); unknownDay.HasLeft && !c.room.RemovedPersonIDs["p"] {
			t.Errorf("%s: a clock in doubt ends a term", name)
		}
	}
}

func TestTransferredSignerHasLostCapacity(t *testing.T) { // [O14]
	capacity := []org.CapacityLine{{Title: "Chánh Văn phòng"}}
	for next, want := range map[string]bool{"Giám đốc": true, "Phó Chánh Văn phòng": true, "Ủy viên, Chánh Văn phòng": false} {
		s := roomWith([]org.Position{
			{Person: "p", Title: "Chánh Văn phòng UBND", Period: org.Period{Until: lastDay}},
			{Person: "p", Title: next, Period: org.Period{From: dayAfter}},
		})
		if s.StandingOn("p", lastDay).HasLostCapacity("", capacity) || s.StandingOn("p", dayAfter).HasLostCapacity("", capacity) != want {
			t.Errorf("%s: want %t from the first day", next, want)
		}
	}
}
