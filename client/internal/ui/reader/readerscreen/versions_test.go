package readerscreen_test

import (
	"regexp"
	"slices"
	"testing"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

// draft returns the proposal with a figure on page 6, a capital letter on page 7, and words on page 8.
func draft(figure, department, addition string) servertest.TextPDF {
	content := documentAbout("thu")
	content.Pages[0] = budgetPage()
	for page, text := range map[int]string{
		6: "a) Chi đầu tư phát triển: " + figure + " tỷ đồng;",
		7: "Giao " + department + " Tài chính chủ trì thực hiện.",
		8: "Ủy ban nhân dân báo cáo kết quả " + addition + " với Hội đồng nhân dân.",
	} {
		content.Pages[page-1].Lines = append(content.Pages[page-1].Lines, servertest.Line{X: 85, Y: 360, Text: text})
	}

	return content
}

func firstDraft() servertest.TextPDF { return draft("12.280", "sở", "") }

func finalDraft() servertest.TextPDF { return draft("12.480", "Sở", "giải ngân hằng quý") }

// replaceDraftTwice adds a version with scanned pages, and then the final one.
func replaceDraftTwice(r *apptest.Room) {
	scanned := finalDraft()
	for _, page := range []int{2, 3, 4, 8} {
		scanned.Pages[page-1] = servertest.Page{}
	}
	scanned.Pages[0].IsScan = true
	scanned.Pages[0].IsRecognized = true

	r.ReplaceProposal(scanned)
	r.ReplaceProposal(finalDraft())
}

// runAfterReplacement runs test on the page of the meeting. The Member has read version 1, and version 3 is the latest.
func runAfterReplacement(t *testing.T, test func(w *apptest.Window), options ...apptest.Option) {
	runOn(t, firstDraft(), apptest.Member, func(w *apptest.Window) {
		turnTo(w, 2)
		w.Back()
		replaceDraftTwice(w.Room)
		test(w)
	}, options...)
}

func expectChangeCount(w *apptest.Window, want int) {
	w.T.Helper()
	isLabel := func(text string) bool { return regexp.MustCompile(`^I · Trang \d+$`).MatchString(text) }
	if got := slices.DeleteFunc(w.Texts(), func(text string) bool { return !isLabel(text) }); len(got) != want {
		w.T.Errorf("%d changes are listed, want %d: %q", len(got), want, w.Texts())
	}
}

func expectMarkCount(w *apptest.Window, want int) {
	w.T.Helper()
	if got := len(marks(w, addedWordsColour)); got != want {
		w.T.Errorf("%d changes are marked, want %d", got, want)
	}
}

func TestUnreadVersionOpensWithItsChangesWhoseMarksStayInTheDocument(t *testing.T) {
	runAfterReplacement(t, func(w *apptest.Window) {
		w.OpenDocument(apptest.MeetingID, apptest.Proposal)
		expectProposalAt(w, 1, 6)
		w.ExpectNoText(i18n.T("reading_list.opened_new", 2)) // the presenter still shows the old one

		w.PresentProposal(3, 6)
		expectMarkCount(w, 0)
		w.Stall()
		w.OpenDocument(apptest.MeetingID, apptest.Proposal)
		w.ExpectText(i18n.T("changes.loading"))

		w.Reconnect()
		w.ExpectText(i18n.N("changes.count", 3))
		expectSnapshot(w, "changes")

		w.Tap("I · " + i18n.T("changes.page", 8))
		expectProposalAt(w, 3, 8)
		expectChangeCount(w, 3)

		w.Back()
		expectChangeCount(w, 0)
		expectMarkCount(w, 1)

		w.OpenDocument(apptest.MeetingID, apptest.Annex)
		w.Go(route.MarkedArea{Meeting: apptest.MeetingID, At: apptest.ProposalPage(3, 8)})
		expectMarkCount(w, 0)
	})
}

func TestListOfChangesObeysRestrictionsAndOffersOtherVersions(t *testing.T) { // [H22b]
	runAfterReplacement(t, func(w *apptest.Window) {
		sideBySide := i18n.T("changes.side_by_side")
		w.PresentProposal(3, 6)
		w.OpenDocument(apptest.MeetingID, apptest.Proposal)

		setHoldFollowers(w, true)
		expectChangeCount(w, 1)
		w.ExpectText(i18n.T("changes.held", 6))
		w.ExpectNoText(sideBySide)
		setHoldFollowers(w, false)

		w.Tap(i18n.T("changes.choose"))
		w.Tap(i18n.T("compare.version_short", 2, "23/11, 08:00"))
		w.ExpectText(i18n.T("changes.unread", "2–4, 8", "bản 2"), i18n.T("changes.recognized"))
		w.ExpectNoText(i18n.T("changes.none"))

		w.Tap(sideBySide)
		expectTitle(w, i18n.T("compare.title"))
		w.Back()

		w.SetProposalHandling(meeting.Handling{Watermark: true})
		expectChangeCount(w, 0)
		w.ExpectText(i18n.T("changes.confidential"))
	})
}

func TestBannerComparesWithTheShownVersionAndAPhoneShowsTheTappedChange(t *testing.T) {
	runOn(t, firstDraft(), apptest.Member, func(w *apptest.Window) {
		w.Tap(i18n.T("common.more"))
		w.ExpectNoText(i18n.T("changes.open"))
		w.Back()

		replaceDraftTwice(w.Room)
		w.Tap(i18n.T("reader.open_new"))
		expectChangeCount(w, 3)

		w.Tap("I · " + i18n.T("changes.page", 8))
		expectProposalAt(w, 3, 8)
		expectChangeCount(w, 0)

		reopen(w, apptest.LargeText)
		w.TapInMenu(i18n.T("changes.open"))
		w.Tap(i18n.T("changes.choose"))
		w.Tap(i18n.T("compare.version_short", 1, "23/11, 08:00"))
		expectChangeCount(w, 3)
		expectLayoutFits(w)
	}, apptest.Phone)
}

func TestOldVersionIsMarkedAndCanBeLeftUnderEveryNotice(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		w.ReplaceProposal(finalDraft())
		check := func() {
			w.T.Helper()
			w.Go(route.MarkedArea{Meeting: apptest.MeetingID, At: apptest.ProposalPage(1, 4)})
			w.Shell.HideToast()
			for _, size := range uitest.ReferenceSizes {
				resize(w, size)
				w.ExpectText(i18n.T("reader.old_title", apptest.ProposalTitle), i18n.T("reader.open_new"))
			}

			w.Tap(i18n.T("reader.open_new"))
			if got := readerView(w).Position.Place.Version; got != 2 {
				w.T.Errorf("version %d is shown", got)
			}
			w.Back()
		}

		check() // another page is presented

		startNewItem(w.Room)
		w.ExpectText(i18n.T("reader.moved_on", "4"))
		check()

		w.Do(apptest.Chair, meeting.Close{})
		w.ExpectText(i18n.T("projector.closed"))
		check()
	}, apptest.Phone)
}

func TestPhoneReportsAReplacementAndNotesThatStayBehind(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		replaced := i18n.T("reader.replaced")
		openNewVersion := func() {
			w.Tap(i18n.T("reader.open_new"))
			w.Back() // closes the list of changes
		}

		content := proposal()
		removeLines := func(from, to int) {
			content.Pages[3].Lines = slices.Delete(content.Pages[3].Lines, from, to)
			w.ReplaceProposal(content)
		}

		turnTo(w, 4)
		w.Annotate(apptest.ProposalPage(1, 4), newScribble())
		removeLines(3, 5) // those under the scribble
		w.ExpectText(replaced)

		openNewVersion()
		w.ExpectNoText(replaced)
		w.ExpectText(i18n.T("ink.stayed_on", 1))

		w.Annotate(apptest.ProposalPage(2, 4), apptest.NewStroke(ink.Pen, 130, 140, 250, 156))
		removeLines(0, 1)
		openNewVersion()
		w.ExpectText(i18n.T("ink.stayed_on", 2))

		w.Tap(i18n.T("ink.show_old"))
		expectProposalAt(w, 2, 4)
		w.ExpectNoText(i18n.T("ink.stayed_on", 1), i18n.T("ink.stayed_on", 2))

		w.Go(route.MarkedArea{Meeting: apptest.MeetingID, At: apptest.ProposalPage(3, 4)})
		w.ReplaceProposal(amended("quy"))
		w.ExpectText(replaced)
		w.Back()
		w.ExpectNoText(replaced) // its button would act on the closed reader
	}, apptest.Size(390, 800))
}

func TestOneTapOpensTheNotesOfAnEarlierVersionAndOneReturns(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		w.Annotate(apptest.ProposalPage(1, 6), newScribble())
		w.ReplaceProposal(amended("chi"))
		w.PresentProposal(2, 6)
		w.Shell.HideToast()
		expectSnapshot(w, "notes-left-vi")

		w.Tap(i18n.T("ink.left_on", 1))
		expectProposalAt(w, 1, 6)
		w.Tap(i18n.T("reader.open_new"))
		expectProposalAt(w, 2, 6)
	})
}
