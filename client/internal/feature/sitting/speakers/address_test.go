package speakers

import (
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

func TestGuestIsAddressedAsComradeOnlyIfRecorded(t *testing.T) {
	guest := meeting.Participant{Roles: []meeting.Role{meeting.Guest}}
	for _, c := range []struct {
		setting meeting.FormOfAddress
		person  meeting.Participant
		want    meeting.FormOfAddress
	}{
		{"", meeting.Participant{}, meeting.Comrade},
		{"", guest, meeting.Deputy},
		{meeting.Comrade, guest, meeting.Deputy},
		{"", meeting.Participant{WholeMeetingGuest: true}, meeting.Deputy},
		{"", meeting.Participant{WholeMeetingGuest: true, Honorific: roster.Comrade}, meeting.Comrade},
		{meeting.SirMadam, guest, meeting.SirMadam},
	} {
		var s meeting.State
		s.Address = c.setting
		if got := formOfAddress(s, c.person); got != c.want {
			t.Errorf("setting %q, roles %v: got %q, want %q", c.setting, c.person.Roles, got, c.want)
		}
	}
}
