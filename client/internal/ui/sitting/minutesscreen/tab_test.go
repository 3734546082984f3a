package minutesscreen_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/driver/mobile"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/textedit"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/text"
)

const (
	chairName    = "Đỗ Khắc Tường"
	viceName     = "Lưu Thị Hoài Ngân"
	reporterName = "Lê Thu Hà"
	memberName   = "Phạm Văn Bình"

	timeToSave = 3 * time.Second
)

var desk = []apptest.Option{apptest.Mouse, apptest.Size(1366, 768)}

func openTab(r *apptest.Room, options ...apptest.Option) *apptest.Window {
	r.T.Helper()
	w := r.Open(apptest.Secretary, slices.Concat(desk, options)...)
	showTab(w)
	return w
}

func showTab(w *apptest.Window) {
	w.Go(route.Meeting{ID: apptest.MeetingID, Tab: string(agendascreen.TabProceedings)})
}

func editorOf(w *apptest.Window) *textedit.Editor { return apptest.FindAll[*textedit.Editor](w)[0] }

// tapFieldOnTablet focuses the editor, or the first field of a form that covers it. On a tablet, no screen opens the keyboard by itself.
func tapFieldOnTablet(w *apptest.Window) {
	_, isTyping := w.Canvas.Focused().(mobile.Keyboardable)
	if !render.IsPhoneOrTablet() || isTyping {
		return
	}

	if editors := apptest.FindAll[*textedit.Editor](w); len(editors) > 0 {
		w.Act(editors[0].Focus)
	} else {
		field := apptest.FindAll[*input.TextField](w)[0]
		w.Act(func() { w.Canvas.Focus(field.Focusable()) })
	}
}

func typeText(w *apptest.Window, text string) {
	tapFieldOnTablet(w)
	w.Type(text)
}

func pressKey(w *apptest.Window, key fyne.KeyName) {
	tapFieldOnTablet(w)
	w.PressKey(key)
}

// clickName presses a name in the sidebar, which comes before the same name above a turn.
func clickName(w *apptest.Window, name string) {
	w.T.Helper()
	for _, button := range apptest.FindAll[*widget.TextButton](w) {
		if button.Text() == name {
			w.Act(func() { button.Tapped(nil) })
			return
		}
	}
	w.T.Fatalf("%q is not listed: %q", name, w.Texts())
}

// press sends a key combination to the editor.
func press(w *apptest.Window, key fyne.KeyName, modifier fyne.KeyModifier) {
	w.Act(func() { editorOf(w).TypedShortcut(&desktop.CustomShortcut{KeyName: key, Modifier: modifier}) })
}

// mention types "@" and a query, and takes the first option.
func mention(w *apptest.Window, query string) {
	typeText(w, "@"+query)
	pressKey(w, fyne.KeyReturn)
}

// turnsOf returns the saved turns of an item as "speaker: text", in their order.
func turnsOf(s meeting.State, id meeting.ItemID) (out []string) {
	notes := slices.Clone(s.Secretariat[id].Notes)
	slices.SortStableFunc(notes, func(a, b secretariat.Note) int { return a.At.Compare(b.At) })
	for _, n := range notes {
		if p, _ := s.Person(n.Speaker); !n.IsBlank() {
			out = append(out, p.Name+": "+n.Text)
		}
	}
	return out
}

func expectTurns(r *apptest.Room, id meeting.ItemID, want ...string) {
	r.T.Helper()
	r.Wait(timeToSave)
	if got := turnsOf(r.State(), id); !slices.Equal(got, want) {
		r.T.Fatalf("item %s has the turns\n%q, want\n%q", id, got, want)
	}
}

func TestOneClickOnANameBeginsThatPersonsTurn(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openTab(r)

		clickName(w, reporterName)
		typeText(w, "Dự toán tăng 6,1%. ")
		r.Wait(timeToSave) // saving trims the text
		typeText(w, "Chi đầu tư chiếm 41%.")
		clickName(w, memberName)
		clickName(w, viceName) // the first click was wrong
		typeText(w, "Thu tiền đất còn thấp.")
		pressKey(w, fyne.KeyReturn)
		r.Wait(timeToSave)
		typeText(w, "Cần thêm vốn.")

		expectTurns(r, item, reporterName+": Dự toán tăng 6,1%. Chi đầu tư chiếm 41%.", viceName+": Thu tiền đất còn thấp.\nCần thêm vốn.")
		w.ExpectText(i18n.T("proceedings.saved"), i18n.T("proceedings.reports"))
	})
}

func TestTextWithoutASpeakerGetsOneWithOneClick(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		r.Do(apptest.Chair, meeting.GiveFloor{Item: item, To: apptest.Reporter}, meeting.EndSpeech{Item: item})
		r.Do(apptest.Secretary, meeting.WriteNote{Item: item, Note: "n", Text: "Không đồng ý."})
		w := openTab(r)
		w.ExpectText(i18n.T("proceedings.who_said"))

		clickName(w, memberName)
		expectTurns(r, item, memberName+": Không đồng ý.")
		w.Act(editorOf(w).Undo)
		expectTurns(r, item, ": Không đồng ý.")
	})
}

func TestKeyboardAloneWritesTurnsAndTheConclusion(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openTab(r)

		mention(w, "ha")
		typeText(w, "Gửi về ha@xa.vn trước thứ sáu. ")
		mention(w, "binh")
		typeText(w, "Nhất trí.")
		press(w, fyne.KeyUp, fyne.KeyModifierAlt)
		press(w, fyne.KeyReturn, fyne.KeyModifierShortcutDefault)
		typeText(w, "Thống nhất dự toán. ")
		mention(w, "noi dung 1")
		mention(w, "tuong")
		typeText(w, "Báo cáo đầy đủ.")

		expectTurns(r, item, memberName+": Nhất trí.", reporterName+": Gửi về ha@xa.vn trước thứ sáu.")
		expectTurns(r, apptest.ReportItem, chairName+": Báo cáo đầy đủ.")
		conclusion, _ := r.State().Contents[item].Conclusion()
		apptest.ExpectEqual(r, "the conclusion", conclusion.Text, "Thống nhất dự toán.")
	})
}

func TestPastedNotebookIsDividedIntoTurns(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openTab(r)
		editor := editorOf(w)
		block := editor.Cursor().Block
		w.Act(func() { editor.Replace(editor.Cursor(), editor.Cursor(), "Một.\nHai.") })

		w.Act(func() { editor.SetCursor(textedit.Position{Block: block, Offset: len([]rune("Một.\n"))}) })
		mention(w, "binh")
		w.Act(func() { editor.SetCursor(textedit.Position{Block: block}) })
		mention(w, "ngan")
		expectTurns(r, item, viceName+": Một.", memberName+": Hai.")
	})
}

func TestSelectionAcrossTurnsIsDeletedAndRestored(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openTab(r)
		editor := editorOf(w)
		clickName(w, reporterName)
		typeText(w, "Một.")
		from := editor.Cursor()
		clickName(w, memberName)
		typeText(w, "Hai.")
		both := []string{reporterName + ": Một.", memberName + ": Hai."}
		expectTurns(r, item, both...)

		w.Act(func() { editor.Select(from, editor.Cursor()) })
		pressKey(w, fyne.KeyBackspace)
		expectTurns(r, item, both[0])
		w.Act(editorOf(w).Undo)
		expectTurns(r, item, both...)
	})
}

func TestFloorOnlyProposesASpeaker(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openTab(r)
		clickName(w, viceName)
		typeText(w, "Đang")
		r.Wait(time.Second)
		r.Do(apptest.Chair, meeting.GiveFloor{Item: item, To: apptest.Member})
		typeText(w, " nói dở.")
		w.ExpectText(i18n.T("proceedings.proposed"))

		clickName(w, memberName)
		typeText(w, "Nhất trí.")
		expectTurns(r, item, viceName+": Đang nói dở.", memberName+": Nhất trí.")
		w.ExpectNoText(i18n.T("proceedings.proposed"))
	})
}

func TestTypingOnAnEmptyPageGoesToTheSpeakerWhoHasTheFloor(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openTab(r)
		r.Do(apptest.Chair, meeting.GiveFloor{Item: item, To: apptest.Member})
		w.ExpectNoText(i18n.T("proceedings.no_speaker"))
		typeText(w, "Nhất trí.")
		expectTurns(r, item, memberName+": Nhất trí.")
	})
}

func TestChairsNextItemDoesNotTakeThePageFromAWriter(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openTab(r)
		clickName(w, viceName)
		typeText(w, "Đang")
		r.Do(apptest.Chair, meeting.SetItemState{Item: apptest.ReportItem, To: meeting.Running})
		typeText(w, " nói dở.")

		w.Tap(apptest.NextStep(i18n.T("agenda.item", "1")))
		clickName(w, memberName)
		typeText(w, "Nhất trí.")
		expectTurns(r, item, viceName+": Đang nói dở.")
		expectTurns(r, apptest.ReportItem, memberName+": Nhất trí.")
	})
}

func TestTextSurvivesWithoutANetworkAndARestart(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openTab(r)
		r.Disconnect()
		clickName(w, viceName)
		typeText(w, "Viết khi mất mạng.")
		r.Wait(timeToSave)
		w.ExpectText(i18n.T("proceedings.saved_here"))

		w.Restart(desk...)
		r.Reconnect()
		showTab(w)
		r.Wait(time.Minute)
		expectTurns(r, item, viceName+": Viết khi mất mạng.")
	})
}

func TestTwoVersionsOfOneTurnAreBothKept(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openTab(r)
		clickName(w, viceName)
		typeText(w, "Mức phí 15")
		expectTurns(r, item, viceName+": Mức phí 15")

		id := r.State().Secretariat[item].Notes[0].ID
		typeText(w, " nghìn")
		r.Do(apptest.Secretary, meeting.WriteNote{Item: item, Note: id, Text: "Mức phí 20", Replaces: text.BaseOf("Mức phí 15")})
		r.Wait(timeToSave)

		saved := turnsOf(r.State(), item)[0]
		if !strings.Contains(saved, "Mức phí 15 nghìn") || !strings.Contains(saved, "Mức phí 20") {
			r.T.Errorf("the turn is %q", saved)
		}
		w.Tap(i18n.T("proceedings.reviewed"))
		apptest.ExpectEqual(r, "the conflict", r.State().Secretariat[item].Notes[0].HasConflict, false)
	})
}

func TestTypingGoesOnAfterAVoteIsRecorded(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openTab(r)
		clickName(w, viceName)
		typeText(w, "Đề nghị")
		recordVote(w, "Thông qua", "3", "0", "0")
		typeText(w, " biểu quyết.")
		expectTurns(r, item, viceName+": Đề nghị biểu quyết.")
	})
}

func TestSittingIncludesTheMinuteInWhichItEnded(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		r.Wait(10*time.Minute + 20*time.Second)
		w := openTab(r)
		clickName(w, viceName)
		typeText(w, "Hết ý kiến.")

		w.Tap(i18n.T("proceedings.times"))
		w.ExpectNoText(i18n.T("proceedings.closes"))
		w.Fill(i18n.T("proceedings.end"), form.FormatTimeOfDay(time.Now()))
		w.ExpectText(i18n.T("proceedings.closes"))
		w.Tap(i18n.T("common.save"))
		if s := r.State(); s.Sittings[0].Ended.Before(s.Secretariat[item].Notes[0].At) {
			r.T.Errorf("the sitting ended at %v, before its last turn", s.Sittings[0].Ended)
		}
	})
}

func TestBackspaceOnAnEmptyPageLeavesTheCursorInATurn(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openTab(r)
		pressKey(w, fyne.KeyBackspace)
		typeText(w, "Ý kiến.")
		expectTurns(r, item, ": Ý kiến.")
	})
}

func TestWordsNeverJoinAnotherSpeakerWhenTheirTurnIsRemoved(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openTab(r)
		clickName(w, viceName)
		typeText(w, "Một.")
		clickName(w, memberName)
		typeText(w, "Hai. @ng")
		r.Wait(timeToSave)

		note := r.State().Secretariat[item].Notes[1]
		r.Do(apptest.Secretary, meeting.RemoveNote{Item: item, Note: note.ID, Replaces: text.BaseOf(note.Text)})
		pressKey(w, fyne.KeyReturn) // the list of names was open
		typeText(w, "Ba.")
		expectTurns(r, item, viceName+": Một.", ": Ba.")
	})
}

func TestCorrectionThatIsNotMadeLeavesTheConclusionApproved(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		r.Do(apptest.Chair, meeting.RecordConclusion{Item: item, Text: "Thống nhất."}, meeting.ApproveConclusion{Item: item, Number: 1})
		w := openTab(r)
		announce := func() {
			w.Tap(i18n.T("proceedings.correct"))
			typeText(w, "Ghi nhầm")
			pressKey(w, fyne.KeyReturn)
			r.Wait(timeToSave)
		}

		announce()
		w.ExpectText(i18n.T("proceedings.saved"))
		clickName(w, "2. "+r.State().ItemDetails(item).Title)
		w.ExpectText(i18n.T("conclusion.approved"))

		announce()
		typeText(w, " Giao Sở Tài chính.")
		r.Wait(timeToSave)
		conclusion, _ := r.State().Contents[item].Conclusion()
		apptest.ExpectEqual(r, "the conclusion", conclusion.Text, "Thống nhất. Giao Sở Tài chính.")
	})
}

func TestTurnIsMovedToAnotherItem(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openTab(r)
		clickName(w, viceName)
		typeText(w, "Về báo cáo.")

		press(w, fyne.KeyM, fyne.KeyModifierShortcutDefault)
		w.Tap(i18n.T("proceedings.move_to_item"))
		w.Tap("1. " + r.State().ItemDetails(apptest.ReportItem).Title)
		expectTurns(r, item)
		expectTurns(r, apptest.ReportItem, viceName+": Về báo cáo.")
	})
}

func TestPersonWithoutAnAccountIsNamed(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openTab(r)
		mention(w, "Ông Lò Văn Pản, Trưởng thôn")
		pressKey(w, fyne.KeyReturn)
		typeText(w, "Xin hỗ trợ xi măng.")

		expectTurns(r, item, "Lò Văn Pản: Xin hỗ trợ xi măng.")
		w.ExpectNoText(i18n.T("proceedings.mark_present"))
	})
}

func TestSecretaryRecordsASittingThatNobodyTapped(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		w := openTab(r)
		clickName(w, reporterName)
		typeText(w, "Chủ tọa đã bắt đầu.")
		r.Wait(10 * time.Minute)

		w.Tap(apptest.NextStep(i18n.T("proceedings.step_open")))
		w.Tap(i18n.T("common.save"))
		s := r.State()
		apptest.ExpectEqual(r, "the opening", s.Sittings[0].Started, s.Secretariat[apptest.ReportItem].Notes[0].At)
		w.Tap(i18n.T("proceedings.mark_present"))
		r.Wait(time.Minute)
		w.ExpectNoText(i18n.T("alone.cover")) // the chair has no device

		for _, number := range []string{"2", "3"} {
			r.Wait(10 * time.Minute)
			w.Tap(apptest.NextStep(i18n.T("agenda.item", number)))
		}
		r.Wait(10 * time.Minute)
		w.Tap(apptest.NextStep(i18n.T("proceedings.step_close")))
		w.Tap(i18n.T("common.save"))

		s = r.State()
		apptest.ExpectEqual(r, "the phase", s.Phase, meeting.Closed)
		apptest.ExpectEqual(r, "the reporter's attendance", s.AttendanceAt(1)[apptest.Reporter].Attended, true)
		for _, id := range s.Agenda {
			apptest.ExpectEqual(r, "whether "+string(id)+" was considered", s.WasConsidered(id), true)
		}
	})
}

func TestProceedingsFitEveryDisplay(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		r.Do(apptest.Member, meeting.RequestFloor{Item: item, Type: floor.NewPoint})
		w := openTab(r)
		clickName(w, reporterName)
		typeText(w, "Dự toán thu năm 2027 là 48.350 tỷ đồng, tăng 6,1%. Chi đầu tư phát triển chiếm 41% tổng chi.")
		r.Wait(16 * time.Minute)
		clickName(w, viceName)
		typeText(w, "Thu tiền sử dụng đất mới đạt 95,7% dự toán. ")
		typeText(w, "Đề nghị Sở Xây dựng nêu rõ thời hạn đấu giá hai khu đất ở phường Vọng Hải.")
		pressKey(w, fyne.KeyReturn)
		typeText(w, "Cần bố trí thêm vốn sửa chữa trường mầm non.")
		r.Wait(8 * time.Minute)
		recordVote(w, "Thông qua nội dung trình Hội đồng nhân dân", "3", "0", "0")

		w.Tap(i18n.T("conclusion.title"))
		typeText(w, "Thống nhất dự toán ngân sách năm 2027 như Sở Tài chính trình.")
		pressKey(w, fyne.KeyReturn)
		typeText(w, "Giao đồng chí Lê Thu Hà hoàn thiện dự toán trước ngày 08 tháng 01 năm 2027.")
		r.Wait(timeToSave)

		uitest.SaveScreenshot(t, "proceedings", w.Canvas)
		w.CheckLayouts("proceedings", func() { showTab(w) })
	})
}

func TestReviewAsksWhoVotedAgainst(t *testing.T) { // [C64]
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openTab(r)
		recordVote(w, "Thông qua", "2", "1", "0")

		w.Go(route.Review{Meeting: apptest.MeetingID, Ref: meeting.OfficialRef{Type: official.Minutes}})
		w.Tap(i18n.T("dissenters.title"))
		people := r.State().People
		for _, who := range []meeting.PersonID{apptest.ViceChair, apptest.Member} {
			w.Tap(i18n.JoinWithDots(people[who].Name, people[who].FullPosition()))
		}
		w.Tap(i18n.T("common.save"))
		w.ExpectText(i18n.T("dissenters.other_count", 2, 1))

		w.Tap(i18n.JoinWithDots(people[apptest.Member].Name, people[apptest.Member].FullPosition()))
		w.Tap(i18n.T("common.save"))
		w.ExpectNoText(i18n.T("dissenters.title"))

		entries := r.State().EntriesFor(apptest.ViceChair)
		if !slices.ContainsFunc(entries, func(f meeting.EnteredFact) bool { return slices.Equal(f.Ballot.Marks, []int{1}) }) {
			r.T.Errorf("she cannot object to it: %+v", entries)
		}
	})
}
