package rules

import (
	"slices"
	"testing"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/workday"
)

func TestDaysOffFormatRoundTrip(t *testing.T) {
	for year := 2026; year < 2036; year++ {
		days := workday.Calendar(nil).ScheduleFor(year).DatesOff
		if got, ok := parseDays(formatDays(days), year); !ok || !slices.Equal(got, days) {
			t.Errorf("%s came back as %v", formatDays(days), got)
		}
	}

	if got, ok := parseDays("1/1; 4.2–6.2, 30/04/2028 đến 1/5", 2028); !ok || formatDays(got) != "01/01, 04/02 - 06/02, 30/04 - 01/05" {
		t.Errorf("%v %t", got, ok)
	}

	for _, bad := range []string{"30/02", "1/1/2027", "6/2 - 4/2", "Tết", "1/1 2/1"} {
		if got, ok := parseDays(bad, 2028); ok {
			t.Errorf("%q is read as %v", bad, got)
		}
	}
}

func TestEnterOfficialDaysOff(t *testing.T) {
	r := desktest.NewFake(desktest.DraftMeetingView())
	r.RoomRules = sampleRules()
	b := suite.ShowInWindow(t, r, desktest.LightTheme, desktest.WideWindowSize)
	b.UI.Open()
	b.UI.editDaysOff(r.RoomRules.DaysOffByYear[2])
	fields := desktest.FindAll[*input.TextField](b.Canvas)
	fields = fields[len(fields)-3:]

	save := func() {
		for _, x := range desktest.FindAll[*widget.Button](b.Canvas) {
			if x.Label() == i18n.T("common.save") {
				x.Tapped(nil)
			}
		}
	}

	before := len(r.RecordedCalls)
	save() // without its source
	fields[0].SetText("Thông báo số 3/TB-BNV")
	fields[1].SetText("Tết")
	save()
	if len(r.RecordedCalls) != before {
		t.Fatalf("calls = %q", r.RecordedCalls[before:])
	}

	fields[1].SetText("1/1, 12/2 - 14/2")
	fields[2].SetText("24/2")
	save()

	want := "PUT /v1/days-off/2029 {OfficialNotice:Thông báo số 3/TB-BNV DatesOff:[2029-01-01, 2029-02-12, 2029-02-13, 2029-02-14] ExtraWorkingDates:[2029-02-24]}"
	if n := len(r.RecordedCalls); n == 0 || r.RecordedCalls[n-1] != want {
		t.Errorf("calls = %q", r.RecordedCalls)
	}
}
