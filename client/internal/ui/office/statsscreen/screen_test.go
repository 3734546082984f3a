package statsscreen

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

type harness = desktest.Harness[*Screen]

var (
	secretary = roster.Person{ID: "van", Name: "Lý Thị Thùy Vân"}.WithRoles(roster.Secretary)
	leader    = roster.Person{ID: "tuong", Name: "Đỗ Khắc Tường"}.WithRoles(roster.Leader)
)

var suite = desktest.Suite[*Screen](func(f *desktest.Fake) (*Screen, *pane.Host) {
	f.HoldRequests = true
	f.Units.Room.People = map[roster.PersonID]roster.Person{secretary.ID: secretary, leader.ID: leader}
	f.Units.Room.Org = org.State{
		Bodies: map[org.BodyID]org.Body{"committee": {ID: "committee", Name: "Ủy ban nhân dân thành phố"}},
		Units:  map[org.UnitID]org.Unit{"office": {ID: "office", Name: "Văn phòng HĐND và UBND"}},
	}

	s := New(pane.NewStack(widget.Column(0)), f, f, Callbacks{
		Header:           func(h widget.PageHeader) fyne.CanvasObject { return h.Build(nil) },
		IsCompact:        func() bool { return false },
		CurrentUser:      func() roster.Person { return secretary },
		Save:             f.Save,
		OpenOfficeExport: func() {},
	})

	return s, s.host
})

func sampleFigures() protocol.Statistics {
	f := protocol.Statistics{
		WholeOffice:     true,
		RestrictedItems: 2,
		Total:           protocol.MeetingFigures{Meetings: 46, Expected: 276, Attended: 257, Pages: 9000, PagesNotPrinted: 184_300},
		UnitTotal:       protocol.UnitFigures{TasksOnTime: 71, TasksLate: 4, TasksOverdue: 5, TasksOpen: 18},
	}

	f.Period = org.Period{From: "2026-01-01", Until: "2026-12-31"}
	for i, n := range []int{3, 2, 4, 3, 5, 4, 3, 3, 4, 5, 4, 6} {
		f.Months = append(f.Months, protocol.MonthFigures{
			Month:          fmt.Sprintf("2026-%02d", i+1),
			MeetingFigures: protocol.MeetingFigures{Meetings: n},
		})
	}

	ended := time.Date(2026, 11, 24, 4, 0, 0, 0, time.UTC)
	f.Meetings = []protocol.MeetingStatistics{
		{
			Title:          "Phiên họp chuyên đề về giải ngân vốn đầu tư công",
			Ended:          ended.AddDate(0, 0, -9),
			MeetingFigures: protocol.MeetingFigures{Expected: 1, Attended: 1, Unrecorded: 5},
		},
		{
			Title: "Phiên họp thường kỳ Ủy ban nhân dân thành phố tháng 11 năm 2026",
			Ended: ended,
			MeetingFigures: protocol.MeetingFigures{
				Minutes:              185,
				TimedMeetings:        1,
				Expected:             6,
				Attended:             5,
				Speeches:             14,
				MeetingsWithSpeeches: 1,
			},
		}}

	f.Polls = []protocol.PollStatistics{{
		Title:     "Dự thảo Kế hoạch cải cách hành chính năm 2027",
		Ended:     ended,
		Replies:   protocol.Replies{Asked: 6, Answered: 5},
		Questions: protocol.VoteCounts{Passed: 2},
	}}

	for i, p := range [][2]string{{"Đỗ Khắc Tường", "Chủ tịch UBND thành phố"}, {"Lưu Thị Hoài Ngân", "Phó Chủ tịch Thường trực"},
		{"Nguyễn Hữu Trạch", "Giám đốc Sở Tài chính"}, {"Lê Bá Khoát", "Giám đốc Sở Xây dựng"}, {"Trịnh Công Thước", "Giám đốc Sở Y tế"}} {
		f.People = append(f.People, protocol.PersonFigures{
			Name:                 p[0],
			Position:             p[1],
			Sittings:             46 - 9*i,
			Attended:             45 - 9*i,
			MeetingsWithSpeeches: 9,
			Speeches:             112 - 21*i,
			Replies:              protocol.Replies{Asked: 21, Answered: 21 - i},
		})
	}

	f.People = append(f.People, protocol.PersonFigures{Name: "Tạ Minh Khuê", Position: "Giám đốc Sở Nội vụ", Unrecorded: 1})
	f.Units = []protocol.UnitFigures{
		{Unit: "Sở Công Thương", TasksOnTime: 8, TasksOpen: 2, TasksLate: 3},
		{Unit: "Sở Nội vụ", TasksOpen: 2},
		{Unit: "Sở Nông nghiệp và Môi trường", TasksOnTime: 13, TasksOpen: 3, TasksOverdue: 1},
		{Documents: 11},
		{Unit: "Sở Tài chính", Documents: 30, LateDocuments: 6, TasksOnTime: 22, TasksOpen: 5, TasksLate: 1},
		{Unit: "Sở Xây dựng", TasksOnTime: 17, TasksOpen: 6, TasksOverdue: 4},
	}

	return f
}

// showTab returns a function that shows the sample figures with one of the tables.
func showTab(tab int) func(harness) {
	return func(b harness) {
		b.UI.query.Period = calendarPeriod(b.Host.Now(), monthsPerYear, 0)
		b.UI.tab = tab
		b.Fake.Requests[0].Respond(sampleFigures(), nil)
	}
}

// pick chooses an option of the drop-down that shows a text.
func pick(b harness, shown, option string) {
	for _, d := range desktest.FindAll[*input.DropDown](b.Canvas) {
		if d.Text() == shown {
			d.OnPress()
		}
	}
	b.PickOption(option)
}

func run(t *testing.T, test func(harness)) {
	suite.RunWithFake(t, desktest.FakeWithDraftMeeting(), desktest.PortraitWindowSize, func(b harness) {
		b.UI.query.Period = calendarPeriod(b.Host.Now(), monthsPerYear, 0) // New has used the real clock
		b.UI.redraw()
		test(b)
	})
}

func TestCalendarPeriod(t *testing.T) {
	now := time.Date(2027, 12, 31, 18, 0, 0, 0, time.UTC) // already 2028 in Vietnam
	want := []string{
		"{2028-01-01 2028-01-31}",
		"{2027-12-01 2027-12-31}",
		"{2028-01-01 2028-03-31}",
		"{2027-10-01 2027-12-31}",
		"{2028-01-01 2028-12-31}",
		"{2027-01-01 2027-12-31}",
	}

	for i, p := range presetPeriods {
		if got := fmt.Sprint(calendarPeriod(now, p.months, p.offset)); got != want[i] {
			t.Errorf("%s is %s, want %s", p.labelKey, got, want[i])
		}
	}
}

func TestFiltersFetchAgainAndIgnoreOlderAnswers(t *testing.T) {
	run(t, func(b harness) {
		pick(b, i18n.T("stats.all"), "Ủy ban nhân dân thành phố")
		pick(b, i18n.T("stats.this_year"), i18n.T("stats.last_year"))
		pick(b, "Ủy ban nhân dân thành phố", "Văn phòng HĐND và UBND")
		f := b.Fake

		year := "GET /v1/statistics?from=2025-01-01&until=2025-12-31"
		if len(f.Requests) != 4 || f.Requests[2].String() != year+"&body=committee" || f.Requests[3].String() != year+"&unit=office" {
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
		pick(b, i18n.T("stats.this_year"), i18n.T("stats.other_period"))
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
		if got := desktest.FindAll[*input.DropDown](b.Canvas)[0].Text(); got != "15/03/2026 - 30/06/2026" {
			t.Errorf("the period reads %q", got)
		}
	})
}

func TestErrorsAreShownAndFilesAreSaved(t *testing.T) {
	run(t, func(b harness) {
		f := b.Fake
		unavailable := &session.Error{Code: protocol.CodeUnavailable}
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

func showUnrecorded(b harness) {
	total := protocol.MeetingFigures{Meetings: 1, Expected: 1, Attended: 1, Unrecorded: 5, Pages: 10}
	b.Fake.Requests[0].Respond(protocol.Statistics{
		Total:     total,
		Meetings:  make([]protocol.MeetingStatistics, 1),
		Months:    sampleFigures().Months[:1],
		UnitTotal: protocol.UnitFigures{TasksOpen: 4},
		People:    sampleFigures().People[5:],
	}, nil)
}

func TestUnknownFiguresShowTheirReason(t *testing.T) {
	run(t, func(b harness) {
		showUnrecorded(b)
		var shown []string
		for _, text := range desktest.FindAll[*widget.Text](b.Canvas) {
			shown = append(shown, text.Text())
		}

		for _, want := range []string{
			"–|thành viên có mặt\n(chưa điểm danh)",
			"–|nhiệm vụ hoàn thành đúng hạn\n(chưa đến hạn)",
			"–|trang không phải in",
		} {
			if all := strings.Join(shown, "|"); !strings.Contains(all, want) || strings.Contains(all, "%") {
				t.Errorf("want %q and no percentage in %q", want, all)
			}
		}

		if cells := b.UI.tables[0].Rows()[0].Cells; cells[2].Text != "– chưa điểm danh" || cells[4].Text != "– không ghi nhận" {
			t.Errorf("the member's row is %+v", cells)
		}
	})
}

func TestSharesSortByValue(t *testing.T) {
	key := func(part, whole int) string {
		return shareCell(protocol.Share{Part: part, Whole: whole}, "stats.not_asked").SortKey
	}
	if keys := []string{key(0, 0), key(0, 9), key(40, 46), key(2, 2)}; !slices.IsSorted(keys) || keys[0] == keys[1] {
		t.Errorf("keys %q", keys)
	}
}

func TestLongPeriodHasAColumnForEachYear(t *testing.T) {
	var months []protocol.MonthFigures
	for i := range 30 {
		months = append(months, protocol.MonthFigures{
			Month:          fmt.Sprintf("%d-%02d", 2024+i/12, i%12+1),
			MeetingFigures: protocol.MeetingFigures{Meetings: 1},
		})
	}

	if _, columns := meetingColumns(months); fmt.Sprint(columns) != "[{2024 12} {2025 12} {2026 6}]" {
		t.Errorf("columns %v", columns)
	}
}

// answer responds to the latest request with the secretary's request in a strict profile.
func answer(b harness, requests ...protocol.ExportApproval) string {
	last := b.Fake.Requests[len(b.Fake.Requests)-1]
	last.Respond(protocol.ExportApprovals{SecondPerson: true, Requests: requests}, nil)
	return last.String()
}

var waiting = protocol.ExportApproval{RequestedBy: "van"}

func showApprovalToLeader(b harness) {
	showTab(0)(b)
	b.UI.callbacks.CurrentUser = func() roster.Person { return leader }
	b.UI.menu()[1].Run()
	answer(b, waiting)
}

func TestOfficeExportWaitsForTheSecondPerson(t *testing.T) {
	run(t, func(b harness) {
		opened := 0
		b.UI.callbacks.OpenOfficeExport = func() { opened++ }
		b.UI.menu()[1].Run()
		answer(b)
		b.PressButton(i18n.T("office_export.request"))

		sent := answer(b, waiting)
		if sent != "POST /v1/export-approvals" ||
			b.ShowsText(i18n.T("office_export.continue")) ||
			b.ShowsText(i18n.T("office_export.approve")) {
			t.Errorf("after %s, the secretary can go on alone", sent)
		}

		b.Host.Back()
		b.UI.menu()[1].Run()
		answer(b, protocol.ExportApproval{RequestedBy: "van", ApprovedBy: "tuong"})
		b.PressButton(i18n.T("office_export.continue"))
		if opened != 1 {
			t.Error("an approved export does not open")
		}
	})

	run(t, func(b harness) {
		showApprovalToLeader(b)
		b.PressButton(i18n.T("office_export.approve"))
		if sent := answer(b); sent != "PUT /v1/export-approvals/van" {
			t.Errorf("the leader sent %s", sent)
		}
		b.UI.callbacks.CurrentUser = func() roster.Person { return roster.Person{ID: "chair"} }
		if len(b.UI.menu()) != 1 {
			t.Error("a chair is offered the export of the office")
		}
	})
}

func TestEveryPageFits(t *testing.T) {
	pages := map[string]func(harness){"unrecorded": showUnrecorded, "approval": showApprovalToLeader}
	for i, tab := range tabs {
		pages[tab.titleKey] = showTab(i)
	}
	suite.AssertFitsPhone(t, pages)
	suite.AssertNotClipped(t, map[string]func(harness){"members": showTab(0)})
}

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	fake := desktest.FakeWithDraftMeeting
	besideSidebar := fyne.NewSize(1166, 768)
	mouse := theme.Options{Mode: theme.Light, Mouse: true}
	suite.TakeScreenshot(t, "statistics-members", fake, besideSidebar, i18n.Vietnamese, mouse, showTab(0))
	suite.TakeScreenshot(t, "statistics-meetings", fake, besideSidebar, i18n.Vietnamese, mouse, showTab(1))
	suite.TakeScreenshot(t, "statistics-units", fake, besideSidebar, i18n.Vietnamese, mouse, showTab(3))
	suite.TakeScreenshot(t, "statistics-approval", fake, besideSidebar, i18n.Vietnamese, mouse, showApprovalToLeader)
	suite.TakeScreenshot(t, "statistics-polls-phone-en", fake, fyne.NewSize(360, 1500), i18n.English, desktest.DarkTheme, showTab(2))
}

func TestEmptyYearOffersTheLastOne(t *testing.T) {
	run(t, func(b harness) {
		b.Fake.Requests[0].Respond(protocol.Statistics{}, nil)
		b.PressButton(i18n.T("stats.last_year"))
		if got := b.Fake.Requests[1].String(); got != "GET /v1/statistics?from=2025-01-01&until=2025-12-31" {
			t.Errorf("got %s", got)
		}
	})
}
