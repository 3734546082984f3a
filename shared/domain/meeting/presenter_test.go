package meeting_test

import (
	"testing"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

func TestReporterPresentsWhenItemStarts(t *testing.T) { // [C13]
	mark := func(as attendance.Presence) meeting.Command {
		return meeting.RecordPresence{People: []meeting.PersonID{member}, As: as}
	}
	declined := meeting.GiveRSVP{Person: member, Reply: meeting.Absent, Reason: "Đi công tác"}
	standIn := meeting.SetParticipant{Participant: meeting.Participant{Person: "deputy", Name: "Dự thay", StandInFor: member}}
	for name, c := range map[string]struct {
		reporter, want meeting.PersonID
		before         []meeting.Command
	}{
		"no reporter":       {"", chair, nil},
		"member":            {member, member, nil},
		"guest":             {guest, guest, nil},
		"absent":            {member, chair, []meeting.Command{mark(attendance.Absent)}},
		"declined":          {member, chair, []meeting.Command{declined}},
		"declined but came": {member, member, []meeting.Command{declined, mark(attendance.Present)}},
		"stand-in":          {member, "deputy", []meeting.Command{standIn, mark(attendance.Absent)}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newOpenMeeting(t)
			w.mustDo(t, secretary, meeting.ChangeItem{ID: "gamma", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Gamma", Reporter: c.reporter}})
			for _, command := range c.before {
				w.mustDo(t, secretary, command)
			}
			w.mustDo(t, chair, meeting.SetItemState{Item: "gamma", To: meeting.Running})
			if got := w.state.Contents["gamma"].Presenter; got != c.want {
				t.Errorf("%q presents, want %q", got, c.want)
			}
		})
	}
}
