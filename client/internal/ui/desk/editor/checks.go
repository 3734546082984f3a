package editor

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/admin/rules"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
)

// NextStep returns the next step before or during the sitting, or the zero value.
func (ed *Editor) NextStep() pane.Step {
	v := ed.Meeting.View
	if agenda.IsSittingInProgress(v.Phase) {
		return ed.votes.NextStep(ed.Meeting.ID)
	}

	lacks := func(key string) bool {
		return slices.ContainsFunc(v.PublishProblems, func(p desk.PublishProblem) bool { return p.MessageKey == key })
	}
	switch {
	case lacks("desk.lacking_chair"):
		return pane.Step{Label: i18n.T("desk.step_people"), Missing: i18n.T("desk.lacking_chair"), Run: ed.choosePeople}
	case lacks("desk.lacking_items"):
		return pane.Step{Label: i18n.T("desk.step_agenda"), Missing: i18n.T("desk.lacking_items"), Run: func() {
			ed.show(ed.agendaTab)
			ed.openPastePage()
		}}
	case v.IsUnitDraft && v.CanEdit:
		return ed.participants.HandoverStep()
	}

	isSending := ed.shownTab == ed.invitationTab && v.Phase == meeting.Draft // an invitation need not wait for a submitted file
	for _, r := range v.Submissions {
		isShown := ed.shownTab == ed.agendaTab && ed.Meeting.SelectedItemID == r.Item
		if len(r.AwaitingReview) > 0 && v.CanEdit && !isShown && !isSending {
			return pane.Step{
				Label:   i18n.T("chair.read"),
				Missing: i18n.Join(": ", i18n.T("approving.waits"), r.AwaitingReview[0].FileName),
				Run:     func() { ed.ShowItem(r.Item) },
			}
		}
	}

	step := ed.invitations.NextStep()
	if step.Run != nil && ed.shownTab != ed.invitationTab { // show the recipients first
		step.Label = i18n.T("desk.step_send")
		step.Run = func() { ed.show(ed.invitationTab) }
	}

	if n := len(v.PublishProblems); n == 1 {
		step.Missing = publishProblemText(v.PublishProblems[0])
	} else if n > 1 {
		step.Missing = i18n.T("desk.more_problems", publishProblemText(v.PublishProblems[0]), n-1)
	}

	return step
}

func (ed *Editor) choosePeople() {
	ed.show(ed.peopleTab)
	ed.participants.StartAdding()
}

// fixPublishProblem leads to the place where the user can fix a problem found by the checks before publishing.
func (ed *Editor) fixPublishProblem(c desk.PublishProblem) {
	switch {
	case (c.MessageKey == "desk.lacking_audience" || c.MessageKey == "desk.lacking_item_chair") && len(c.Items) > 0:
		ed.chooseAudience(c.Items[0])
	case len(c.Items) > 0:
		ed.ShowItem(ed.nextItemAfterSelection(c.Items))
	case c.MessageKey == "desk.lacking_invitation":
		ed.ShowItem(ed.Meeting.SelectedItemID)
		ed.Meeting.SetNotice(i18n.T("desk.invite_guests_help"))
	case c.MessageKey == "desk.lacking_items":
		ed.show(ed.agendaTab)
	case c.MessageKey == "desk.lacking_rules":
		rules.New(ed.host, ed.env.RoomAdmin).Open()
	case c.MessageKey == "desk.lacking_body_rules":
		ed.units.OpenBody(ed.Meeting.View.Form.Body)
	case c.MessageKey == "desk.lacking_issuing":
		ed.units.OpenIssuing(ed.Meeting.View.Form.Body)
	case c.MessageKey == "desk.lacking_honorific":
		ed.openGuestWithoutHonorific()
	case c.MessageKey == "desk.lacking_time":
		ed.detailsForms.Open()
	case c.MessageKey == "desk.lacking_unit_admin":
		ed.participants.OpenInvitedUnits()
	default:
		ed.show(ed.peopleTab)
	}
}

// openGuestWithoutHonorific opens the form of the first such guest, or says who can fill it in.
func (ed *Editor) openGuestWithoutHonorific() {
	people := ed.Meeting.View.People
	at := slices.IndexFunc(people, func(p desk.ParticipantRow) bool { return p.LacksHonorific(ed.Meeting.View.FormOfAddress) })
	if at >= 0 && !ed.room.OpenPersonForm(people[at].Person) {
		ed.Meeting.SetNotice(i18n.T("desk.honorific_help", people[at].Name))
	}
}

// nextItemAfterSelection returns the first of the given agenda items that comes after the selected item, wrapping
// around at the end. When the user taps a failed check repeatedly, each affected item is thus selected in turn.
func (ed *Editor) nextItemAfterSelection(items []meeting.ItemID) meeting.ItemID {
	place := func(id meeting.ItemID) int {
		return slices.IndexFunc(ed.Meeting.View.Items, func(i agenda.ItemRow) bool { return i.ID == id })
	}
	at := place(ed.Meeting.SelectedItemID)
	for _, id := range items {
		if place(id) > at {
			return id
		}
	}

	return items[0]
}

type checklist struct {
	isDraft   bool
	problems  []desk.PublishProblem
	deadline  string
	readiness desk.Readiness
}

// checks returns the invitation tab's checklist: the problems of a draft, or the device readiness of a published meeting.
func (ed *Editor) checks() display.Section {
	v := ed.Meeting.View
	m := checklist{
		isDraft:   v.Phase == meeting.Draft && v.CanEdit,
		problems:  v.PublishProblems,
		deadline:  documentDeadlineText(v),
		readiness: ed.readiness.counts,
	}

	return display.Section{Model: m, Draw: func() []fyne.CanvasObject { return ed.buildChecks(m) }}
}

func (ed *Editor) buildChecks(m checklist) []fyne.CanvasObject {
	if !m.isDraft {
		return buildReadiness(m.readiness)
	}

	list := widget.Column(0)
	for _, c := range m.problems {
		data := widget.CardData{
			Badge:     widget.Badge{Icon: icons.TriangleAlert},
			Title:     publishProblemText(c),
			IsWaiting: c.BlocksPublishing,
		}
		if c.BlocksPublishing {
			data.Subtitle = i18n.T("desk.check_blocks")
		}
		list.Add(widget.NewCard(data, func() { ed.fixPublishProblem(c) }))
	}

	if len(m.problems) == 0 {
		list.Add(widget.NewCard(widget.CardData{Badge: widget.Badge{ShowsCheckMark: true}, Title: i18n.T("desk.complete")}, nil))
	}

	return []fyne.CanvasObject{
		widget.NewText(i18n.T("desk.checks"), widget.StyleStrong),
		list,
		widget.NewText(m.deadline, widget.StyleSecondary),
	}
}

// documentDeadlineText gives the deadline for documents, or "". It adds a warning if the holidays of the deadline's year are
// not known yet, because the date may then be wrong.
func documentDeadlineText(v desk.MeetingEditorView) string {
	if v.DocumentDeadline.IsZero() {
		return ""
	}

	text := i18n.T("desk.due", datefmt.Date(v.DocumentDeadline), v.WorkingDaysFromDeadlineToMeeting)
	if v.DocumentDeadlinePassed {
		text = i18n.T("desk.overdue", datefmt.Date(v.DocumentDeadline), v.WorkingDaysFromDeadlineToMeeting)
	}
	if v.DeadlineUncertain {
		text += ". " + i18n.T("vote.ahead.deadline_lunar")
	}

	return text
}

func publishProblemText(c desk.PublishProblem) string {
	if c.Count > 0 {
		return i18n.N(c.MessageKey, c.Count)
	}
	return i18n.T(c.MessageKey)
}
