//go:build !js

package controller

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/seating"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

func TestRescheduleAndCancelReachTheInvitees(t *testing.T) { // [C38] [C39] [H14b]
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	chair := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	chair.signIn(r, servertest.Chair, false)
	meetings := secretary.MeetingAdmin
	results := make(chan error, 1)
	done := func(err error) { results <- err }
	secretary.Device.Send(protocol.SaveContact.With(roster.Contact{Mail: "tuong@hailam.gov.vn"}, string(servertest.Chair)).Call, nil, done)
	secretary.mustSucceed(<-results)

	form := desk.MeetingForm{Title: "Phiên họp tháng 11", Place: "Hội trường", Starts: time.Date(2099, 11, 24, 1, 0, 0, 0, time.UTC)}
	var ids [2]string
	for i := range ids {
		var err error
		ids[i], err = meetings.CreateMeeting(form)
		secretary.mustSucceed(err)
		secretary.mustSucceed(secretary.Device.Submit(ids[i], meeting.SetParticipant{
			Participant: meeting.Participant{Person: servertest.Chair, Roles: []meeting.Role{meeting.Chair}},
		}))
	}

	id := ids[0]
	secretary.mustSucceed(secretary.Device.Submit(id, meeting.Publish{}))
	secretary.waitFor("the conflict", func() bool {
		v := meetings.MeetingEditorView(id)
		return v.Status.PendingCommands == 0 && len(v.Conflicts) == 1 && v.Conflicts[0].SamePlace && len(v.Conflicts[0].ChairNames) == 1
	})
	chair.Device.OpenMeeting(id)
	chair.waitFor("the invitation", func() bool { return chair.Agenda.Meeting(id).Invitation.NeedsAnswer() })
	chair.mustSucceed(chair.Agenda.AnswerInvitation(id, meeting.GiveRSVP{Reply: meeting.Absent, Reason: "Đi công tác"}))
	secretary.waitFor("the reply", func() bool { return meetings.MeetingEditorView(id).InvitationResponses.AbsentCount == 1 })

	form.Starts = form.Starts.AddDate(0, 0, 7)
	secretary.Device.Send(
		session.Command(id, meeting.Reschedule{Place: form.Place, Starts: form.Starts, Ends: form.Ends, Reason: "Chủ tọa đi công tác"}),
		nil,
		done,
	)

	secretary.mustSucceed(<-results)
	chair.waitFor("the new invitation", func() bool {
		v := chair.Agenda.Meeting(id)
		return v.Invitation.NeedsAnswer() && v.Rescheduled.Reason == "Chủ tọa đi công tác"
	})
	secretary.waitFor("the first e-mail and no conflict", func() bool {
		return len(r.SMTPServer.Messages()) == 1 && len(meetings.MeetingEditorView(id).Conflicts) == 0
	})

	secretary.Device.Send(session.Command(id, meeting.Cancel{Reason: "Bão"}), nil, done)
	secretary.mustSucceed(<-results)
	chair.waitFor("the cancellation", func() bool {
		coming := chair.Agenda.Meetings().Upcoming
		return len(coming) == 1 &&
			coming[0].CancellationReason == "Bão" &&
			!coming[0].Invitation.NeedsAnswer() &&
			len(r.SMTPServer.Messages()) == 2
	})
}

func TestNextMeetingTakesOverPostponedItemsSeatsAndTasks(t *testing.T) {
	r := servertest.New(t)
	d := startDevice(t, t.TempDir())
	d.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(d, 2)
	meetings := d.MeetingAdmin
	_, err := meetings.AddItem(m.id, desk.ItemForm{Title: "Nội dung khác", Kind: meeting.ItemReport}, "")
	d.mustSucceed(err)

	for _, c := range []meeting.Command{
		meeting.SetScript{Item: m.item, Text: "Mời Sở trình bày"},
		meeting.SetItemState{Item: m.item, To: meeting.Postponed, Reason: "Chưa đủ hồ sơ"},
		meeting.ArrangeSeats{Shape: seating.UShape, Seats: 9}, meeting.AssignSeat{Person: servertest.Delegate, Seat: 7},
	} {
		d.mustSucceed(d.Device.Submit(m.id, c))
	}

	assign := task.Assign{
		Ref:         task.Ref{Task: "t-1"},
		Description: "Rà soát",
		Assignee:    task.Party{Person: servertest.Delegate},
		Source:      task.Source{Meeting: m.id, Item: m.item},
	}

	d.waitFor("the commands", func() bool { return meetings.MeetingEditorView(m.id).Status.PendingCommands == 0 })
	d.mustSucceed(d.Device.SubmitTask(assign))
	d.waitFor("the old script", func() bool {
		script, _ := d.Chair.Script(m.id, m.item)
		return script != ""
	})
	d.waitFor("the task", func() bool {
		row, ok := d.Tasks.Task("t-1")
		return ok && !row.HasUnsentCommand
	})
	preview, _ := meetings.PreviewCopy(m.id)

	want := []desk.UnfinishedItem{{ID: m.item, Title: "Báo cáo kinh tế - xã hội", DocumentCount: 1}}
	if !slices.Equal(preview.Unfinished, want) || !preview.HasSeatPlan {
		t.Fatalf("preview = %+v", preview)
	}

	id, err := meetings.CopyMeeting(
		m.id,
		desk.MeetingForm{Title: "Phiên sau", Kind: meetings.MeetingEditorView(m.id).Form.Kind},
		desk.CopyOptions{Unfinished: []meeting.ItemID{m.item}, ReviewTasks: true},
	)

	d.mustSucceed(err)
	d.waitFor("both documents", func() bool {
		v := meetings.MeetingEditorView(id)
		return v.DocumentCount == 2 && v.Status.PendingCommands == 0
	})
	items := meetings.MeetingEditorView(id).Items

	seats := d.Device.SessionView().Meetings[id].Seating
	if len(items) != 2 ||
		items[0].Title != task.TaskReviewItemTitle ||
		items[1].Title != "Báo cáo kinh tế - xã hội" ||
		seats.Seats != 9 ||
		seats.Occupant(7) != servertest.Delegate {
		t.Errorf("items = %+v, seats = %+v", items, seats)
	}

	d.waitFor("the script", func() bool {
		script, _ := d.Chair.Script(id, items[1].ID)
		return script == "Mời Sở trình bày"
	})
}
