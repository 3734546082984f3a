package editor

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/domain/meeting"
)

// An agenda item that goes to "All" participants does not go to guests. The preview before publishing therefore lists
// separately which items each guest receives.
func TestPublishPreviewListsGuestAccess(t *testing.T) {
	view := desktest.ReadyToPublishView()
	suite.Run(t, view, func(b harness) {
		b.PressButton(i18n.T("desk.publish"))
		if !b.ShowsText(i18n.T("desk.for_all")) || !b.ShowsText(i18n.T("desk.guest_sees_none")) {
			t.Error("the preview does not show that the guest receives nothing")
		}
		v := desktest.ReadyToPublishView()
		v.Items[1].Audience, v.Items[2].Audience = []meeting.PersonID{"bao"}, []meeting.PersonID{"bao"}
		b.Fake.View = v
		b.Host.Refresh()
		if !b.ShowsText(i18n.T("desk.guest_sees", "2, 3")) || b.ShowsText(i18n.T("desk.guest_sees_none")) {
			t.Error("the guest's items are not listed")
		}
	})
}

func TestPublishPreviewCountsGuestsOfWholeMeeting(t *testing.T) {
	view := desktest.ReadyToPublishView()
	for n := range view.People {
		view.People[n].WholeMeetingGuest = view.People[n].Person == "bao"
	}
	for n := range view.Items {
		view.Items[n].Audience = nil
	}
	suite.Run(t, view, func(b harness) {
		b.PressButton(i18n.T("desk.publish"))
		if !b.ShowsText(i18n.T("desk.for_all_and_guests", i18n.N("desk.invited_count", 1))) {
			t.Error("the preview does not say that the guest receives the items")
		}
	})
}

func TestTapOnPublishProblemOpensPersonPicker(t *testing.T) {
	view := desktest.DraftMeetingView()
	view.PublishProblems = append(view.PublishProblems, admin.PublishProblem{MessageKey: "desk.lacking_invitation", Count: 1})
	suite.Run(t, view, func(b harness) {
		b.TapCard(i18n.N("desk.lacking_audience", 1))
		b.TapCard("Trần Anh Tuấn")
		b.PressButton(i18n.T("common.done"))
		b.TapCard(i18n.N("desk.lacking_invitation", 1))
		b.TapCard("Quy hoạch khu đô thị ven sông")
		b.TapCard("Nguyễn Quốc Bảo")
		b.PressButton(i18n.T("common.done"))
		b.AssertCalls(meeting.SetAudience{ID: "i5", Restricted: true, Audience: []meeting.PersonID{"tuan", "lan"}},
			meeting.SetAudience{ID: "i3", Audience: []meeting.PersonID{"bao"}})
	})
}

func TestPublish(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.PressButton(i18n.T("desk.publish"))
		b.PressButton(i18n.T("desk.publish"))
		b.AssertCalls() // an upload is still in progress
	})
	suite.Run(t, desktest.ReadyToPublishView(), func(b harness) {
		b.PressButton(i18n.T("desk.publish"))
		b.AssertCalls()
		b.PressButton(i18n.T("desk.publish"))
		b.AssertCalls(meeting.Publish{})
		if b.Host.Stack.Depth() != 0 {
			t.Error("the preview is still open")
		}
	})
}

func TestTapOnPublishProblemOpensPageToFixIt(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.TapCard(i18n.N("desk.lacking", 3))
		if b.UI.Meeting.SelectedItemID != "i4" {
			t.Errorf("selected %q", b.UI.Meeting.SelectedItemID)
		}
	})
	suite.Run(t, desktest.EmptyMeetingView(), func(b harness) {
		b.TapCard(i18n.T("desk.lacking_time"))
		if len(desktest.FindAll[*input.TextField](b.Canvas)) != 7 {
			t.Error("the details' form is not open")
		}
	})
}

// Tapping a problem found by the checks before publishing always changes the screen. This is true even if the affected
// agenda item is already shown, or if the tap is on the publish page.
func TestTapOnEveryPublishCheckHasVisibleEffect(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.TapCard(i18n.N("desk.lacking_reporter", 4))
		b.PickOption("Trần Anh Tuấn")
		if b.Host.Stack.Depth() != 0 || len(b.Fake.RecordedCalls) != 1 || !strings.Contains(b.Fake.RecordedCalls[0], "tuan") {
			t.Errorf("calls = %q", b.Fake.RecordedCalls)
		}
		for _, want := range []meeting.ItemID{"i4", "i5", "i6", "i4"} {
			b.TapCard(i18n.N("desk.lacking", 3))
			if b.UI.Meeting.SelectedItemID != want || b.Canvas.Focused() != fyne.Focusable(b.UI.documentsSection.AddFilesButton) {
				t.Errorf("selected %q, want %q with the focus on the add button", b.UI.Meeting.SelectedItemID, want)
			}
		}
		b.PressButton(i18n.T("desk.publish"))
		b.TapCard(i18n.N("desk.lacking", 3))
		if b.Host.Stack.Depth() != 0 || b.UI.Meeting.SelectedItemID != "i5" {
			t.Error("the preview still covers the selected item")
		}
	})
}
