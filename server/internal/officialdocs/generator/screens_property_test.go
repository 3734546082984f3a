package generator

import (
	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// checkScreensAgreeWithRecord checks that the screens, which use the meeting's state, and the documents, which use its
// log, agree on who is attending the sitting in progress.
func (m *randomMeeting) checkScreensAgreeWithRecord() {
	if m.state.Phase != meeting.Open || len(m.events)%4 != 0 { // building the record after every step is slow
		return
	}

	sittings := record.Build(m.events).Sittings
	register := m.state.RollCall(0)
	for who, p := range m.state.People {
		a := sittings[len(sittings)-1].Attendee(who)
		shown := register.LatestEntry(who).As
		inRecord := a.Attended && a.Left.IsZero()
		onScreen := shown == attendance.Present || shown == attendance.AttendsByPhone
		if inRecord != onScreen && !p.HasRole(meeting.Guest) {
			m.t.Fatalf("%s is %q on screen, but the record has %+v; register: %+v", who, shown, a, m.state.Attendance[who])
		}
	}
}
