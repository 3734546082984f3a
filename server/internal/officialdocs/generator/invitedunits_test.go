package generator

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
)

// An issued invitation must stay true when a unit names somebody.
func TestInvitationListsAUnitInsteadOfItsAttendees(t *testing.T) {
	named := []meeting.PersonID{"chi"}
	s := meeting.State{
		Description: meeting.Description{Title: "Phiên họp"},
		People: map[meeting.PersonID]meeting.Participant{
			"an":  {Person: "an", Name: "Lê Văn An"},
			"chi": {Person: "chi", Name: "Vũ Thị Chi", WholeMeetingGuest: true},
		},
		InvitedUnits: map[org.UnitID]meeting.UnitInvitation{"u": {Name: "Phòng Kinh tế", Attendees: named, Added: named}},
	}

	doc, err := MeetingData{Meeting: record.BuildPlannedMeeting(s), Zone: time.UTC}.Invitation()
	got := fmt.Sprint(doc.Body)
	if err != nil ||
		!strings.Contains(got, "Lê Văn An;") ||
		!strings.Contains(got, "- Đại diện Phòng Kinh tế.") ||
		strings.Contains(got, "Chi") {
		t.Errorf("%s, %v", got, err)
	}
}
