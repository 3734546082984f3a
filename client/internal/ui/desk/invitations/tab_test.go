package invitations

import (
	"slices"
	"testing"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func TestReceivesCellFollowsTheAudiences(t *testing.T) {
	items := desktest.DraftMeetingView().Items // item 5 is restricted to lan
	items[1].Audience = []meeting.PersonID{"guest"}

	guest := []meeting.Role{meeting.Guest}
	for want, p := range map[string]meeting.Participant{
		i18n.T("desk.all_items"):             {Person: "lan"},
		i18n.T("desk.all_items_except", "5"): {Person: "ha", WholeMeetingGuest: true},
		i18n.T("desk.some_items", "2"):       {Person: "guest", Roles: guest},
		i18n.T("desk.no_items"):              {Person: "bao", Roles: guest},
	} {
		if got := receivesCell(items, p).Text; got != want {
			t.Errorf("%s receives %q, want %q", p.Person, got, want)
		}
	}

	items[4].CanReadDocuments = false
	items[4].Audience = nil
	if got, want := receivesCell(items, meeting.Participant{Person: "lan"}).Text, i18n.T("desk.some_items", "1, 2, 3, 4, 6"); got != want {
		t.Errorf("with an unknown audience: %q, want %q", got, want)
	}
}

func TestDraftAndCalendarEntryAreSaved(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		var saved []string
		b.Host.Save = func(name string, data []byte, _ func(error)) { saved = append(saved, name+" "+string(data)) }
		for _, item := range b.UI.menu()[1:3] {
			item.Run()
		}
		want := []string{"invitation.docx /v1/meetings/m/reports/invitation.docx", "giay-moi.ics /v1/meetings/m/calendar"}
		if !slices.Equal(saved, want) || len(b.Fake.RequestsTo(protocol.AddInvitationCopy)) != 1 {
			t.Errorf("saved %q; the server must be told of the draft", saved)
		}
	})
}
