package exportscreen

import (
	"io"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/exports"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/screentest"
	"phonghop/client/internal/ui/shell"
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
	f.MeetingView.IsSecretary, f.MeetingView.Me.Roles = false, nil
	return f
}

func secretary(phase meeting.Phase) func() *screentest.Fake {
	return func() *screentest.Fake {
		f := screentest.SignedInFake()
		f.MeetingView.IsSecretary, f.MeetingView.Phase = true, phase
		f.MeetingView.Items[0].Restricted, f.MeetingView.Items[0].CanReadDocuments = true, true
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

var running = protocol.ExportStatus{ID: "e", Name: "tai-lieu-hop-phien-hop-thuong-ky_2026-11-23.pdf", State: protocol.ExportRunning, Percent: 42, Bytes: 18_400_000}

func TestScreens(t *testing.T) {
	done := protocol.ExportStatus{ID: "e", Name: "SIP_H26.12.2026.07.VP.zip", State: protocol.ExportDone, Bytes: 5_200_000,
		Warnings: []protocol.ExportWarning{{Code: protocol.WarningNotPDFA, What: "Báo cáo"}, {Code: protocol.WarningNotPDFA, What: "Tờ trình"}}}
	failed := protocol.ExportStatus{ID: "e", Name: "du-lieu_2026-11-23.zip", State: protocol.ExportFailed, Percent: 60, Code: "device_disk_full"}
	normal, phone := screentest.VietnameseOptions(1), fyne.NewSize(360, 740)
	cases := []screentest.Case{
		{Name: "export-secretary", Fake: secretary(meeting.Published), Options: normal, Size: desktopSize, Setup: openWith("m", running)},
		{Name: "export-archive", Fake: secretary(meeting.Closed), Options: normal, Size: fyne.NewSize(800, 1280), Setup: openWith("m", done)},
		{Name: "export-phone", Fake: member, Options: normal, Size: phone, Setup: openWith("m", running)},
		{Name: "export-large-text", Fake: member, Options: screentest.VietnameseOptions(2), Size: desktopSize, Setup: openWith("m", running)},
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
	if got, want := s.Fake.LastExportRequest, (protocol.ExportRequest{Kind: protocol.ExportPack, Meeting: "m", Notes: true}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
	s.Fake.Export = exports.View{ExportStatus: running, CanCancel: true}
	s.Update()
	s.TapIcon(i18n.T("common.cancel"))
	s.ExpectCommands("save export pack", "cancel export")
}

func TestArchiveNeedsTheDossierCodes(t *testing.T) {
	f := secretary(meeting.Closed)()
	f.LastExportRequest.Dossier = protocol.Dossier{Office: "H26.12", Number: "06.VP", Retention: 4}
	s := screentest.New(t, f, withSaving(screentest.VietnameseOptions(1)), desktopSize)
	openWith("m", protocol.ExportStatus{})(s)
	v := s.TopView().(*page)
	if s.Tap(i18n.T("export.save_archive")); f.LastExportRequest.Kind != "" || !s.ShowsText(i18n.T("export.bad_code", protocol.MaxDossierCode)) {
		t.Fatal("the number of the last dossier was used again, or no error is shown")
	}
	v.number.SetText(" 07.VP ")
	s.Tap(i18n.T("export.save_archive"))
	if want := (protocol.Dossier{Office: "H26.12", Number: "07.VP", Retention: 4}); f.LastExportRequest.Dossier != want {
		t.Errorf("got %+v", f.LastExportRequest)
	}
}

func TestBrowserDownloadsEverythingFromTheAccountMenu(t *testing.T) {
	got, options := "", withSaving(screentest.VietnameseOptions(1))
	options.DownloadURL = func(name, url string) { got = name + " from " + url }
	s := screentest.New(t, member(), options, desktopSize)
	s.Tap("Hòa") // the account menu
	s.Tap(i18n.T("export.all"))
	s.Tap(i18n.T("export.save_zip"))
	if s.RunQueuedWork(); got != "data from /e" || s.Fake.LastExportRequest.Meeting != "" {
		t.Errorf("got %q for %+v", got, s.Fake.LastExportRequest)
	}
}

func TestOfficeExportRequestsTheWholeOffice(t *testing.T) {
	s := screentest.New(t, member(), withSaving(screentest.VietnameseOptions(1)), desktopSize)
	screentest.ScreensOf[*Area](s).OpenOffice()
	s.Tap(i18n.T("export.save_zip"))
	if s.RunQueuedWork(); s.Fake.LastExportRequest != (protocol.ExportRequest{Kind: protocol.ExportOffice}) {
		t.Errorf("got %+v", s.Fake.LastExportRequest)
	}
}
