package auditscreen

import (
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/protocol"
)

// fakeService holds the requests for pages until the test answers them.
type fakeService struct {
	*desktest.Fake
	queries  []admin.AuditQuery
	answers  []func(protocol.AuditLog, error)
	exported admin.AuditQuery
	saved    string
}

func (f *fakeService) AuditLog(q admin.AuditQuery, done func(protocol.AuditLog, error)) {
	f.queries, f.answers = append(f.queries, q), append(f.answers, done)
}

func (f *fakeService) AuditLogCSV(q admin.AuditQuery, done func([]byte, error)) {
	f.exported = q
	done([]byte("table"), nil)
}

type testScreen struct {
	*Screen
	fake *fakeService
}

type harness = desktest.Harness[testScreen]

var suite = desktest.Suite[testScreen](func(people *desktest.Fake) (testScreen, *pane.Host) {
	f := &fakeService{Fake: people}
	s := New(f, func() {}, func(name string, data []byte, done func(error)) {
		f.saved = name + ": " + string(data)
		done(nil)
	})
	return testScreen{s, f}, s.host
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

func showList(b harness) { b.UI.fake.answers[len(b.UI.fake.answers)-1](sampleLog(), nil) }

func showRecord(b harness) {
	showList(b)
	b.UI.openRecord("8")
}

func run(t *testing.T, test func(harness)) {
	suite.RunWithFake(t, desktest.FakeWithDraftMeeting(), fyne.NewSize(1024, 1400), test)
}

func TestFiltersApplyToPagesAndExport(t *testing.T) {
	run(t, func(b harness) {
		f, person := b.UI.fake, b.Fake.People().People[0]
		for _, pick := range [][2]string{{"audit.topic", i18n.T("audit.topic.documents")}, {"audit.person", person.Name}, {"sign_ins.days", i18n.T("audit.period.all")}} {
			b.OpenDropDown(i18n.T(pick[0]))
			b.PickOption(pick[1])
		}
		b.UI.searchField.SetText(" tờ trình ")
		b.PressButton(i18n.T("audit.search"))
		want := admin.AuditQuery{Person: string(person.ID), Categories: "document", Text: "tờ trình"}
		if len(f.queries) != 5 || f.queries[4] != want {
			t.Fatalf("queries: %+v", f.queries)
		}
		showList(b)
		f.answers[0](protocol.AuditLog{}, nil) // a late answer to the first request
		b.PressButton(i18n.T("sign_ins.more"))
		b.PressButton(i18n.T("sign_ins.save"))
		if f.queries[5].Before != 4 || f.exported != want || f.saved != i18n.T("audit.file")+": table" {
			t.Errorf("next page = %+v, export = %+v, saved %q", f.queries[5], f.exported, f.saved)
		}
	})
}

func TestRecordLeadsToAllRecordsAboutItsDocument(t *testing.T) {
	run(t, func(b harness) {
		showRecord(b)
		b.PressButton(i18n.T("audit.same_object"))
		if got := b.UI.fake.queries[1]; got != (admin.AuditQuery{Text: sampleHash}) {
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
