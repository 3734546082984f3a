package readerscreen_test

import (
	"bytes"
	"runtime"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

func TestDocumentOpensAtTheLastPageReadAndHasBookmarksAndHistory(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		w.Type("g")
		w.PressShortcut(fyne.KeyLeft, fyne.KeyModifierAlt) // with an empty history, it is the back key
		w.ExpectNoText(i18n.T("reader.tab_outline"))

		w.OpenDocument(apptest.MeetingID, apptest.Annex)
		turnTo(w, 3)
		w.Type("B")
		w.ExpectText(i18n.T("reader.bookmarked"))

		w.PressShortcut(fyne.KeyLeft, fyne.KeyModifierAlt)
		expectPage(w, 1)
		w.PressShortcut(fyne.KeyRight, fyne.KeyModifierAlt)
		expectPage(w, 3)

		w.Back()
		w.OpenDocument(apptest.MeetingID, apptest.Proposal)
		w.Type("g")
		w.Tap(i18n.T("reader.bookmarks"))
		w.Tap(apptest.AnnexTitle)
		expectTitle(w, apptest.AnnexTitle)
		expectPage(w, 3)

		before := pageView(w).FitMode()
		w.Type("w")
		if pageView(w).FitMode() == before {
			w.T.Error("the key does not change the fit")
		}

		w = w.Open(apptest.Member)
		w.OpenDocument(apptest.MeetingID, apptest.Annex)
		expectPage(w, 3)
	})
}

func loadsThumbnails() bool {
	stacks := make([]byte, 1<<20)
	return bytes.Contains(stacks[:runtime.Stack(stacks, true)], []byte("/thumbgrid."))
}

func TestPagesPanelLeadsToPagesAndReleasesItsThumbnails(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		turnTo(w, 4)
		w.Type("g")
		expectSnapshot(w, "reader-pages-vi")

		for _, page := range []int{2, 3, 6} {
			w.Annotate(apptest.ProposalPage(1, page), newScribble())
		}
		for _, page := range []int{3, 5} {
			w.Must(w.Controller.Reader.ToggleBookmark(apptest.MeetingID, apptest.ProposalPage(1, page)))
		}

		screen := uitest.NewTouchscreen(w.Canvas)
		thumbnails := apptest.FindAll[*canvas.Text](w)
		second := thumbnails[slices.IndexFunc(thumbnails, func(t *canvas.Text) bool { return t.Text == "2" })]
		w.Wait(apptest.ActionTime)
		w.Act(func() { screen.Tap(positionOf(second).AddXY(20, -20)) })
		expectPage(w, 2)
		expectSnapshot(w, "notes-pages-vi")
		if !loadsThumbnails() {
			w.T.Fatal("the thumbnails have no workers")
		}

		w.Tap(i18n.T("reader.tab_outline"))
		w.Tap("Kiến nghị")
		expectPage(w, 8)

		w.Type("g")
		w.ExpectNoText(i18n.T("reader.tab_outline"))
		if loadsThumbnails() {
			w.T.Error("the thumbnails remain after their panel has closed")
		}

		w.Type("g/")
		w.ExpectText(i18n.T("search.help"))
		if loadsThumbnails() {
			w.T.Error("the thumbnails remain below another panel")
		}
	})
}

func TestBookmarkOfAnOldVersionNamesIt(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		w.Must(w.Controller.Reader.ToggleBookmark(apptest.MeetingID, apptest.ProposalPage(1, 8)))
		w.ReplaceProposal(documentAbout("chi"))
		w.PresentProposal(2, 6)

		w.Type("bg")
		w.Tap(i18n.T("reader.bookmarks"))
		w.ExpectText(i18n.T("reader.marked_old", 1))
		expectSnapshot(w, "reader-marks-vi")
	})
}

func TestRecentDocumentKeepsItsZoomAndItsMenuEntry(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		entry := display.JoinWithDots(display.ItemLabel("1"), apptest.ReviewTitle)
		openMenu := func() { w.Act(func() { test.Tap(apptest.FindAll[*widget.BarTitle](w)[0]) }) }

		w.OpenDocument(apptest.MeetingID, apptest.Review)
		w.Act(func() { pageView(w).ZoomBy(0.5) })
		zoom := pageView(w).Zoom()
		w.Back()

		w.OpenDocument(apptest.MeetingID, apptest.Proposal)
		pageCount := w.PageCount()
		openMenu()
		w.Tap(entry)
		if w.PageCount() != pageCount || pageView(w).Zoom() != zoom {
			w.T.Errorf("%d open pages, zoom %v, want %d and %v", w.PageCount(), pageView(w).Zoom(), pageCount, zoom)
		}

		w.OpenDocument(apptest.MeetingID, apptest.Annex)
		request := protocol.EraseFileRequest{Reason: "Tải nhầm"}
		apptest.Fetch(w.Room, apptest.Secretary, protocol.RequestErasure.With(request, w.LatestHash(apptest.Annex)))
		w.ExpectText(i18n.T("erase.chip"))
		if showsPage(w) {
			w.T.Error("an erased document is shown")
		}

		w.OpenDocument(apptest.MeetingID, apptest.Proposal)
		openMenu()
		w.ExpectText(entry)
		w.ExpectNoText(apptest.AnnexTitle)
		w.Back()

		w.Act(w.Controller.Device.SignOut)
		w.SignInOn(w.Controller, apptest.ViceChair, false)
		w.Go(readerPage)
		openMenu()
		w.ExpectNoText(entry)
	})
}

func TestRecalledDocumentDisappearsBelowAPanel(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		view := fyne.CanvasObject(pageView(w))
		isDrawn := func() bool { return slices.Contains(test.LaidOutObjects(w.Canvas.Content()), view) }

		w.Go(route.Notes{Meeting: apptest.MeetingID})
		if !isDrawn() {
			w.T.Fatal("the panel hides the document")
		}

		w.SetProposalHandling(meeting.Handling{Recall: meeting.RecallNow})
		if isDrawn() {
			w.T.Error("the recalled document is still drawn")
		}
	})
}

func TestDocumentThatFailedToLoadAppearsAfterATapOrByItself(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		failure := i18n.Refusal(session.CodeNetwork)
		r.OpenSittingOn(proposal(), 6)
		r.Intercept(protocol.GetDocumentInfo, apptest.ResetConnection)
		w := openReader(r, apptest.Member)
		w.ExpectText(failure)

		r.Intercept(protocol.GetDocumentInfo, nil)
		w.Act(w.Shell.Redraw)
		w.ExpectText(failure) // the reader waits before the next attempt
		test.Tap(w.Button(i18n.T("common.retry")))
		r.Wait(200 * time.Millisecond)
		expectPage(w, 6)

		r.Intercept(protocol.GetDocumentInfo, apptest.ResetConnection)
		w = openReader(r, apptest.ViceChair)
		r.Intercept(protocol.GetDocumentInfo, nil)
		r.Stall()
		r.Wait(display.LoadRetryDelay)
		w.ExpectText(failure) // it stays while the next attempt runs

		r.Reconnect()
		w.ExpectNoText(failure)
		expectPage(w, 6)
	})
}

func TestSubmittedFileCanBeReadOnAPhoneAndWithAScreenReader(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.DraftMeeting()
		r.Do(apptest.Secretary, meeting.RequestSubmission{Item: budgetItem, From: apptest.Member, Due: "2026-11-23"})
		hash := r.Upload(apptest.Member, "Đề án.pdf", proposal().Bytes())
		r.Do(apptest.Member, meeting.Submit{Item: budgetItem, Submission: "s", Hash: hash, Name: "Đề án.pdf"})
		r.Do(apptest.Secretary, meeting.ReturnSubmission{Item: budgetItem, Submission: "s", Text: "Thiếu phụ lục 2"})

		w := r.Open(apptest.Member, apptest.Phone)
		w.Tap(i18n.T("inbox.submit_documents") + ": Dự toán ngân sách nhà nước năm 2027")
		w.Tap(i18n.T("submission.read"))
		expectTitle(w, "Đề án.pdf")

		screenReader := newScreenReader(w)
		expectSpoken(w, screenReader, "thuaaa")
		w.Act(func() { screenReader.PressButton(i18n.T("reader.next")) })
		expectSpoken(w, screenReader, "thubaa")
		w.ExpectText(i18n.T("reader.page_short", 2, 8))

		turnTo(w, 9)
		expectPage(w, 8)

		w.Go(route.File{Title: "Tệp khác", Ref: session.DocumentRef{Meeting: apptest.MeetingID, Item: budgetItem, Hash: "unknown"}})
		w.ExpectText(i18n.Refusal(protocol.CodeNotFound))
	})
}

func TestFileIsSearchedAndAnnotatedWithoutMovingTheMeetingPosition(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingOn(proposal(), 2)
		attachment := task.File{Hash: r.Upload(apptest.Member, "report.pdf", proposal().Bytes()), Name: "report.pdf"}
		ref := task.Ref{Task: "t"}
		r.DoTask(apptest.Chair, task.Assign{Ref: ref, Description: "Rà soát", Assignee: task.Party{Person: apptest.Member}})
		report := task.Message{Step: "s", Text: "Đã rà soát", Files: []task.File{attachment}}
		r.DoTask(apptest.Member, task.Report{Ref: ref, Message: report})
		w := r.Open(apptest.Member)
		w.LowerResolution()

		for _, file := range []session.DocumentRef{
			{Meeting: apptest.MeetingID, Item: budgetItem, Hash: attachment.Hash},
			{Task: "t", Hash: attachment.Hash},
		} {
			w.Go(route.File{Title: "Biên bản", Ref: file})
			search(w, "ngân sách")
			w.Tap(i18n.T("search.previous"))
			expectPage(w, 6)

			isWritable := file.Task == ""
			penWrites := topReader(w).InkView().StartsStroke(pointer.Event{Kind: pointer.KindPen, Phase: pointer.Down})
			if hasPen := iconButton(w, i18n.T("reader.pen")) != nil; penWrites != isWritable || hasPen != isWritable {
				r.T.Errorf("%+v: the pen writes: %t, and has a button: %t", file, penWrites, hasPen)
			}

			dragPen(w, 100, 100, 200, 100)
			if v := readerView(w); !v.IsFollowingPresenter || v.Page != 2 {
				r.T.Errorf("%+v: in the meeting, the user is on page %d, and follows: %t", file, v.Page, v.IsFollowingPresenter)
			}
		}
	})
}
