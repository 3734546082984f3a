package statsscreen_test

import (
	"bytes"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

const lastYearQuery = "GET /v1/statistics?from=2025-01-01&until=2025-12-31"

func assign(id task.ID, to meeting.PersonID, due string) task.Assign {
	return task.Assign{
		Ref:         task.Ref{Task: id},
		Description: "Hoàn thiện dự toán",
		Assignee:    task.Party{Person: to},
		Due:         due,
		Source:      task.Source{Meeting: apptest.MeetingID, Item: apptest.BudgetItem},
	}
}

// fillYear gives the year a poll, and a meeting with one absent member and three tasks, of which one is done.
func fillYear(r *apptest.Room) {
	r.OpenSitting()
	r.Do(apptest.Secretary, meeting.RecordPresence{People: []meeting.PersonID{apptest.Member}, As: attendance.Absent})
	r.Wait(95 * time.Minute)
	r.Do(apptest.Chair, meeting.Close{})
	r.Do(apptest.Secretary, meeting.CorrectAttendance{Sitting: 1, Person: apptest.Member, As: attendance.Absent, Reason: "Điểm danh nhầm"})

	r.DoTask(apptest.Chair,
		assign("done", apptest.Reporter, "2026-12-10"),
		assign("open", apptest.Reporter, "2026-12-10"),
		assign("other", apptest.Member, "2026-12-18"),
		task.Confirm{Ref: task.Ref{Task: "done"}},
	)
	r.FinishConsultation("plan", "Dự thảo Kế hoạch cải cách hành chính năm 2027")
}

func open(r *apptest.Room, options ...apptest.Option) *apptest.Window {
	w := r.Open(apptest.Secretary, options...)
	w.OpenPlace(shell.PlaceStatistics)
	return w
}

// pick chooses an option of the drop-down that shows a text.
func pick(w *apptest.Window, shown, option string) {
	w.T.Helper()
	w.Tap(shown)
	w.Tap(option)
}

func expectRequest(r *apptest.Room, want string) {
	r.T.Helper()
	if got := r.TakeRequests(); !slices.Contains(got, want) {
		r.T.Errorf("%q is not among %q", want, got)
	}
}

func TestEachTableHasTheFiguresOfTheYear(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		fillYear(r)
		w := open(r, apptest.Mouse, apptest.Size(1366, 768))
		w.ExpectSnapshot("statistics-members")

		w.Tap(i18n.T("stats.by_meeting"))
		w.ExpectText(apptest.MeetingTitle, "23/11/2026", i18n.FormatHoursAndMinutes(95*time.Minute), "3/4")

		w.Tap(i18n.T("stats.by_poll"))
		w.ExpectText("Dự thảo Kế hoạch cải cách hành chính năm 2027", "4/4", "1/2")

		w.Tap(i18n.T("stats.by_unit"))
		w.ExpectText("Sở Tài chính", "Sở Xây dựng", "– "+i18n.T("stats.none_due"))
	})
}

func TestFiltersFetchAgainAndIgnoreOlderAnswers(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		fillYear(r)
		const delay = 8 * time.Second
		r.Intercept(protocol.GetStatistics, func(w http.ResponseWriter, request *http.Request) {
			if request.URL.Query().Get("from") == "2026-01-01" { // a year with many meetings takes longer
				time.Sleep(delay)
			}
			r.Handler().ServeHTTP(w, request)
		})

		structure := r.Roster().Org
		council := structure.Bodies[official.CouncilBody].Name
		w := open(r, apptest.Portrait)
		pick(w, i18n.T("stats.all"), council)
		pick(w, i18n.T("stats.this_year"), i18n.T("stats.last_year"))
		expectRequest(r, lastYearQuery+"&body="+string(official.CouncilBody))

		r.Wait(delay)
		w.ExpectText(i18n.T("stats.none"))
		w.ExpectNoText(i18n.T("stats.by_member"))

		pick(w, council, structure.Units[official.OfficeUnit].Name)
		expectRequest(r, lastYearQuery+"&unit="+string(official.OfficeUnit))
	})
}

func TestOwnPeriodIsValidated(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := open(r)
		pick(w, i18n.T("stats.this_year"), i18n.T("stats.other_period"))
		w.Fill(i18n.T("stats.from"), "15/3/2026")
		w.Fill(i18n.T("stats.until"), "14/3/2026")
		w.Tap(i18n.T("stats.show"))
		w.ExpectText(i18n.T("stats.bad_period", protocol.MaxStatisticsYears))

		w.Fill(i18n.T("stats.until"), "30/6/2026")
		w.Tap(i18n.T("stats.show"))
		w.ExpectText("15/03/2026 - 30/06/2026")
		expectRequest(r, "GET /v1/statistics?from=2026-03-15&until=2026-06-30")
	})
}

func TestErrorsAreShownAndFilesAreSaved(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		fillYear(r)
		w := r.Open(apptest.Secretary)
		failure := i18n.Refusal(session.CodeNetwork)
		r.Disconnect()
		w.OpenPlace(shell.PlaceStatistics)
		w.ExpectText(failure)

		r.Reconnect()
		w.Tap(i18n.T("common.retry"))
		w.ExpectText(i18n.T("stats.by_member"))

		r.Disconnect()
		pick(w, i18n.T("stats.export"), i18n.T("stats.pdf"))
		w.ExpectText(failure)

		r.Reconnect()
		pick(w, i18n.T("stats.export"), i18n.T("stats.pdf"))
		w.ExpectNoText(failure)

		saved := w.Desktop.TakeSaved()
		if len(saved) != 1 || saved[0].Name != "thong-ke_2026-01-01_2026-12-31.pdf" || !bytes.HasPrefix(saved[0].Data, []byte("%PDF")) {
			r.T.Errorf("saved %.60q", saved)
		}
	})
}

// holdMeetingWithoutRollCall closes a meeting at which only the Chair has checked in. Its only task is not due yet.
func holdMeetingWithoutRollCall(r *apptest.Room) {
	r.PublishMeeting()
	r.Do(apptest.Chair, meeting.OpenSitting{}, meeting.Close{})
	r.DoTask(apptest.Chair, assign("open", apptest.Reporter, "2026-12-10"))
}

func TestUnknownFiguresShowTheirReason(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		holdMeetingWithoutRollCall(r)
		w := open(r)
		w.ExpectText("– chưa điểm danh", i18n.T("stats.speeches")+": không ghi nhận")
		w.ExpectNoText("%")

		all := strings.Join(w.Texts(), "|")
		for _, want := range []string{
			"–|thành viên có mặt\n(chưa điểm danh)",
			"–|nhiệm vụ hoàn thành đúng hạn\n(chưa đến hạn)",
			"–|trang không phải in",
		} {
			if !strings.Contains(all, want) {
				r.T.Errorf("%q is not in %q", want, all)
			}
		}

		w.CheckLayouts("statistics-unrecorded", func() { w.OpenPlace(shell.PlaceStatistics) })
	})
}

func TestEmptyYearOffersTheLastOne(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := open(r)
		w.Tap(i18n.T("stats.last_year"))
		expectRequest(r, lastYearQuery)
	})
}

func TestOfficeExportWaitsForTheSecondPerson(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.AddPerson(roster.Person{ID: "clerk", Name: "Lý Thị Thùy Vân"}.WithRoles(roster.Secretary))
		r.AddPerson(roster.Person{ID: "leader", Name: "Cao Xuân Đĩnh"}.WithRoles(roster.Leader))
		clerk := r.Device("clerk")
		leader := r.Device("leader")
		r.ChangeRoster(roster.SetProfile{Profile: security.Level2})

		w := r.Show(clerk)
		w.OpenPlace(shell.PlaceStatistics)
		w.TapInMenu(i18n.T("export.whole_office"))
		w.Tap(i18n.T("office_export.request"))
		w.ExpectText(i18n.T("office_export.waiting"))
		if w.Button(i18n.T("office_export.continue")) != nil || w.Button(i18n.T("office_export.approve")) != nil {
			r.T.Error("the secretary can go on alone")
		}

		w = r.Show(leader)
		w.CheckLayouts("statistics-approval", func() { w.Go(route.Statistics{Section: "export"}) })
		w.Restart()
		w.OpenPlace(shell.PlaceStatistics)
		w.TapInMenu(i18n.T("office_export.review"))
		w.ExpectText(i18n.T("office_export.requested", "Lý Thị Thùy Vân"))
		w.Tap(i18n.T("office_export.approve"))

		w = r.Show(clerk)
		w.Go(route.Statistics{Section: "export"})
		w.Tap(i18n.T("office_export.continue"))
		w.ExpectText(i18n.T("export.save_zip"))
	})
}

func TestChairIsNotOfferedTheReportOrExportOfTheOffice(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		holdMeetingWithoutRollCall(r)
		w := r.Open(apptest.Chair)
		w.OpenPlace(shell.PlaceStatistics)
		w.ExpectText(i18n.T("stats.xlsx"))
		w.ExpectNoText(i18n.T("stats.export"))
		w.Tap(i18n.T("common.more_actions"))
		w.ExpectText(i18n.T("stats.method"))
		w.ExpectNoText(i18n.T("export.whole_office"), i18n.T("office_export.review"))
	})
}

// busyYear returns the figures of a year with 46 meetings, which would take too long to hold.
func busyYear() protocol.Statistics {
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
			Title:     "Phiên họp thường kỳ Ủy ban nhân dân thành phố tháng 11 năm 2026",
			Ended:     ended,
			Headcount: 48,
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
		Answers:   protocol.BallotCounts{For: 8, Against: 1, Other: 1, NotCast: 2},
	}, {
		Title:     "Dự thảo Quyết định ban hành Quy định về quản lý, sử dụng và khai thác tài sản kết cấu hạ tầng chợ do Nhà nước đầu tư",
		Ended:     ended,
		Replies:   protocol.Replies{Asked: 6, Answered: 6},
		Questions: protocol.VoteCounts{NotPassed: 1},
		Answers:   protocol.BallotCounts{For: 2, Against: 4},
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

func TestTablesOfABusyYear(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.Intercept(protocol.GetStatistics, apptest.Reply(http.StatusOK, busyYear()))
		w := r.Open(apptest.Secretary)

		for key, texts := range map[string][]string{
			"stats.by_member":  {"184.300", "Trịnh Công Thước", "45/46"},
			"stats.by_meeting": {"giải ngân vốn đầu tư công", "5/6"},
			"stats.by_poll": {
				"Dự thảo Kế hoạch cải cách hành chính năm 2027", "5/6",
				"8 đồng ý · 1 ý kiến khác · 1 không đồng ý · 2 không trả lời",
			},
			"stats.by_unit":  {"Sở Nông nghiệp và Môi trường", "13 đúng hạn · 3 chưa đến hạn · 1 trễ hạn"},
			"stats.by_month": {"12/2026"},
		} {
			openTable := func() {
				w.OpenPlace(shell.PlaceStatistics)
				w.Tap(i18n.T(key))
			}

			w.CheckLayouts(key, openTable)
			openTable()
			w.ExpectText(texts...)
		}
	})
}

const longName = "Công Tằng Tôn Nữ Nguyễn Thị Hoàng Bảo Ngọc Phương Anh"

// council returns the figures of a body with 60 members. The last one attended least.
func council() protocol.Statistics {
	f := busyYear()
	f.People = nil
	for i := range 60 {
		f.People = append(f.People, protocol.PersonFigures{
			Name:     fmt.Sprint("Nguyễn Văn Hùng ", i+1),
			Position: "Đại biểu Hội đồng nhân dân",
			Sittings: 70,
			Attended: 68 - i,
			Excused:  i / 2,
			Replies:  protocol.Replies{Asked: 21, Answered: 21 - i%7},
		})
	}

	f.People[1].Name = longName
	return f
}

func TestChartFollowsTheTable(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.Intercept(protocol.GetStatistics, apptest.Reply(http.StatusOK, council()))
		w := open(r, apptest.Mouse, apptest.Size(1366, 768))
		const first, last = "68 có mặt · 2 vắng không ghi lý do", "9 có mặt · 29 vắng có lý do · 32 vắng không ghi lý do"
		w.ExpectText(first, longName)
		w.ExpectNoText(last)

		w.Tap(i18n.T("stats.replies"))
		w.ExpectText("13 có mặt · 27 vắng có lý do · 30 vắng không ghi lý do")
		w.ExpectNoText(first)

		w.Tap(i18n.T("stats.all_bars", 60))
		w.ExpectText(first, last)

		pick(w, i18n.T("stats.chart_attendance"), i18n.T("stats.chart_replies"))
		w.ExpectText("15 đã trả lời · 6 không trả lời", i18n.T("stats.unanswered"))
		w.ExpectNoText(first)

		w.CheckLayouts("statistics-council", func() { w.OpenPlace(shell.PlaceStatistics) })
	})
}
