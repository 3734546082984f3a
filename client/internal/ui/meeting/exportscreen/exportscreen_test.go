package exportscreen_test

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

var meetingPage = route.Meeting{ID: apptest.MeetingID}

func closeMeeting(r *apptest.Room) {
	r.OpenSitting()
	r.Do(apptest.Chair, meeting.RecordConclusion{Item: apptest.BudgetItem, Text: "Thống nhất dự toán."}, meeting.Close{})
}

func showDossier(w *apptest.Window) {
	w.Go(meetingPage)
	w.Act(func() { w.Shell.TopView().(*agendascreen.Page).ShowTab(agendascreen.TabDossier) })
}

func openDossier(r *apptest.Room) *apptest.Window {
	w := r.Open(apptest.Secretary, apptest.Mouse, apptest.Size(1366, 768))
	showDossier(w)
	return w
}

// recordRequests returns the place of the latest request for an export, which the server still answers.
func recordRequests(r *apptest.Room) *protocol.ExportRequest {
	latest := new(protocol.ExportRequest)
	r.Intercept(protocol.CreateExport, func(w http.ResponseWriter, request *http.Request) {
		body, _ := io.ReadAll(request.Body) // the server refuses an incomplete body
		*latest = protocol.ExportRequest{}
		_ = json.Unmarshal(body, latest)

		request.Body = io.NopCloser(bytes.NewReader(body))
		r.Handler().ServeHTTP(w, request)
	})
	return latest
}

// slowDownExports makes every export stay at 42 %, as on a slow server.
func slowDownExports(r *apptest.Room) {
	r.Intercept(protocol.DownloadExport, func(_ http.ResponseWriter, request *http.Request) { <-request.Context().Done() })
	r.Intercept(protocol.GetExportStatus, func(w http.ResponseWriter, request *http.Request) {
		apptest.Reply(http.StatusOK, protocol.ExportStatus{
			ID:      request.PathValue("export"),
			Name:    "tai-lieu-hop-phien-hop-thuong-ky_2026-11-23.pdf",
			State:   protocol.ExportRunning,
			Percent: 42,
			Bytes:   18_400_000,
		})(w, request)
	})
}

// breakDownloads makes the connection of every download fail.
func breakDownloads(r *apptest.Room) {
	r.Intercept(protocol.DownloadExport, func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) })
}

func expectSaved(w *apptest.Window, extension string) {
	w.T.Helper()
	if saved := w.Desktop.TakeSaved(); len(saved) != 1 || filepath.Ext(saved[0].Name) != extension || len(saved[0].Data) == 0 {
		w.T.Errorf("saved %.60q, want one %s file; the window shows %q", saved, extension, w.Texts())
	}
}

func expectField(w *apptest.Window, labelKey, want string) {
	w.T.Helper()
	if got := w.Field(i18n.T(labelKey)).Text(); got != want {
		w.T.Errorf("%s is %q, want %q", labelKey, got, want)
	}
}

func fillCodes(w *apptest.Window) {
	w.Fill(i18n.T("export.office"), "H26.12")
	w.Fill(i18n.T("export.number"), "07.VP")
}

func TestMemberSavesAPackWithNotesAndCancelsAnother(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		request := recordRequests(r)
		w := r.Open(apptest.Member)
		w.Go(meetingPage)
		w.TapInMenu(i18n.T("export.title"))
		w.ExpectNoText(i18n.T("export.forms"), i18n.T("export.archive"), i18n.T("export.restricted"))

		w.Tap(i18n.T("export.notes"))
		w.Tap(i18n.T("export.save_pack"))
		expectSaved(w, ".pdf")
		want := protocol.ExportRequest{Kind: protocol.ExportPack, Meeting: apptest.MeetingID, Notes: true}
		if !reflect.DeepEqual(*request, want) {
			r.T.Errorf("got %+v, want %+v", *request, want)
		}

		slowDownExports(r)
		w.Tap(i18n.T("export.save_pack"))
		w.ExpectText("42%")
		w.Resize(320, 568)
		for _, problem := range uitest.LayoutProblems(w.Canvas) {
			r.T.Error(problem)
		}

		w.Tap(i18n.T("common.cancel"))
		w.ExpectNoText("42%")
		if saved := w.Desktop.TakeSaved(); len(saved) > 0 {
			r.T.Errorf("the cancelled export has left %s", saved[0].Name)
		}
	})
}

func TestBrowserDownloadsEverythingFromTheAccountMenu(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		request := recordRequests(r)
		var names, urls []string
		w := r.Open(apptest.Member, func(s *apptest.Setup) {
			s.DownloadURL = func(name, url string) {
				names = append(names, name)
				urls = append(urls, url)
			}
		})

		w.Tap("Bình") // the account menu
		w.Tap(i18n.T("export.all"))
		w.Tap(i18n.T("export.save_zip"))
		if !reflect.DeepEqual(*request, protocol.ExportRequest{Kind: protocol.ExportData}) {
			r.T.Errorf("got %+v", *request)
		}
		if len(urls) != 1 || !strings.HasPrefix(urls[0], r.URL+"/v1/exports/") || filepath.Ext(names[0]) != ".zip" {
			r.T.Errorf("the browser downloads %q from %q", names, urls)
		}
	})
}

func TestOfficeExportRequestsTheWholeOffice(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		request := recordRequests(r)
		w := r.Open(apptest.Secretary)
		w.Go(route.OfficeExport{})
		w.Tap(i18n.T("export.save_zip"))
		expectSaved(w, ".zip")
		if !reflect.DeepEqual(*request, protocol.ExportRequest{Kind: protocol.ExportOffice}) {
			r.T.Errorf("got %+v", *request)
		}
	})
}

func TestNextStepArchivesOnceAndAgainAfterAnotherIssue(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r)
		r.Official(official.Minutes).IssueOnPaper()
		r.Official(official.Notice).IssueOnPaper()
		request := recordRequests(r)

		w := r.Open(apptest.Secretary, apptest.Mouse, apptest.Size(1366, 768))
		dossier := protocol.Dossier{Office: "H26.12", Number: "06.VP", Retention: 4}
		earlier := protocol.ExportRequest{Kind: protocol.ExportArchive, Dossier: dossier}
		w.Act(func() { w.Controller.Exports.CreateExport(earlier, func(protocol.ExportStatus, error) {}) }) // the device remembers it
		w.Go(meetingPage)

		next := i18n.T("desk.next_step", i18n.T("export.step_archive"))
		w.Tap(next)
		expectField(w, "export.number", "")

		w.Fill(i18n.T("export.number"), "07/VP")
		w.Tap(i18n.T("export.save_archive"))
		w.ExpectText(i18n.T("export.bad_code", protocol.MaxDossierCode))

		w.Fill(i18n.T("export.number"), " 07.VP ")
		w.Tap(i18n.T("export.save_archive"))
		expectSaved(w, ".zip")
		if want := (protocol.Dossier{Office: "H26.12", Number: "07.VP", Retention: 4}); request.Dossier != want {
			r.T.Errorf("got %+v, want %+v", request.Dossier, want)
		}
		w.ExpectText(i18n.T("export.archived", "07.VP", "Trần Thu Vân", display.FormatDateTime(r.Now())))
		w.ExpectText(strings.Split(i18n.T("export.warning.not_pdfa", "|"), "|")...)
		w.ExpectNoText(next)

		r.Official(official.AttendanceList).IssueOnPaper()
		w.ExpectText(next, i18n.T("export.archive_outdated", "07.VP"))
	})
}

func TestArchiveFormNamesTheMissingDocuments(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r)
		r.Official(official.Notice).IssueOnPaper()
		w := openDossier(r)
		w.ExpectNoText(i18n.T("desk.next_step", i18n.T("export.step_archive")))
		w.ExpectSnapshot("export-archive")

		w.Tap(i18n.T("export.step_archive"))
		w.ExpectText(i18n.T("export.lacks", i18n.T("official.kind.minutes")))
	})
}

func TestArchiveFormWarnsOfWhatThePackageWouldLack(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r)
		lacksTimestamp := protocol.ExportWarning{Code: protocol.WarningNoTimestamp, What: "Kết luận"} // depends on a timestamp server
		r.Intercept(protocol.GetArchiveContents, apptest.Reply(http.StatusOK, protocol.ArchiveContents{
			Warnings: []protocol.ExportWarning{lacksTimestamp},
		}))

		w := openDossier(r)
		w.Tap(i18n.T("export.step_archive"))
		w.ExpectText(i18n.T("export.expect.no_timestamp", "Kết luận"))
	})
}

func TestArchiveFormSendsTheFactsAsCorrected(t *testing.T) { // [X11]
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r)
		w := openDossier(r)
		w.Tap(i18n.T("export.step_archive"))
		fillCodes(w)
		w.Fill(i18n.T("export.document_number"), "12/TTr-STC")
		w.Fill(i18n.T("export.document_issuer"), "SỞ TÀI CHÍNH")
		w.Fill(i18n.T("export.document_date"), "31/02/2026")
		w.Tap(i18n.T("export.save_archive"))
		w.ExpectText(i18n.T("desk.date_bad"))

		w.Fill(i18n.T("export.document_date"), "3/11/1998")
		w.Tap(i18n.T("export.save_archive"))
		expectSaved(w, ".zip")

		got := apptest.Fetch(r, apptest.Secretary, protocol.GetArchiveContents.At(apptest.MeetingID)).Documents[0]
		if got.Number+" "+got.Date+" "+got.Issuer != "12/TTr-STC 1998-11-03 SỞ TÀI CHÍNH" {
			r.T.Errorf("got %+v", got)
		}

		w = openDossier(r)
		w.Tap(i18n.T("export.step_archive"))
		expectField(w, "export.number", "07.VP")
		expectField(w, "export.document_number", "12/TTr-STC")
		expectField(w, "export.document_date", "03/11/1998")
		expectField(w, "export.document_issuer", "SỞ TÀI CHÍNH")
	})
}

func TestArchiveFormKeepsItsInputAfterAnUnfinishedExport(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r)
		breakDownloads(r)
		w := openDossier(r)
		w.Tap(i18n.T("export.step_archive"))
		fillCodes(w)
		w.Fill(i18n.T("export.document_number"), "99/BC-VP")
		w.Tap(i18n.T("export.save_archive"))
		w.ExpectText(i18n.Refusal("export_interrupted"))

		w.Tap(i18n.T("export.step_archive"))
		expectField(w, "export.document_number", "99/BC-VP")
	})
}

func TestLayoutOfAFailedExport(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		breakDownloads(r)
		w := r.Open(apptest.Member, apptest.Phone, apptest.English, apptest.Dark)
		fail := func() {
			w.Go(route.Exports{})
			w.Tap(i18n.T("export.save_zip"))
			w.Act(w.Shell.HideToast)
		}

		fail()
		w.ExpectSnapshot("export-all-dark")
		w.CheckLayouts("export-all", fail)
	})
}

// These run in a browser, where an export goes on while CheckLayouts cuts the connection.
func TestLayoutsOfARunningExport(t *testing.T) {
	for name, c := range map[string]struct {
		person meeting.PersonID
		open   func(*apptest.Window)
	}{
		"export-member":    {apptest.Member, func(w *apptest.Window) { w.Go(route.Exports{Meeting: apptest.MeetingID}) }},
		"export-secretary": {apptest.Secretary, showDossier},
	} {
		t.Run(name, func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				r.PublishMeeting()
				slowDownExports(r)
				w := r.Open(c.person, func(s *apptest.Setup) { s.DownloadURL = func(string, string) {} })
				c.open(w)
				w.Tap(i18n.T("export.save_pack"))
				w.ExpectText("42%")
				w.CheckLayouts(name, func() { c.open(w) })
			})
		})
	}
}

func TestArchiveLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r)
		apptest.Amend(r, protocol.GetArchiveContents, func(contents *protocol.ArchiveContents) {
			contents.Warnings = append(contents.Warnings, protocol.ExportWarning{Code: protocol.WarningNoTimestamp, What: "Kết luận"})
		})

		w := r.Open(apptest.Secretary)
		w.CheckLayouts("export-archive", func() { showDossier(w) })
		w.CheckLayouts("export-archive-form", func() {
			showDossier(w)
			w.Tap(i18n.T("export.step_archive"))
		})
	})
}

func TestLayoutsOfAnArchiveWithWarnings(t *testing.T) {
	uitest.RequireDesktop(t) // it saves the file
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r)
		r.Intercept(protocol.GetExportStatus, func(w http.ResponseWriter, request *http.Request) {
			apptest.Reply(http.StatusOK, protocol.ExportStatus{
				ID:    request.PathValue("export"),
				Name:  "SIP_H26.12.2026.07.VP.zip",
				State: protocol.ExportDone,
				Bytes: 5_200_000,
				Warnings: []protocol.ExportWarning{
					{Code: protocol.WarningNotPDFA, What: "Báo cáo"},
					{Code: protocol.WarningNotPDFA, What: "Tờ trình"},
				},
			})(w, request)
		})

		w := r.Open(apptest.Secretary)
		w.CheckLayouts("export-archive-done", func() {
			showDossier(w)
			w.Tap(i18n.T("export.save_pack"))
			w.Act(w.Shell.HideToast)
			w.ExpectText(strings.Split(i18n.T("export.warning.not_pdfa", "|"), "|")...)
		})
	})
}
