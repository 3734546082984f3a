package exportscreen

import (
	"io"
	"reflect"
	"strconv"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/exports"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

var desktopSize = fyne.NewSize(1024, 768)

func withSaving(o shell.Options) shell.Options {
	o.SaveStream = func(_ string, write func(io.WriteCloser, func(error)), done func(error)) { write(nil, done) }
	return o
}

func member() *screentest.Fake {
	f := screentest.SignedInFake()
	f.MeetingView.IsSecretary = false
	f.MeetingView.Me.Roles = nil
	return f
}

func secretary(phase meeting.Phase) func() *screentest.Fake {
	return func() *screentest.Fake {
		f := screentest.SignedInFake()
		f.MeetingView.IsSecretary = true
		f.MeetingView.Phase = phase
		f.MeetingView.Items[0].Restricted = true
		f.MeetingView.Items[0].CanReadDocuments = true
		return f
	}
}

// openWith opens the page, and then shows an export.
func openWith(meetingID string, status protocol.ExportStatus) func(*screentest.Harness) {
	return func(s *screentest.Harness) {
		screentest.ScreensOf[*Area](s).Open(meetingID)
		s.Fake.Export = exports.View{ExportStatus: status, CanCancel: true}
		s.Update()
	}
}

// openTabWith is like openWith for the secretary's tab.
func openTabWith(status protocol.ExportStatus) func(*screentest.Harness) {
	return func(s *screentest.Harness) {
		s.Options.SaveFile = func(fyne.Window, string, []byte, func(error)) {}
		screentest.ScreensOf[*agendascreen.Area](s).NewDesk = screentest.NewEmptyDesk
		s.OpenAgenda("m")
		s.TopView().(*agendascreen.Page).ShowTab(agendascreen.TabDossier)
		s.Fake.Export = exports.View{ExportStatus: status, CanCancel: true}
		s.Update()
		s.RunQueuedWork()
	}
}

// withDueMinutes returns a closed meeting whose minutes are not issued.
func withDueMinutes() *screentest.Fake {
	f := secretary(meeting.Closed)()
	f.MeetingView.PhaseTranslationKey = "meetings.closed"
	f.Official.User = "van"
	f.Official.State = meeting.State{
		Phase:    meeting.Closed,
		Sittings: make([]meeting.Sitting, 1),
		People:   map[meeting.PersonID]meeting.Participant{"van": {Roles: []meeting.Role{meeting.Secretary}}},
	}

	return f
}

var running = protocol.ExportStatus{
	ID:      "e",
	Name:    "tai-lieu-hop-phien-hop-thuong-ky_2026-11-23.pdf",
	State:   protocol.ExportRunning,
	Percent: 42,
	Bytes:   18_400_000,
}

func TestScreens(t *testing.T) {
	done := protocol.ExportStatus{
		ID:    "e",
		Name:  "SIP_H26.12.2026.07.VP.zip",
		State: protocol.ExportDone,
		Bytes: 5_200_000,
		Warnings: []protocol.ExportWarning{
			{Code: protocol.WarningNotPDFA, What: "Báo cáo"},
			{Code: protocol.WarningNotPDFA, What: "Tờ trình"},
		},
	}

	failed := protocol.ExportStatus{
		ID:      "e",
		Name:    "du-lieu_2026-11-23.zip",
		State:   protocol.ExportFailed,
		Percent: 60,
		Code:    "device_disk_full",
	}

	normal := screentest.VietnameseOptions(1)
	phone := fyne.NewSize(360, 740)
	cases := []screentest.Case{
		{Name: "export-secretary", Fake: secretary(meeting.Published), Options: normal, Size: desktopSize, Setup: openTabWith(running)},
		{
			Name:    "export-archive",
			Fake:    withDueMinutes,
			Options: screentest.DeskOptions(),
			Size:    screentest.DeskSize,
			Setup:   openTabWith(done),
		},
		{
			Name:    "export-archive-form",
			Fake:    withDueMinutes,
			Options: screentest.DeskOptions(),
			Size:    screentest.DeskSize,
			Setup:   openArchiveForm,
		},
		{Name: "export-phone", Fake: member, Options: normal, Size: phone, Setup: openWith("m", running)},
		{
			Name:    "export-large-text",
			Fake:    member,
			Options: screentest.VietnameseOptions(2),
			Size:    desktopSize,
			Setup:   openWith("m", running),
		},
		{Name: "export-all-dark", Fake: member, Options: screentest.EnglishOptions(theme.Dark), Size: phone, Setup: openWith("", failed)},
	}

	screentest.AssertScreenshots(t, cases)
	screentest.AssertNotClipped(t, cases)
}

func TestMemberSavesAPackWithNotesAndCancels(t *testing.T) {
	s := screentest.New(t, member(), withSaving(screentest.VietnameseOptions(1)), desktopSize)
	s.OpenAgenda("m")
	s.TapInMenu(i18n.T("export.title"))
	if s.ShowsText(i18n.T("export.forms")) || s.ShowsText(i18n.T("export.archive")) {
		t.Error("a member is offered the secretary's exports")
	}

	s.Fake.RecordedCommands = nil
	s.TapIcon(i18n.T("export.notes"))
	s.Tap(i18n.T("export.save_pack"))
	s.RunQueuedWork()
	got := s.Fake.LastExportRequest

	want := protocol.ExportRequest{Kind: protocol.ExportPack, Meeting: "m", Notes: true}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}

	s.Fake.Export = exports.View{ExportStatus: running, CanCancel: true}
	s.Update()
	s.TapIcon(i18n.T("common.cancel"))
	s.ExpectCommands("save export pack", "cancel export")
}

func TestBrowserDownloadsEverythingFromTheAccountMenu(t *testing.T) {
	got := ""
	options := withSaving(screentest.VietnameseOptions(1))
	options.DownloadURL = func(name, url string) { got = name + " from " + url }
	s := screentest.New(t, member(), options, desktopSize)
	s.Tap("Hòa") // the account menu
	s.Tap(i18n.T("export.all"))
	s.Tap(i18n.T("export.save_zip"))
	s.RunQueuedWork()
	if got != "data from /e" || s.Fake.LastExportRequest.Meeting != "" {
		t.Errorf("got %q for %+v", got, s.Fake.LastExportRequest)
	}
}

func TestOfficeExportRequestsTheWholeOffice(t *testing.T) {
	s := screentest.New(t, member(), withSaving(screentest.VietnameseOptions(1)), desktopSize)
	screentest.ScreensOf[*Area](s).OpenOffice()
	s.Tap(i18n.T("export.save_zip"))
	s.RunQueuedWork()
	if !reflect.DeepEqual(s.Fake.LastExportRequest, protocol.ExportRequest{Kind: protocol.ExportOffice}) {
		t.Errorf("got %+v", s.Fake.LastExportRequest)
	}
}

func TestNextStepArchivesOnceAndAgainAfterAnotherIssue(t *testing.T) {
	f := secretary(meeting.Closed)()
	f.LastExportRequest.Dossier = protocol.Dossier{Office: "H26.12", Number: "06.VP", Retention: 4}
	s := screentest.New(t, f, withSaving(screentest.DeskOptions()), screentest.DeskSize)
	openTabWith(protocol.ExportStatus{})(s)
	next := i18n.T("desk.next_step", i18n.T("export.step_archive"))
	s.Tap(next)
	s.RunQueuedWork()
	s.Tap(i18n.T("export.save_archive"))
	if f.LastExportRequest.Kind != "" {
		t.Fatal("the number of the last dossier was used again")
	}

	number := screentest.FindAll[*input.TextField](s)[1]
	number.SetText("07/VP")
	s.Tap(i18n.T("export.save_archive"))
	if f.LastExportRequest.Kind != "" || !s.ShowsText(i18n.T("export.bad_code", protocol.MaxDossierCode)) {
		t.Fatal("an invalid number is accepted, or no error is shown")
	}

	number.SetText(" 07.VP ")
	s.Tap(i18n.T("export.save_archive"))
	if want := (protocol.Dossier{Office: "H26.12", Number: "07.VP", Retention: 4}); f.LastExportRequest.Dossier != want {
		t.Errorf("got %+v", f.LastExportRequest)
	}

	for i, isOutdated := range []bool{false, true} {
		f.Archive = protocol.ArchiveStatus{At: screentest.SampleMeetingTime, Number: "07.VP", Outdated: isOutdated}
		f.Export.ID = strconv.Itoa(i)
		f.Export.State = protocol.ExportDone
		s.Update()
		s.RunQueuedWork()
		if s.ShowsText(next) != isOutdated {
			t.Errorf("outdated %t: the button is offered: %t", isOutdated, !isOutdated)
		}
	}
}

func TestArchiveFormNamesTheMissingDocuments(t *testing.T) {
	s := screentest.New(t, withDueMinutes(), withSaving(screentest.DeskOptions()), screentest.DeskSize)
	openTabWith(protocol.ExportStatus{})(s)
	if s.ShowsText(i18n.T("desk.next_step", i18n.T("export.step_archive"))) {
		t.Error("archiving is the next step before the minutes are issued")
	}

	s.Tap(i18n.T("export.step_archive"))
	s.RunQueuedWork()
	if !s.ShowsText(i18n.T("export.lacks", i18n.T("official.kind.minutes"))) {
		t.Error("the form does not name the minutes")
	}
}

func openArchiveForm(s *screentest.Harness) {
	s.Fake.LastExportRequest.Dossier.Office = "H26.12"
	s.Fake.Archive.Number = "07.VP"
	s.Fake.ArchiveContents = protocol.ArchiveContents{
		Warnings: []protocol.ExportWarning{{Code: protocol.WarningNoTimestamp, What: "Kết luận"}},
		Documents: []protocol.DossierDocument{
			{Hash: strings.Repeat("a", 64), Title: "Tờ trình về dự toán", Number: "12/TTr-STC", Date: "2026-11-02", Issuer: "SỞ TÀI CHÍNH"},
		},
	}

	s.Options = withSaving(s.Options)
	openTabWith(protocol.ExportStatus{})(s)
	s.Tap(i18n.T("export.step_archive"))
	s.RunQueuedWork()
}

func TestArchiveFormSendsTheFactsAsCorrected(t *testing.T) { // [X11]
	s := screentest.New(t, withDueMinutes(), screentest.DeskOptions(), screentest.DeskSize)
	openArchiveForm(s)
	date := screentest.FindAll[*input.TextField](s)[3]
	date.SetText("31/02/2026")
	s.Tap(i18n.T("export.save_archive"))
	if s.Fake.LastExportRequest.Kind != "" || !s.ShowsText(i18n.T("export.expect.no_timestamp", "Kết luận")) {
		t.Fatal("an impossible date is accepted, or the warning is missing")
	}

	date.SetText("3/11/1998")
	s.Tap(i18n.T("export.save_archive"))

	got := s.Fake.LastExportRequest.Documents
	if len(got) != 1 || got[0].Number+" "+got[0].Date+" "+got[0].Issuer != "12/TTr-STC 1998-11-03 SỞ TÀI CHÍNH" {
		t.Errorf("got %+v", got)
	}
}

func TestArchiveFormKeepsItsInputAfterAnUnfinishedExport(t *testing.T) {
	s := screentest.New(t, withDueMinutes(), screentest.DeskOptions(), screentest.DeskSize)
	openArchiveForm(s)
	screentest.FindAll[*input.TextField](s)[2].SetText("99/BC-VP")
	s.Tap(i18n.T("export.save_archive"))
	s.RunQueuedWork()
	s.Tap(i18n.T("export.step_archive"))
	s.RunQueuedWork()
	if got := screentest.FindAll[*input.TextField](s)[2].Text(); got != "99/BC-VP" {
		t.Errorf("got %q", got)
	}
}
