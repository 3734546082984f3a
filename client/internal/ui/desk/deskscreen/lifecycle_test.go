package deskscreen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// The count starts at the list of meetings and ends when the new meeting has been sent to its participants.
func TestNextMeetingWithPostponedItemsTakesAtMostSixClicks(t *testing.T) {
	suite.Run(t, desktest.ReadyToPublishView(), func(b harness) {
		b.Fake.UnfinishedItems = desktest.SampleUnfinishedItems()
		clicks := 0
		click := func(do func(string), label string) {
			clicks++
			do(label)
		}
		click(func(string) { startNewMeeting(b, true) }, "")
		click(b.TapCard, "Phiên họp thường kỳ tháng 10")
		click(b.PressButton, i18n.T("desk.create"))
		click(b.PressButton, i18n.T("desk.step_send"))
		click(b.PressButton, i18n.N("desk.step_send_to", 5))
		click(b.PressButton, i18n.T("desk.send_as_is"))

		b.AssertCalls(
			"open o",
			"copy o as Phiên họp thường kỳ tháng 11||08:00 - 11:00 · Thứ Sáu, 27/11/2026|{[land market] false false true false}",
			"leave o",
			"show new",
			meeting.Publish{},
		)

		if clicks > 6 {
			t.Errorf("%d clicks", clicks)
		}
	})
}

func TestBlankMeetingOffersPostponedItems(t *testing.T) {
	suite.Run(t, desktest.ReadyToPublishView(), func(b harness) {
		b.Fake.UnfinishedItems = desktest.SampleUnfinishedItems()
		startNewMeeting(b, false)
		b.TextFieldAt(0).SetText("Họp đột xuất")
		b.TapIconButton(i18n.T("next.unfinished", "Sắp xếp chợ trung tâm"))
		b.PressButton(i18n.T("desk.create"))
		b.AssertCalls("open o", "copy o as Họp đột xuất|||{[market] false false false true}", "leave o", "show new")
	})
}

func openNextMeetingForm(b harness) {
	b.Fake.UnfinishedItems = desktest.SampleUnfinishedItems()
	b.PressMenuItem(pageMenu, i18n.T("desk.copy_this"))
}

func TestNextMeetingCopiesOnlyTickedItems(t *testing.T) {
	suite.Run(t, desktest.PublishedMeetingView(), func(b harness) {
		openNextMeetingForm(b)
		b.TapIconButton(i18n.T("next.unfinished", "Sắp xếp chợ trung tâm"))
		b.TapIconButton(i18n.T("next.review_tasks"))
		b.TapIconButton(i18n.N("next.other_items", 5))
		b.PressButton(i18n.T("desk.create"))
		b.AssertCalls(
			"open m",
			"copy m as Phiên họp thường kỳ tháng 12|Phiên họp thường kỳ|08:00 - 11:30 · Thứ Hai, 28/12/2026|{[land] true false false false}",
			"show new",
		)
	})
}

// moveIntoBookedHall fills in the reschedule form, whose fields are the reason, the place and the times.
func moveIntoBookedHall(b harness) {
	b.Fake.Bookings = []protocol.Booking{desktest.SampleBooking()}
	b.PressMenuItem(pageMenu, i18n.T("schedule.move"))
	for i, text := range []string{"Chủ tọa đi công tác", "Hội trường", "30/11/2026"} {
		b.TextFieldAt(i).SetText(text)
	}
}

func TestRescheduleWarnsOfConflictAndShowsWhoWasNotified(t *testing.T) {
	suite.Run(t, desktest.ReschedulableMeetingView(), func(b harness) {
		moveIntoBookedHall(b)
		warning := i18n.T("schedule.same_place", "Hội trường")
		if !b.ShowsText(warning) {
			t.Error("no warning for the booked hall")
		}

		b.TextFieldAt(2).SetText("20/11/2026")
		b.PressButton(i18n.T("schedule.move_submit"))
		if b.ShowsText(warning) || !b.ShowsText(i18n.T("schedule.in_past")) {
			t.Error("the warning stays, or a past date is accepted")
		}

		b.TextFieldAt(2).SetText("01/12/2026")
		b.PressButton(i18n.T("schedule.move_submit"))
		b.AssertCalls("POST /v1/meetings/m/commands Reschedule{Place:Hội trường Starts:2026-12-01T08:00 Ends:2026-12-01T11:30 Reason:Chủ tọa đi công tác}")
		b.Fake.InvitationEmails = desktest.SampleInvitations()
		b.Fake.PendingCallbacks[0](nil)
		b.Fake.View.Form.Place = "Hội trường"
		b.Host.Refresh()
		if !b.ShowsText(i18n.N("emails.old_count", 1)) || !b.ShowsText(i18n.T("emails.kind.old")) {
			t.Error("the holder of an old invitation is not shown")
		}
	})
}

func TestChoosingAReasonDoesNotMoveTheDate(t *testing.T) {
	suite.Run(t, desktest.ReschedulableMeetingView(), func(b harness) {
		b.PressMenuItem(pageMenu, i18n.T("schedule.move"))
		positionOf := fyne.CurrentApp().Driver().AbsolutePositionForObject
		before := positionOf(b.TextFieldAt(2))
		desktest.FindAll[*form.Suggestion](b.Canvas)[0].Tapped(nil)
		if now := positionOf(b.TextFieldAt(2)); now != before || b.TextFieldAt(0).Text() != i18n.T("schedule.reason_chair") {
			t.Errorf("the date moved from %v to %v; the reason is %q", before, now, b.TextFieldAt(0).Text())
		}
	})
}

func TestDetailsOfPublishedMeetingOmitTimeAndPlace(t *testing.T) {
	suite.Run(t, desktest.ReschedulableMeetingView(), func(b harness) {
		b.PressMenuItem(pageMenu, i18n.T("desk.edit_details"))
		if n := len(desktest.FindAll[*input.TextField](b.Canvas)); n != 2 {
			t.Errorf("%d fields, want only the title and the kind", n)
		}
	})
}

// fakeAfterCancellation returns a cancelled meeting in a room without a mail server, whose invitation was shared as text.
func fakeAfterCancellation() *desktest.Fake {
	f := desktest.NewFake(desktest.CancelledMeetingView())
	cancelled := []string{protocol.ChangedCancelled}
	f.InvitationEmails = protocol.Invitations{
		Due:  1,
		Text: "Thông báo hủy",
		Copies: []protocol.InvitationCopy{
			{Form: protocol.InvitationAsText, At: desktest.SampleMeetingStartTime.AddDate(0, 0, -5), Changes: cancelled},
		},
		People: []protocol.Invitee{
			{Person: "ha", Name: "Lê Thu Hà", Phone: "0912345678", Copy: protocol.InvitationAsText, Outdated: true, Changes: cancelled},
		},
	}

	return f
}

func TestCancelNeedsReasonAndConfirmation(t *testing.T) {
	suite.Run(t, desktest.ReschedulableMeetingView(), func(b harness) {
		b.PressMenuItem(pageMenu, i18n.T("schedule.cancel"))
		b.PressButton(i18n.T("schedule.cancel"))
		if slices.Contains(desktest.ButtonLabels(b.Canvas), i18n.T("schedule.cancel_submit")) {
			t.Fatal("no reason is needed")
		}

		b.TextFieldAt(0).SetText("Bão")
		for attempt, result := range []error{device.NewError("network"), nil} {
			b.PressButton(i18n.T("schedule.cancel"))
			b.PressButton(i18n.T("schedule.cancel_submit"))
			if after := fakeAfterCancellation(); result == nil {
				b.Fake.View = after.View
				b.Fake.InvitationEmails = after.InvitationEmails
			}
			b.Fake.PendingCallbacks[attempt](result)
		}

		b.AssertCalls("POST /v1/meetings/m/commands Cancel{Reason:Bão}", "POST /v1/meetings/m/commands Cancel{Reason:Bão}")
		if !b.ShowsText(i18n.T("emails.cancel_unknown")) ||
			slices.Contains(desktest.ButtonLabels(b.Canvas), i18n.N("emails.send_cancel", 1)) {
			t.Error("those who were not told are missing, or e-mail is offered without a mail server")
		}

		b.TapCard("Lê Thu Hà")
		b.Fake.RecordedCalls = nil
		b.PressButton(i18n.T("emails.copy_one"))
		b.PressButton(i18n.T("emails.copy"))
		b.AssertCalls("POST /v1/meetings/m/invitations/copies {Form:text Person:ha}", "POST /v1/meetings/m/invitations/copies {Form:text}")
	})
}

func TestLifecycleScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	published := desktest.FakeFactoryForView(desktest.ReschedulableMeetingView)
	conflicting := func() *desktest.Fake {
		f := published()
		f.InvitationEmails = desktest.SampleInvitations()
		f.View.Conflicts = []desk.ScheduleConflict{{Other: desktest.SampleBooking(), ChairNames: []string{"Nguyễn Văn Minh"}}}
		f.View.LateAdvanceVotes = []desk.LateAdvanceVote{{ItemNumber: "2", Deadline: desktest.SampleMeetingStartTime.AddDate(0, 0, 2)}}
		return f
	}

	wide := desktest.WideWindowSize
	phone := desktest.PhoneWindowSize
	light := desktest.LightTheme
	suite.TakeScreenshot(t, "conflict", conflicting, wide, i18n.Vietnamese, light, nil)
	suite.TakeScreenshot(t, "new-meeting-unfinished", published, wide, i18n.Vietnamese, light, func(b harness) {
		b.Fake.UnfinishedItems = desktest.SampleUnfinishedItems()
		startNewMeeting(b, false)
	})
	suite.TakeScreenshot(t, "reschedule", published, wide, i18n.Vietnamese, light, moveIntoBookedHall)
	suite.TakeScreenshot(t, "next-meeting", published, wide, i18n.Vietnamese, light, openNextMeetingForm)
	suite.TakeScreenshot(t, "next-meeting-phone-en-dark", published, phone, i18n.English, desktest.DarkTheme, openNextMeetingForm)
	suite.TakeScreenshot(t, "cancel-200", published, wide, i18n.Vietnamese, desktest.LargeTextTheme, func(b harness) {
		b.PressMenuItem(pageMenu, i18n.T("schedule.cancel"))
	})
	suite.TakeScreenshot(t, "cancelled", fakeAfterCancellation, wide, i18n.Vietnamese, light, nil)

	suite.TakeScreenshot(
		t,
		"cancelled-notify-phone",
		fakeAfterCancellation,
		phone,
		i18n.Vietnamese,
		light,
		func(b harness) { b.ShowTab("desk.tab_invitation") },
	)
}

func TestEndMovesWithTheStartUntilItIsEdited(t *testing.T) {
	suite.Run(t, desktest.ReschedulableMeetingView(), func(b harness) {
		b.PressMenuItem(pageMenu, i18n.T("schedule.move"))
		start, end := b.TextFieldAt(3), b.TextFieldAt(4)
		start.SetText("14h")
		if end.Text() != "17:30" {
			t.Errorf("the end is %q", end.Text())
		}

		end.SetText("16:00")
		start.SetText("13h30")
		if end.Text() != "16:00" {
			t.Errorf("the typed end became %q", end.Text())
		}
	})
}
