package roomadmin

import (
	"testing"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/seating"
)

func showHalls(b harness) {
	b.Fake.Roster.Halls = []roster.Hall{
		{ID: "a", Name: "Hội trường A", Plan: seating.Plan{Shape: seating.Rows, Seats: 60}},
		{ID: "b", Name: "Phòng B"},
	}
	b.UI.Halls().Push(b.Host, i18n.T("halls.title"))
}

func TestRenameAndRemoveAHall(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		showHalls(b)
		b.UI.editHall(b.Fake.Roster.Halls[0])
		for _, name := range []string{"phòng b", "Hội trường lớn"} { // the first is taken
			b.TextFieldAt(0).SetText(name)
			b.PressButton(i18n.T("common.save"))
		}

		b.Fake.PendingCallbacks[0](nil)
		b.UI.editHall(b.Fake.Roster.Halls[1])
		b.PressButton(i18n.T("common.delete"))
		b.PressButton(i18n.T("common.yes"))
		b.AssertCalls("PUT /v1/halls {ID:a Name:Hội trường lớn}", "PUT /v1/halls {ID:b Remove:true}")
	})
}
