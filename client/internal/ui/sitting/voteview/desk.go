package voteview

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

// SecretaryPanel is the panel in which the secretary prepares the votes of an agenda item. All methods must be called
// on the main goroutine.
type SecretaryPanel struct {
	actions        *votes.Service
	committeeRules func() admin.RulesView
	chairPanel     *ChairPanel // provides the vote pages
	component      *pane.Component
	stack          *pane.Stack
	meetingID      string
	item           agenda.ItemRow
	view           votes.VoteListView
	lastErr        error
	timeLeftChip   *widget.Chip
	lastForm       *voteForm // the form that was opened last, or nil
}

// NewSecretaryPanel creates the panel. The caller must call Close.
func NewSecretaryPanel(env shell.Env) *SecretaryPanel {
	d := &SecretaryPanel{
		actions:      env.Votes,
		chairPanel:   NewChairPanel(env, ""),
		stack:        env.Shell.Host.Stack,
		component:    pane.NewComponent(),
		timeLeftChip: newTimeLeftChip(),
	}

	d.chairPanel.isAtDesk = true
	d.committeeRules = func() admin.RulesView { return env.RoomAdmin.MeetingRules(d.meetingID) }
	return d
}

// Object returns the panel, for display below the item.
func (d *SecretaryPanel) Object() fyne.CanvasObject { return d.component.Object() }

// Close releases the panel and ignores later server replies.
func (d *SecretaryPanel) Close() { d.chairPanel.Close() }

type secretaryModel struct {
	item                    meeting.ItemID
	canReadItem, canPrepare bool
	cards                   []voteCardModel
	total                   int // votes of all items
	errorCode               string
}

// voteCardModel is what the panel shows of a vote. The votes.VoteRow itself changes with every voter's connection.
type voteCardModel struct {
	question, summary              string
	state                          meeting.VoteState
	closesAt                       time.Time
	canEdit, canRemove, lacksDraft bool
}

// Refresh shows the votes of an item and reports whether anything was rebuilt.
func (d *SecretaryPanel) Refresh(meetingID string, item agenda.ItemRow) bool {
	before := d.item.Documents
	d.meetingID = meetingID
	d.item = item

	if f := d.lastForm; f != nil && d.stack.Top() == f.stackPage {
		f.followDocuments(before)
	}

	d.chairPanel.meetingID = meetingID
	d.view = d.chairPanel.actions.ItemVotes(meetingID, item.ID)
	d.chairPanel.view = d.view

	rows := slices.DeleteFunc(slices.Clone(d.view.Votes), func(r votes.VoteRow) bool { return r.Item != item.ID })
	m := secretaryModel{
		item:        item.ID,
		canReadItem: item.CanReadDocuments,
		canPrepare:  d.view.CanPrepareVote,
		total:       d.view.Total,
		errorCode:   device.ErrorCode(d.lastErr),
	}
	for _, r := range rows {
		m.cards = append(m.cards, voteCardModel{
			question:   r.Question,
			summary:    voteSummary(r),
			state:      r.State,
			closesAt:   r.ClosesAt,
			canEdit:    r.CanEdit,
			canRemove:  r.CanRemove,
			lacksDraft: d.lacksDraft(r),
		})
		followTimeLeft(d.timeLeftChip, r.ClosesAt)
	}

	return d.component.RebuildIfChanged(m, func() fyne.CanvasObject { return d.build(m, rows) })
}

// NextStep leads to the vote that is being taken on the running item, or is zero if there is none.
func (d *SecretaryPanel) NextStep(meetingID string) pane.Step {
	for _, r := range d.chairPanel.actions.ItemVotes(meetingID, "").Votes {
		if r.State != meeting.Prepared && r.State != meeting.Announced && !r.State.IsVoid() {
			return pane.Step{Label: i18n.T("vote.desk.follow"), Run: func() {
				d.chairPanel.meetingID = meetingID
				d.openVotePage(r)
			}}
		}
	}

	return pane.Step{}
}

func (d *SecretaryPanel) showCommandResult(err error) {
	d.lastErr = err
	d.Refresh(d.meetingID, d.item)
}

func (d *SecretaryPanel) build(m secretaryModel, rows []votes.VoteRow) fyne.CanvasObject {
	hasContent := m.canPrepare || len(rows) > 0
	if m.item == "" || !m.canReadItem || !hasContent {
		return nil
	}

	objects := []fyne.CanvasObject{widget.Divider(), widget.NewText(i18n.T("vote.chair.votes"), widget.StyleCardTitle)}
	for i, r := range rows {
		shown := m.cards[i]
		card := widget.CardData{
			Title:      shown.question,
			Subtitle:   shown.summary,
			Chips:      cardChips(r, d.timeLeftChip),
			ChipsBelow: true,
		}
		if shown.state == meeting.Prepared { // the usual state here
			card.Chips = card.Chips[1:]
		}

		objects = append(objects, widget.NewCard(card, func() { d.openVotePage(r) }))
		if shown.lacksDraft {
			objects = append(objects, widget.NewText(i18n.T("vote.desk.no_draft"), widget.StyleSecondary.Colored(theme.NoticeColor)))
		}

		var buttons []fyne.CanvasObject
		if shown.canEdit {
			buttons = append(buttons,
				widget.NewButton(i18n.T("common.edit"), widget.ButtonPlain, func() { d.editVote(r.VoteRef) }).WithIcon(icons.Pencil),
			)
		}

		if shown.canRemove {
			buttons = append(buttons,
				widget.NewButton(i18n.T("common.delete"), widget.ButtonPlain, func() { d.confirmRemove(r) }).WithIcon(icons.Trash2),
			)
		}

		if len(buttons) > 0 {
			objects = append(objects, widget.NewWrappingRow(8, buttons...))
		}
	}

	links := widget.NewWrappingRow(4)
	if m.canPrepare {
		links.Add(widget.NewButton(i18n.T("vote.desk.add"), widget.ButtonPlain, func() {
			const template = meeting.TemplateResolution
			d.openForm("", votes.VoteForm{Template: template, Mode: poll.NamesShownLive, Rule: d.defaultRule(template)})
		}).WithIcon(icons.Plus))
	}

	if len(rows) < m.total {
		links.Add(
			widget.NewButton(i18n.T("vote.chair.all", m.total), widget.ButtonPlain, d.chairPanel.OpenAllVotes).WithIcon(icons.List),
		)
	}

	objects = append(objects, links)
	if d.lastErr != nil {
		objects = append(objects, widget.NewBanner(
			widget.BannerError,
			i18n.ErrorMessage(d.lastErr),
			i18n.T("common.close"),
			func() { d.showCommandResult(nil) },
		))
	}

	return widget.Column(4, objects...)
}

// lacksDraft reports whether an adoption names no draft although one can be chosen, for example after a later upload.
func (d *SecretaryPanel) lacksDraft(r votes.VoteRow) bool {
	return r.CanEdit && r.AdoptsWithoutDraft && len(d.item.Documents) > 0
}

func (d *SecretaryPanel) openVotePage(vote votes.VoteRow) { d.chairPanel.OpenVotePage(vote.VoteRef) }

func (d *SecretaryPanel) confirmRemove(vote votes.VoteRow) {
	d.chairPanel.confirm(widget.Confirmation{
		Title:       i18n.T("vote.desk.remove_ask"),
		HelpText:    vote.Question,
		YesLabel:    i18n.T("common.delete"),
		Destructive: true,
	},
		func() {
			d.showCommandResult(d.chairPanel.commands.Submit(vote.Meeting, meeting.RemoveVote{Item: vote.Item, Vote: vote.Vote}))
		})
}

func (d *SecretaryPanel) editVote(vote agenda.VoteRef) {
	if f, ok := d.actions.VoteForm(vote); ok {
		d.openForm(vote.Vote, f)
	}
}

// rulesFor lists the committee's voting rules that fit a template.
func (d *SecretaryPanel) rulesFor(t votes.Template) (ids []roster.RuleID) {
	for _, r := range d.committeeRules().CustomRules {
		if t.FitsRule(r.Rule) {
			ids = append(ids, r.Rule.ID)
		}
	}
	return ids
}

// defaultRule returns the body's usual voting rule among those that fit the template, or "" for the template's own.
func (d *SecretaryPanel) defaultRule(t votes.Template) roster.RuleID {
	fitting := map[roster.RuleID]roster.Rule{}
	for _, r := range d.committeeRules().CustomRules {
		if t.FitsRule(r.Rule) {
			fitting[r.Rule.ID] = r.Rule
		}
	}
	return meeting.UsualRule(fitting).ID
}
