package readerscreen_test

import (
	"math"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

const linkAddress = "https://congbao.chinhphu.vn/van-ban/luat-72-2025-qh15"

// selectBetween drags the mouse between two positions of the page.
func selectBetween(w *apptest.Window, from, to fyne.Position) {
	view := pageView(w)
	start := view.ToViewPosition(from.X, from.Y)
	end := view.ToViewPosition(to.X, to.Y)
	event := func(at fyne.Position) *desktop.MouseEvent {
		return &desktop.MouseEvent{PointEvent: fyne.PointEvent{Position: at}, Button: desktop.MouseButtonPrimary}
	}

	for i := range 5 { // a finger does not hover
		view.MouseMoved(event(start.SubtractXY(float32(4-i), 0)))
	}

	view.MouseDown(event(start))
	for i := range 8 {
		part := float32(i+1) / 8
		view.Dragged(&fyne.DragEvent{PointEvent: event(start.AddXY((end.X-start.X)*part, (end.Y-start.Y)*part)).PointEvent})
	}

	view.MouseUp(event(end))
	w.Wait(apptest.ActionTime)
}

// selectSentence selects sampleSentence.
func selectSentence(w *apptest.Window) {
	selectBetween(w, fyne.NewPos(130, 148), fyne.NewPos(205, 148))
}

// selectTwoLines selects from sampleSentence into the next line.
func selectTwoLines(w *apptest.Window) {
	selectBetween(w, fyne.NewPos(130, 148), fyne.NewPos(250, 168))
}

func hasSelection(w *apptest.Window) bool {
	_, _, ok := pageView(w).Selection()
	return ok
}

func expectClipboard(w *apptest.Window, want string) {
	w.T.Helper()
	if got := fyne.CurrentApp().Clipboard().Content(); got != want {
		w.T.Errorf("the clipboard has %q, want %q", got, want)
	}
}

func TestSelectionIsCopiedClearedByBackAndNotMadeWhileWriting(t *testing.T) {
	uitest.RequireDesktop(t)
	run(t, apptest.Member, func(w *apptest.Window) {
		// Selecting pauses following, and the button that resumes it has the same place as the selection's bar.
		resume := i18n.T("reader.follow_again")
		selectSentence(w)
		w.ExpectText(i18n.T("reader.copy"))
		w.ExpectNoText(resume)

		w.Shortcut(&fyne.ShortcutCopy{})
		expectClipboard(w, sampleSentence)
		w.ExpectText(resume)
		if hasSelection(w) {
			w.T.Error("the selection remains after copying")
		}

		selectSentence(w)
		w.Back()
		if hasSelection(w) {
			w.T.Error("the selection remains after Back")
		}

		w.Tap(i18n.T("reader.pen"))
		selectSentence(w)
		if hasSelection(w) {
			w.T.Error("words can be selected while writing")
		}
	})
}

func TestNothingIsCopiedFromALockedDocument(t *testing.T) {
	uitest.RequireDesktop(t)
	content := proposal()
	content.NoCopy = true

	runOn(t, content, apptest.Member, func(w *apptest.Window) {
		fyne.CurrentApp().Clipboard().SetContent("before")
		selectSentence(w)
		w.Shortcut(&fyne.ShortcutCopy{})
		expectClipboard(w, "before")
		w.ExpectText(i18n.T("reader.no_copy"))
		w.ExpectNoText(i18n.T("reader.copy"))
	}, apptest.Phone)
}

func TestSelectionOffersHighlightNoteAndSearch(t *testing.T) {
	uitest.RequireDesktop(t)
	run(t, apptest.Member, func(w *apptest.Window) {
		selectTwoLines(w)
		expectSnapshot(w, "choose-vi-phone")

		w.Tap(i18n.T("reader.highlighter"))
		highlight := newestStroke(w)
		corners, _ := ink.Unpack(highlight.Ink)
		if highlight.Tool != ink.TextHighlight || len(corners) != 4 || math.Abs(corners[0].X-120) > 1 {
			w.T.Errorf("got %v with the corners %v, want a highlight of two lines from x = 120", highlight.Tool, corners)
		}

		reopen(w, apptest.Size(1280, 800))
		selectSentence(w)
		w.Tap(i18n.T("reader.add_note"))
		w.Type("Hỏi lại số liệu")
		w.Tap(i18n.T("common.save"))
		if got := newestStroke(w); got.Text != "Hỏi lại số liệu" || got.AttachedTo == "" || !got.Bounds().Contains(700, 140) {
			w.T.Errorf("got the note %q at %v, want it in the margin beside the words", got.Text, got.Bounds())
		}
		expectSnapshot(w, "note-on-selection-vi")

		selectSentence(w)
		w.Tap(i18n.T("reader.find"))
		hitRows(w, 1)
		if got := queryField(w).Text(); got != sampleSentence {
			w.T.Errorf("the search is for %q", got)
		}
	}, apptest.Phone)
}

// proposalWithLinks has budgetPage as pages 6 and 8. Its first list item leads to page 8, and its second to linkAddress.
func proposalWithLinks() servertest.TextPDF {
	content := proposal()
	content.Pages[7] = budgetPage()
	content.Pages[5].Links = []protocol.PageLink{
		{Box: [4]float64{120, 210, 400, 226}, Page: 8},
		{Box: [4]float64{120, 230, 400, 246}, URI: linkAddress},
	}

	return content
}

func TestLinkLeadsToItsPageAndBack(t *testing.T) {
	runOn(t, proposalWithLinks(), apptest.Reporter, func(w *apptest.Window) {
		back := i18n.T("reader.back_from_link", 6)
		tapPage(w, 130, 280)
		expectPage(w, 6)

		tapPage(w, 130, 215)
		expectPage(w, 8)
		w.ExpectText(back)

		if !uitest.OnTablet {
			selectSentence(w)
			w.ExpectText(i18n.T("reader.copy"))
			w.ExpectNoText(back)
			w.Back()
		}

		w.Tap(i18n.T("reader.previous"))
		turnTo(w, 8)
		w.ExpectNoText(back)

		turnTo(w, 6)
		w.Tap(i18n.T("reader.pen"))
		tapPage(w, 130, 215)
		expectPage(w, 6)
	})
}

func TestLinksDoNotHideTheWayBackToThePresenter(t *testing.T) {
	runOn(t, proposalWithLinks(), apptest.Member, func(w *apptest.Window) {
		tapPage(w, 130, 240)
		w.ExpectText(linkAddress)
		expectSnapshot(w, "link-vi")

		w.Tap(i18n.T("common.close"))
		tapPage(w, 130, 215)
		w.ExpectText(i18n.T("reader.back_to_presenter", 6))
		w.ExpectNoText(i18n.T("reader.back_from_link", 6))

		w.PresentProposal(1, 2)
		turnTo(w, 6)
		tapPage(w, 130, 240)
		w.Type("t")
		w.ExpectText(sampleSentence, i18n.T("reader.back_to_presenter", 2))
	})
}

func TestCommentsOfAFileAreShownOnTheirPageAndListed(t *testing.T) { // [H22e]
	const (
		words = "Sở Tài chính: Không thống nhất mức 20 tỷ"
		long  = "Đề nghị bỏ điều này, vì nội dung đã được quy định tại khoản 2 Điều 5 của quy chế làm việc hiện hành"
	)
	content := proposal()
	content.Pages[0].Comments = []protocol.Comment{
		{Box: [4]float64{500, 20, 520, 40}, Author: "Sở Tài chính", Text: "Không thống nhất mức 20 tỷ"},
	}
	content.Pages[6].Comments = []protocol.Comment{{Text: long}}

	runOn(t, content, apptest.Member, func(w *apptest.Window) {
		list := i18n.T("comments.open", 2)
		notice := i18n.T("reader.back_to_presenter", 6)
		w.ExpectNoText(list)
		turnTo(w, 1)
		w.ExpectText(list)

		tapPage(w, 480, 30)
		w.ExpectText(notice)
		w.ExpectNoText(words)

		tapPage(w, 510, 30)
		w.ExpectText(words)
		w.ExpectNoText(notice)

		w.Type("g")
		w.ExpectNoText(words)
		w.Type("g")

		tapPage(w, 510, 30)
		turnTo(w, 2)
		w.ExpectNoText(words)

		w.TapInMenu(list)
		w.ExpectText("Sở Tài chính · trang 1", long)
	})
}

func newScreenReader(w *apptest.Window) *uitest.ScreenReader {
	return uitest.NewScreenReader(w.T, w.Canvas, w.Shell.AccessibleScreen)
}

func isSpoken(r *uitest.ScreenReader, text string) bool {
	r.Update()
	return strings.Contains(strings.Join(r.Lines(), "\n"), text)
}

func expectSpoken(w *apptest.Window, r *uitest.ScreenReader, text string) {
	w.T.Helper()
	if !isSpoken(r, text) {
		w.T.Errorf("a screen reader finds no %q in %q", text, r.Lines())
	}
}

func TestTextIsDroppedWhenTheDocumentBecomesConfidential(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		screenReader := newScreenReader(w)
		expectSpoken(w, screenReader, sampleSentence)

		w.SetProposalHandling(meeting.Handling{Watermark: true})
		expectSpoken(w, screenReader, i18n.T("a11y.text_confidential"))
		expectPage(w, 6)

		selectSentence(w)
		if isSpoken(screenReader, sampleSentence) || hasSelection(w) {
			w.T.Errorf("the text can still be read or selected: %q", screenReader.Lines())
		}
	})
}

func TestBlockedDocumentGivesWayToTheReason(t *testing.T) { // [A23]
	run(t, apptest.Member, func(w *apptest.Window) {
		screenReader := newScreenReader(w)
		w.Type("g") // the panel has its own scroll container
		w.WithholdProposal()

		expectSpoken(w, screenReader, i18n.T("reader.withheld"))
		if isSpoken(screenReader, sampleSentence) || isSpoken(screenReader, i18n.T("common.retry")) {
			w.T.Errorf("the screen has %q", screenReader.Lines())
		}
	})
}

func TestPageTurnInTheTextViewAndAnotherDocumentAreAnnounced(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		w.Type("t")
		screenReader := newScreenReader(w)
		expectAnnounced := func(want string, change func()) {
			w.T.Helper()
			screenReader.Announced = nil
			change()
			screenReader.Update()
			screenReader.Update()
			if !slices.Equal(screenReader.Announced, []string{want}) {
				w.T.Errorf("announced %q, want %q", screenReader.Announced, want)
			}
		}

		expectAnnounced(i18n.T("a11y.page", 7, 8), func() { w.PresentProposal(1, 7) })
		expectSpoken(w, screenReader, "thugaa")

		w.Back()
		screenReader.Update()
		expectAnnounced("Tên khác", func() {
			w.Do(apptest.Secretary, meeting.RetitleDocument{Item: budgetItem, Document: apptest.Proposal, Title: "Tên khác"})
		})
	})
}
