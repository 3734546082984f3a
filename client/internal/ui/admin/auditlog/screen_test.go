package auditlog

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/protocol"
)

type harness = desktest.Harness[*section.View]

var suite = desktest.Suite[*section.View](func(f *desktest.Fake) (*section.View, *pane.Host) {
	f.HoldRequests = true
	h := desktest.NewHost(f)
	h.Save = f.Save
	view := New(h, f, true, Filter{})
	view.Push(h, i18n.T("audit.title"))
	return view, h
})

var sampleHash = strings.Repeat("9f86d081", 8)

func sampleLog() protocol.AuditLog {
	at := time.Date(2026, 12, 18, 0, 41, 7, 0, time.UTC)
	tablet := protocol.Device{ID: "a", Name: "Máy tính bảng 12"}
	return protocol.AuditLog{
		Next:          4,
		RetentionDays: 365,
		Alerts:        1,
		Forwarding:    &protocol.AuditForwarding{Server: "siem.example.vn:6514"},
		Records: []protocol.AuditRecord{
			{
				ID:         8,
				At:         at,
				What:       protocol.AuditOpened,
				Category:   protocol.AuditDocuments,
				Name:       "Lê Thu Hà",
				Device:     tablet,
				Address:    "192.168.1.20",
				Hash:       sampleHash,
				Object:     sampleHash,
				Title:      "Tờ trình dự toán ngân sách.pdf",
				Detail:     "Phiên họp thường kỳ tháng 12",
				DeviceTime: at.Add(-10 * time.Hour),
			},
			{
				ID:       7,
				At:       at,
				What:     protocol.AuditBulkDownload,
				Category: protocol.AuditAlerts,
				Name:     "Lê Thu Hà",
				Device:   tablet,
				Address:  "192.168.1.20",
				Detail:   "30",
			},
			{
				ID:       6,
				At:       at,
				What:     protocol.AuditRightGranted,
				Category: protocol.AuditRights,
				Name:     "Trần Thu Vân",
				Address:  "192.168.1.5",
				Object:   "ha",
				Title:    "Lê Thu Hà",
				Detail:   "auditor",
			},
			{ID: 5, At: at, What: protocol.SignInRefused, Code: "wrong_pin", Times: 4, Address: "203.0.113.9"},
			{
				ID:       4,
				At:       at,
				What:     protocol.AuditSettingChanged,
				Category: protocol.AuditSettings,
				Name:     "Trần Thu Vân",
				Address:  "192.168.1.5",
				Object:   "PUT /v1/mail",
			},
		},
	}
}

func showList(b harness) { b.Fake.Requests[len(b.Fake.Requests)-1].Respond(sampleLog(), nil) }

func showRecord(b harness) {
	showList(b)
	b.PressCell("Lê Thu Hà", 0)
}

func run(t *testing.T, test func(harness)) {
	suite.RunWithFake(t, desktest.FakeWithDraftMeeting(), fyne.NewSize(1024, 1400), test)
}

func TestFiltersApplyToPagesAndExport(t *testing.T) {
	run(t, func(b harness) {
		f := b.Fake
		person := b.Fake.People().People[0]
		pick(b, 0, i18n.T("audit.topic.documents"))
		pick(b, 1, person.Name)
		pick(b, 2, i18n.T("sign_ins.today"))
		b.TextFieldAt(0).SetText(" tờ trình ")
		b.PressButton(i18n.T("audit.search"))

		want := protocol.ReadAuditLog.At().Query("person", string(person.ID)).Query("category", "document").Query("text", "tờ trình").
			Query("from", deskui.FirstOfLastDays(b.Host.Now(), 1))
		if len(f.Requests) != 5 || f.Requests[4].Call != want.Call {
			t.Fatalf("requests: %v", f.Requests)
		}

		showList(b)
		f.Requests[0].Respond(protocol.AuditLog{}, nil) // a late answer to the first request
		b.PressButton(i18n.T("sign_ins.more"))
		b.PressButton(i18n.T("sign_ins.save"))
		f.Requests[6].Respond(protocol.File{Data: []byte("table")}, nil)

		if f.Requests[5].Call != want.Number("before", 4).Call ||
			f.Requests[6].Call != want.AsCSV().Call ||
			f.SavedFile != i18n.T("audit.file")+": table" {
			t.Errorf("next page = %v, export = %v, saved %q", f.Requests[5], f.Requests[6], f.SavedFile)
		}
	})
}

func TestRecordLeadsToAllRecordsAboutItsDocument(t *testing.T) {
	run(t, func(b harness) {
		showRecord(b)
		b.PressButton(i18n.T("audit.same_object"))
		if got := b.Fake.Requests[1].Call; got != protocol.ReadAuditLog.At().Query("text", sampleHash).Call {
			t.Errorf("query = %+v", got)
		}
	})
}

func pick(b harness, filter int, option string) {
	test.Tap(desktest.FindAll[*input.DropDown](b.Canvas)[filter])
	b.PickOption(option)
}

func TestScrollingReachesTheEndOfALongLog(t *testing.T) {
	suite.RunWithFake(t, desktest.FakeWithDraftMeeting(), fyne.NewSize(1366, 768), func(b harness) {
		const total, pageSize = 5000, 200
		for next := total; next > 0; {
			if want := (total-next)/pageSize + 1; len(b.Fake.Requests) != want {
				t.Fatalf("%d requests, want %d", len(b.Fake.Requests), want)
			}

			var page protocol.AuditLog
			for ; len(page.Records) < pageSize; next-- {
				page.Records = append(page.Records, protocol.AuditRecord{
					ID:    int64(next),
					What:  protocol.AuditOpened,
					Title: fmt.Sprint("tệp ", next, ".pdf"),
				})
			}

			if next > 0 {
				page.Next = int64(next + 1)
			}

			b.Fake.Requests[len(b.Fake.Requests)-1].Respond(page, nil)
			for range 2 { // the second turn of the wheel must not repeat the request
				desktest.FindAll[*widget.Scroll](b.Canvas)[0].Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -1e6)})
			}
		}

		if len(b.Fake.Requests) != total/pageSize || !b.ShowsText("tệp 1.pdf") {
			t.Errorf("%d requests, or the last record is not shown", len(b.Fake.Requests))
		}
	})
}

func TestAdministratorIsOfferedOnlySignIns(t *testing.T) {
	run(t, func(b harness) {
		New(b.Host, b.Fake, false, Filter{Person: "api:a", Name: "Lịch công tác"}).Push(b.Host, "")
		got := b.Fake.Requests[1]
		if got.Query("category") != "sign_in,guessing" || got.Query("person") != "api:a" || !b.ShowsText("Lịch công tác") {
			t.Errorf("request = %v", got)
		}

		test.Tap(desktest.FindAll[*input.DropDown](b.Canvas)[0])
		if n := len(desktest.FindAll[*input.MenuRow](b.Canvas)); n != 2 {
			t.Errorf("%d topics", n)
		}

		b.PickOption(i18n.T("audit.topic.refused"))
		if b.Fake.Requests[2].Query("refused") != "1" {
			t.Errorf("request = %v", b.Fake.Requests[2])
		}
	})
}

func TestPagesFitPhone(t *testing.T) {
	suite.AssertFitsPhone(t, map[string]func(harness){"list": showList, "record": showRecord})
}

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	fake := desktest.FakeWithDraftMeeting
	suite.TakeScreenshot(t, "audit-log", fake, fyne.NewSize(1024, 768), i18n.Vietnamese, desktest.LightTheme, showList)
	suite.TakeScreenshot(t, "audit-log-phone-en", fake, fyne.NewSize(360, 1500), i18n.English, desktest.DarkTheme, showList)
	suite.TakeScreenshot(t, "audit-record-large", fake, fyne.NewSize(1024, 1500), i18n.Vietnamese, desktest.LargeTextTheme, showRecord)
}
