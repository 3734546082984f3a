package voteview_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

func TestBallotIsConfirmedCountedAndFollowedByItsResult(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		w := r.Open(apptest.Member)
		expectEmptyOverlay(w)

		openVote(r, "v1", motion())
		tapAtOnce(w, i18n.T("vote.option.disapprove"))
		tapAtOnce(w, i18n.T("vote.send")) // the second tap of a double tap
		w.Wait(apptest.ActionTime)
		expectForm(w, page, i18n.T("vote.may_change"))
		expectBallot(r, "v1", apptest.Member, "")

		r.Stall()
		tap(w, "vote.send")
		expectForm(w, page, i18n.T("vote.sending"))

		r.Reconnect()
		expectForm(w, page, i18n.T("vote.counted_at", "08:00"), i18n.T("vote.yours", "Không tán thành"), i18n.T("vote.turnout", 1, 4))
		expectBallot(r, "v1", apptest.Member, "", disapprove)

		tap(w, "vote.change", "vote.option.approve", "vote.send", "vote.dismiss")
		expectBallot(r, "v1", apptest.Member, "", approve)
		castFor(r, "v1", approve, apptest.Chair, apptest.ViceChair)
		expectForm(w, hidden)

		announceVote(r, "v1")
		expectForm(w, banner, "Thông qua: 3")

		tap(w, "common.close")
		w.Act(w.Shell.Update)
		expectForm(w, hidden)
		expectEmptyOverlay(w)
	})
}

func expectEmptyOverlay(w *apptest.Window) {
	w.T.Helper()
	if n := len(overlayObjects(w)); n != 0 {
		w.T.Errorf("the overlay has %d objects", n)
	}
}

func TestUnsentBallotStaysAsANoticeUntilItArrives(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		openVote(r, "v1", motion())
		w := r.Open(apptest.Member)

		tap(w, "vote.option.approve")
		before := apptest.FindAll[*widget.Button](w)
		r.Disconnect()
		if !slices.Equal(before, apptest.FindAll[*widget.Button](w)) {
			r.T.Error("the send button was replaced, so it ignores taps again")
		}

		tap(w, "vote.send")
		expectForm(w, page, i18n.T("vote.waiting"), i18n.T("vote.waiting_tell_chair"))
		w.ExpectNoText(i18n.T("vote.option.approve"))

		tap(w, "vote.dismiss")
		expectForm(w, banner, i18n.T("vote.unsent_notice"))
		w.ExpectNoText(i18n.T("vote.option.approve"))

		r.Reconnect()
		expectForm(w, banner, i18n.T("vote.counted"))
		w.ExpectNoText(i18n.T("vote.unsent_notice"))
		if strings.Contains(expandBanner(w), question) {
			r.T.Error("the receipt quotes the question, which reads as a result")
		}

		r.Do(apptest.Chair, meeting.CloseVote{Item: item, Vote: "v1"})
		openVote(r, "v2", motionOn("Thông qua kế hoạch"))
		expectForm(w, page, "Thông qua kế hoạch")
	})
}

func TestLateBallotIsReportedAlsoWithTheResult(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		openVote(r, "v1", motion())
		w := r.Open(apptest.Member)

		r.Disconnect()
		tap(w, "vote.option.approve", "vote.send")
		r.Do(apptest.Chair, meeting.CloseVote{Item: item, Vote: "v1"})
		r.Reconnect()
		expectForm(w, page, i18n.T("vote.late"), i18n.T("vote.late_help"))
		w.CheckCurrentLayout("late")

		announceVote(r, "v1")
		expectForm(w, page, i18n.T("vote.result"), i18n.T("vote.late"))
	})
}

func TestChairIsNotAskedToTellTheChair(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		openVote(r, "v1", motion())
		w := r.Open(apptest.Chair, apptest.Phone)

		r.Disconnect()
		tap(w, "vote.option.approve", "vote.send")
		expectForm(w, page, i18n.T("vote.waiting"))
		w.ExpectNoText("báo chủ tọa")
	})
}

func TestBallotThatTheDeviceRefusesKeepsItsChoiceAndButtons(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		plan := motion()
		plan.Poll.AllowRemarks = true
		openVote(r, "v1", plan)
		w := r.Open(apptest.Member)

		tap(w, "vote.option.approve")
		w.Fill(i18n.T("vote.remark"), "\xff") // not UTF-8
		buttons := map[string][]uitest.Element{}
		w.ForEachDisplay(ballotDisplays, func(display string) { buttons[display] = visibleOfKind(w.Canvas, "widget.Button") })

		tap(w, "vote.send")
		refusal := i18n.Refusal(protocol.CodeInvalid)
		expectForm(w, page, refusal, i18n.T("vote.option.approve"), i18n.T("vote.send"))
		w.ForEachDisplay(ballotDisplays, func(display string) {
			if now := visibleOfKind(w.Canvas, "widget.Button"); !slices.Equal(buttons[display], now) {
				r.T.Errorf("%s: the buttons moved from %v to %v", display, buttons[display], now)
			}
			if len(visibleOfKind(w.Canvas, "widget.Banner")) != 1 {
				r.T.Errorf("%s: the error is not in view", display)
			}
		})

		cancelVote(r, "v1")
		expectForm(w, page, i18n.T("vote.cancelled"), "Nhầm nội dung")

		openVote(r, "v2", motionOn("Thông qua kế hoạch"))
		expectForm(w, page, "Thông qua kế hoạch")
		w.ExpectNoText(refusal)
	})
}

func TestMemberChecksInFromTheBallot(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		r.Do(apptest.Member, meeting.RecordPresence{As: attendance.Left})
		openVote(r, "v1", motion())
		w := r.Open(apptest.Member)
		expectForm(w, page, i18n.T("vote.obstacle.not_checked_in"))
		w.CheckCurrentLayout("not-checked-in")

		tap(w, "vote.obstacle.check_in")
		expectForm(w, page, i18n.T("vote.option.approve"))

		r.Do(apptest.Chair, meeting.CloseVote{Item: item, Vote: "v1"})
		expectForm(w, page, i18n.T("vote.ended"), i18n.T("vote.ended_none"))
	})
}

func TestResultLeavesWithTheNextVoteOrWithItsItem(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		openVote(r, "v1", motion())
		castFor(r, "v1", approve, apptest.ViceChair)
		announceVote(r, "v1")
		prepareVote(r, "v2", motionOn("Thông qua kế hoạch"))

		w := r.Open(apptest.Member)
		openFromAgenda(w, question)
		expectForm(w, page, i18n.T("vote.result"), "Lưu Thị Hoài Ngân")

		r.Do(apptest.Chair, meeting.PoseVote{Item: item, Vote: "v2"})
		expectForm(w, hidden)

		w.Act(func() { w.Shell.OpenVote(agenda.VoteRef{Meeting: apptest.MeetingID, Item: item, Vote: "none"}) })
		expectForm(w, hidden)

		openFromAgenda(w, question)
		expectForm(w, page, i18n.T("vote.result"))

		r.Do(apptest.Chair, meeting.OpenVote{Item: item, Vote: "v2"})
		expectForm(w, page, "Thông qua kế hoạch")

		w.Act(func() { w.Shell.OpenVote(agenda.VoteRef{Meeting: apptest.MeetingID, Item: item, Vote: "v1"}) })
		expectForm(w, page, "Thông qua kế hoạch") // it is being filled in

		announceVote(r, "v2")
		expectForm(w, page, i18n.T("vote.result"))

		r.Do(apptest.Chair, meeting.SetItemState{Item: item, To: meeting.Done})
		expectForm(w, hidden)
	})
}

func TestOlderResultsDoNotReappear(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		w := r.Open(apptest.Member)

		openVote(r, "a", motionOn("Thông qua A"))
		tap(w, "vote.option.approve", "vote.send", "vote.dismiss")
		announceVote(r, "a")
		expectForm(w, banner)

		openVote(r, "b", motionOn("Thông qua B"))
		tap(w, "vote.option.approve", "vote.send")
		r.Do(apptest.Chair, meeting.CloseVote{Item: item, Vote: "b"})
		expectForm(w, page, i18n.T("vote.counted"))

		openVote(r, "c", motionOn("Thông qua C"))
		expectForm(w, page, "Thông qua C") // in place of the receipt
		tap(w, "vote.option.approve", "vote.send", "vote.dismiss")
		expectForm(w, hidden)

		castFor(r, "c", approve, apptest.Chair, apptest.ViceChair)
		announceVote(r, "b")
		announceVote(r, "c")
		expectForm(w, banner, "Thông qua: 3")

		tap(w, "common.close")
		expectForm(w, hidden)
	})
}

func TestManualVoteAppearsOnlyWithItsResultAndAnAnnulmentIsReported(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		prepareVote(r, "v1", byHand(motion()))
		w := r.Open(apptest.Member)

		r.Do(apptest.Chair, meeting.PoseVote{Item: item, Vote: "v1"})
		enterTally(r, "v1", poll.ManualTally{Counts: []int{4, 0, 0}, Cast: 4, Chairman: -1})
		expectForm(w, hidden)

		r.Do(apptest.Chair, meeting.AnnounceVote{Item: item, Vote: "v1"})
		expectForm(w, banner, "Thông qua: 4")

		r.Do(apptest.Chair, meeting.AnnulVote{Item: item, Vote: "v1", Reason: "Đếm nhầm"})
		expectForm(w, banner, i18n.T("vote.state.annulled")+": "+question)
	})
}

func TestTapOnAnotherCandidateIsNeverIgnored(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		w := r.Open(apptest.Member)

		openVote(r, "one", election(1, sampleNames))
		tapAnswers(w, 0, 1, 2)
		w.ExpectText(i18n.T("vote.picked", 1, 1))
		tap(w, "vote.go_on", "vote.send")
		expectBallot(r, "one", apptest.Member, "", 2)
		cancelVote(r, "one")

		openVote(r, "two", election(2, sampleNames))
		tapAnswers(w, 0, 1, 2)
		if !slices.Contains(w.Texts(), i18n.T("vote.pick_up_to", 2)) {
			r.T.Errorf("nothing says why the third tap had no effect: %q", w.Texts())
		}
		tap(w, "vote.go_on", "vote.send")
		expectBallot(r, "two", apptest.Member, "", 0, 1)
	})
}

func TestLastOfFiveHundredOptionsCanBeChosen(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		plan := election(3, apptest.NumberedNames("Phương án", poll.MaxOptions))
		plan.Question = strings.Repeat("Thông qua nội dung. ", 500)
		openVote(r, "v1", plan)

		w := r.Open(apptest.Member, apptest.Phone)
		tapAnswers(w, poll.MaxOptions-1)
		if !answers(w)[poll.MaxOptions-1].Selected() {
			r.T.Error("the last option is not selected")
		}
	})
}

func TestBallotIsMinimizedForItsDocumentAndReturnsOnAReminder(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		plan := motion()
		plan.About = meeting.PageRef{Document: apptest.BudgetAnnex, Page: 2}
		openVote(r, "v1", plan)
		w := r.Open(apptest.Member, apptest.Portrait)

		w.Tap(i18n.T("vote.see_page", 2))
		expectForm(w, banner, i18n.T("vote.pending_banner"))
		w.ExpectText("2/3")

		r.Do(apptest.Chair, meeting.RemindVoters{Item: item, Vote: "v1"})
		expectForm(w, page, i18n.T("vote.reminded"))

		w.PressKey(fyne.KeyEscape)
		expectForm(w, banner)

		tap(w, "vote.return")
		expectForm(w, page)
	})
}

// disturbBallot causes the events that can reach a member who is filling in a ballot.
func disturbBallot(w *apptest.Window, id meeting.VoteID, other poll.Ballot) {
	w.Do(apptest.ViceChair, meeting.CastVote{Item: item, Vote: id, Ballot: other})
	w.Disconnect()
	w.Must(w.Controller.Device.Submit(apptest.MeetingID, meeting.RequestPresenter{Item: item})) // it waits for the connection
	w.Wait(apptest.ActionTime)
	w.Reconnect()
	w.Do(apptest.Chair, meeting.ExtendVote{Item: item, Vote: id, Until: time.Now().Add(time.Hour)})
	w.Do(apptest.Chair, meeting.RemindVoters{Item: item, Vote: id})

	preferences := w.Shell.Preferences()
	for _, language := range []i18n.Language{i18n.English, i18n.Vietnamese} {
		preferences.Language = language
		w.Shell.SetPreferences(preferences)
		w.Act(w.Shell.Update)
	}
}

func TestInputIsKeptWhenEventsArriveAndWhileTheBallotIsMinimized(t *testing.T) {
	withRemarks := motion()
	withRemarks.Poll.AllowRemarks = true

	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := r.Open(apptest.Member, apptest.Portrait)

		for _, c := range []struct {
			id      meeting.VoteID
			plan    meeting.VotePlan
			answers []int
			remark  string
			marks   []int
		}{
			{"election", election(3, sampleNames), []int{0, 2}, "", []int{0, 2}},
			{"grades", confidence(sampleNames[:3]), []int{2, 4, 6}, "", []int{2, 1, 0}},
			{"remark", withRemarks, []int{abstain}, "Đề nghị làm rõ\nnguồn vốn", []int{abstain}},
		} {
			openVote(r, c.id, c.plan)
			tapAnswers(w, c.answers...)
			if c.remark != "" {
				w.Fill(i18n.T("vote.remark"), c.remark)
			}

			tap(w, "vote.see_document")
			expectForm(w, banner)
			disturbBallot(w, c.id, poll.Ballot{Marks: c.marks}) // the reminder opens it again
			expectForm(w, page)

			if c.remark == "" {
				tap(w, "vote.go_on")
			}
			tap(w, "vote.send")
			expectBallot(r, c.id, apptest.Member, c.remark, c.marks...)
			cancelVote(r, c.id)
		}
	})
}

// Replacing the answers would lose a tap in progress.
func TestOtherBallotsAndTurningTheDeviceKeepTheAnswers(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		plan := motionOn(longQuestion)
		plan.Seconds = 120
		openVote(r, "v1", plan)
		w := r.Open(apptest.Member, apptest.Phone, apptest.LargeText)
		before := answers(w)

		castFor(r, "v1", approve, apptest.ViceChair)
		for _, size := range ballotSizes {
			w.Resize(size.Width, size.Height)
			expectAnswersInView(w, fmt.Sprint(size))
		}

		if !slices.Equal(before, answers(w)) {
			r.T.Error("the answers were replaced")
		}
	})
}

// typeText sends keys and runes as a driver does: to the focused control, or else to the canvas.
func typeText(w *apptest.Window, text string) {
	keys := map[rune]fyne.KeyName{' ': fyne.KeySpace, '\n': fyne.KeyReturn, '1': fyne.Key1}
	for _, r := range text {
		if name, ok := keys[r]; ok {
			w.PressKey(name)
		}
		if r != '\n' {
			w.Type(string(r))
		}
	}
}

func TestBallotCoversANoteAndTakesNoneOfItsKeys(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		w := r.Open(apptest.Member, apptest.Size(1024, 768))
		note := input.NewTextArea("Ghi chú", "", 4)
		dialog := widget.NewDialog(note, 520).WithFocus(note)
		dialog.ShowOn(w.Canvas)
		w.Type("Đề nghị")

		openVote(r, "v1", motion())
		typeText(w, " 1\n \n")
		expectAnswersInView(w, "after typing")
		expectBallot(r, "v1", apptest.Member, "")

		widget.NewConfirmDialog(widget.Confirmation{Title: "Xóa?", YesLabel: "Xóa", NoLabel: "Hủy"}, nil).ShowOn(w.Canvas)
		expectAnswersInView(w, "with a later dialog")
		uitest.NewScreenReader(r.T, w.Canvas, nil).Find("button " + i18n.T("vote.option.approve"))

		w.Back()
		w.ExpectText("Xóa?")
		w.Back()
		w.Type(" xem lại")
		if got := note.Text(); got != "Đề nghị xem lại" {
			r.T.Errorf("the note is %q", got)
		}

		w.Act(dialog.Hide)
		tap(w, "vote.return")
		w.Canvas.Focus(answers(w)[disapprove])
		w.PressKey(fyne.KeyReturn)
		expectForm(w, page, i18n.T("vote.send"))
		if focused := w.Canvas.Focused(); focused != nil {
			r.T.Errorf("a second Enter would reach %T", focused)
		}
	})
}

// openOtherSitting opens a second meeting, with a running item "x", in which the Member also votes.
func openOtherSitting(r *apptest.Room) {
	r.T.Helper()
	description := meeting.Description{Title: "Phiên họp chuyên đề", Place: "Phòng họp B", Starts: apptest.StartTime.UTC()}
	r.DoIn("other", apptest.Secretary,
		meeting.Create{Description: description},
		meeting.SetParticipant{Participant: meeting.Participant{Person: apptest.Guest, Roles: []meeting.Role{meeting.Chair}, Member: true}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: apptest.Member, Member: true}},
		meeting.AddItem{ID: "x", Type: meeting.ItemDecide, Details: meeting.ItemDetails{Title: "Quy hoạch"}},
		meeting.Publish{},
		meeting.RecordPresence{People: []meeting.PersonID{apptest.Member}, As: attendance.Present},
	)
	r.DoIn("other", apptest.Guest, meeting.OpenSitting{}, meeting.SetItemState{Item: "x", To: meeting.Running})
}

func TestVoteOfAnotherSittingIsABannerThatNamesItsMeeting(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		w := r.Open(apptest.Member)
		openOtherSitting(r)

		r.DoIn("other", apptest.Guest, meeting.PrepareVote{Item: "x", Vote: "v1", Plan: motion()}, meeting.OpenVote{Item: "x", Vote: "v1"})
		origin := display.MeetingAndItem("Phiên họp chuyên đề", "1")
		expectForm(w, banner, origin)

		tap(w, "vote.return")
		expectForm(w, page, origin)
	})
}

func TestVoteOfAnotherSittingWaitsForTheBallotThatIsFilledIn(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		openVote(r, "v1", election(3, sampleNames))
		w := r.Open(apptest.Member, apptest.Portrait)
		tapAnswers(w, 0, 2)
		before := answers(w)

		openOtherSitting(r)
		r.DoIn("other", apptest.Guest,
			meeting.PrepareVote{Item: "x", Vote: "v2", Plan: motionOn("Thông qua quy hoạch")},
			meeting.OpenVote{Item: "x", Vote: "v2"},
			meeting.CloseVote{Item: "x", Vote: "v2"},
		)
		r.DoIn("other", apptest.Guest, meeting.AnnounceVote{Item: "x", Vote: "v2"})
		expectForm(w, page, question)
		if !slices.Equal(before, answers(w)) {
			r.T.Error("the answers were replaced")
		}

		tap(w, "vote.go_on", "vote.send")
		expectBallot(r, "v1", apptest.Member, "", 0, 2)
	})
}

func TestRemarkHasSeveralLinesALimitAndIsSentOnlyWithAChoiceThatAcceptsIt(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		plan := motion()
		plan.Poll.Options = poll.StandardAnswers(poll.AnswerSetOpinion, true)
		openVote(r, "v1", plan)
		w := r.Open(apptest.Member)
		label := i18n.T("vote.remark")

		tap(w, "vote.option.disagree")
		w.Canvas.Focus(w.Field(label).Focusable())
		typeText(w, "Một\nHai\n")
		expectBallot(r, "v1", apptest.Member, "")
		if height := w.Field(label).Size().Height; height < 3*widget.ButtonHeightNormal {
			r.T.Errorf("the field is %v high", height)
		}

		tap(w, "vote.choose_again", "vote.option.other_opinion")
		apptest.ExpectEqual(r, "the remark with another choice", w.Field(label).Text(), "Một\nHai\n")
		tap(w, "vote.send")
		expectBallot(r, "v1", apptest.Member, "Một\nHai", 2)

		tap(w, "vote.change", "vote.option.disagree")
		apptest.ExpectEqual(r, "the remark of a changed ballot", w.Field(label).Text(), "Một\nHai")
		w.Fill(label, strings.Repeat("dài ", poll.MaxRemarkLen))
		tap(w, "vote.send")
		w.ExpectText(i18n.T("vote.remark_long", poll.MaxRemarkLen, 4*poll.MaxRemarkLen-1))

		tap(w, "vote.choose_again", "vote.option.agree", "vote.send")
		expectBallot(r, "v1", apptest.Member, "", 0)
	})
}
