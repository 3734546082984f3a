package agendascreen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/desk/deskscreen"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/desk/documents"
	"phonghop/client/internal/ui/desk/editor"
	"phonghop/client/internal/ui/desk/invitations"
	"phonghop/client/internal/ui/desk/meetingform"
	"phonghop/client/internal/ui/desk/participants"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

var deskSize = fyne.NewSize(1366, 768)

// deskCase shows the meeting's page to its secretary, with the real desk on a fake of its own.
func deskCase(name string, view func() desk.MeetingEditorView, tab Tab) (screentest.Case, *desktest.Fake) {
	d := desktest.NewFake(view())
	o := screentest.VietnameseOptions(1)
	d.InvitationEmails = desktest.SampleInvitations()
	o.Preferences.Mouse = true

	o.Consoles.MeetingDesk = func(
		id string,
		_ fyne.Window,
		nav shell.NavigationCallbacks,
		show func(pane.Tab),
		_ func() bool,
	) shell.MeetingDesk {
		return deskscreen.New(deskscreen.Services{
			Device:       d,
			Drafts:       d,
			Rules:        d,
			Units:        d,
			MeetingForms: meetingform.Services{Device: d, MeetingAdmin: d, RoomAdmin: d},
			Editor: editor.Services{
				Agenda:       d,
				Commands:     d,
				MeetingAdmin: d,
				RoomAdmin:    d,
				Documents:    documents.Services{MeetingAdmin: d, Reader: d, RoomAdmin: d, Library: &d.Library},
				Participants: participants.Services{Agenda: d, MeetingAdmin: d, RoomAdmin: d},
				Invitations:  invitations.Services{Agenda: d, Official: d},
			},
		},
			id, deskscreen.Options{NavigationCallbacks: nav, ShowTab: show, Files: desktest.DialogWithTwoFiles})
	}

	fake := func() *screentest.Fake {
		f := screentest.SignedInFake()
		f.MeetingView = d.View.MeetingView
		f.MeetingsView.AutoOpenID = ""
		f.MeetingView.BodyName = "Ủy ban nhân dân thành phố"
		f.MeetingView.ParticipantCount = 5
		return f
	}

	return screentest.Case{Name: name, Fake: fake, Options: o, Size: deskSize, Setup: func(s *screentest.Harness) {
		s.OpenAgenda("m")
		s.TopView().(*Page).ShowTab(tab)
		s.RunQueuedWork()
	}}, d
}

func TestDeskScreenshots(t *testing.T) {
	only := func(c screentest.Case, _ *desktest.Fake) screentest.Case { return c }
	screentest.AssertScreenshots(t, []screentest.Case{
		only(deskCase("desk-agenda", desktest.DraftMeetingView, TabAgenda)),
		only(deskCase("desk-people", desktest.DraftMeetingView, TabPeople)),
		only(deskCase("desk-invitation-draft", desktest.DraftMeetingView, TabInvitation)),
		only(deskCase("desk-invitation-sent", desktest.ViewWithInvitationReplies, TabInvitation)),
	})
}

func TestSecretaryAlwaysHasOneNextStep(t *testing.T) {
	c, d := deskCase("", desktest.ReadyToPublishView, TabAgenda)
	d.InvitationEmails = protocol.Invitations{}
	s := screentest.New(t, c.Fake(), c.Options, c.Size)
	c.Setup(s)

	for _, step := range []struct {
		phase meeting.Phase
		key   string
		tab   Tab
	}{
		{meeting.Draft, "desk.step_send", TabInvitation},
		{meeting.Published, "attendance.title", TabProceedings},
		{meeting.Open, "desk.step_record", TabProceedings},
	} {
		page := s.TopView().(*Page)
		s.Fake.MeetingView.Phase = step.phase
		d.View.Phase = step.phase
		page.ShowTab(TabAgenda)

		filled := slices.DeleteFunc(screentest.FindAll[*widget.Button](s), func(b *widget.Button) bool {
			return b.Kind() != widget.ButtonFilled
		})
		if len(filled) != 1 || filled[0].Label() != i18n.T("desk.next_step", i18n.T(step.key)) {
			t.Fatalf("%s: %d filled buttons, want only %q", step.phase, len(filled), i18n.T(step.key))
		}

		filled[0].OnTapped()
		if page.Tab() != step.tab {
			t.Errorf("%s: the step leads to the tab %q", step.phase, page.Tab())
		}
	}
}

func TestFormerSecretaryLosesTheDesk(t *testing.T) {
	c, _ := deskCase("", desktest.PublishedMeetingView, TabInvitation)
	s := screentest.New(t, c.Fake(), c.Options, c.Size)
	c.Setup(s)
	s.Fake.MeetingView.IsSecretary = false
	s.Update()
	if s.TopView().(*Page).Tab() != TabAgenda || s.ShowsText(i18n.T("desk.tab_dossier")) {
		t.Error("the secretary's tabs are still shown")
	}
}

func TestClickOnTabLeavesNoFocusOnAnUnrelatedControl(t *testing.T) {
	c, _ := deskCase("", desktest.ReadyToPublishView, TabAgenda)
	s := screentest.New(t, c.Fake(), c.Options, c.Size)
	c.Setup(s)
	canvas := s.Window.Canvas()
	canvas.Focus(screentest.FindAll[*input.TextField](s)[0].Focusable())
	screentest.FindAll[*widget.Tab](s)[2].OnPress()
	if s.TopView().(*Page).Tab() != TabInvitation || canvas.Focused() != nil {
		t.Errorf("the focus is on %T", canvas.Focused())
	}
}

func TestOnlyAnAuditorIsLedFromADocumentToWhoOpenedIt(t *testing.T) {
	for role, want := range map[roster.Role]bool{roster.Auditor: true, roster.Secretary: false} {
		c, d := deskCase("", desktest.PublishedMeetingView, TabAgenda)
		d.MeetingList.Me.IsAdmin = false
		d.MeetingList.Me.Roles = roster.RoleList(role)
		d.View.Items[0].Documents[0].Hash = "5e1f"
		s := screentest.New(t, c.Fake(), c.Options, c.Size)
		c.Setup(s)
		doc := d.View.Items[0].Documents[0]
		menu := screentest.FindAll[*table.Table](s)[0].Menu([]string{string(d.View.Items[0].ID) + "/" + string(doc.ID)})

		at := slices.IndexFunc(menu, func(item widget.MenuItem) bool { return item.Label == i18n.T("audit.who_opened") })
		if at >= 0 != want {
			t.Fatalf("%s is offered the log: %t", role, at >= 0)
		} else if !want {
			continue
		}

		menu[at].Run()
		if d.RequestsTo(protocol.ReadAuditLog)[0].Query("text") != doc.Hash {
			t.Errorf("the log is not limited to the file %q", doc.Hash)
		}
	}
}
