package meetingform_test

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

func openDetails(w *apptest.Window) {
	w.T.Helper()
	w.TapInPageMenu(i18n.T("desk.edit_details"))
}

// runOnDetails calls test with the form for the details of the sample draft.
func runOnDetails(t *testing.T, test func(r *apptest.Room, w *apptest.Window)) {
	t.Helper()
	apptest.Run(t, func(r *apptest.Room) {
		r.DraftMeeting()
		w := r.OpenDesk(agendascreen.TabAgenda, apptest.Mouse)
		openDetails(w)
		test(r, w)
	})
}

// describe returns the command that changes the description that the server has.
func describe(r *apptest.Room, change func(*meeting.Description)) meeting.Describe {
	description := r.State().Description
	change(&description)
	return meeting.Describe{Description: description}
}

func expectDetails(r *apptest.Room, title, kind, place string) {
	r.T.Helper()
	s := r.State()
	apptest.ExpectEqual(r, "the details", []string{s.Title, s.Kind, s.Place}, []string{title, kind, place})
}

func TestDetailsCanBeUndone(t *testing.T) {
	runOnDetails(t, func(r *apptest.Room, w *apptest.Window) {
		w.ExpectSnapshot("details-with-body")
		apptest.ExpectUndoable(w, func() string { return r.State().Place }, "Phòng họp B", func() {
			w.Fill(i18n.T("desk.place"), "Phòng họp B")
			w.Tap(i18n.T("common.done"))
		})
	})
}

func TestConcurrentEditsOfTheDetails(t *testing.T) {
	const otherTitle = "Phiên họp của người khác"
	runOnDetails(t, func(r *apptest.Room, w *apptest.Window) {
		w.Field(i18n.T("desk.place")).SetText("Phòng họp C")
		r.Must(r.Execute(apptest.MeetingID, apptest.Secretary, describe(r, func(d *meeting.Description) { d.Title = otherTitle })))
		r.Wait(form.AutosaveDelay / 2)
		apptest.ExpectEqual(r, "the field", w.Field(i18n.T("desk.meeting_title")).Text(), otherTitle)
		r.Wait(form.AutosaveDelay)
		expectDetails(r, otherTitle, "", "Phòng họp C")

		r.Do(apptest.Secretary, describe(r, func(d *meeting.Description) { d.Place = "Phòng họp D" }))
		w.Fill(i18n.T("desk.kind"), "Phiên họp bất thường")
		w.Tap(i18n.T("common.done"))
		expectDetails(r, otherTitle, "Phiên họp bất thường", "Phòng họp D")

		w.Undo()
		expectDetails(r, otherTitle, "", "Phòng họp D")
	})
}

func TestTypedTextIsKeptAfterARefusalAndEscape(t *testing.T) {
	runOnDetails(t, func(r *apptest.Room, w *apptest.Window) {
		r.Do(apptest.Secretary, meeting.Discard{Reason: "Lập trùng"})
		w.Fill(i18n.T("desk.meeting_title"), "Phiên họp tháng 12")
		w.Tap(i18n.T("common.done"))
		w.ExpectText(i18n.Refusal("bad_state"))

		w.Canvas.Focus(w.Field(i18n.T("desk.meeting_title")).Focusable())
		w.PressKey(fyne.KeyEscape)
		w.Tap(i18n.T("desk.stay"))

		r.Do(apptest.Secretary, meeting.Discard{Undo: true})
		w.Tap(i18n.T("common.done"))
		expectDetails(r, "Phiên họp tháng 12", "", "Phòng họp A")
		w.ExpectNoText(i18n.T("desk.saves_itself"))
	})
}

func TestTabScrollsEachFieldIntoView(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		const height, headerHeight, footerHeight = 640, 56, 72
		r.DraftMeeting()
		w := r.OpenDesk(agendascreen.TabAgenda, apptest.Size(360, height))
		openDetails(w)

		fields := apptest.FindAll[*input.TextField](w)
		apptest.ExpectEqual(r, "the number of fields", len(fields), 7)
		for _, f := range fields {
			if !f.HasFocus() {
				r.T.Fatalf("Tab does not lead to %q", f.Label())
			}

			top := fyne.CurrentApp().Driver().AbsolutePositionForObject(f).Y
			if bottom := top + f.Size().Height; top < headerHeight || bottom > height-footerHeight {
				r.T.Errorf("%q spans from %v to %v", f.Label(), top, bottom)
			}
			test.FocusNext(w.Canvas)
		}
	})
}

func TestDiscardingADraftNeedsAReasonAndCanBeUndone(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.DraftMeeting()
		w := r.OpenDesk(agendascreen.TabAgenda, apptest.Mouse)
		w.TapInPageMenu(i18n.T("discard.title"))
		w.Tap(i18n.T("discard.title"))
		w.ExpectText(i18n.T("desk.needed"))

		w.Tap(i18n.T("discard.twice"))
		w.Tap(i18n.T("discard.title"))
		apptest.ExpectEqual(r, "the reason", r.State().Discarded.Reason, i18n.T("discard.twice"))
		w.ExpectText(i18n.JoinWithDots(i18n.T("discard.done"), i18n.T("discard.twice"), "Trần Thu Vân"))
		w.ExpectNoText(apptest.NextStep(""))

		w.Tap(i18n.T("common.more_actions"))
		w.ExpectText(i18n.T("desk.copy_this"))
		w.ExpectNoText(i18n.T("desk.edit_details"), i18n.T("discard.title"))
		w.Back()

		w.Tap(i18n.T("discard.undo"))
		if r.State().IsDiscarded() {
			r.T.Error("the draft is not restored")
		}
	})
}

func TestPublishedMeetingCannotBeDiscardedAndItsDetailsOmitTimeAndPlace(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		w := r.OpenDesk(agendascreen.TabAgenda, apptest.Mouse)
		w.Tap(i18n.T("common.more_actions"))
		w.ExpectNoText(i18n.T("discard.title"))
		w.Tap(i18n.T("desk.edit_details"))

		var labels []string
		for _, f := range apptest.FindAll[*input.TextField](w) {
			labels = append(labels, f.Label())
		}
		labels = slices.DeleteFunc(labels, func(label string) bool { return label == "" })
		apptest.ExpectEqual(r, "the fields", labels, []string{i18n.T("desk.meeting_title"), i18n.T("desk.kind")})
	})
}

func TestLayoutsOfADraft(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.DraftMeeting()
		w := r.Open(apptest.Secretary)
		for name, key := range map[string]string{"details": "desk.edit_details", "discard": "discard.title"} {
			w.CheckLayouts(name, func() {
				w.GoToTab(agendascreen.TabAgenda)
				w.TapInPageMenu(i18n.T(key))
			})
		}

		r.Do(apptest.Secretary, meeting.Discard{Reason: "Lập trùng với phiên họp tháng 11"})
		w.CheckLayouts("discarded", func() { w.GoToTab(agendascreen.TabAgenda) })
	})
}
