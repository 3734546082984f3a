package editor

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/desk/invitations"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// send presses the next step on the invitation's tab, and then a button of its dialog.
func send(b harness, buttonKey string) {
	b.ShowTab("desk.tab_invitation")
	b.PressButton(b.UI.NextStep().Label)
	b.PressButton(i18n.T(buttonKey))
}

// fakeBeforeSending has a draft in a room with e-mail, in which the command that publishes waits for the server.
func fakeBeforeSending() *desktest.Fake {
	f := desktest.NewFake(desktest.ReadyToPublishView())
	f.InvitationEmails = protocol.Invitations{Mail: true, Due: 1, People: []protocol.Invitee{
		{Person: "minh", Name: "Nguyễn Văn Minh", Mail: "minh@hailam.gov.vn"}, {Person: "ha", Name: "Lê Thu Hà"}}}
	return f
}

func acknowledge(b harness, phase meeting.Phase) {
	b.Fake.View.Phase = phase
	b.Fake.View.Status.PendingCommands = 0
	b.Host.Refresh()
	b.Host.Refresh()
}

func TestNextStepLeadsFromAnEmptyDraftToSending(t *testing.T) {
	suite.Run(t, desktest.EmptyMeetingView(), func(b harness) {
		b.PressButton(i18n.T("desk.step_people"))
		if b.UI.shownTab != b.UI.peopleTab {
			t.Error("the participants are not shown")
		}

		b.Fake.View.PublishProblems = b.Fake.View.PublishProblems[1:]
		b.Host.Refresh()
		b.PressButton(i18n.T("desk.step_agenda"))
		if !b.ShowsText(i18n.T("desk.paste_agenda_help")) {
			t.Error("pasting the agenda is not offered")
		}

		b.Host.Back()
		b.Fake.View = desktest.DraftMeetingView() // an upload is still running
		b.Host.Refresh()
		b.PressButton(i18n.T("desk.step_send"))
		b.PressButton(i18n.N("desk.step_send_to", 5))
		b.AssertCalls()
		if !b.ShowsText(i18n.T("desk.send_not_ready")) || !b.ShowsText(i18n.N("desk.lacking_uploads", 1)) {
			t.Error("the reason for not sending is not shown")
		}

		b.Fake.View.PublishProblems = nil
		b.Fake.View.CanPublish = true
		b.Host.Refresh()
		if b.ShowsText(i18n.T("desk.send_not_ready")) {
			t.Error("the reason is still shown after the upload")
		}
	})
}

func TestSendingSaysWhoGetsWhatAndMailsOnceTheServerHasTheMeeting(t *testing.T) {
	for phase, want := range map[meeting.Phase][]any{
		meeting.Published: {meeting.Publish{}, "POST /v1/meetings/m/invitations {ID:ID}"},
		meeting.Draft:     {meeting.Publish{}}, // the server has refused
	} {
		f := fakeBeforeSending()
		f.View.UnitRows = []desk.InvitedUnitRow{{ID: "u", Name: "Sở Y tế"}}
		suite.RunWithFake(t, f, desktest.WideWindowSize, func(b harness) {
			b.ShowTab("desk.tab_invitation")
			b.FindRow(i18n.T("desk.unit_unreachable"))
			b.FindRow(i18n.T("desk.channel_mail", "minh@hailam.gov.vn"))
			b.PressButton(i18n.N("desk.step_send_to", 5))

			for _, line := range []string{i18n.N("desk.send_app", 5), i18n.N("desk.send_mail", 1), i18n.N("desk.send_no_address", 1),
				i18n.N("desk.lacking_unit_admin", 1), i18n.T("desk.send_unsigned")} {
				if !b.ShowsText(line) {
					t.Errorf("the dialog lacks %q", line)
				}
			}

			f.View.Status.PendingCommands = 1
			b.PressButton(i18n.T("desk.send_as_is"))
			b.AssertCalls(meeting.Publish{})
			acknowledge(b, phase)
			b.AssertCalls(want...)
		})
	}
}

func TestSigningFirstSendsNoEmail(t *testing.T) {
	suite.RunWithFake(t, fakeBeforeSending(), desktest.WideWindowSize, func(b harness) {
		send(b, "desk.send_sign_first")
		acknowledge(b, meeting.Published)
		b.AssertCalls(meeting.Publish{}, "open invitation")
		b.Fake.OfficialRows = []officialdocs.Row{
			{Target: officialdocs.Target{Ref: meeting.OfficialRef{Type: official.Invitation}}, State: official.Issued},
		}
		b.Fake.RecordedCalls = nil
		send(b, "common.send")
		b.AssertCalls("POST /v1/meetings/m/invitations {ID:ID}")
	})
}

func TestSendingOfflinePromisesNoEmail(t *testing.T) {
	f := fakeBeforeSending()
	f.View.Status.ConnState = session.ConnOffline
	suite.RunWithFake(t, f, desktest.WideWindowSize, func(b harness) {
		b.ShowTab("desk.tab_invitation")
		b.PressButton(b.UI.NextStep().Label)
		if !b.ShowsText(i18n.T("desk.send_offline")) || b.ShowsText(i18n.N("desk.send_mail", 1)) {
			t.Error("the dialog promises e-mails")
		}

		b.PressButton(i18n.T("common.send"))
		f.View.Status.ConnState = session.ConnLive
		acknowledge(b, meeting.Published)
		b.AssertCalls(meeting.Publish{})
		if b.UI.NextStep().Label != i18n.N("emails.send", 1) {
			t.Errorf("the next step is %q", b.UI.NextStep().Label)
		}
	})
}

func TestGuestWithoutFormOfAddressLeadsToTheStaffList(t *testing.T) {
	v := desktest.DraftMeetingView()
	v.PublishProblems = []desk.PublishProblem{{MessageKey: "desk.lacking_honorific", Count: 1}}
	v.People = []desk.ParticipantRow{
		{Participant: meeting.Participant{Person: "an", Name: "Lê An", Member: true}, RoleMessageKey: "role.member"},
		{Participant: meeting.Participant{Person: "hoa", Name: "Đỗ Hòa", WholeMeetingGuest: true}, RoleMessageKey: "role.guest"},
	}

	for _, mayEdit := range []bool{true, false} {
		suite.Run(t, v, func(b harness) {
			var opened meeting.PersonID
			b.UI.options.OnOpenPerson = func(id meeting.PersonID) bool {
				opened = id
				return mayEdit
			}
			b.ShowTab("desk.tab_invitation")
			b.TapCard(i18n.N("desk.lacking_honorific", 1))
			if showsHelp := b.ShowsText(i18n.T("desk.honorific_help", "Đỗ Hòa")); opened != "hoa" || showsHelp == mayEdit {
				t.Errorf("may edit %t: opened %q, shows help %t", mayEdit, opened, showsHelp)
			}
		})
	}
}

func TestEveryCheckLeadsToItsCure(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.ShowTab("desk.tab_invitation")
		b.TapCard(i18n.N("desk.lacking_audience", 1))
		b.TapCard("Trần Anh Tuấn")
		b.PressButton(i18n.T("common.done"))
		b.AssertCalls(meeting.SetAudience{ID: "i5", Restricted: true, Audience: []meeting.PersonID{"tuan", "lan"}})

		for _, want := range []meeting.ItemID{"i4", "i5", "i6", "i4"} {
			b.ShowTab("desk.tab_invitation")
			b.TapCard(i18n.N("desk.lacking", 3))
			if b.UI.Meeting.SelectedItemID != want || b.UI.shownTab != b.UI.agendaTab {
				t.Errorf("selected %q, want %q on the agenda", b.UI.Meeting.SelectedItemID, want)
			}
		}
	})

	suite.Run(t, desktest.EmptyMeetingView(), func(b harness) {
		b.ShowTab("desk.tab_invitation")
		b.TapCard(i18n.T("desk.lacking_time"))
		if len(desktest.FindAll[*input.TextField](b.Canvas)) != 7 {
			t.Error("the details' form is not open")
		}
	})
}

func TestRepliesAreCountedAndRemindersSent(t *testing.T) {
	suite.Run(t, desktest.ViewWithInvitationReplies(), func(b harness) {
		b.ShowTab("desk.tab_invitation")
		if !b.ShowsText(i18n.T("rsvp.counts", 1, 1, 1, 1)) || !b.ShowsText(i18n.N("desk.unanswered", 1)) {
			t.Error("the replies are not counted")
		}

		b.PressButton(i18n.N("rsvp.remind", 1))
		b.AssertCalls(meeting.RemindInvited{})
		b.PressButton(i18n.T("rsvp.copy_names"))
		if got := fyne.CurrentApp().Clipboard().Content(); got != "Nguyễn Quốc Bảo, Chánh Thanh tra, Thanh tra thành phố\n" {
			t.Errorf("copied %q", got)
		}

		b.PressCell("Lê Thu Hà", 4)
		if !b.ShowsText("Lý do sức khỏe") {
			t.Error("the reason for the absence is not shown")
		}
	})
}

func TestRefusedAddressCanBeCorrected(t *testing.T) {
	f := desktest.NewFake(desktest.ViewWithInvitationReplies())
	f.InvitationEmails = desktest.SampleInvitations()
	suite.RunWithFake(t, f, desktest.WideWindowSize, func(b harness) {
		b.ShowTab("desk.tab_invitation")
		b.TapCard("Lê Thu Hà")
		if !b.ShowsText("550 5.1.1 no such user") {
			t.Error("the mail server's reply is not shown")
		}

		b.PressButton(i18n.T("emails.contact"))
		b.TextFieldAt(0).SetText("ha.le@hailam")
		b.PressButton(i18n.T("common.save"))
		if !b.ShowsText(i18n.T("emails.bad_mail")) {
			t.Error("an invalid address is accepted")
		}

		b.TextFieldAt(0).SetText("ha.le@hailam.gov.vn")
		b.PressButton(i18n.T("common.save"))
		b.AssertCalls("PUT /v1/people/ha/contact {Mail:ha.le@hailam.gov.vn Phone:0912345678}")
	})
}

// If the server has given up on an e-mail, the header says so on every tab.
func TestQueuedEmailsArePolled(t *testing.T) {
	f := desktest.NewFake(desktest.ViewWithInvitationReplies())
	f.InvitationEmails = desktest.SampleQueuedInvitations()
	suite.RunWithFake(t, f, desktest.WideWindowSize, func(b harness) {
		gone := protocol.Invitee{
			Person: "ha",
			Name:   "Lê Thu Hà",
			Mail:   "ha@hailam.gov.vn",
			State:  protocol.EmailRefused,
			Code:   protocol.MailNoServer,
		}

		f.InvitationEmails = protocol.Invitations{Mail: true, People: []protocol.Invitee{gone}}
		desktest.AdvanceTime(invitations.BackgroundPollInterval + time.Second)
		if !b.ShowsText(i18n.T("emails.kind.refused")) {
			t.Error("the abandoned e-mail is not shown")
		}

		b.ShowTab("desk.tab_invitation")
		b.TapCard("Lê Thu Hà")
		if !b.ShowsText(i18n.T("emails.late")) || b.ShowsText(i18n.T("emails.why.no_server")) {
			t.Error("the abandoned e-mail is described as being retried")
		}
	})
}

func TestUnitDraftIsPassedToTheOffice(t *testing.T) {
	f := desktest.FakeWithUnits()
	f.View = desktest.ReadyToPublishView()
	f.Units.Me.Person = "hanh"
	f.View.IsUnitDraft = true
	clerk := roster.Person{ID: "clerk", Name: "Phạm Thị Thư", Kind: roster.KindPerson, Roles: roster.RoleList(roster.Secretary)}
	f.Units.Room.People[clerk.ID] = clerk
	f.Units.Room.People["lan"] = f.Units.Room.People["lan"].WithRoles()

	suite.RunWithFake(t, f, desktest.WideWindowSize, func(b harness) {
		b.PressButton(i18n.T("desk.step_hand_over"))
		if !b.ShowsText(clerk.Name) || b.ShowsText("Vũ Thị Chi") {
			t.Error("the room's secretaries, and only they, must be offered")
		}

		b.Host.Back()
		f.View.People = append(f.View.People, desk.ParticipantRow{
			Participant: meeting.Participant{}.WithDetailsOf(clerk).WithRole(meeting.Secretary),
		})
		b.Host.Refresh()
		if b.UI.NextStep().Run != nil || b.UI.NextStep().Missing != i18n.T("desk.awaits_office", clerk.Name) {
			t.Errorf("the author's step is %+v", b.UI.NextStep())
		}

		f.Units.Me.Person = clerk.ID
		if step := b.UI.NextStep(); step.Label != i18n.T("desk.step_accept") {
			t.Errorf("the secretary's step is %+v", step)
		}
	})
}
