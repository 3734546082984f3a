package voting

import (
	"slices"
	"testing"

	"phonghop/client/internal/agenda/agendatest"
	"phonghop/shared/attendance"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
	"phonghop/shared/protocol"
)

// Who counts as absent when a vote opens: a mark by hand says it before the
// attendance, and that before the devices.
func TestWhoIsAbsentWhenAVoteOpens(t *testing.T) {
	m := agendatest.New(t)
	for _, id := range []meeting.PersonID{"dead", "left", "came", "never", "silent", "hand"} {
		m.Do("van", meeting.SetParticipant{Participant: meeting.Participant{Person: id, Name: string(id), Member: true}})
	}
	m.Item("1", 0)
	m.Do("van", meeting.Publish{})
	m.Do("tuong", meeting.OpenSitting{})
	for who, as := range map[meeting.PersonID]attendance.Presence{"dead": attendance.Present, "hand": attendance.Present, "left": attendance.Left, "came": attendance.Absent, "never": attendance.Absent} {
		m.Do("van", meeting.RecordPresence{People: []meeting.PersonID{who}, As: as})
	}
	sc := sceneOf(m.View("tuong"), "m", agendatest.Noon)
	v := meeting.Voting{Plan: meeting.VotePlan{Electors: meeting.Members, Poll: poll.Poll{Method: poll.Approve}}}
	l := look{known: true, view: protocol.VoteView{Connected: []meeting.PersonID{"came", "left", "hand", "ngan"}}}
	got := sc.absentNow(v, sc.State.CurrentRoll("1", v.Plan), l, map[meeting.PersonID]bool{"hand": true})
	if want := []meeting.PersonID{"hand", "left", "never", "silent"}; !slices.Equal(got, want) {
		t.Errorf("absent are %v, want %v", got, want)
	}
	// Before it is known who has a device there: of whom nothing was noted, he is not there where others were noted at all.
	got = sc.absentNow(v, sc.State.CurrentRoll("1", v.Plan), look{}, nil)
	if want := []meeting.PersonID{"came", "left", "never", "ngan", "silent"}; !slices.Equal(got, want) {
		t.Errorf("without a look: absent are %v, want %v", got, want)
	}
	sc.State.Attendance = nil
	if got = sc.absentNow(v, sc.State.CurrentRoll("1", v.Plan), look{}, nil); len(got) > 0 {
		t.Errorf("without a roll call: absent are %v", got)
	}
}
