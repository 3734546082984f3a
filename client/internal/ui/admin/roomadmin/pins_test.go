package roomadmin

import (
	"fmt"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/domain/meeting"
)

// The user must confirm the PIN reset, and must confirm leaving the page before the PIN printouts are saved.
func TestBulkPINReset(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.Fake.MeetingList.Me.ID = "lan"
		var kept []byte
		b.Host.Save = func(name string, data []byte, done func(error)) {
			kept = data
			done(nil)
		}
		showRoster(b)
		b.PressButton(i18n.T("pins.title"))
		if len(matchingLabels(b, "Đỗ Thị Lan")) > 0 {
			t.Error("the user's own PIN can be reset")
		}

		b.TapCard("Lê Thu Hà")
		b.PressButton(i18n.N("pins.give_to", 1))
		b.AssertCalls()
		b.PressButton(i18n.T("common.cancel"))
		b.PressButton(i18n.T("pins.all"))
		b.PressButton(i18n.N("pins.give_to", 4))
		b.PressButton(i18n.T("pins.give"))
		b.AssertCalls("pins [minh ha hung screen] 6 digits")
		b.Fake.OnPINProgress(admin.BulkPINChangeProgress{DoneCount: 2, TotalCount: 4})
		if !b.ShowsText(i18n.T("pins.done", 2, 4)) {
			t.Error("the progress is not shown")
		}

		b.Host.Stack.HandleEscape()
		b.PressButton(i18n.T("desk.stay"))
		b.Fake.OnPINProgress(admin.BulkPINChangeProgress{
			DoneCount:    3,
			TotalCount:   4,
			FailedPeople: []meeting.PersonID{"hung"},
			ErrorCode:    "network",
			Finished:     true,
		})

		if !b.ShowsText("Đỗ Văn Hưng") {
			t.Error("the person whose PIN failed is not named")
		}

		b.PressButton(i18n.T("common.retry"))
		b.Fake.OnPINProgress(admin.BulkPINChangeProgress{
			DoneCount:    3,
			TotalCount:   4,
			FailedPeople: []meeting.PersonID{"hung"},
			ErrorCode:    "network",
			Finished:     true,
			HandoutPDF:   []byte("%PDF"),
		})

		b.PressButton(i18n.T("pins.save"))
		if string(kept) != "%PDF" || !b.ShowsText(i18n.T("pins.saved")) {
			t.Errorf("saved %q", kept)
		}

		depth := b.Host.Stack.Depth()
		b.Host.Stack.HandleEscape() // saved, so no confirmation
		if b.Host.Stack.Depth() != depth-1 {
			t.Error("leaving needs a confirmation although the handouts are saved")
		}
	})
}

func matchingLabels(b harness, title string) (out []string) {
	for _, text := range desktest.ButtonLabels(b.Canvas) {
		if text == title {
			out = append(out, text)
		}
	}
	return out
}

func TestPINIsNotStoredInDraft(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.openPINForm(b.Fake.Roster.People[0])
		b.TextFieldAt(0).SetText("918273")
		if len(b.Fake.TextsByName) != 0 {
			t.Errorf("stored drafts: %v", b.Fake.TextsByName)
		}
	})
}

// A new PIN signs the person's devices out, so a stray click must not set one.
func TestResetPIN(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		showRoster(b)
		b.TapCard("Lê Thu Hà")
		b.TapCard(i18n.T("desk.new_pin"))
		if len(b.Fake.RecordedCalls) > 0 {
			t.Fatal("the PIN was replaced without a confirmation")
		}

		b.PressButton(i18n.T("pins.give"))
		var pin string
		if _, err := fmt.Sscanf(b.Fake.RecordedCalls[0], `pin ha "" %s`, &pin); err != nil || len(pin) != input.MinPINLength {
			t.Fatalf("calls = %q", b.Fake.RecordedCalls)
		}

		b.Fake.PendingCallbacks[0](nil)
		if !b.ShowsText(deskui.FormatPIN(pin)) {
			t.Error("the PIN is not shown")
		}

		b.PressButton(i18n.T("common.done"))
		b.TapCard(i18n.T("desk.new_pin"))
		b.PressButton(i18n.T("pins.give"))
		b.Fake.PendingCallbacks[1](device.NewError("forbidden"))
		if !b.ShowsText(i18n.Refusal("forbidden")) {
			t.Error("the refusal is not shown")
		}
	})
}

// The slips go to the printer without being saved first.
func TestPINSlipsPrintDirectly(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		printed := ""
		b.Host.Save = func(string, []byte, func(error)) { t.Error("the save dialog opened") }
		b.Host.Print = func(_ string, pdf []byte, done func(error)) {
			printed = string(pdf)
			done(nil)
		}
		b.UI.resetPINs([]meeting.PersonID{"ha"})
		b.Fake.OnPINProgress(admin.BulkPINChangeProgress{DoneCount: 1, TotalCount: 1, Finished: true, HandoutPDF: []byte("%PDF")})
		b.PressButton(i18n.T("pins.print"))
		b.Host.Stack.HandleEscape()
		if printed != "%PDF" || b.Host.Stack.Depth() != 0 {
			t.Errorf("printed %q; %d pages are open", printed, b.Host.Stack.Depth())
		}
	})
}
