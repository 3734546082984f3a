package issuingform

import (
	"testing"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

func TestOnlyRecipientsWithoutAnAccountAreUnreached(t *testing.T) {
	room := roster.State{
		Org: org.State{
			Units:     map[org.UnitID]org.Unit{"a": {ID: "a", Name: "Phòng Kinh tế"}, "b": {ID: "b", Name: "Sở Nội vụ"}},
			Positions: []org.Position{{Person: "an", Unit: "a"}, {Person: "binh", Unit: "b"}},
		},
		RemovedPersonIDs: map[roster.PersonID]bool{"binh": true},
	}

	all := []org.Recipient{{Participants: true}, {Person: "an"}, {Unit: "a"}, {Unit: "b"}}
	for count, want := range map[int]string{3: "", 4: i18n.T("issuing.unreached", "Sở Nội vụ")} {
		if got := UnreachedText(room, org.Issuing{Recipients: all[:count]}, "2027-01-04"); got != want {
			t.Errorf("%d recipients: %q, want %q", count, got, want)
		}
	}
}
