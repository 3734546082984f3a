package statsscreen

import (
	"fmt"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/chart"
	"phonghop/client/internal/ui/kit/dropdown"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/org"
	"phonghop/shared/protocol"
)

type harness = desktest.Harness[*Screen]

var suite = desktest.Suite[*Screen](func(f *desktest.Fake) (*Screen, *pane.Host) {
	f.HoldRequests = true
	f.Units.Room.Org = org.State{Bodies: map[org.BodyID]org.Body{"committee": {ID: "committee", Name: "Ủy ban nhân dân xã"}},
		Units: map[org.UnitID]org.Unit{"office": {ID: "office", Name: "Văn phòng HĐND và UBND"}}}
	s := New(pane.NewStack(widget.Column(0)), f, f, func() {}, f.Save)
	return s, s.host
})

func sampleFigures() protocol.Statistics {
	f := protocol.Statistics{RestrictedItems: 2, Votes: protocol.VoteCounts{Passed: 11, NotPassed: 1, Secret: 2}, Opinions: protocol.VoteCounts{Passed: 3},
		Total:     protocol.MeetingFigures{Meetings: 7, Minutes: 1265, Expected: 24, Attended: 21, PagesNotPrinted: 18_240},
		UnitTotal: protocol.UnitFigures{Documents: 41, LateDocuments: 6, TasksOnTime: 12, TasksLate: 3, TasksOverdue: 2, TasksOpen: 5},
		Meetings:  make([]protocol.MeetingStatistics, 7)}
	f.Period = org.Period{From: "2026-01-01", Until: "2026-12-31"}
	for i, n := range []int{2, 0, 1, 4} {
		f.Months = append(f.Months, protocol.MonthFigures{Month: fmt.Sprintf("2026-%02d", 8+i), MeetingFigures: protocol.MeetingFigures{Meetings: n, Minutes: 180 * n, PagesNotPrinted: 2600 * n}})
	}
	f.People = []protocol.PersonFigures{
		{Name: "Nguyễn Văn Hùng", Position: "Chủ tịch UBND xã", Sittings: 8, Attended: 8, Speeches: 9, SpeakingSeconds: 2400, Votes: protocol.BallotCounts{For: 12}, Opinions: protocol.BallotCounts{For: 3}},
		{Name: "Trần Thị An", Position: "Phó Chủ tịch", Sittings: 8, Attended: 8, Late: 2, Speeches: 14, SpeakingSeconds: 4500, Votes: protocol.BallotCounts{For: 10, Against: 2}},
		{Name: "Lê Quốc Bình", Position: "Chỉ huy trưởng Ban Chỉ huy quân sự", Sittings: 8, Attended: 5, Late: 1, Excused: 2, Votes: protocol.BallotCounts{For: 6, Against: 1, Other: 1, NotCast: 4},
			Opinions: protocol.BallotCounts{Against: 1, Other: 1, NotCast: 1}},
	}
	f.Units = []protocol.UnitFigures{{Unit: "Phòng Kinh tế", Documents: 30, LateDocuments: 6, TasksOnTime: 12, TasksLate: 3, TasksOverdue: 2, TasksOpen: 5}, {Documents: 11}}
	return f
}

// showTopic returns a function that shows the sample figures with one chart.
func showTopic(topic int) func(harness) {
	return func(b harness) {
		b.UI.query.Period, b.UI.topic = calendarPeriod(b.Host.Now(), monthsPerYear, 0), topic
		b.Fake.Requests[0].Respond(sampleFigures(), nil)
	}
}

func run(t *testing.T, test func(harness)) {
	suite.RunWithFake(t, desktest.FakeWithDraftMeeting(), desktest.PortraitWindowSize, test)
}

func TestCalendarPeriod(t *testing.T) {
	now := time.Date(2027, 12, 31, 18, 0, 0, 0, time.UTC) // already 2028 in Vietnam
	want := []string{"{2028-01-01 2028-01-31}", "{2027-12-01 2027-12-31}", "{2028-01-01 2028-03-31}", "{2027-10-01 2027-12-31}", "{2028-01-01 2028-12-31}", "{2027-01-01 2027-12-31}"}
	for i, p := range presetPeriods {
		if got := fmt.Sprint(calendarPeriod(now, p.months, p.offset)); got != want[i] {
			t.Errorf("%s is %s, want %s", p.labelKey, got, want[i])
		}
	}
}

func TestFiltersFetchAgainAndIgnoreOlderAnswers(t *testing.T) {
	run(t, func(b harness) {
		for _, pick := range [][2]string{{"stats.body", "Ủy ban nhân dân xã"}, {"stats.unit", "Văn phòng HĐND và UBND"}, {"stats.period", i18n.T("stats.last_year")}} {
			b.OpenDropDown(i18n.T(pick[0]))
			b.PickOption(pick[1])
		}
		f := b.Fake
		want := "GET /v1/statistics?from=2025-01-01&until=2025-12-31&body=committee&unit=office"
		if len(f.Requests) != 4 || f.Requests[3].String() != want {
			t.Fatalf("queries: %+v", f.Requests)
		}
		f.Requests[3].Respond(protocol.Statistics{}, nil)
		f.Requests[0].Respond(sampleFigures(), nil)
		if !b.ShowsText(i18n.T("stats.none")) {
			t.Error("an older answer has replaced the latest one")
		}
	})
}

func TestOwnPeriodIsValidated(t *testing.T) {
	run(t, func(b harness) {
		b.OpenDropDown(i18n.T("stats.period"))
		b.PickOption(i18n.T("stats.other_period"))
		b.TextFieldAt(0).SetText("15/3/2026")
		b.TextFieldAt(1).SetText("14/3/2026")
		b.PressButton(i18n.T("stats.show"))
		if len(b.Fake.Requests) != 1 {
			t.Fatal("a period that ends before it starts was requested")
		}
		b.TextFieldAt(1).SetText("30/6/2026")
		b.PressButton(i18n.T("stats.show"))
		if q := b.Fake.Requests; len(q) != 2 || q[1].Query("from") != "2026-03-15" || q[1].Query("until") != "2026-06-30" {
			t.Fatalf("queries: %+v", q)
		}
		if got := desktest.FindAll[*dropdown.DropDown](b.Canvas)[0].Text(); got != "15/03/2026 - 30/06/2026" {
			t.Errorf("the period reads %q", got)
		}
	})
}

func TestErrorsAreShownAndFilesAreSaved(t *testing.T) {
	run(t, func(b harness) {
		f, unavailable := b.Fake, &session.Error{Code: protocol.CodeUnavailable}
		f.Requests[0].Respond(protocol.Statistics{}, unavailable)
		b.UI.query.Period = sampleFigures().Period
		b.PressButton(i18n.T("common.retry"))
		f.Requests[1].Respond(sampleFigures(), nil)
		for _, fileErr := range []error{unavailable, nil} {
			b.PressButton(i18n.T("stats.export"))
			b.PickOption(i18n.T("stats.pdf"))
			request := f.Requests[len(f.Requests)-1]
			request.Respond(protocol.File{Data: []byte(request.Query("format"))}, fileErr)
			if failed := fileErr != nil; b.ShowsText(i18n.ErrorMessage(unavailable)) != failed || (f.SavedFile == "") != failed {
				t.Errorf("with the error %v, saved %q", fileErr, f.SavedFile)
			}
		}
		if f.SavedFile != "thong-ke_2026-01-01_2026-12-31.pdf: pdf" {
			t.Errorf("saved %q", f.SavedFile)
		}
	})
}

func TestLongChartGrowsOnRequest(t *testing.T) {
	run(t, func(b harness) {
		figures := sampleFigures()
		for i := range rowsPerPage {
			figures.People = append(figures.People, protocol.PersonFigures{Name: fmt.Sprint(i), Speeches: 1})
		}
		b.Fake.Requests[0].Respond(figures, nil)
		b.OpenDropDown("")
		b.PickOption(i18n.T("stats.speaking"))
		bars := func() int { return len(desktest.FindAll[*chart.StackedBar](b.Canvas)) }
		before := bars()
		b.PressButton(i18n.T("stats.more", "2"))
		if before != rowsPerPage || bars() != rowsPerPage+2 {
			t.Errorf("%d bars, then %d", before, bars())
		}
	})
}

func TestEveryChartFits(t *testing.T) {
	pages := map[string]func(harness){}
	for i, topic := range topics {
		pages[topic.titleKey] = showTopic(i)
	}
	suite.AssertFitsPhone(t, pages)
	suite.AssertNotClipped(t, map[string]func(harness){"votes": showTopic(3)})
}

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	fake := desktest.FakeWithDraftMeeting
	suite.TakeScreenshot(t, "statistics-months", fake, fyne.NewSize(1024, 768), i18n.Vietnamese, desktest.LightTheme, showTopic(0))
	suite.TakeScreenshot(t, "statistics-attendance", fake, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, showTopic(1))
	suite.TakeScreenshot(t, "statistics-votes-phone-en", fake, fyne.NewSize(360, 1700), i18n.English, desktest.DarkTheme, showTopic(3))
	suite.TakeScreenshot(t, "statistics-tasks-large", fake, fyne.NewSize(1024, 2200), i18n.Vietnamese, desktest.LargeTextTheme, showTopic(6))
}
