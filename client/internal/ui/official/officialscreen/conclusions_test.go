package officialscreen_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/textedit"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/task"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

const (
	assignment  = "Giao Sở Tài chính hoàn thiện dự toán và phương án phân bổ trước ngày 10/12/2026."
	budgetBlock = "conclusion " + string(apptest.BudgetItem)
)

var noticeRoute = route.ListedOfficialDocument{Meeting: apptest.MeetingID, Ref: meeting.OfficialRef{Type: official.Notice}}

func budgetConclusionOf(r *apptest.Room) meeting.Conclusion {
	c, _ := r.State().Contents[apptest.BudgetItem].Conclusion()
	return c
}

func concludeBudget(r *apptest.Room, words string) {
	r.Do(apptest.Chair, meeting.RecordConclusion{Item: apptest.BudgetItem, Text: words, Replaces: text.BaseOf(budgetConclusionOf(r).Text)})
}

// refusalOf sends a request as the Secretary, and returns its error code or "".
func refusalOf[Reply any](r *apptest.Room, request protocol.Request[Reply]) string {
	server := session.NewServer(r.URL, keypin.New(r.Fingerprint))
	server.SetToken(r.SignIn(string(apptest.Secretary)))
	_, err := session.Fetch(r.T.Context(), server, request)
	return device.ErrorCode(err)
}

func onlyTask(r *apptest.Room) task.Task {
	r.T.Helper()
	all, err := r.Services().Registry.Tasks().OfMeeting(r.T.Context(), apptest.MeetingID)
	if err != nil || len(all) != 1 {
		r.T.Fatalf("want one task: %+v, %v", all, err)
	}
	return all[0]
}

// openNoticeWithTask shows the notice, and assigns the sentence of the second conclusion.
func openNoticeWithTask(r *apptest.Room) *apptest.Window {
	closeMeeting(r)
	concludeBudget(r, budgetConclusion+"\n"+assignment)
	w := r.Open(apptest.Secretary, wholeText)
	w.Go(noticeRoute)
	w.Tap(i18n.T("task.mark"))
	return w
}

// retype replaces words of the second conclusion, and moves the cursor out of their paragraph.
func retype(w *apptest.Window, old, typed string) {
	e := textEditor(w)
	before, _, _ := strings.Cut(e.Text(budgetBlock), old)
	from := textedit.Position{Block: budgetBlock, Offset: len([]rune(before))}
	w.Act(func() {
		e.Focus()
		e.Select(from, textedit.Position{Block: budgetBlock, Offset: from.Offset + len([]rune(old))})
	})

	w.PressKey(fyne.KeyBackspace)
	w.Type(typed)
	w.Wait(2 * saveDelay)
	w.Act(func() { e.SetCursor(textedit.Position{Block: "about"}) })
}

func isFlagged(w *apptest.Window) bool {
	return slices.ContainsFunc(apptest.FindAll[*widget.Chip](w), func(c *widget.Chip) bool {
		return strings.HasPrefix(c.Name(), "Sở Tài chính") && c.Kind() == widget.ChipWaiting
	})
}

func TestTaskFollowsItsSentence(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openNoticeWithTask(r)
		if x := onlyTask(r); x.Due != "2026-12-10" || x.Assigner.Person != apptest.Chair || !x.IsMark() {
			r.T.Errorf("%+v", x)
		}

		notice := apptest.Fetch(r, apptest.Secretary, protocol.GetOfficialText.At(apptest.MeetingID, string(official.Notice)))
		stating := slices.DeleteFunc(notice.Passages, func(p protocol.Passage) bool { return !strings.Contains(p.Text, "phân bổ") })
		if n := len(stating); n != 1 {
			r.T.Errorf("the notice states the task %d times", n)
		}

		retype(w, "hoàn thiện", "rà soát")
		if x := onlyTask(r); !strings.Contains(x.Description, "rà soát") || isFlagged(w) {
			r.T.Errorf("after rewording: %q, flagged %t", x.Description, isFlagged(w))
		}

		retype(w, "10/12", "15/12")
		if onlyTask(r).Due != "2026-12-10" || !isFlagged(w) {
			r.T.Fatalf("another deadline must ask: %q", w.Texts())
		}

		w.Tap("Sở Tài chính · 10/12")
		press(w, "task.mark_follow")
		if x := onlyTask(r); x.Due != "2026-12-15" || !strings.Contains(x.Description, "15/12") || isFlagged(w) {
			r.T.Errorf("%+v", x)
		}

		retype(w, strings.Split(budgetConclusionOf(r).Text, "\n")[1], "")
		w.Tap("Sở Tài chính · 15/12")
		press(w, "task.do.withdraw")
		if x := onlyTask(r); x.State != task.Withdrawn || isFlagged(w) {
			r.T.Errorf("%+v", x)
		}
	})
}

func TestRewordingOnAnotherDeviceAsks(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openNoticeWithTask(r)
		concludeBudget(r, budgetConclusion+"\n"+strings.Replace(assignment, "hoàn thiện", "rà soát", 1))
		retype(w, "Thống nhất", "Nhất trí")
		if onlyTask(r).Description != assignment || !isFlagged(w) {
			r.T.Errorf("%q, flagged %t", onlyTask(r).Description, isFlagged(w))
		}
	})
}

func TestTwoDeadlinesAreNotSubmitted(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openNoticeWithTask(r)
		r.DoTask(apptest.Chair, task.SetDue{Ref: task.Ref{Task: onlyTask(r).ID}, Step: "later", Due: "2026-12-20"})
		for _, kind := range []official.Kind{official.Notice, official.Minutes} {
			submit := protocol.SubmitForApproval.With(protocol.SubmitOfficial{Version: 1}, apptest.MeetingID, string(kind))
			if code := refusalOf(r, submit); code != string(meeting.NeedsReview) {
				r.T.Errorf("submitting the %s: %q", kind, code)
			}
		}

		w.Tap("Sở Tài chính · 20/12")
		press(w, "task.mark_keep")
		w.ExpectNoText("Sở Tài chính · 20/12")
		if x := onlyTask(r); x.IsMark() || x.Due != "2026-12-20" {
			r.T.Errorf("%+v", x)
		}
		r.Official(official.Notice).Submit()
	})
}

func TestReviewListsATaskThatDiffers(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openNoticeWithTask(r)
		warning := i18n.T("issuing.outdated_tasks", "2")
		concludeBudget(r, budgetConclusion+"\n"+strings.Replace(assignment, "hoàn thiện", "rà soát", 1))
		w.Go(route.Review{Meeting: apptest.MeetingID, Ref: minutesRef, OnSubmit: func() {}})
		w.ExpectText(warning)
		w.ExpectNoText(i18n.T("record_review.must"))

		r.DoTask(apptest.Chair, task.SetDue{Ref: task.Ref{Task: onlyTask(r).ID}, Step: "later", Due: "2026-12-20"})
		w.ExpectText(warning, i18n.T("record_review.must"))
		submit := cmp.Or(w.Button(i18n.T("issuing.submit_anyway")), w.Button(i18n.T("issuing.submit")))
		apptest.ExpectEqual(r, "whether it can be submitted", submit.Enabled(), false)
	})
}

func TestTaskGoesItsOwnWayAfterTheNoticeIsIssued(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openNoticeWithTask(r)
		r.Official(official.Notice).IssueOnPaper()
		r.DoTask(apptest.Chair, task.SetDue{Ref: task.Ref{Task: onlyTask(r).ID}, Step: "later", Due: "2026-12-20"})

		w.Go(minutesRoute)
		w.ExpectText("Sở Tài chính · 20/12")
		if row, _ := w.Controller.Tasks.Task(onlyTask(r).ID); row.NeedsRevision || isFlagged(w) {
			r.T.Error("the task is flagged")
		}
		minutes(r).Submit()
	})
}

func TestTypingInTheNoticeWritesTheConclusion(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r)
		concludeBudget(r, "")
		w := r.Open(apptest.Secretary, wholeText)
		w.Go(noticeRoute)
		putCursorAtEnd(w, budgetBlock)
		w.Type("Đồng ý.")
		w.PressKey(fyne.KeyReturn)
		r.Wait(2 * saveDelay)
		w.Type(assignment)
		w.Act(func() {
			textEditor(w).TypedShortcut(&desktop.CustomShortcut{KeyName: fyne.KeyG, Modifier: fyne.KeyModifierShortcutDefault})
		})
		r.Wait(saveDelay)
		if got := budgetConclusionOf(r).Text; got != "Đồng ý.\n"+assignment || onlyTask(r).Description != assignment {
			r.T.Errorf("the conclusion is %q", got)
		}

		p := findPassage(r, "Đồng ý.")
		for _, id := range []string{p.ID, protocol.AppendedPassageID(p.ID)} {
			change := protocol.PassageChange{ID: id, ETag: p.ETag, Text: "Bản thứ hai."}
			if refusalOf(r, protocol.EditOfficialText.With(change, apptest.MeetingID, string(official.Minutes))) == "" {
				r.T.Errorf("%s was edited as a passage", id)
			}
		}

		w.Type(" Hết.")
		press(w, "issuing.submit")
		if r.Official(official.Notice).Latest().State != official.Submitted || !strings.HasSuffix(budgetConclusionOf(r).Text, "Hết.") {
			r.T.Errorf("the last words were not submitted: %q", w.Texts())
		}
		w.ExpectNoText(i18n.T("issuing.outdated"))
	})
}

func TestApprovedConclusionAsksForAReason(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const block = "conclusion " + string(apptest.ReportItem)
		w, _ := openEditor(r)
		e := textEditor(w)
		putCursorAtEnd(w, block)
		w.PressKey(fyne.KeyBackspace)
		if got := e.Text(block); got != "Thống nhất báo cáo." {
			r.T.Errorf("without a reason, the text became %q", got)
		}

		w.Fill(i18n.T("editor.reason"), "Ghi thiếu")
		w.Act(w.Button(i18n.T("editor.correct")).OnPress)
		w.Type(" tháng 11.")
		r.Wait(2 * saveDelay)
		c, _ := r.State().Contents[apptest.ReportItem].Conclusion()
		if c.Text != "Thống nhất báo cáo tháng 11." || c.Reason != "Ghi thiếu" {
			r.T.Errorf("%+v", c)
		}
	})
}

func TestPreviewFollowsTheCursor(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r, severalPages, realPreview)
		w := showMinutes(r, apptest.Secretary, onDesk)
		scroll := previewScroll(w)
		height := previewPages(w)[0].Size().Height

		putCursorAtEnd(w, budgetBlock)
		if scroll.Offset.Y < height {
			r.T.Errorf("the preview is at %v for the last page", scroll.Offset.Y)
		}

		tapPassage(w, chairLabel)
		if scroll.Offset.Y > height/2 {
			r.T.Errorf("the preview is at %v for the first page", scroll.Offset.Y)
		}
	})
}
