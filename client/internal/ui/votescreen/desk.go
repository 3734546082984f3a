package votescreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/preparing"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/client/internal/voting"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
	"phonghop/shared/roster"
)

// DeskActions is the part of the controller that Desk uses.
type DeskActions interface {
	ChairActions
	PrepareVote(meeting string, item meeting.ItemID, vote meeting.VoteID, f voting.VoteForm) string
	VoteForm(at agenda.VoteRef) (voting.VoteForm, bool)
	RemoveVote(at agenda.VoteRef) string
	// Rules returns the committee's voting rules.
	Rules() preparing.RulesView
	// EligibleVoters lists the people who can be given a vote on an item.
	EligibleVoters(meeting string, item meeting.ItemID) voting.EligibleVoters
}

// Desk is the panel with an item's votes on the secretary's desk. All methods must be called on the main goroutine.
type Desk struct {
	actions     DeskActions
	chair       *Chair // provides the vote pages
	part        *pane.Component
	stack       *pane.Stack
	meetingID   string
	item        agenda.ItemRow
	view        voting.VotesView
	refusalCode string
}

// NewDesk creates the panel. save may be nil.
func NewDesk(actions DeskActions, save Saver) *Desk {
	return &Desk{actions: actions, chair: NewChair(actions, "", save), part: pane.NewComponent()}
}

// Attach sets the stack on which the panel opens its pages.
func (d *Desk) Attach(stack *pane.Stack) {
	d.stack = stack
	d.chair.Attach(stack)
}

// Object returns the panel, for display below the item.
func (d *Desk) Object() fyne.CanvasObject { return d.part.Object() }

// Close releases the panel. Later responses are discarded.
func (d *Desk) Close() { d.chair.Close() }

// Refresh shows the votes of an item and reports whether anything was rebuilt.
func (d *Desk) Refresh(id string, item agenda.ItemRow) bool {
	d.meetingID, d.item = id, item
	d.chair.meetingID = id
	d.view = d.actions.Votes(id)
	d.chair.view = d.view
	rows := slices.DeleteFunc(slices.Clone(d.view.Votes), func(r voting.VoteRow) bool { return r.Item != item.ID })
	model := make([]any, 0, 5*len(rows)+5)
	for _, r := range rows {
		model = append(model, voteSummary(r), r.Question, r.State, r.CanEdit, r.CanRemove)
	}
	return d.part.Show(append(model, len(d.view.Votes), item.ID, item.Readable, d.view.CanPrepare, d.refusalCode), func() fyne.CanvasObject { return d.build(rows) })
}

func (d *Desk) showResult(code string) {
	d.refusalCode = code
	d.Refresh(d.meetingID, d.item)
}

func (d *Desk) build(rows []voting.VoteRow) fyne.CanvasObject {
	if d.item.ID == "" || !d.item.Readable || !d.view.CanPrepare && len(rows) == 0 {
		return nil
	}
	objects := []fyne.CanvasObject{widget.Divider(), widget.NewText(words.T("vote.chair.votes"), widget.StyleLead)}
	if len(rows) == 0 {
		objects = append(objects, widget.NewText(words.T("vote.desk.none"), widget.StyleSecondary))
	}
	for _, r := range rows {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Vote}, Title: r.Question, Subtitle: voteSummary(r), Chips: rowChips(r), Chevron: true},
			func() { d.open(r) }))
		var buttons []fyne.CanvasObject
		if r.CanEdit {
			buttons = append(buttons, widget.NewIconButton(icons.Pencil, words.T("common.edit"), func() { d.edit(r.VoteRef) }).WithLabelBeside())
		}
		if r.CanRemove {
			buttons = append(buttons, widget.NewIconButton(icons.Trash2, words.T("common.delete"), func() { d.confirmRemove(r) }).WithLabelBeside())
		}
		if len(buttons) > 0 {
			objects = append(objects, widget.Flow(8, buttons...))
		}
	}
	if len(rows) < len(d.view.Votes) {
		objects = append(objects, d.chair.allVotesButton())
	}
	if d.view.CanPrepare {
		objects = append(objects, widget.NewButton(words.T("vote.desk.add"), widget.Outlined, func() {
			d.openForm("", voting.VoteForm{Template: meeting.TemplateResolution, Mode: poll.NamedLive, Rule: d.defaultRule()})
		}).WithIcon(icons.Plus))
	}
	if d.refusalCode != "" {
		objects = append(objects, widget.NewBanner(widget.BannerError, words.Refusal(d.refusalCode), words.T("common.close"), func() { d.showResult("") }))
	}
	return widget.Column(10, objects...)
}

func (d *Desk) open(r voting.VoteRow) { d.chair.openVotePage(r.VoteRef) }

func (d *Desk) confirmRemove(r voting.VoteRow) {
	d.chair.confirm(widget.Confirmation{Title: words.T("vote.desk.remove_ask"), Help: r.Question, Yes: words.T("common.delete"), No: words.T("common.cancel"), Destructive: true},
		func() { d.showResult(d.actions.RemoveVote(r.VoteRef)) })
}

func (d *Desk) edit(at agenda.VoteRef) {
	if f, ok := d.actions.VoteForm(at); ok {
		d.openForm(at.Vote, f)
	}
}

// defaultRule returns the rule for new votes: the committee's own if it has exactly one, and "" otherwise.
func (d *Desk) defaultRule() roster.RuleID {
	if own := d.actions.Rules().Custom; len(own) == 1 {
		return own[0].Rule.ID
	}
	return ""
}
