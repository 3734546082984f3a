package readerscreen_test

import (
	"net/http"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/uitest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

const (
	phrase     = "đầu tư"
	tableTitle = "Biểu chi ngân sách"
)

func queryField(w *apptest.Window) *input.TextField { return w.Field("") }

// search opens the reader's search, and waits for the results.
func search(w *apptest.Window, text string) {
	w.Type("/")
	w.Fill("", text)
}

func pageWith(lines ...string) (page servertest.Page) {
	for i, text := range lines {
		page.Lines = append(page.Lines, servertest.Line{X: 85, Y: 205 + 175*float64(i), Text: text})
	}
	return page
}

// openSittingWithHits puts phrase twice on the presented page 6, on page 8, and on page 3 of a table with two scanned pages. Another
// document is a scan.
func openSittingWithHits(r *apptest.Room) {
	content := proposal()
	content.Pages[5] = pageWith("Tổng mức đầu tư công năm 2027 dự kiến là 4.215 tỷ đồng, trong đó", "chi đầu tư xây dựng cơ bản")
	content.Pages[7] = pageWith("theo Luật Đầu tư công ngày 29 tháng 11 năm 2024")
	r.OpenSittingOn(content, 6)

	table := servertest.TextPDF{Pages: []servertest.Page{{}, {}, pageWith("I. Chi đầu tư phát triển")}}
	r.AttachToBudgetItem("table", tableTitle, table.Bytes())
	r.AttachToBudgetItem("letter", "Công văn 412/STC-NS", servertest.PDF(servertest.TitlePrefixNoText, 1))
}

func hitRows(w *apptest.Window, want int) []*widget.ExcerptRow {
	w.T.Helper()
	rows := apptest.FindAll[*widget.ExcerptRow](w)
	if len(rows) != want {
		w.T.Fatalf("%d hits are listed, want %d: %q", len(rows), want, w.Texts())
	}
	return rows
}

func tapRow(w *apptest.Window, row *widget.ExcerptRow) { w.Act(func() { test.Tap(row) }) }

func expectHit(w *apptest.Window, number, count, page int) {
	w.T.Helper()
	w.ExpectText("” · " + i18n.T("search.at", number, count))
	expectPage(w, page)
}

func TestSearchInTheReaderStepsThroughTheHits(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSittingWithHits(r)
		w := openReader(r, apptest.Member)
		expectNoFocus := func(when string) {
			r.T.Helper()
			if w.Canvas.Focused() != nil {
				r.T.Errorf("keys still go to the search %s", when)
			}
		}

		w.Type("/")
		w.PressKey(fyne.KeyEscape)
		w.ExpectNoText(i18n.T("search.help"))
		expectNoFocus("after Escape")

		w.Type("/")
		w.TapInMenu(i18n.T("reader.display"))
		expectNoFocus("below another panel")

		w.Type("/" + phrase)
		hitRows(w, 3) // of the open document
		w.Tap(i18n.T("search.all"))
		hitRows(w, 4)

		w.Tap(i18n.T("search.next"))
		expectHit(w, 1, 4, 6)
		expectNoFocus("after a hit was opened")
		if !readerView(w).IsFollowingPresenter {
			r.T.Error("a hit on the presented page has ended following")
		}

		w.Tap(i18n.T("search.next"))
		w.PressKey(fyne.KeyF3)
		expectHit(w, 3, 4, 8)

		w.Tap(i18n.T("search.next"))
		expectHit(w, 4, 4, 3)
		expectTitle(w, tableTitle)

		w.Tap(i18n.T("search.next"))
		expectHit(w, 1, 4, 6)
		w.Tap(i18n.T("search.previous"))
		expectHit(w, 4, 4, 3)

		w.Type("/") // it leaves an open search open
		w.Tap(i18n.T("search.end"))
		w.ExpectText(i18n.T("search.help"))
		if text := queryField(w).Text(); text != "" {
			r.T.Errorf("the field still has %q", text)
		}
	})
}

func TestSearchOfAllDocumentsIsRestoredAndOpensItsHits(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSittingWithHits(r)
		w := r.Open(apptest.Member)
		w.LowerResolution()
		w.Go(route.SearchHit{
			Meeting: apptest.MeetingID,
			Hit:     protocol.MeetingHit{Item: string(budgetItem), Document: string(apptest.Proposal), Version: 1, Page: 8},
			Phrase:  phrase,
		})
		expectHit(w, 3, 4, 8)

		w.Restart(apptest.Phone)
		w.PressShortcut(fyne.KeyF, fyne.KeyModifierShortcutDefault)
		w.ExpectText(i18n.T("search.scan", "Công văn 412/STC-NS"), i18n.N("search.scanned_pages", 2, tableTitle))
		rows := hitRows(w, 4)
		if queryField(w).Text() != phrase || rows[3].Text() != "I. Chi đầu tư phát triển" {
			r.T.Errorf("the search for %q ends with %q", queryField(w).Text(), rows[3].Text())
		}

		tapRow(w, rows[0])
		expectSnapshot(w, "reader-hit-vi-phone")
		w.CheckCurrentLayout("reader-hit")
		w.Back()

		r.Do(apptest.Secretary, meeting.RemoveDocument{Item: budgetItem, Document: "table"})
		tapRow(w, rows[3])
		expectTitle(w, i18n.T("search.title"))

		w.CheckLayouts("search", func() { w.Go(route.DocumentSearch{Meeting: apptest.MeetingID}) })
	})
}

func TestSearchSaysWhyItFindsNothingOrLess(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSittingWithHits(r)
		w := r.Open(apptest.Member)
		w.LowerResolution()
		w.Go(route.DocumentSearch{Meeting: apptest.MeetingID})

		w.Fill("", "…")
		w.ExpectText(i18n.T("search.invalid"))
		w.Fill("", "hàng không")
		w.ExpectText(i18n.T("search.none", "hàng không"))
		w.CheckCurrentLayout("search-none")

		r.Intercept(protocol.SearchMeeting, apptest.Reply(http.StatusInternalServerError, protocol.Problem{Code: "internal"}))
		w.Fill("", phrase)
		hitRows(w, 0)
		r.Intercept(protocol.SearchMeeting, nil)
		w.Tap(i18n.T("common.retry"))
		hitRows(w, 4)

		r.Disconnect()
		w.Fill("", "dau tu")
		w.ExpectText(i18n.T("search.kept"))
		hitRows(w, 4)
		w.CheckCurrentLayout("search-offline")
	})
}

func TestEnterSearchesADocumentWhoseRulesWereLifted(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSittingWithHits(r)
		rules := meeting.SetDocumentHandling{Item: apptest.BudgetItem, Document: "table", Handling: meeting.Handling{Watermark: true}}
		r.Do(apptest.Secretary, rules)
		w := r.Open(apptest.Member)
		w.LowerResolution()
		w.Go(route.DocumentSearch{Meeting: apptest.MeetingID})
		w.Fill("", phrase)
		hitRows(w, 3)

		rules.Handling = meeting.Handling{}
		r.Do(apptest.Secretary, rules)
		w.PressKey(fyne.KeyReturn)
		hitRows(w, 4)
	})
}

func TestSearchListsOwnTextsAndNearMisses(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		content := documentAbout("thu")
		content.Pages[1] = pageWith("Chi dau tu phat trien")
		r.OpenSittingOn(content, 6)
		r.Do(apptest.Chair, meeting.EnableQuestions{On: true})
		r.Do(apptest.Member, meeting.AskQuestion{Item: budgetItem, Question: "q", To: apptest.Reporter, Text: "Vì sao vốn đầu tư chậm?"})

		w := r.Open(apptest.Member)
		w.LowerResolution()
		note := apptest.NewStroke(ink.Note, 100, 400, 300, 450)
		note.Text = "hoi lai von dau tu"
		w.Annotate(apptest.ProposalPage(1, 4), note)

		w.Go(route.SearchResults{Meeting: apptest.MeetingID, Phrase: phrase})
		w.ExpectText("Chất vấn của tôi", "Ghi chú của tôi", "Gần đúng · 1 chỗ")
		rows := hitRows(w, 3)

		tapRow(w, rows[1])
		expectProposalAt(w, 1, 4)
		w.Back()

		tapRow(w, rows[0])
		w.ExpectText("Dự toán ngân sách nhà nước năm 2027", apptest.AnnexTitle)
	})
}

// issueMinutes closes the meeting, and issues its minutes as a scan.
func issueMinutes(r *apptest.Room) {
	r.Do(apptest.Chair, meeting.Close{})
	kind := string(official.Minutes)
	submit := protocol.SubmitForApproval.With(protocol.SubmitOfficial{Version: 1}, apptest.MeetingID, kind)
	status := apptest.Fetch(r, apptest.Secretary, submit)

	submitted := protocol.OfficialFile{Version: 1, Hash: status.Document.Versions[0].LatestFile().Hash}
	scanned := protocol.OfficialFile{Version: 1, Hash: r.Upload(apptest.Secretary, "scan.pdf", servertest.PDFAbout("bien").Bytes())}
	apptest.Fetch(r, apptest.Chair, protocol.ApproveDocument.With(protocol.Approval{OfficialFile: submitted}, apptest.MeetingID, kind))
	issue := protocol.IssueOfficial{Version: 1, Hash: scanned.Hash, NoMail: true, Reason: servertest.ScanReason}
	for _, request := range []protocol.Request[protocol.OfficialStatus]{
		protocol.NumberDocument.With(protocol.NumberOfficial{Version: 1}, apptest.MeetingID, kind),
		protocol.AttachScan.With(scanned, apptest.MeetingID, kind),
		protocol.IssueDocument.With(issue, apptest.MeetingID, kind),
	} {
		apptest.Fetch(r, apptest.Secretary, request)
	}
}

func TestHitInAnIssuedDocumentOpensIt(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingOn(proposal(), 6)
		issueMinutes(r)

		w := r.Open(apptest.Member)
		w.LowerResolution()
		expectMinutes := func() {
			r.T.Helper()
			tapRow(w, hitRows(w, 1)[0])
			views := apptest.FindAll[*pageview.PageView](w)
			if title := w.Shell.TopView().Title(); !strings.HasPrefix(title, "Biên bản") || len(views) != 1 {
				r.T.Errorf("the hit has opened %q: %q", title, w.Texts())
			}
			w.Back()
		}

		w.Go(route.SearchResults{Meeting: apptest.MeetingID, Phrase: "paper"}) // the text of every generated PDF
		expectMinutes()

		w.OpenDocument(apptest.MeetingID, apptest.Proposal)
		w.Type("/")
		w.ExpectText(i18n.T("search.none", "paper")) // it starts with this document
		w.Tap(i18n.T("search.all"))
		expectMinutes()
	})
}

func TestHitsBetweenLongWordsAreNotClipped(t *testing.T) {
	uitest.RequireScreenshots(t)
	content := proposal()
	content.Pages[5] = pageWith(longTitle + " " + phrase + " " + apptest.LongestWord)

	runOn(t, content, apptest.Member, func(w *apptest.Window) {
		search(w, phrase)
		hitRows(w, 1)
		w.CheckCurrentLayout("search-long-hit")
	})
}
