package roomadmin

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// Contact details are shown in the form, autosaved and can be undone.
func TestPersonFormEditsContactDetails(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.Fake.ContactsByPerson = map[meeting.PersonID]roster.Contact{"hung": {Mail: "hung@hailam.vn", Phone: "0912345678"}}
		showRoster(b)
		b.TapCard("Đỗ Văn Hưng")
		if !b.ShowsText("hung@hailam.vn") {
			t.Error("the person's page does not show the contact details")
		}

		b.PressButton(i18n.T("common.edit"))
		b.TextFieldAt(5).SetText("0987 654 321")
		b.PressButton(i18n.T("common.done"))
		b.Fake.PendingCallbacks[0](nil)
		b.Host.Stack.Top().Undo()
		b.Fake.PendingCallbacks[1](nil)
		b.AssertCalls(
			"PUT /v1/people/hung/contact {Mail:hung@hailam.vn Phone:0987654321}",
			"PUT /v1/people/hung/contact {Mail:hung@hailam.vn Phone:0912345678}",
		)
	})
}

func TestUnloadedContactIsNotOverwritten(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.Fake.ErrToReturn = device.NewError("network")
		showRoster(b)
		b.TapCard("Đỗ Văn Hưng")
		b.PressButton(i18n.T("common.edit"))
		if n := len(desktest.FindAll[*input.TextField](b.Canvas)); n != 4 {
			t.Errorf("%d fields", n)
		}

		b.TextFieldAt(1).SetText("Phó Giám đốc")
		b.PressButton(i18n.T("common.done"))
		b.Fake.PendingCallbacks[0](nil)
		b.AssertCalls(
			"PUT /v1/people/hung {ID:hung Kind:person Name:Đỗ Văn Hưng Position:Phó Giám đốc Unit:Sở Xây dựng Order:60 Roles:none}",
		)
	})
}

// Text that is typed while a save request is in progress is sent after that request completes. The form closes when
// everything is saved. One undo reverts all changes made in the form.
func TestRosterFormAutosaves(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		showRoster(b)
		b.TapCard("Đỗ Văn Hưng")
		b.PressButton(i18n.T("common.edit"))
		b.TextFieldAt(1).SetText("Phó Giám đốc")
		desktest.AdvanceTime(2 * form.AutosaveDelay)
		b.TextFieldAt(1).SetText("Quyền Giám đốc")
		desktest.AdvanceTime(2 * form.AutosaveDelay)
		b.AssertCalls(
			"PUT /v1/people/hung {ID:hung Kind:person Name:Đỗ Văn Hưng Position:Phó Giám đốc Unit:Sở Xây dựng Order:60 Roles:none}",
		)
		b.PressButton(i18n.T("common.done"))
		b.Fake.PendingCallbacks[0](nil)
		b.AssertCalls(
			"PUT /v1/people/hung {ID:hung Kind:person Name:Đỗ Văn Hưng Position:Phó Giám đốc Unit:Sở Xây dựng Order:60 Roles:none}",
			"PUT /v1/people/hung {ID:hung Kind:person Name:Đỗ Văn Hưng Position:Quyền Giám đốc Unit:Sở Xây dựng Order:60 Roles:none}",
		)
		if b.Host.Stack.Depth() != 3 {
			t.Fatal("the form closed before it was saved")
		}

		b.Fake.PendingCallbacks[1](nil)
		if b.Host.Stack.Depth() != 2 {
			t.Fatal("the form is still open")
		}

		b.PressButton(i18n.T("common.undo")) // the button in the footer notice
		b.Fake.PendingCallbacks[2](nil)
		if p, _ := b.Fake.Roster.Person("hung"); p.Position != "Giám đốc" {
			t.Errorf("undo restored %q", p.Position)
		}
	})
}

// Two users edit the roster at the same time. The test also checks that, after the connection is lost, the form asks
// before it discards unsaved input.
func TestConcurrentRosterEdits(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.openPerson("hung")
		p, _ := b.Fake.Roster.Person("hung")
		b.UI.editPerson(p)
		b.TextFieldAt(1).SetText("Phó Giám đốc")

		for n, q := range b.Fake.Roster.People {
			if q.ID == "hung" {
				b.Fake.Roster.People[n].Precedence = 7
			}
		}

		b.Host.Refresh()
		if got := b.TextFieldAt(3).Text(); got != "7" {
			t.Errorf("the remote change is not shown: %q", got)
		}

		b.PressButton(i18n.T("common.done"))
		b.Fake.PendingCallbacks[0](device.NewError("network"))
		if b.Host.Stack.Depth() != 2 || !b.ShowsText(i18n.Refusal("network")) {
			t.Fatal("the failed save is not shown")
		}

		b.Host.Stack.HandleEscape()
		b.Fake.PendingCallbacks[1](device.NewError("network"))
		if b.Canvas.Overlays().Top() == nil {
			t.Error("unsaved input was discarded without confirmation")
		}

		b.AssertCalls(
			"PUT /v1/people/hung {ID:hung Kind:person Name:Đỗ Văn Hưng Position:Phó Giám đốc Unit:Sở Xây dựng Order:7 Roles:none}",
			"PUT /v1/people/hung {ID:hung Kind:person Name:Đỗ Văn Hưng Position:Phó Giám đốc Unit:Sở Xây dựng Order:7 Roles:none}",
		)
	})
}

func TestRoster(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		showRoster(b)
		b.PressButton(i18n.T("desk.add_person"))
		b.TextFieldAt(0).SetText("Vũ Thị Mai")
		b.TextFieldAt(1).SetText("Giám đốc")
		b.TextFieldAt(3).SetText("70")
		b.TextFieldAt(6).SetText("12345")
		b.PressButton(i18n.T("common.add"))
		b.AssertCalls() // the PIN is too short
		b.TextFieldAt(6).SetText("482913")
		b.PressButton(i18n.T("common.add"))
		b.AssertCalls("add person Vũ Thị Mai|Giám đốc||70|false|person PIN 6 digits")
		b.PressButton(i18n.T("common.add")) // the request is pending, so nothing is sent twice
		if len(b.Fake.RecordedCalls) != 1 {
			t.Fatal("sent twice")
		}

		b.Fake.PendingCallbacks[0](device.NewError("weak_pin"))
		if b.TextFieldAt(0).Text() != "Vũ Thị Mai" || !b.ShowsText(i18n.Refusal("weak_pin")) {
			t.Fatal("the refusal is not shown, or the input was lost")
		}

		b.PressButton(i18n.T("common.add"))
		b.Fake.PendingCallbacks[1](nil)
		if !b.ShowsText("482 913") {
			t.Error("the new PIN is not shown")
		}
	})
}

func TestEditRosterPerson(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		showRoster(b)
		b.TextFieldAt(0).SetText("do van hung")
		if n := uitest.CountWholeTableRows(b.Canvas); n != 1 {
			t.Fatalf("%d people found", n)
		}

		b.TapCard("Đỗ Văn Hưng")
		b.PressButton(i18n.T("common.edit"))
		b.TextFieldAt(1).SetText("Phó Giám đốc")
		b.PressButton(i18n.T("common.done"))
		b.Fake.PendingCallbacks[0](nil)
		b.TapCard(i18n.T("desk.choose_pin"))
		b.TextFieldAt(0).SetText("730 281")
		b.PressButton(i18n.T("common.save"))
		b.TextFieldAt(0).SetText("730281")
		b.PressButton(i18n.T("common.save"))
		b.Fake.PendingCallbacks[1](nil)
		b.PressButton(i18n.T("common.done"))
		b.PressButton(i18n.T("desk.remove_person"))
		b.PressButton(i18n.T("common.remove"))
		b.Fake.PendingCallbacks[2](device.NewError("last_secretary"))
		if !b.ShowsText(i18n.Refusal("last_secretary")) {
			t.Error("the refusal is not shown")
		}

		b.AssertCalls(
			"PUT /v1/people/hung {ID:hung Kind:person Name:Đỗ Văn Hưng Position:Phó Giám đốc Unit:Sở Xây dựng Order:60 Roles:none}",
			`pin hung "" 730281`,
			"DELETE /v1/people/hung",
		)
	})
}

func TestWeakPINErrorIsVisibleAtField(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		showRoster(b)
		b.PressButton(i18n.T("desk.add_person"))
		b.TextFieldAt(0).SetText("Vũ Thị Mai")
		b.PressButton(i18n.T("common.add"))
		b.Fake.PendingCallbacks[0](device.NewError("weak_pin"))
		f := b.TextFieldAt(4)

		at := fyne.CurrentApp().Driver().AbsolutePositionForObject(f)
		if at.Y < 64 || at.Y+f.Size().Height > 800-72 {
			t.Errorf("the field is from %.0f to %.0f", at.Y, at.Y+f.Size().Height)
		}
		if len(desktest.FindAll[*widget.Banner](b.Canvas)) != 0 || !b.ShowsText(i18n.Refusal("weak_pin")) {
			t.Error("the error is not shown at the field")
		}
	})
}

func TestOutsiderHasALastDayAndNoRoles(t *testing.T) { // [U15]
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		showNewOutsider(b)
		if b.ShowsText(i18n.T("desk.room_secretary_help")) {
			t.Error("an outsider is offered roles")
		}

		b.TextFieldAt(6).SetText("1/1/2040")
		b.PressButton(i18n.T("common.add"))
		if !b.ShowsText(i18n.T("desk.outsider_until_far")) {
			t.Error("a distant last day is not refused")
		}

		b.TextFieldAt(6).SetText("30/11/2026")
		b.PressButton(i18n.T("common.add"))
		b.AssertCalls("add person Hà Minh Quân|||910|false|outsider2026-11-30 PIN 6 digits")
	})
}

func showNewOutsider(b harness) {
	showRoster(b)
	b.UI.addToRoster()
	b.TextFieldAt(0).SetText("Hà Minh Quân")
	uitest.TapText(b.Canvas, i18n.T("desk.kind_outsider"))
}

func TestProjectorCannotBeRoomAdmin(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		showRoster(b)
		b.PressButton(i18n.T("desk.add_person"))
		if !b.ShowsText(i18n.T("desk.room_secretary_help")) {
			t.Fatal("a person is not offered admin rights")
		}
		uitest.TapText(b.Canvas, i18n.T("role.projector"))
		if b.ShowsText(i18n.T("desk.room_secretary_help")) {
			t.Error("a projector account is offered admin rights")
		}
	})
}
