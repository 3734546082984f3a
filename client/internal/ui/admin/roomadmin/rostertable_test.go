package roomadmin

import (
	"fmt"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

// laptopWindowSize is what a 1366x768 screen leaves for a window between its title bar and the task bar.
var laptopWindowSize = fyne.NewSize(1366, 720)

func fakeWithManyPeople() *desktest.Fake {
	f := desktest.FakeWithDraftMeeting()
	for i := range 2000 {
		f.Roster.People = append(f.Roster.People, device.PersonRow{
			ID:       meeting.PersonID(fmt.Sprint("p", i)),
			Name:     fmt.Sprint("Trần Thị Mai ", i),
			Position: "Chuyên viên",
			Unit:     "Phòng Kinh tế",
		})
	}

	return f
}

// A second edit of the same person waits for the first, so that it does not overwrite it.
func TestRosterInlineEdits(t *testing.T) {
	suite.RunWithFake(t, desktest.FakeWithDraftMeeting(), laptopWindowSize, func(b harness) {
		showRoster(b)
		edit := func(column int, text string) { b.EditCell("Đỗ Văn Hưng", column, text) }
		edit(1, " Phó Giám đốc ")
		edit(5, "7")
		b.AssertCalls(
			"PUT /v1/people/hung {ID:hung Kind:person Name:Đỗ Văn Hưng Position:Phó Giám đốc Unit:Sở Xây dựng Order:60 Roles:none}",
		)
		b.Fake.PendingCallbacks[0](nil)
		b.AssertCalls(
			"PUT /v1/people/hung {ID:hung Kind:person Name:Đỗ Văn Hưng Position:Phó Giám đốc Unit:Sở Xây dựng Order:60 Roles:none}",
			"PUT /v1/people/hung {ID:hung Kind:person Name:Đỗ Văn Hưng Position:Phó Giám đốc Unit:Sở Xây dựng Order:7 Roles:none}",
		)
		b.Fake.PendingCallbacks[1](device.NewError("network"))
		if !b.ShowsText(i18n.Refusal("network")) || !b.ShowsText("60") {
			t.Error("a refused edit must show the error and the old value")
		}

		b.Fake.RecordedCalls = nil
		edit(3, "not an address")
		b.AssertCalls()
		if !b.ShowsText(i18n.T("emails.bad_mail")) {
			t.Error("an invalid address is not refused")
		}

		b.Host.Stack.Top().Undo()
		b.AssertCalls("PUT /v1/people/hung {ID:hung Kind:person Name:Đỗ Văn Hưng Position:Giám đốc Unit:Sở Xây dựng Order:60 Roles:none}")
	})
}

func TestRosterActionsOnSelection(t *testing.T) {
	suite.RunWithFake(t, desktest.FakeWithDraftMeeting(), laptopWindowSize, func(b harness) {
		b.Fake.MeetingList.Me.ID = "lan"
		showRoster(b)
		choose := func() {
			for _, name := range []string{"Đỗ Thị Lan", "Lê Thu Hà", "Đỗ Văn Hưng"} {
				uitest.TapRowCheckbox(b.Canvas, name)
			}
		}

		choose()
		act := func(key string) {
			b.PressButton(i18n.T("table.selected", "3"))
			desktest.AdvanceTime(2 * widget.DoubleTapGuardDelay)
			uitest.TapText(b.Canvas, i18n.T(key))
		}

		act("common.remove")
		b.PressButton(i18n.T("common.remove"))
		b.Fake.PendingCallbacks[0](nil)
		b.Fake.PendingCallbacks[1](device.NewError("network"))
		if len(b.Fake.RecordedCalls) != 2 || !b.ShowsText(i18n.Refusal("network")) || b.Fake.RecordedCalls[1] == "remove person lan" {
			t.Errorf("calls = %q; want two other people before the user, and the error shown", b.Fake.RecordedCalls)
		}

		b.Fake.RecordedCalls = nil
		desktest.FindAll[*table.Table](b.Canvas)[0].SetSelection()
		choose()
		act("desk.new_pin")
		b.PressButton(i18n.T("pins.give"))
		b.AssertCalls("pins [ha hung] 6 digits")
	})
}
