package participants

import (
	"testing"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
)

func fakeWithInvitedUnit() *desktest.Fake {
	f := desktest.FakeWithUnits()
	f.View.InvitedUnits = map[org.UnitID]meeting.UnitInvitation{"economy": {Name: "Phòng Kinh tế"}}
	f.View.UnitRows = []desk.InvitedUnitRow{{ID: "economy", Name: "Phòng Kinh tế"}}
	return f
}

func TestInviteUnits(t *testing.T) {
	suite.RunWithFake(t, fakeWithInvitedUnit(), desktest.WideWindowSize, func(b harness) {
		b.UI.openList()
		b.PressButton(i18n.T("units.invited_count", 1))
		b.PressButton(i18n.T("units.invite"))
		b.PickOption("Văn phòng HĐND và UBND")
		b.CloseMenu()
		b.PressCell("Phòng Kinh tế", 0)
		b.TickRows("Vũ Thị Chi")
		b.PressButton(i18n.T("common.done"))
		b.PressCell("Phòng Kinh tế", 2)
		b.AssertCalls(meeting.InviteUnit{Unit: "office"}, meeting.NameAttendees{Unit: "economy", People: []meeting.PersonID{"chi"}},
			meeting.InviteUnit{Unit: "economy", Withdraw: true})
	})

	suite.TakeScreenshot(
		t,
		"invited-units",
		fakeWithInvitedUnit,
		desktest.WideWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { b.UI.OpenInvitedUnits() },
	)
}
