package minutesscreen_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

const (
	budgetNote = "Thống nhất tổng mức đầu tư"
	reportNote = "Phát tài liệu bổ sung tại phòng họp"
)

var desk = []apptest.Option{apptest.Mouse, apptest.Size(1366, 768)}

func openSittingWithNotes(r *apptest.Room) {
	r.T.Helper()
	r.OpenSitting()
	r.Do(apptest.Secretary, meeting.TakeNote{Item: apptest.ReportItem, Note: "a", At: time.Now(), Text: reportNote})
	r.Wait(time.Second)
	r.Do(apptest.Chair, meeting.GiveFloor{Item: item, To: apptest.Reporter})
	r.Wait(time.Second)
	r.Do(apptest.Secretary, meeting.TakeNote{Item: item, Note: "b", At: time.Now(), Text: budgetNote})
}

func openTab(r *apptest.Room, options ...apptest.Option) *apptest.Window {
	r.T.Helper()
	w := r.Open(apptest.Secretary, options...)
	showTab(w)
	return w
}

// showTab takes the next step of a sitting, which a phone offers in place of the tabs.
func showTab(w *apptest.Window) {
	w.T.Helper()
	if slices.Contains(w.Texts(), i18n.T("desk.tab_proceedings")) {
		tap(w, "desk.tab_proceedings")
		return
	}

	for _, button := range apptest.FindAll[*widget.Button](w) {
		if strings.HasSuffix(button.Label(), i18n.T("desk.step_record")) {
			w.Tap(button.Label())
			return
		}
	}
	w.T.Fatalf("nothing leads to the tab: %q", w.Texts())
}

// noteField returns the field between the search of the roll call and the conclusion.
func noteField(w *apptest.Window) *input.TextField { return apptest.FindAll[*input.TextField](w)[1] }

func typeIn(w *apptest.Window, field *input.TextField, text string) {
	w.Canvas.Focus(field.Focusable())
	w.Type(text)
}

func chooseItem(w *apptest.Window, number int) {
	w.T.Helper()
	w.Choose("", i18n.T("agenda.item", number))
}

func expectNotes(r *apptest.Room, id meeting.ItemID, want ...string) {
	r.T.Helper()
	var got []string
	for _, note := range r.State().Secretariat[id].Notes {
		got = append(got, note.Text)
	}

	if !slices.Equal(got, want) {
		r.T.Errorf("item %s has the notes %q, want %q", id, got, want)
	}
}

// The line being typed survives all updates of the screen.
func TestMinutesAreWrittenLineByLine(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openTab(r)
		field := noteField(w)
		if field.HasFocus() == fyne.CurrentDevice().IsMobile() {
			r.T.Fatalf("the field is focused: %t; it must be, unless that opens an on-screen keyboard", field.HasFocus())
		}

		typeIn(w, field, "Đồng")
		r.Do(apptest.Chair, meeting.GiveFloor{Item: item, To: apptest.Member})
		w.Type(" ý")
		expectFieldText(w, field, "Đồng ý")

		field.SetText(invalidText)
		w.PressKey(fyne.KeyReturn)
		expectFieldText(w, field, invalidText)

		field.SetText("Đồng ý")
		w.PressKey(fyne.KeyReturn)
		expectFieldText(w, field, "")
		expectNotes(r, item, "Đồng ý")
		w.ExpectText("Đồng ý")

		chooseItem(w, 1)
		typeIn(w, field, "Bổ sung")
		w.PressKey(fyne.KeyReturn)
		expectNotes(r, apptest.ReportItem, "Bổ sung")
	})
}

func TestTabShowsCallsQuestionsAndTheRollCall(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		late := r.AddMembers("Hoàng Tiến Dũng")[0]
		w := openTab(r, desk...)

		w.Tap("Hoàng Tiến Dũng")
		if !r.State().IsPresent(late) {
			r.T.Error("the tap recorded no presence")
		}

		r.Do(apptest.Chair, meeting.EnableQuestions{On: true})
		r.Do(apptest.Member, meeting.AskQuestion{Item: item, Question: "q", To: apptest.Reporter, Text: "Bao giờ hoàn thành?"})
		r.Do(apptest.Chair, meeting.CallQuestion{Item: item, Question: "q"})
		w.ExpectText("Bao giờ hoàn thành?")

		r.Do(apptest.Member, meeting.RequestService{Call: "a", Type: secretariat.ServiceKindWater})
		r.Do(apptest.ViceChair, meeting.RequestService{Call: "b", Type: secretariat.ServiceKindWater})
		w.ExpectText(i18n.N("service.waiting", 2))
	})
}

func TestEditAndRestoreNote(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSittingWithNotes(r)
		w := openTab(r)

		w.Tap(budgetNote)
		w.Fill(i18n.T("notes.mend"), budgetNote+" 1.250 tỷ đồng")
		tap(w, "common.save")
		expectNotes(r, item, budgetNote+" 1.250 tỷ đồng")

		w.Tap(reportNote)
		tap(w, "notes.remove")
		expectNotes(r, apptest.ReportItem)

		tap(w, "notes.restore")
		expectNotes(r, apptest.ReportItem, reportNote)
		if at := r.State().Secretariat[apptest.ReportItem].Notes[0].At; !at.Equal(apptest.StartTime) {
			r.T.Errorf("the note has moved to %s", at)
		}
	})
}

func TestNothingMovesUnderTheTypistWhenTheSittingMovesOn(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSittingWithNotes(r)
		longTitle := strings.TrimSpace(strings.Repeat("Nghị quyết quy định mức chi hỗ trợ chuyển đổi số ", 10))
		r.Do(apptest.Secretary, meeting.AddItem{ID: "long", Type: meeting.ItemDecide, Details: meeting.ItemDetails{Title: longTitle}})
		speaker := r.AddMembers(strings.TrimSpace(strings.Repeat("Công Tằng Tôn Nữ ", 7)))[0]

		w := openTab(r, desk...)
		positionOf := fyne.CurrentApp().Driver().AbsolutePositionForObject
		field := conclusionField(w)
		noteAt := positionOf(noteField(w))
		conclusionAt := positionOf(field)
		typeIn(w, field, "Thống nhất")

		r.Do(apptest.Chair,
			meeting.RecordConclusion{Item: item, Text: "Của người khác"},
			meeting.SetItemState{Item: "long", To: meeting.Running},
			meeting.GiveFloor{Item: "long", To: speaker},
		)
		r.Do(apptest.Secretary, meeting.RecordPresence{People: []meeting.PersonID{apptest.Member, apptest.Reporter}, As: attendance.Left})
		w.Type(".")
		if positionOf(noteField(w)) != noteAt || positionOf(field) != conclusionAt || !field.HasFocus() {
			r.T.Error("a field moved, or lost the focus")
		}

		w.Canvas.Unfocus()
		w.Act(w.Shell.Update)
		tap(w, "conclusion.record")
		expectConclusion(r, item, "Thống nhất.")
		w.ExpectText(i18n.T("conclusion.of", 4))
	})
}

func TestDraftConclusionTakesANoteAndSurvivesAnotherItemAndTheEditor(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSittingWithNotes(r)
		w := openTab(r, desk...)

		w.Tap(budgetNote)
		tap(w, "notes.insert")
		chooseItem(w, 1)
		expectFieldText(w, conclusionField(w), "")
		chooseItem(w, 2)
		expectFieldText(w, conclusionField(w), budgetNote)

		w.Go(conclusionPage) // opens the editor
		w.Type(", nửa sau")
		w.Act(w.Shell.Pop)
		w.Act(w.Shell.Pop)
		expectFieldText(w, conclusionField(w), budgetNote+", nửa sau")
	})
}

func TestSavedConclusionFollowsTheSittingAndUnsavedTextIsMarked(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		for _, id := range []meeting.ItemID{apptest.ReportItem, item} {
			r.Do(apptest.Chair, meeting.RecordConclusion{Item: id, Text: "Thống nhất."}, meeting.ApproveConclusion{Item: id, Number: 1})
		}
		w := openTab(r, desk...)
		w.Canvas.Focus(conclusionField(w).Focusable())

		r.Do(apptest.Chair, meeting.SetItemState{Item: apptest.ReportItem, To: meeting.Running})
		w.ExpectText(i18n.T("conclusion.of", 1), i18n.T("conclusion.approved"))
		w.ExpectNoText(i18n.T("conclusion.unsaved", 1), i18n.T("conclusion.unsaved", 2))

		typeIn(w, conclusionField(w), "Thêm")
		w.ExpectText(i18n.T("conclusion.unsaved", 1))
		w.ExpectNoText(i18n.T("conclusion.approved"))
	})
}

func TestTypedNoteMovesToTheChosenItemButNotOutOfARestrictedOne(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openTab(r, desk...)
		typeAndMove := func(text string) {
			typeIn(w, noteField(w), text)
			chooseItem(w, 1)
			tap(w, "notes.take")
			w.Choose("", i18n.T("notes.all"))
		}

		typeAndMove("Bổ sung")
		r.Do(apptest.Chair, meeting.SetItemState{Item: apptest.RestrictedItem, To: meeting.Running})
		typeAndMove("Về nhân sự")

		expectNotes(r, apptest.ReportItem, "Bổ sung")
		expectNotes(r, apptest.RestrictedItem, "Về nhân sự")
	})
}

func TestOnlyASecretaryGetsTheNotes(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSittingWithNotes(r)
		w := r.Open(apptest.Chair, desk...)
		w.Go(route.Meeting{ID: apptest.MeetingID, Item: item})
		w.ExpectText(i18n.T("agenda.people"))
		w.ExpectNoText(i18n.T("desk.tab_proceedings"), budgetNote)
	})
}

func TestTabLayouts(t *testing.T) {
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		openSittingWithNotes(r)
		holdDebateAndVote(r)
		w := openTab(r, desk...)
		w.ExpectSnapshot("proceedings")

		w = r.Open(apptest.Secretary, apptest.Portrait)
		w.CheckLayouts("proceedings", func() { showTab(w) })
		for _, part := range []string{"attendance.title", "conclusion.title"} {
			tap(w, part)
			w.CheckCurrentLayout("proceedings-" + part)
		}
	})
}
