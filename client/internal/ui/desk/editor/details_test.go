package editor

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

// To delete a draft meeting, the user must give a reason. The user may pick one of the suggested reasons.
func TestDiscardAndRestoreDraft(t *testing.T) {
	view := desktest.DraftMeetingView()
	view.CanDiscard = true
	suite.Run(t, view, func(b harness) {
		b.PressMenuItem(pageMenu, i18n.T("discard.title"))
		b.PressButton(i18n.T("discard.title"))
		if len(b.Fake.RecordedCalls) > 0 || !b.ShowsText(i18n.T("desk.needed")) {
			t.Fatalf("deleted without a reason: %q", b.Fake.RecordedCalls)
		}

		desktest.FindAll[*form.Suggestion](b.Canvas)[0].Tapped(&fyne.PointEvent{})
		b.PressButton(i18n.T("discard.title"))
		b.AssertCalls("POST /v1/meetings/m/commands Discard{Reason:Lập trùng}")
		b.Fake.PendingCallbacks[0](nil)
		b.Fake.View = desktest.DiscardedMeetingView()
		b.Host.Refresh()
		if !b.ShowsText("Lập trùng với phiên họp tháng 11") {
			t.Error("the reason is not shown")
		}
		if step := b.UI.NextStep(); step.Run != nil || len(b.UI.Menu()) != 1 {
			t.Errorf("offered: %q and %v", step.Label, b.UI.Menu())
		}

		b.PressButton(i18n.T("discard.undo"))
		b.AssertCalls("POST /v1/meetings/m/commands Discard{Reason:Lập trùng}", meeting.Discard{Undo: true})
	})

	suite.Run(t, desktest.PublishedMeetingView(), func(b harness) {
		for _, x := range b.UI.Menu() {
			if x.Label == i18n.T("discard.title") {
				t.Error("a published meeting can be discarded")
			}
		}
	})
}

// Tab visits every field and scrolls it into view, also on a small screen.
func TestTabScrollsFieldIntoView(t *testing.T) {
	uitest.RequireDesktop(t)
	suite.RunWithFake(t, desktest.NewFake(desktest.DraftMeetingView()), fyne.NewSize(360, 640), func(b harness) {
		b.PressMenuItem(pageMenu, i18n.T("desk.edit_details"))
		for i := range 7 {
			f := b.TextFieldAt(i)
			if b.Canvas.Focused() != f.Focusable() {
				t.Fatalf("Tab does not lead to field %d", i)
			}
			top := fyne.CurrentApp().Driver().AbsolutePositionForObject(f).Y
			if top < 56 || top+f.Size().Height > 640-72 {
				t.Errorf("field %d spans from %v to %v", i, top, top+f.Size().Height)
			}
			b.Canvas.(interface{ FocusNext() }).FocusNext()
		}
	})
}

// If the command is refused, the form stays open with its input. Escape asks before it discards the input.
func TestTypedTextIsKeptAfterErrorOrEscapeKey(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.PressMenuItem(pageMenu, i18n.T("desk.edit_details"))
		b.Fake.ErrToReturn = device.NewError("conflict")
		b.TextFieldAt(0).SetText("Phiên họp tháng 12")
		b.PressButton(i18n.T("common.done"))
		if b.TextFieldAt(0).Text() != "Phiên họp tháng 12" || !b.ShowsText(i18n.Refusal("conflict")) {
			t.Fatal("the refusal is not shown, or the input was lost")
		}

		b.Host.Refresh()
		b.Canvas.Focus(b.TextFieldAt(0).Focusable())
		b.FocusedInput().TypedKey(&fyne.KeyEvent{Name: fyne.KeyEscape})
		if b.Host.Stack.Depth() != 1 || b.Canvas.Overlays().Top() == nil {
			t.Fatal("Escape left the form without asking")
		}

		b.PressButton(i18n.T("desk.stay"))
		b.Fake.ErrToReturn = nil
		b.Fake.RecordedCalls = nil
		b.PressButton(i18n.T("common.done"))
		b.AssertCalls(description("Phiên họp tháng 12", "Phòng họp A, Trụ sở Ủy ban nhân dân thành phố"))
		if b.Host.Stack.Depth() != 0 {
			t.Error("the form is still open after saving")
		}
	})
}
