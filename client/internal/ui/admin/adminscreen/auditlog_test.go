package adminscreen_test

import (
	"bytes"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

var openedFileHash = strings.Repeat("9f86d081", 8)

// reportOpenedFiles makes a person's device report that it has opened "tệp 1.pdf", "tệp 2.pdf" and so on. Only the first of them
// has openedFileHash.
func reportOpenedFiles(r *apptest.Room, person meeting.PersonID, count int) {
	activities := make([]protocol.DocumentActivity, count)
	for i := range activities {
		activities[i] = protocol.DocumentActivity{
			ID:     fmt.Sprint("a", i),
			Action: protocol.AuditOpened,
			At:     apptest.StartTime.Add(-10 * time.Hour),
			Hash:   fmt.Sprintf("%064x", i),
			Name:   fmt.Sprint("tệp ", i+1, ".pdf"),
		}
	}
	activities[0].Hash = openedFileHash

	for batch := range slices.Chunk(activities, protocol.MaxDocumentActivities) {
		apptest.Fetch(r, person, protocol.ReportActivities.With(protocol.DocumentActivities{Activities: batch}))
	}
}

// The filters of the log, in their order.
const (
	topicFilter = iota
	personFilter
	periodFilter
)

func filterLog(w *apptest.Window, filter int, option string) {
	w.T.Helper()
	w.Act(func() { test.Tap(apptest.FindAll[*input.DropDown](w)[filter]) })
	w.Tap(option)
}

// loggedObjects returns the column of the objects.
func loggedObjects(w *apptest.Window) (objects []string) {
	for _, row := range apptest.FindAll[*table.Table](w)[0].Rows() {
		objects = append(objects, row.Cells[3].Text)
	}
	return objects
}

func TestLogFiltersApplyToPagesAndExport(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		reportOpenedFiles(r, apptest.Member, 210)
		reportOpenedFiles(r, apptest.Reporter, 1)
		w := r.OpenSection("log", laptop)

		filterLog(w, topicFilter, i18n.T("audit.topic.documents"))
		filterLog(w, personFilter, "Phạm Văn Bình")
		filterLog(w, periodFilter, i18n.T("sign_ins.today"))
		apptest.FindAll[*input.TextField](w)[0].SetText(" tệp ")
		w.TakeRequests()
		w.Tap(i18n.T("audit.search"))
		w.Tap(i18n.T("sign_ins.more"))
		if n := len(loggedObjects(w)); n != 210 {
			r.T.Errorf("%d records are listed, want the 210 of one person", n)
		}

		w.Tap(i18n.T("sign_ins.save"))
		saved := w.Desktop.TakeSaved()
		if len(saved) != 1 || saved[0].Name != i18n.T("audit.file") || bytes.Count(saved[0].Data, []byte("tệp 1.pdf")) != 1 {
			r.T.Errorf("%d files were saved, want one with the records of one person", len(saved))
		}

		requests := requestsTo(w, "GET /v1/audit")
		for _, request := range requests {
			_, query, _ := strings.Cut(request, "?")
			values, err := url.ParseQuery(query)
			r.Must(err)

			got := []string{values.Get("category"), values.Get("person"), values.Get("from"), values.Get("text")}
			if !slices.Equal(got, []string{"document", apptest.Member, "2026-11-23", "tệp"}) {
				r.T.Errorf("%s lacks a filter", request)
			}
		}
		if len(requests) != 3 {
			r.T.Errorf("requests = %q, want two pages and the export", requests)
		}
	})
}

func TestLateReplyToAnEarlierFilterIsIgnored(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		reportOpenedFiles(r, apptest.Member, 1)
		r.Intercept(protocol.ReadAuditLog, func(w http.ResponseWriter, request *http.Request) {
			time.Sleep(6 * time.Second)
			r.Handler().ServeHTTP(w, request)
		})
		w := r.OpenSection("log", laptop)

		r.Intercept(protocol.ReadAuditLog, nil)
		filterLog(w, topicFilter, i18n.T("audit.topic.documents"))
		r.Wait(6 * time.Second)
		if got := loggedObjects(w); !slices.Equal(got, []string{"tệp 1.pdf"}) {
			r.T.Errorf("the log lists %q", got)
		}
	})
}

func TestRecordLeadsToAllRecordsAboutItsDocument(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		reportOpenedFiles(r, apptest.Member, 2)
		reportOpenedFiles(r, apptest.Reporter, 2)
		w := r.OpenSection("log", laptop)

		w.PressCell("tệp 1.pdf", 0)
		w.ExpectText("Lê Thu Hà", "192.168.1.50", openedFileHash, "22:00:00, Chủ Nhật, 22/11/2026")

		w.Tap(i18n.T("audit.same_object"))
		files := slices.DeleteFunc(loggedObjects(w), func(object string) bool { return object == "" }) // the search itself
		if !slices.Equal(files, []string{"tệp 1.pdf", "tệp 1.pdf"}) {
			r.T.Errorf("the log lists %q", files)
		}
	})
}

func TestScrollingReachesTheEndOfALongLog(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const pages, pageSize = 25, 200
		reportOpenedFiles(r, apptest.Member, pages*pageSize-1)
		w := r.OpenSection("log", laptop, apptest.Mouse)
		filterLog(w, topicFilter, i18n.T("audit.topic.documents"))
		w.TakeRequests()

		scrolls := apptest.FindAll[*widget.Scroll](w)
		log := slices.MaxFunc(scrolls, func(a, b *widget.Scroll) int { return int(a.Size().Width - b.Size().Width) })
		for range pages {
			for range 2 { // the second turn of the wheel must not repeat the request
				log.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -1e6)})
			}
			r.Wait(apptest.ActionTime)
		}

		w.ExpectText("tệp 1.pdf")
		if requests := requestsTo(w, "GET /v1/audit"); len(requests) != pages-1 {
			r.T.Errorf("requests = %q", requests)
		}
	})
}

func TestAdministratorIsOfferedOnlySignIns(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addServiceAccount(r, apptest.Secretary, "Lịch công tác", protocol.ScopeMeetingsRead)
		r.SetRoles(apptest.Member, roster.Administrator)
		w := r.Open(apptest.Member, laptop)
		show(w, "connections")
		w.PressCell("Lịch công tác", 0)
		w.Tap(i18n.T("integrations.log"))

		if got := apptest.FindAll[*input.DropDown](w)[personFilter].Text(); got != "Lịch công tác" {
			r.T.Errorf("the log is filtered by %q", got)
		}
		w.TableRow("Lịch công tác")

		w.Act(func() { test.Tap(apptest.FindAll[*input.DropDown](w)[topicFilter]) })
		if n := len(apptest.FindAll[*input.MenuRow](w)); n != 2 {
			r.T.Errorf("%d topics", n)
		}
		w.Tap(i18n.T("audit.topic.refused"))
		w.ExpectText(i18n.T("audit.none"))
	})
}

func TestLogLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		apptest.Amend(r, protocol.ReadAuditLog, func(log *protocol.AuditLog) {
			log.Forwarding = &protocol.AuditForwarding{Server: "siem.example.vn:6514"}
		})
		apptest.Fetch(r, apptest.Secretary, protocol.SaveHall.With(roster.SetHall{ID: "a", Name: "Hội trường A"}))
		reportOpenedFiles(r, apptest.Reporter, 1)

		intruder := r.NewDevice(nil)
		r.Must(intruder.Device.JoinRoomAtAddress(r.URL + "/join?fp=" + r.Fingerprint.String()))
		r.Wait(0)
		intruder.Device.SignInAs(apptest.Chair, "111111", false)
		r.Wait(apptest.ActionTime)

		w := r.OpenSection("log", apptest.Size(360, 1500), apptest.English, apptest.Dark)
		w.ExpectText(i18n.T("audit.forwarding", "siem.example.vn:6514"))
		w.ExpectSnapshot("audit-log-phone-en")

		apptest.Amend(r, protocol.ReadAuditLog, func(log *protocol.AuditLog) {
			log.Forwarding = &protocol.AuditForwarding{Server: "siem.example.vn:6514"}
			log.Alerts = 1
			log.Records = append(log.Records, protocol.AuditRecord{
				At:       apptest.StartTime,
				What:     protocol.AuditBulkDownload,
				Category: protocol.AuditAlerts,
				Name:     "Lê Thu Hà",
				Detail:   "30",
			})
		})
		w = r.Show(w.Controller)
		checkPage(w, "audit-log", "log", nil)
		checkPage(w, "audit-record", "log", func() { w.PressCell("tệp 1.pdf", 0) })
	})
}
