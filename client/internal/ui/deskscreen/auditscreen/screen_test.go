package auditscreen

import (
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/protocol"
)

type harness = desktest.Harness[*Screen]

var suite = desktest.Suite[*Screen](func(f *desktest.Fake) (*Screen, *pane.Host) {
	f.HoldRequests = true
	s := New(pane.NewStack(widget.Column(0)), f, f, func() {}, f.Save)
	return s, s.host
})

var sampleHash = strings.Repeat("9f86d081", 8)

func sampleLog() protocol.AuditLog {
	at, tablet := time.Date(2026, 12, 18, 0, 41, 7, 0, time.UTC), protocol.Device{ID: "a", Name: "Máy tính bảng 12"}
	return protocol.AuditLog{Next: 4, RetentionDays: 365, Alerts: 1, Forwarding: &protocol.AuditForwarding{Server: "siem.example.vn:6514"}, Records: []protocol.AuditRecord{
		{ID: 8, At: at, What: protocol.AuditOpened, Category: protocol.AuditDocuments, Name: "Lê Thu Hà", Device: tablet, Address: "192.168.1.20", Hash: sampleHash,
			Object: sampleHash, Title: "Tờ trình dự toán ngân sách.pdf", Detail: "Phiên họp thường kỳ tháng 12", DeviceTime: at.Add(-10 * time.Hour)},
		{ID: 7, At: at, What: protocol.AuditBulkDownload, Category: protocol.AuditAlerts, Name: "Lê Thu Hà", Device: tablet, Address: "192.168.1.20", Detail: "30"},
		{ID: 6, At: at, What: protocol.AuditRightGranted, Category: protocol.AuditRights, Name: "Trần Thu Vân", Address: "192.168.1.5", Object: "ha", Title: "Lê Thu Hà", Detail: "auditor"},
		{ID: 5, At: at, What: protocol.SignInRefused, Code: "wrong_pin", Times: 4, Address: "203.0.113.9"},
		{ID: 4, At: at, What: protocol.AuditSettingChanged, Category: protocol.AuditSettings, Name: "Trần Thu Vân", Address: "192.168.1.5", Object: "PUT /v1/mail"},
	}}
}

func showList(b harness) { b.Fake.Requests[len(b.Fake.Requests)-1].Respond(sampleLog(), nil) }

func showRecord(b harness) {
	showList(b)
	b.UI.openRecord("8")
}

func run(t *testing.T, test func(harness)) {
	suite.RunWithFake(t, desktest.FakeWithDraftMeeting(), fyne.NewSize(1024, 1400), test)
}

func TestFiltersApplyToPagesAndExport(t *testing.T) {
	run(t, func(b harness) {
		f, person := b.Fake, b.Fake.People().People[0]
		for _, pick := range [][2]string{{"audit.topic", i18n.T("audit.topic.documents")}, {"audit.person", person.Name}, {"sign_ins.days", i18n.T("audit.period.all")}} {
			b.OpenDropDown(i18n.T(pick[0]))
			b.PickOption(pick[1])
		}
		b.UI.searchField.SetText(" tờ trình ")
		b.PressButton(i18n.T("audit.search"))
		want := protocol.ReadAuditLog.At().Query("person", string(person.ID)).Query("category", "document").Query("text", "tờ trình")
		if len(f.Requests) != 5 || f.Requests[4].Call != want.Call {
			t.Fatalf("requests: %v", f.Requests)
		}
		showList(b)
		f.Requests[0].Respond(protocol.AuditLog{}, nil) // a late answer to the first request
		b.PressButton(i18n.T("sign_ins.more"))
		b.PressButton(i18n.T("sign_ins.save"))
		f.Requests[6].Respond(protocol.File{Data: []byte("table")}, nil)
		if f.Requests[5].Call != want.Number("before", 4).Call || f.Requests[6].Call != want.AsCSV().Call || f.SavedFile != i18n.T("audit.file")+": table" {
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
