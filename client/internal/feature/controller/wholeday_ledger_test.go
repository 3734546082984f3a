//go:build !js

package controller

import (
	"maps"
	"slices"

	"phonghop/server/servertest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// verifyAgainstExpectedRecord loads the meeting on a new device and compares it with the ledger.
func (d *sessionScenario) verifyAgainstExpectedRecord() {
	d.t.Helper()
	fresh := startDevice(d.t, d.t.TempDir())
	fresh.signIn(d.room, servertest.Secretary, false)
	fresh.Device.OpenMeeting(d.meetingID)
	fresh.waitFor("all of it", func() bool {
		s := fresh.Device.SessionView().Meetings[d.meetingID]
		return len(s.Contents) == len(d.items) && len(s.Secretariat) > len(d.items) // plus one for general notes
	})

	s := fresh.Device.SessionView().Meetings[d.meetingID]
	if len(s.Sittings) != 1 || !slices.Equal(s.Sittings[0].Presided, d.expectedRecord.presidingChairs) {
		d.t.Fatalf("sittings %+v, presided %v", s.Sittings, d.expectedRecord.presidingChairs)
	}

	d.compareAttendance(s.Sittings[0])
	for _, id := range d.items {
		if got := s.Items[id].State; got != meeting.Done {
			d.t.Errorf("item %s is %s", id, got)
		}
		d.compareItem(id, s.Contents[id])
		d.compareGuests(id, s)
	}

	for _, own := range d.devices {
		own.waitFor("the same on every device", func() bool {
			return own.Device.SessionView().Meetings[d.meetingID].Phase == meeting.Closed
		})
	}
}

func (d *sessionScenario) compareAttendance(s meeting.Sitting) {
	d.t.Helper()
	got := map[meeting.PersonID][]attendance.Presence{}
	var late []meeting.PersonID
	for p, marks := range s.Attendance {
		for _, m := range marks {
			got[p] = append(got[p], m.As)
		}
		if attendance.IsLate(s.Attendance.ArrivalTime(p), s.Started) {
			late = append(late, p)
		}
	}

	slices.Sort(late)
	if !maps.EqualFunc(got, d.expectedRecord.attendance, slices.Equal) || !slices.Equal(late, d.expectedRecord.lateArrivals) {
		d.t.Errorf("attendance %v, late %v; the ledger has %v, %v", got, late, d.expectedRecord.attendance, d.expectedRecord.lateArrivals)
	}
}

func (d *sessionScenario) compareGuests(id meeting.ItemID, s meeting.State) {
	d.t.Helper()
	var guest []attendance.Presence
	for _, marks := range s.Items[id].Guests {
		for _, m := range marks {
			guest = append(guest, m.As)
		}
	}

	if !slices.Equal(guest, d.expectedRecord.guestPresenceByItem[id]) {
		d.t.Errorf("item %s: its guest %v; the ledger has %v", id, guest, d.expectedRecord.guestPresenceByItem[id])
	}

	var spoke []meeting.PersonID
	for _, n := range s.Secretariat[id].Notes {
		spoke = append(spoke, n.Speaker)
	}

	if !slices.Equal(spoke, d.expectedRecord.speakersOfNotesByItem[id]) {
		d.t.Errorf("item %s: notes on what %v said; the ledger has %v", id, spoke, d.expectedRecord.speakersOfNotesByItem[id])
	}
}

func (d *sessionScenario) compareItem(id meeting.ItemID, c meeting.Content) {
	d.t.Helper()
	var said []speech
	for _, one := range c.Floor.History {
		said = append(said, speech{one.Person, one.Kind, int(one.To.Sub(one.From).Minutes())})
	}

	if !slices.Equal(said, d.expectedRecord.speeches[id]) {
		d.t.Errorf("item %s: said %v; the ledger has %v", id, said, d.expectedRecord.speeches[id])
	}

	answered := 0
	for _, q := range c.Floor.Questions {
		if q.State == floor.Answered {
			answered++
		}
	}

	if answered != d.expectedRecord.answeredQuestionCountByItem[id] {
		d.t.Errorf("item %s: %d questions answered, the ledger has %d", id, answered, d.expectedRecord.answeredQuestionCountByItem[id])
	}

	for _, v := range c.Votes {
		got := expectedVoteCounts{presentCount: v.Result.Present}
		want := *d.expectedRecord.votes[v.ID]
		for _, o := range v.Result.Options {
			got.ballotCountByAnswer = append(got.ballotCountByAnswer, o.Count)
		}
		if got.presentCount != want.presentCount || !slices.Equal(got.ballotCountByAnswer, want.ballotCountByAnswer) {
			d.t.Errorf("vote %s: %v; the ledger has %v", v.ID, got, want)
		}
	}
}
