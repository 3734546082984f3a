package report

import (
	"phonghop/server/internal/docgen/record"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// checkScreensAgreeWithRecord checks that the screens, which use the meeting's state, and the documents, which use its
// log, agree on who is attending the sitting in progress.
func (m *randomMeeting) checkScreensAgreeWithRecord() {
	if m.state.Phase != meeting.Open || len(m.events)%4 != 0 { // building the record after every step is slow
		return
	}
	sittings, register := record.Build(m.events).Sittings, m.state.EffectiveAttendance(0)
	for who, p := range m.state.People {
		a, shown := sittings[len(sittings)-1].Attendee(who), register.LatestEntry(who).As
		inRecord, onScreen := a.Attended && a.Left.IsZero(), shown == attendance.Present || shown == attendance.AttendsByPhone
		// The state does not keep the time at which a chair started an item or a secretary made a correction. So only
		// the log shows that a chair returned, or that a vote counted a person after their absence was entered.
		mayHaveReturned := inRecord && shown != "" && (p.HasRole(meeting.Chair) || register.LatestEntry(who).Corrected)
		if inRecord != onScreen && !mayHaveReturned && !p.HasRole(meeting.Guest) {
			m.t.Fatalf("%s is %q on screen, but the record has %+v; register: %+v", who, shown, a, m.state.Attendance[who])
		}
	}
}
