package readerscreen_test

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/reflowview"
	"phonghop/client/internal/ui/uitest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/protocol"
)

func TestTextViewScrollsTurnsAndGivesWayToThePage(t *testing.T) {
	content := proposal()
	content.Pages[6] = budgetPage()

	runOn(t, content, apptest.Member, func(w *apptest.Window) {
		notice := i18n.T("reader.text_notice")
		scroll := func() *widget.Scroll { return apptest.FindAll[*widget.Scroll](w)[0] }
		w.Tap(i18n.T("reader.text_short"))
		expectSnapshot(w, "text-phone")
		if len(apptest.FindAll[*reflowview.CropView](w)) != 1 {
			w.T.Error("the table is not shown as a picture")
		}

		w.PressKey(fyne.KeyDown)
		scrolled := scroll().Offset.Y
		w.PresentProposal(1, 7)
		w.ExpectText(notice, i18n.T("reader.page_short", 7, 8))
		if scrolled == 0 || scroll().Offset.Y != 0 {
			w.T.Errorf("page 6 was scrolled to %v, and page 7 begins at %v", scrolled, scroll().Offset.Y)
		}

		w.PressKey(fyne.KeyRight)
		expectPage(w, 8)
		w.PressKey(fyne.KeyLeft)
		expectPage(w, 7)

		presses := 0
		for ; presses < 10 && pageView(w).Page() == 7; presses++ {
			w.PressKey(fyne.KeyPageDown)
		}
		expectPage(w, 8)
		if presses == 1 {
			w.T.Error("Page Down turns the page before the end of the text")
		}

		w.Back()
		w.ExpectNoText(notice)

		w.Type("t")
		w.Tap(i18n.T("reader.pen"))
		w.ExpectNoText(notice)

		w.Type("t")
		w.ExpectText(notice)
		if topReader(w).InkView().FingerWrites() {
			w.T.Error("the text view does not end writing")
		}

		w.Go(route.MarkedArea{Meeting: apptest.MeetingID, At: apptest.ProposalPage(1, 8), Box: ink.Box{MaxX: 10, MaxY: 20}})
		w.ExpectNoText(notice)

		w.Type("t")
		search(w, sampleSentence)
		tapRow(w, hitRows(w, 2)[0])
		w.ExpectNoText(notice)
		expectPage(w, 6)

		reopen(w, apptest.LargeText)
		w.Type("t")
		w.ExpectText(sampleSentence)
		expectLayoutFits(w)
	}, apptest.Phone)
}

func TestRequestedAreaIsShownOnce(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		w.Go(route.MarkedArea{Meeting: apptest.MeetingID, At: apptest.ProposalPage(1, 6), Box: ink.Box{MinY: 760, MaxX: 10, MaxY: 780}})
		if seen := pageView(w).VisibleRect(); seen.Y+seen.H < 780 {
			w.T.Errorf("the area is not in %v", seen)
		}

		pageView(w).ScrollTo(0)
		w.Act(w.Shell.Redraw)
		if seen := pageView(w).VisibleRect(); seen.Y > 0 {
			w.T.Errorf("the page has returned to %v", seen)
		}
	})
}

// installRecognition restarts the server with text recognition that finds text, and waits until the device has the result.
func installRecognition(r *apptest.Room, text string) {
	r.Stop()
	r.WithOCR = true
	r.OCRText = text
	r.Start()
	r.Reconnect()
	r.Wait(15 * time.Second)
}

// scannedProposal has a scan with a stamp as page 6, and only a table on page 7.
func scannedProposal() servertest.TextPDF {
	content := proposal()
	content.Pages[5] = servertest.Page{IsScan: true, Lines: []servertest.Line{{X: 400, Y: 700, Text: "Công văn đến số 12"}}}
	content.Pages[6] = servertest.Page{Lines: budgetPage().Lines[7:13], Rules: budgetPage().Rules}
	return content
}

func TestOpenScanGetsItsRecognizedText(t *testing.T) {
	runOn(t, scannedProposal(), apptest.Member, func(w *apptest.Window) {
		w.Type("t")
		w.ExpectText(i18n.T("reader.text_pending"))
		w.ExpectNoText("Công văn đến")

		installRecognition(w.Room, servertest.RecognizedText)
		w.ExpectText(i18n.T("reader.machine_read"), "Công văn đến")

		w.PresentProposal(1, 7)
		w.ExpectText(i18n.T("reader.text_none"))

		w.Back()
		w.PresentProposal(1, 6)
		if !uitest.OnTablet {
			selectBetween(w, fyne.NewPos(80, 78), fyne.NewPos(160, 78))
			w.ExpectText(i18n.T("reader.machine_read"), i18n.T("reader.copy"))
		}
	}, apptest.Phone)
}

func TestTextViewSaysThatHandwritingCouldNotBeRead(t *testing.T) {
	content := proposal()
	content.Pages[5] = servertest.Page{}

	runOn(t, content, apptest.Member, func(w *apptest.Window) {
		w.Type("t")
		installRecognition(w.Room, servertest.IllegibleText)
		w.ExpectText(i18n.T("reader.text_unreadable"))
	}, apptest.Phone)
}

func TestTextThatFailedToLoadCanBeRequestedAgain(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingOn(proposal(), 6)
		r.Intercept(protocol.GetPageText, apptest.ResetConnection)
		r.Intercept(protocol.GetTextRun, apptest.ResetConnection)

		w := openReader(r, apptest.Member, apptest.Phone)
		w.Type("t")
		w.ExpectText(i18n.T("reader.text_failed"))
		if !showsPage(w) {
			r.T.Error("the original page is not shown")
		}

		r.Intercept(protocol.GetPageText, nil)
		r.Intercept(protocol.GetTextRun, nil)
		w.Act(func() { test.Tap(iconButton(w, i18n.T("common.retry"))) })
		w.ExpectText(sampleSentence)
	})
}
