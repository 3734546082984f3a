package meetingform_test

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

func openNewMeetingForm(r *apptest.Room, person meeting.PersonID) *apptest.Window {
	r.T.Helper()
	w := r.Open(person, apptest.Mouse)
	w.Go(route.NewMeeting{})
	return w
}

// create submits the form for a new meeting, and returns that meeting as the server has it.
func create(w *apptest.Window, title string) meeting.State {
	w.T.Helper()
	w.Fill(i18n.T("desk.meeting_title"), title)
	w.Tap(i18n.T("desk.create"))
	return w.StateOf(w.MeetingPage().MeetingID)
}

func submitInvalidMeeting(w *apptest.Window) {
	w.T.Helper()
	w.Fill(i18n.T("desk.date"), "31/02/2026")
	w.Fill(i18n.T("desk.from"), "8 giờ")
	w.Tap(i18n.T("desk.create"))
}

func TestInvalidFieldsShowErrors(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openNewMeetingForm(r, apptest.Secretary)
		w.ExpectSnapshot("new-meeting")
		submitInvalidMeeting(w)
		w.ExpectText(i18n.T("desk.needed"), i18n.T("desk.date_bad"), i18n.T("desk.time_bad"))

		w.Fill(i18n.T("desk.meeting_title"), "Giao ban")
		w.Fill(i18n.T("desk.date"), "30/11/2026")
		w.Fill(i18n.T("desk.from"), "14:00")
		w.Fill(i18n.T("desk.to"), "13:00")
		w.Tap(i18n.T("desk.create"))
		w.ExpectText(i18n.T("desk.ends_before"))
		apptest.ExpectEqual(r, "the events", r.TakeEvents(), nil)
	})
}

func TestNewMeetingByKeyboard(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		w := openNewMeetingForm(r, apptest.Secretary)
		fields := apptest.FindAll[*input.TextField](w)
		fields = fields[slices.Index(fields, w.Field(i18n.T("desk.meeting_title"))):]

		for i, text := range []string{"Giao ban tuần 49", "Giao ban", "Phòng họp B", "30-11-2026", "8h30", "11:00", ""} {
			if w.Canvas.Focused() != fields[i].Focusable() {
				r.T.Fatalf("the focus is not in field %d", i)
			}
			w.Type(text)
			test.FocusNext(w.Canvas)
		}

		w.Canvas.Focus(fields[0].Focusable())
		w.PressKey(fyne.KeyReturn)

		created := r.StateOf(w.MeetingPage().MeetingID)
		got := []string{created.Title, created.Kind, created.Place, i18n.FormatTimeRange(created.Starts, created.Ends)}
		want := []string{"Giao ban tuần 49", "Giao ban", "Phòng họp B", "08:30 - 11:00 · Thứ Hai, 30/11/2026"}
		apptest.ExpectEqual(r, "the meeting", got, want)
	})
}

func suggestions(w *apptest.Window) (texts []string) {
	for _, s := range apptest.FindAll[*form.Suggestion](w) {
		for _, o := range test.WidgetRenderer(s.Chip).Objects() {
			if text, ok := o.(interface{ Text() string }); ok {
				texts = append(texts, text.Text())
			}
		}
	}
	return texts
}

// The user can tap a suggestion, but the Tab key skips them.
func TestSuggestionsAppearOnlyForFocusedField(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openNewMeetingForm(r, apptest.Secretary)
		kind := w.Field(i18n.T("desk.kind"))
		w.Canvas.Focus(w.Field(i18n.T("desk.meeting_title")).Focusable())
		apptest.ExpectEqual(r, "the suggestions for the title", suggestions(w), nil)

		test.FocusNext(w.Canvas)
		w.Type("chuyen")
		apptest.ExpectEqual(r, "the suggestions", suggestions(w), []string{"Phiên họp chuyên đề"})

		w.Tap("Phiên họp chuyên đề")
		apptest.ExpectEqual(r, "the suggestions after one was taken", suggestions(w), nil)
		w.Type(" 2")
		apptest.ExpectEqual(r, "the kind", kind.Text(), "Phiên họp chuyên đề 2")

		w.Fill(i18n.T("desk.kind"), "")
		apptest.ExpectEqual(r, "the number of suggestions for an empty field", len(suggestions(w)), form.MaxSuggestions)

		test.FocusNext(w.Canvas)
		offersKinds := slices.ContainsFunc(suggestions(w), func(s string) bool { return strings.Contains(s, "Phiên họp") })
		if !w.Field(i18n.T("desk.place")).HasFocus() || offersKinds {
			r.T.Errorf("Tab does not skip the suggestions: %q", suggestions(w))
		}
	})
}

func TestFieldsSuggestRoomLists(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.ChangeRoster(
			roster.SetList{List: roster.ListOfMeetingKinds, Entries: []string{"Họp giao ban Đảng ủy"}},
			roster.SetHall{ID: "b", Name: "Phòng họp B"},
		)
		w := openNewMeetingForm(r, apptest.Secretary)

		w.Canvas.Focus(w.Field(i18n.T("desk.kind")).Focusable())
		w.Type("họp")
		apptest.ExpectEqual(r, "the kinds", suggestions(w), []string{"Họp giao ban Đảng ủy"})

		w.Canvas.Focus(w.Field(i18n.T("desk.place")).Focusable())
		w.Type("phòng")
		apptest.ExpectEqual(r, "the places", suggestions(w), []string{"Phòng họp B"})
	})
}

func TestLayoutsOfANewMeeting(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Secretary)
		w.CheckLayouts("new-meeting", func() {
			w.Go(route.NewMeeting{})
			w.Canvas.Focus(w.Field(i18n.T("desk.kind")).Focusable())
			w.Fill(i18n.T("desk.kind"), "phien")
		})
		w.CheckLayouts("new-meeting-wrong", func() {
			w.Go(route.NewMeeting{})
			submitInvalidMeeting(w)
		})
	})
}
