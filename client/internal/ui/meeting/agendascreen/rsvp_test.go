package agendascreen_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

var replyDialog = route.InvitationReply{Meeting: apptest.MeetingID}

const standInName = "Nguyễn Thị Ưỡn"

// draftForThursday drafts the sample meeting three days ahead, when nobody can check in yet.
func draftForThursday(r *apptest.Room) {
	r.DraftMeeting()
	d := r.State().Description
	d.Starts = d.Starts.AddDate(0, 0, 3)
	d.Ends = d.Ends.AddDate(0, 0, 3)
	r.Do(apptest.Secretary, meeting.Describe{Description: d})
}

func invite(r *apptest.Room) {
	draftForThursday(r)
	r.Do(apptest.Secretary, meeting.Publish{})
}

func chooseReply(w *apptest.Window, key string) {
	w.T.Helper()
	w.Go(replyDialog)
	w.Tap(i18n.T(key))
}

// expectReply compares the Member's reply on the server with want.
func expectReply(r *apptest.Room, want meeting.RSVP) {
	r.T.Helper()
	got := r.State().InvitationAnswerOf(apptest.Member)
	got.At = time.Time{}
	got.By = ""
	if got != want {
		r.T.Errorf("the reply is %+v, want %+v", got, want)
	}
}

func TestAcceptInvitation(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		invite(r)
		r.Do(apptest.Secretary, meeting.RemindInvited{})
		r.DeliverNotices()
		w := openMeeting(r, apptest.Member)
		w.ExpectSnapshot("agenda-invited-vi")

		w.Tap(i18n.T("rsvp.title"))
		w.ExpectText(i18n.T("rsvp.reminded"))
		w.Tap(i18n.T("rsvp.coming"))
		expectReply(r, meeting.RSVP{Reply: meeting.Coming})
	})
}

// The form sends nothing while the required field is empty. If the reply is refused, the form keeps the typed text.
func TestInvitationReplyRequiresReasonOrStandIn(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		invite(r)
		w := r.Open(apptest.Member, apptest.Phone)
		chooseReply(w, "rsvp.absent")
		w.Tap(i18n.T("common.send"))
		expectReply(r, meeting.RSVP{})

		tooLong := strings.Repeat("a", meeting.MaxRSVPReasonLen+1)
		w.Fill(i18n.T("rsvp.reason"), tooLong)
		w.Tap(i18n.T("common.send"))
		expectReply(r, meeting.RSVP{})
		if w.Field(i18n.T("rsvp.reason")).Text() != tooLong {
			r.T.Error("the typed text is lost after a refusal")
		}

		w.Tap(i18n.T("rsvp.away"))
		w.Tap(i18n.T("common.send"))
		expectReply(r, meeting.RSVP{Reply: meeting.Absent, Reason: "Đi công tác"})
		w.ExpectNoText(i18n.T("rsvp.reason"))

		chooseReply(w, "rsvp.stand_in")
		w.Tap(i18n.T("common.send"))
		w.ExpectText(i18n.T("desk.needed"))

		w.Fill(i18n.T("rsvp.stand_in_name"), standInName)
		w.Fill(i18n.T("rsvp.stand_in_position"), "Phó Chánh Văn phòng")
		w.Tap(i18n.T("common.send"))
		expectReply(r, meeting.RSVP{Reply: meeting.SendsSubstitute, Name: standInName, Position: "Phó Chánh Văn phòng"})
	})
}

func TestAgendaShowsInvitationReplyAndLetsTheUserChangeIt(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		invite(r)
		r.Do(apptest.Member, meeting.GiveRSVP{Reply: meeting.Absent, Reason: "Đi công tác"})
		w := r.Open(apptest.Member, apptest.English)
		w.ExpectNoText(i18n.T("inbox.answer_invitation"))

		w.Go(meetingPage)
		w.ExpectSnapshot("agenda-answered-en")
		w.Tap(i18n.T("agenda.people"))
		w.ExpectText(i18n.T("rsvp.said", i18n.T("rsvp.absent")))

		w.TapInMenu(i18n.T("rsvp.change"))
		w.Tap(i18n.T("rsvp.coming"))
		expectReply(r, meeting.RSVP{Reply: meeting.Coming})
	})
}

func TestNoReplyIsAskedOfTheSecretaryOrDuringTheSitting(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		expectOffer := func(w *apptest.Window, want bool) {
			r.T.Helper()
			w.Tap("Thao tác khác")
			if got := w.Shows(i18n.T("rsvp.title")); got != want {
				r.T.Errorf("a reply is offered: %t, among %q", got, w.Texts())
			}
			w.Back()
		}

		expectOffer(openMeeting(r, apptest.Secretary), false)
		w := openMeeting(r, apptest.Member)
		expectOffer(w, true)

		r.Do(apptest.Chair, meeting.OpenSitting{})
		expectOffer(w, false)
	})
}

func TestInvitationReplyDraftIsKeptAfterRestart(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		invite(r)
		w := r.Open(apptest.Member)
		chooseReply(w, "rsvp.stand_in")
		w.Fill(i18n.T("rsvp.stand_in_name"), standInName)
		w.Fill(i18n.T("rsvp.reason_if_any"), "Đi học")

		w.Restart()
		chooseReply(w, "rsvp.absent")
		if got := w.Field(i18n.T("rsvp.reason")).Text(); got != "" {
			r.T.Errorf("the form of another reply contains %q", got)
		}

		w.Back()
		chooseReply(w, "rsvp.stand_in")
		w.Tap(i18n.T("common.send"))
		expectReply(r, meeting.RSVP{Reply: meeting.SendsSubstitute, Name: standInName, Reason: "Đi học"})

		chooseReply(w, "rsvp.stand_in")
		if got := w.Field(i18n.T("rsvp.stand_in_name")).Text(); got != "" {
			r.T.Errorf("the draft %q remains after sending", got)
		}
	})
}

func TestInviteeSeesWhyMeetingWasMovedOrCancelled(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		invite(r)
		d := r.State().Description
		r.Do(apptest.Secretary, meeting.Reschedule{
			Place:  d.Place,
			Starts: d.Starts.AddDate(0, 0, 1),
			Ends:   d.Ends.AddDate(0, 0, 1),
			Reason: "Chủ tọa đi công tác",
		})

		w := r.Open(apptest.Member)
		w.CheckLayouts("agenda-rescheduled", func() { goToMeeting(w) })
		goToMeeting(w)
		w.ExpectText("Chủ tọa đi công tác")
		w.CheckLayouts("answer", func() { w.Go(replyDialog) })
		w.Restart()
		w.Go(replyDialog)
		w.ExpectText("Chủ tọa đi công tác", i18n.T("schedule.answer_again"))

		r.Do(apptest.Secretary, meeting.Cancel{Reason: "Tập trung ứng phó bão số 9"})
		w.CheckLayouts("agenda-cancelled", func() { goToMeeting(w) })
		w.Restart()
		goToMeeting(w)
		w.ExpectText(i18n.T("schedule.cancelled") + ": Tập trung ứng phó bão số 9")
	})
}

func TestMemberConfirmsExcuseForOldTime(t *testing.T) { // [C39]
	apptest.Run(t, func(r *apptest.Room) {
		invite(r)
		r.Do(apptest.Member, meeting.GiveRSVP{Reply: meeting.Absent, Reason: "Đi học ở tỉnh"})
		r.Do(apptest.Secretary, meeting.Reschedule{Starts: r.State().Starts.Add(6 * time.Hour), Reason: "Bão"})

		w := r.Open(apptest.Member)
		w.ExpectText(i18n.T("inbox.answer_again"))
		goToMeeting(w)
		w.Go(replyDialog)
		w.ExpectText("Đi học ở tỉnh", i18n.T("rsvp.for_old_time"), i18n.T("schedule.answer_again"))
		w.Tap(i18n.T("rsvp.absent"))
		w.Tap(i18n.T("common.send"))
		if got := r.State().InvitationAnswerOf(apptest.Member); !got.IsCurrent() || got.Reason != "Đi học ở tỉnh" {
			r.T.Errorf("reply = %+v", got)
		}
	})
}

func TestReplyFormLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		invite(r)
		w := r.Open(apptest.Member)
		w.CheckLayouts("answer-absent", func() { chooseReply(w, "rsvp.absent") })
		w.CheckLayouts("answer-stand-in", func() { chooseReply(w, "rsvp.stand_in") })
	})
}

func TestLockClosesTheReplyForm(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		invite(r)
		w, leaveIdle := r.OpenWithIdleLock(apptest.Member)
		chooseReply(w, "rsvp.absent")

		leaveIdle()
		if w.Shell.Stage() != device.StageLocked || w.Shows(i18n.T("rsvp.reason")) {
			r.T.Errorf("the window shows %q", w.Texts())
		}
	})
}

func TestDeputyIsNotOfferedAStandIn(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		body := r.Roster().Org.Bodies[official.CommitteeBody]
		body.IsCouncil = true
		r.ChangeRoster(roster.ChangeOrg{Change: org.Change{Bodies: []org.Body{body}}})
		invite(r)

		w := r.Open(apptest.Member)
		w.Go(replyDialog)
		var labels []string
		for _, b := range apptest.FindAll[*widget.Button](w) {
			labels = append(labels, b.Label())
		}

		if want := []string{i18n.T("common.close"), i18n.T("rsvp.absent"), i18n.T("rsvp.coming")}; !slices.Equal(labels, want) {
			r.T.Errorf("buttons = %q, want %q", labels, want)
		}
	})
}

func TestLayoutsBeforeTheSitting(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		invite(r)
		r.Do(apptest.Secretary, meeting.RemindInvited{})
		w := r.Open(apptest.Member)
		w.CheckLayouts("agenda-invited", func() { goToMeeting(w) })

		r.Do(apptest.Member, meeting.GiveRSVP{
			Reply:    meeting.SendsSubstitute,
			Name:     standInName,
			Position: "Phó Chánh Văn phòng",
			Reason:   "Đi công tác",
		})
		w.CheckLayouts("agenda-answered", func() { goToMeeting(w) })

		w = r.Open(apptest.Chair)
		w.CheckLayouts("agenda-before", func() { goToMeeting(w) })
	})
}
