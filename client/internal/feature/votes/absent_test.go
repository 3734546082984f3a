package votes

import (
	"slices"
	"testing"

	"phonghop/client/internal/feature/agenda/agendatest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// Three sources decide whether a voter is absent. A manual override has the highest priority, then the attendance list,
// and last whether the voter's device is connected.
func TestAbsenteesWhenVoteOpens(t *testing.T) {
	m := agendatest.New(t)
	for _, id := range []meeting.PersonID{"dead", "left", "came", "never", "silent", "hand"} {
		m.MustExecute("van", meeting.SetParticipant{Participant: meeting.Participant{Person: id, Name: string(id), Member: true}})
	}
	m.AddItem("1", 0)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	for who, as := range map[meeting.PersonID]attendance.Presence{"dead": attendance.Present, "hand": attendance.Present, "left": attendance.Left, "came": attendance.Absent, "never": attendance.Absent} {
		m.MustExecute("van", meeting.RecordPresence{People: []meeting.PersonID{who}, As: as})
	}
	mc := newMeetingContext(m.View("tuong"), "m", agendatest.CommandTime)
	v := meeting.Voting{Plan: meeting.VotePlan{Electors: meeting.Members, Poll: poll.Poll{Method: poll.Approve}}}
	l := fetchedVoteStatus{loaded: true, view: protocol.VoteView{Connected: []meeting.PersonID{"came", "left", "hand", "ngan"}}}
	got := mc.currentAbsentees(v, mc.State.CurrentVoterRoll("1", v.Plan), l, map[meeting.PersonID]bool{"hand": true})
	if want := []meeting.PersonID{"hand", "left", "never", "silent"}; !slices.Equal(got, want) {
		t.Errorf("absent are %v, want %v", got, want)
	}
	// Here it is unknown which devices are connected. A person without an attendance entry is then treated as absent,
	// but only if attendance was recorded for someone else.
	got = mc.currentAbsentees(v, mc.State.CurrentVoterRoll("1", v.Plan), fetchedVoteStatus{}, nil)
	if want := []meeting.PersonID{"came", "left", "never", "ngan", "silent"}; !slices.Equal(got, want) {
		t.Errorf("without a vote status: absent %v, want %v", got, want)
	}
	mc.State.Attendance = nil
	if got = mc.currentAbsentees(v, mc.State.CurrentVoterRoll("1", v.Plan), fetchedVoteStatus{}, nil); len(got) > 0 {
		t.Errorf("without a roll call: absent %v", got)
	}
}

func TestSpeakerWithoutCheckInIsNotAbsentWhenVoteOpens(t *testing.T) {
	m := agendatest.New(t)
	m.MustExecute("van", meeting.SetParticipant{Participant: meeting.Participant{Person: "speaker", Name: "speaker", Member: true}})
	m.AddItem("1", 0)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})
	m.MustExecute("tuong", meeting.GiveFloor{Item: "1", To: "speaker"})
	mc := newMeetingContext(m.View("tuong"), "m", agendatest.CommandTime)
	v := meeting.Voting{Plan: meeting.VotePlan{Electors: meeting.Members, Poll: poll.Poll{Method: poll.Approve}}}
	if got := mc.currentAbsentees(v, mc.State.CurrentVoterRoll("1", v.Plan), fetchedVoteStatus{loaded: true}, nil); !slices.Equal(got, []meeting.PersonID{"ngan"}) {
		t.Errorf("absent are %v, want only ngan", got)
	}
}
