package notescreen_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

const (
	quoted  = "Thu tiền sử dụng đất ước đạt 6.890 tỷ đồng"
	comment = "Hỏi Sở Xây dựng: khi nào điều chỉnh xong quy hoạch để đấu giá?"
	speech  = "Đề nghị bố trí thêm vốn sửa chữa 12 trạm y tế xã."
)

var notesPanel = route.Notes{Meeting: apptest.MeetingID}

// proposal returns six pages. Page 2 has the quoted text, and page 5 is about topic.
func proposal(topic string) servertest.TextPDF {
	content := servertest.PDFAbout("thu chi vay von " + topic + " dat")
	content.Pages[1].Lines = append(content.Pages[1].Lines, servertest.Line{X: 85, Y: 400, Text: quoted})
	return content
}

func newScribble() ink.Stroke {
	return apptest.NewStroke(ink.Pen, 610, 500, 630, 540, 650, 500, 670, 540, 720, 510)
}

func newComment() ink.Stroke {
	note := apptest.NewStroke(ink.Note, 600, 400, 780, 450)
	note.Text = comment
	return note
}

// openWithNotes opens the sitting for the Member, who has a point, and on page 2 a highlight with a comment, and handwriting.
func openWithNotes(r *apptest.Room) *apptest.Window {
	r.OpenSittingOn(proposal("thue"), 6)
	w := r.Open(apptest.Member)

	highlight := apptest.NewStroke(ink.TextHighlight, 85, 400, 320, 416)
	note := newComment()
	note.AttachedTo = highlight.ID
	setPoint(w, speech, "")
	w.Annotate(apptest.ProposalPage(1, 2), highlight, note, newScribble())

	return w
}

func setPoint(w *apptest.Window, words string, seen text.Base) {
	w.Must(w.Controller.Annotations.SetPoint(apptest.MeetingID, apptest.BudgetItem, meeting.Point{ID: "p", Text: words}, seen))
}

func expectReaderAt(w *apptest.Window, title string, page int) {
	w.T.Helper()
	views := apptest.FindAll[*pageview.PageView](w)
	if got := w.Shell.TopView().Title(); !strings.HasPrefix(got, title) || len(views) != 1 || views[0].Page() != page {
		w.T.Errorf("want page %d of %q, but %q is open: %q", page, title, got, w.Texts())
	}
}

func TestLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openWithNotes(r)
		r.Must(w.Controller.Reader.ToggleBookmark(apptest.MeetingID, apptest.ProposalPage(1, 5)))
		r.ReplaceProposal(proposal("luong"))

		w.Go(notesPanel)
		w.ExpectText(quoted, i18n.T("summary.gone", 1))
		w.ExpectSnapshot("panel")

		w.CheckLayouts("notes-panel", func() { w.Go(notesPanel) })
		w.CheckLayouts("notes-all", func() { w.OpenPlace(shell.PlaceNotes) })
		w.ExpectText(apptest.MeetingTitle, speech, quoted, comment)
	})
}

func TestEntryOpensItsPlaceInTheOpenReader(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openWithNotes(r)
		w.Go(route.Reader{Meeting: apptest.MeetingID})
		pageCount := w.PageCount()

		w.TapInMenu(i18n.T("ink.my_notes"))
		w.Tap(quoted)
		expectReaderAt(w, apptest.ProposalTitle, 2)
		if w.PageCount() != pageCount {
			r.T.Errorf("%d pages are open, want %d", w.PageCount(), pageCount)
		}
	})
}

func TestEntryOnTheMinutesOpensTheirLatestDraft(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		submitMinutes := func() protocol.OfficialStatus {
			body := protocol.SubmitOfficial{Version: 1, CommentsUntil: r.Now().Add(time.Hour)}
			request := protocol.SubmitForApproval.With(body, apptest.MeetingID, string(official.Minutes))
			return apptest.Fetch(r, apptest.Secretary, request)
		}

		r.OpenSitting()
		r.Do(apptest.Chair, meeting.Close{})
		hash := submitMinutes().Document.Versions[0].LatestFile().Hash

		w := r.Open(apptest.Member)
		w.Go(route.Meeting{ID: apptest.MeetingID})
		file := session.DocumentRef{Meeting: apptest.MeetingID, Item: meeting.OfficialRef{Type: official.Minutes}.RouteItem(), Hash: hash}
		w.Annotate(reader.File{DocumentRef: file}.View(1).Position, newComment())

		w.Go(notesPanel)
		w.Tap(comment)
		expectReaderAt(w, "Biên bản", 1)
		w.Back()

		r.Do(apptest.Secretary, meeting.RecordConclusion{Item: apptest.ReportItem, Text: "Thống nhất báo cáo."})
		submitMinutes()
		w.Tap(comment)
		expectReaderAt(w, "Biên bản", 1)
	})
}

func TestQuotesVanishWhenADocumentBecomesConfidential(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openWithNotes(r)
		w.Go(notesPanel)
		w.ExpectText(quoted)

		r.SetProposalHandling(meeting.Handling{Watermark: true})
		w.ExpectText(comment, i18n.T("summary.confidential"))
		w.ExpectNoText(quoted)
	})
}

func TestOwnWritingOutlivesAnErasedEarlierVersion(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openWithNotes(r)
		first := r.LatestHash(apptest.Proposal)
		r.ReplaceProposal(servertest.PDFAbout("khac han"))
		r.PresentProposal(2, 1)
		apptest.Fetch(r, apptest.Secretary, protocol.RequestErasure.With(protocol.EraseFileRequest{Reason: "Tải nhầm"}, first))

		w.Go(notesPanel)
		w.ExpectText(comment, i18n.T("summary.withheld"))
		w.ExpectNoText(quoted)
	})
}

func TestOwnWritingIsShownWithoutTheDocument(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.Intercept(protocol.GetDocumentInfo, apptest.ResetConnection)
		w := openWithNotes(r)
		w.Go(notesPanel)
		w.ExpectText(comment, i18n.T("summary.not_loaded"))
	})
}

func TestOnlyPicturesNearTheViewportAreKept(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const pageCount = 32 // more than are listed at first
		r.OpenSittingOn(servertest.TextPDF{Pages: slices.Repeat([]servertest.Page{servertest.PageAbout("thu")}, pageCount)}, 1)
		w := r.Open(apptest.Member)
		for page := 1; page <= pageCount; page++ {
			w.Annotate(apptest.ProposalPage(1, page), apptest.NewStroke(ink.Line, 9, 9, 9, 300))
		}

		w.Go(notesPanel)
		w.Tap(i18n.T("library.more_notes"))
		expectPictures := func(first, last bool) {
			r.T.Helper()
			all := apptest.FindAll[*canvas.Image](w)
			if len(all) != pageCount {
				r.T.Fatalf("%d pictures", len(all))
			}
			if hasFirst, hasLast := all[0].Image != nil, all[pageCount-1].Image != nil; hasFirst != first || hasLast != last {
				r.T.Errorf("the first picture is loaded: %t, and the last: %t", hasFirst, hasLast)
			}
		}
		expectPictures(true, false)

		scrolls := apptest.FindAll[*widget.Scroll](w)
		w.Act(func() { scrolls[len(scrolls)-1].Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -1e6)}) })
		expectPictures(false, true)
	})
}

func TestMeetingsAreLoadedInBatchesAndOpenedOnDemand(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		hash := r.Upload(apptest.Secretary, "plan.pdf", servertest.PDFAbout("quy").Bytes())
		attach := meeting.AttachDocument{Item: "item", Document: "plan", Title: "Quy hoạch chung", Hash: hash, Name: "plan.pdf"}
		writer := r.Device(apptest.Secretary)
		for i := range protocol.NotedMeetingsPerResponse + 1 {
			id := fmt.Sprint("m", i)
			starts := apptest.StartTime.AddDate(0, 0, 7+i).UTC()
			r.DoIn(id, apptest.Secretary,
				meeting.Create{Description: meeting.Description{Title: "Phiên họp " + id, Starts: starts, Ends: starts.Add(time.Hour)}},
				meeting.AddItem{ID: "item", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Quy hoạch"}},
				attach,
			)

			writer.Device.OpenMeeting(id)
			r.Wait(apptest.ActionTime)
			note := newComment()
			note.Text = "Ghi chú " + id + "."
			to := annotations.StrokeDestination{Layer: meeting.LayerID{Item: "item", Document: "plan"}, Version: 1, Page: 1}
			r.Must(writer.Annotations.AddStroke(id, to, note))
			r.Wait(apptest.ActionTime)
			writer.Device.LeaveMeeting(id)
		}

		second := apptest.Fetch(r, apptest.Secretary, protocol.ListNotes.At().Number("from", protocol.NotedMeetingsPerResponse))
		last := second.Meetings[len(second.Meetings)-1].Meeting
		title := display.JoinWithDots(last.Title, last.Starts.Local().Format("02/01/2006"))

		w := r.Open(apptest.Secretary)
		isOpen := func() bool { return w.Controller.Device.CurrentLogin().IsMeetingDisplayed(last.ID) }
		w.OpenPlace(shell.PlaceNotes)
		w.ExpectNoText(title)

		w.Tap(i18n.T("library.more_notes"))
		w.ExpectNoText(i18n.T("library.more_notes"))
		if isOpen() {
			r.T.Error("a meeting of the second batch is opened without a tap")
		}

		w.Tap(title)
		w.Tap("Ghi chú " + last.ID + ".")
		expectReaderAt(w, "Quy hoạch chung", 1)

		w.OpenPlace(shell.PlaceHome)
		if isOpen() {
			r.T.Error("the meeting stays open")
		}
	})
}

func TestPointKeepsItsDraft(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		w := openWithNotes(r)
		expectOnServer := func(want string) {
			r.T.Helper()
			own, err := r.Services().Notes.Notes(t.Context(), apptest.Member, apptest.MeetingID)
			if got := own.TextOfPoints(apptest.BudgetItem); got != want || err != nil {
				r.T.Errorf("the server has %q, want %q; error: %v", got, want, err)
			}
		}

		edit := func() { w.Tap(i18n.T("points.edit")) }
		points := route.Points{Meeting: apptest.MeetingID, Item: apptest.BudgetItem}

		// An unchanged text does not overwrite a newer one.
		w.Go(points)
		edit()
		w.Act(func() { setPoint(w, "Đề nghị mới.", text.BaseOf(speech)) })
		w.Tap(i18n.T("common.save"))
		expectOnServer("Đề nghị mới.")

		edit()
		w.Type(" Hết.")
		w.Tap(i18n.T("common.cancel"))
		edit()
		w.Tap(i18n.T("common.save"))
		expectOnServer("Đề nghị mới. Hết.")

		// A draft keeps the text that it began with, so what another device writes meanwhile stays.
		edit()
		w.Type(" Xin cảm ơn.")
		w.Tap(i18n.T("common.cancel"))
		w.Act(func() { setPoint(w, "Soạn ở bàn.", "") })
		w.Restart()
		w.Go(points)
		edit()
		w.Tap(i18n.T("common.save"))
		expectOnServer("Soạn ở bàn.\nĐề nghị mới. Hết. Xin cảm ơn.")
	})
}

func TestExportOfAllDocumentsShowsItsProgressAndFailures(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		w := openWithNotes(r)
		annex := agenda.Position{Item: apptest.BudgetItem, Place: meeting.PageRef{Document: apptest.Annex, Version: 1, Page: 1}}
		w.Annotate(annex, newScribble())
		w.Go(notesPanel)

		// The second file takes the server a while, and the connection is lost meanwhile.
		written := 0
		r.BeforeAnnotate = func() {
			written++
			if written == 2 {
				time.Sleep(3 * apptest.ActionTime)
			}
		}

		folder := filepath.Dir(w.Desktop.Choose(apptest.File{Name: "other.txt"})[0])
		w.Tap(i18n.T("ink.take_all"))
		if b := w.Button(i18n.T("ink.taking_all", 2, 2)); b == nil || b.Enabled() {
			r.T.Errorf("want a disabled button with the progress: %q", w.Texts())
		}

		r.Disconnect()
		r.Wait(2 * apptest.ActionTime)
		w.ExpectText(i18n.T("ink.taken_some", 1, 2, apptest.AnnexTitle, i18n.Refusal(session.CodeNetwork)))
		if b := w.Button(i18n.T("ink.take_all")); b == nil || !b.Enabled() {
			r.T.Errorf("the export cannot be started again: %q", w.Texts())
		}
		if saved, _ := filepath.Glob(filepath.Join(folder, "*.pdf")); len(saved) != 1 {
			r.T.Errorf("the folder has %q", saved)
		}
	})
}
