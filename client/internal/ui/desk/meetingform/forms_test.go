package meetingform

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2/test"

	"phonghop/assets/lists"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
)

func TestInvalidFieldsShowErrors(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.forms.OpenNewMeetingForm(nil)
		submitInvalidMeeting(b)
		b.AssertCalls()

		for _, key := range []string{"desk.needed", "desk.date_bad", "desk.time_bad"} {
			if !b.ShowsText(i18n.T(key)) {
				t.Errorf("%s is not shown", key)
			}
		}

		b.TextFieldAt(0).SetText("Giao ban")
		b.TextFieldAt(3).SetText("30/11/2026")
		b.TextFieldAt(4).SetText("14:00")
		b.TextFieldAt(5).SetText("13:00")
		b.PressButton(i18n.T("desk.create"))
		b.AssertCalls()
		if !b.ShowsText(i18n.T("desk.ends_before")) {
			t.Error("no error for an end before the start")
		}
	})
}

func TestGuessNextTitleAndStart(t *testing.T) {
	at := func(y int, m time.Month, d int) time.Time { return time.Date(y, m, d, 8, 0, 0, 0, time.Local) }
	for _, c := range []struct {
		name, title  string
		starts, now  time.Time
		want         string
		wantedStarts time.Time
	}{
		{
			"two months",
			"Phiên họp tháng 11, nhiệm vụ tháng 12/2026",
			at(2026, 11, 23),
			at(2026, 11, 25),
			"Phiên họp tháng 12, nhiệm vụ tháng 01/2027",
			at(2026, 12, 28),
		},
		{
			"a month on, the fourth Monday",
			"Phiên họp thường kỳ tháng 11",
			at(2026, 11, 23),
			at(2026, 11, 25),
			"Phiên họp thường kỳ tháng 12",
			at(2026, 12, 28),
		},
		{"over the new year", "Phiên họp tháng 12/2026", at(2026, 12, 8), at(2026, 12, 9), "Phiên họp tháng 01/2027", at(2027, 1, 12)},
		{
			"a fifth Monday",
			"Phiên họp tháng 11 năm 2026",
			at(2026, 11, 30),
			at(2026, 12, 1),
			"Phiên họp tháng 12 năm 2026",
			at(2026, 12, 28),
		},
		{"long ago", "Phiên họp tháng 3", at(2026, 3, 2), at(2026, 11, 25), "Phiên họp tháng 12", at(2026, 12, 7)},
		{"a week on", "Giao ban tuần 48", at(2026, 11, 23), at(2026, 11, 25), "Giao ban tuần 49", at(2026, 11, 30)},
		{"a month that is not the meeting's", "Báo cáo tháng 10", at(2026, 11, 23), at(2026, 11, 25), "Báo cáo tháng 10", at(2026, 11, 30)},
		{"still to come", "Họp Ban Chỉ đạo", at(2026, 12, 23), at(2026, 11, 25), "Họp Ban Chỉ đạo", at(2026, 12, 30)},
		{"no time", "Phiên họp tháng 11", time.Time{}, at(2026, 11, 25), "Phiên họp tháng 11", time.Time{}},
	} {
		if title, starts := guessNextTitleAndStart(c.title, c.starts, c.now); title != c.want || !starts.Equal(c.wantedStarts) {
			t.Errorf("%s: %q %v, want %q %v", c.name, title, starts, c.want, c.wantedStarts)
		}
	}
}

func TestParseTimeRange(t *testing.T) {
	for _, c := range []struct{ day, from, last, to, field, want string }{
		{"", "", "", "", "", ""},
		{"23/11/2026", "8:00", "", "", "", "08:00 · Thứ Hai, 23/11/2026"},
		{"23/11/2026", "8:00", "", "11:30", "", "08:00 - 11:30 · Thứ Hai, 23/11/2026"},
		{"23/11/2026", "8:00", "24/11/2026", "11:30", "", "08:00 · Thứ Hai, 23/11/2026 -\n11:30 · Thứ Ba, 24/11/2026"},
		{"", "8:00", "", "", "day", ""},
		{"", "", "24/11/2026", "", "day", ""},
		{"23/11/2026", "", "", "", "from", ""},
		{"23/11/2026", "8:00", "24/11/2026", "", "to", ""},
		{"23/11/2026", "8:00", "", "8:00", "to", ""},
		{"23/11/2026", "8:00", "22/11/2026", "9:00", "to", ""},
	} {
		from, to, field, message := parseTimeRange(desktest.SampleMeetingStartTime, c.day, c.from, c.last, c.to)
		if field != c.field || (message == "") != (field == "") {
			t.Errorf("%+v: %q, %q", c, field, message)
		}
		if got := i18n.FormatTimeRange(from, to); field == "" && got != c.want {
			t.Errorf("%+v: %q", c, got)
		}
	}
}

func TestTimeRangeIsLocalised(t *testing.T) {
	i18n.SetLanguage(i18n.English)
	defer i18n.SetLanguage(i18n.Vietnamese)
	got := i18n.FormatTimeRange(desktest.SampleMeetingStartTime, desktest.SampleMeetingStartTime.Add(time.Hour))
	if got != "08:00 - 09:00 · Monday, 23/11/2026" {
		t.Error(got)
	}
}

// submitInvalidMeeting fills the open meeting form with invalid values and submits it.
func submitInvalidMeeting(b harness) {
	c := b.Canvas
	fields := desktest.FindAll[*input.TextField](c)
	fields[3].SetText("31/02/2026")
	fields[4].SetText("8 giờ")
	fields[0].OnSubmitted("")
}

func visibleSuggestions(b harness) []string {
	var out []string
	for _, x := range desktest.FindAll[*form.Suggestion](b.Canvas) {
		out = append(out, desktest.WidgetTexts(x.Chip)...)
	}
	return out
}

// A field's suggestions appear only while that field has the focus. The user can tap a suggestion, but the Tab key
// skips the suggestions.
func TestSuggestionsAppearOnlyForFocusedField(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.forms.OpenNewMeetingForm(nil)
		if got := visibleSuggestions(b); got != nil {
			t.Fatalf("suggestions while the title has the focus: %q", got)
		}

		next := func() { b.Canvas.(interface{ FocusNext() }).FocusNext() }
		b.FocusedInput()
		next()
		test.Type(b.Canvas.Focused(), "chuyen")
		if got := visibleSuggestions(b); !slices.Equal(got, []string{"Phiên họp chuyên đề"}) {
			t.Fatalf("offered: %q", got)
		}

		test.Tap(desktest.FindAll[*form.Suggestion](b.Canvas)[0])
		got := b.TextFieldAt(1).Text()
		if got != "Phiên họp chuyên đề" || b.Canvas.Focused() != b.TextFieldAt(1).Focusable() || visibleSuggestions(b) != nil {
			t.Errorf("taken: %q, still offered %q", got, visibleSuggestions(b))
		}

		test.Type(b.Canvas.Focused(), " 2")
		if b.TextFieldAt(1).Text() != "Phiên họp chuyên đề 2" {
			t.Errorf("typing after a suggestion gives %q", b.TextFieldAt(1).Text())
		}

		b.TextFieldAt(1).SetText("")
		if len(visibleSuggestions(b)) != form.MaxSuggestions {
			t.Errorf("the empty field offers %q", visibleSuggestions(b))
		}

		next()
		if b.Canvas.Focused() != b.TextFieldAt(2).Focusable() ||
			slices.ContainsFunc(visibleSuggestions(b), func(s string) bool { return strings.Contains(s, "Phiên họp") }) {
			t.Errorf("Tab does not skip the suggestions: %q", visibleSuggestions(b))
		}
	})
}

// Form fields suggest only values from the suggestion lists configured for the room. If a list is empty, its field
// shows no suggestions.
func TestFieldsSuggestRoomLists(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		if !slices.Equal(b.Fake.Roster.SuggestionEntries(roster.ListOfMeetingKinds), lists.Meetings()) {
			t.Error("a room without own lists does not use the built-in entries")
		}

		b.Fake.Roster.SuggestionLists = map[roster.ListName][]string{roster.ListOfMeetingKinds: {"Họp giao ban Đảng ủy"}}
		b.Fake.Roster.Halls = []roster.Hall{{ID: "b", Name: "Phòng họp B"}}
		b.UI.forms.OpenNewMeetingForm(nil)
		b.TextFieldAt(1).Focusable().FocusGained()
		b.TextFieldAt(1).SetText("họp")
		if !b.ShowsText("Họp giao ban Đảng ủy") || b.ShowsText("Họp Ban Chỉ đạo") {
			t.Error("the kinds of meeting are not the room's")
		}

		b.TextFieldAt(2).Focusable().FocusGained()
		b.TextFieldAt(2).SetText("phòng")
		if !b.ShowsText("Phòng họp B") {
			t.Error("the hall is not offered")
		}
	})
}

func TestCopyIsNotProposedForAHoliday(t *testing.T) {
	april := func(day int) time.Time { return time.Date(2025, 4, day, 8, 0, 0, 0, workday.VietnamTimeZone) }
	var calendar workday.Calendar
	if got := avoidDayOff(calendar, april(23), april(30)); !got.After(april(31)) || !calendar.IsWorkingDay(got) {
		t.Errorf("30 April became %v", got)
	}
	if got := avoidDayOff(calendar, april(13), april(20)); !got.Equal(april(20)) {
		t.Errorf("a Sunday series moved to %v", got)
	}
}
