package statsscreen_test

import (
	"bytes"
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

func TestChairIsNotOfferedTheExportOfTheOffice(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		holdMeetingWithoutRollCall(r)
		w := r.Open(apptest.Chair)
		w.OpenPlace(shell.PlaceStatistics)
		w.Tap(i18n.T("common.more_actions"))
		w.ExpectText(i18n.T("stats.method"))
		w.ExpectNoText(i18n.T("export.whole_office"), i18n.T("office_export.review"))
	})
}

func TestLayouts(t *testing.T) {
	for _, key := range []string{"stats.by_member", "stats.by_meeting", "stats.by_poll", "stats.by_unit"} {
		t.Run(key, func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				fillYear(r)
				w := r.Open(apptest.Secretary)
				w.CheckLayouts(key, func() {
					w.OpenPlace(shell.PlaceStatistics)
					w.Tap(i18n.T(key))
				})
			})
		})
	}
}
