package votescreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/client/internal/voting"
	"phonghop/shared/poll"
)

// openVoteOnBehalf enters a vote given orally or on paper. It asks for confirmation, because nobody else can check the
// entry.
func (c *Chair) openVoteOnBehalf(r voting.VoteRow, e voting.VoterRow) {
	leave := func() { c.stack.Back() }
	objects := []fyne.CanvasObject{widget.NewText(e.Name, widget.StyleHeading), widget.NewText(r.Question, widget.StyleBody)}
	remark := widget.NewTextArea(words.T("vote.for.remark"), "", 3)
	typed := pane.NewDraft(c.actions, "remark/"+draftKey(r.VoteRef)+"/"+string(e.ID), remark)
	remarks := false
	for i, choice := range r.Choices {
		tone := toneOf(choice.Side)
		remarks = remarks || choice.Remark
		send := func() {
			b := poll.Ballot{Marks: []int{i}}
			if choice.Remark {
				b.Remark = remark.Text()
			}
			code := c.actions.CastBallotFor(r.VoteRef, e.ID, b)
			if code == "" {
				typed.Discard()
				leave()
			}
			c.showResult(code)
		}
		objects = append(objects, widget.NewButton(phraseText(choice.Label), widget.Outlined, func() {
			c.confirm(widget.Confirmation{Title: words.T("vote.for.ask", e.Name, phraseText(choice.Label)), Help: words.T("vote.for.help"),
				Yes: words.T("vote.for.yes"), No: words.T("common.cancel")}, send)
		}).WithHeight(widget.HeightLarge).WithIcon(tone.Icon()))
	}
	if remarks {
		objects = append(objects[:2:2], append([]fyne.CanvasObject{remark}, objects[2:]...)...)
	}
	footer := widget.Flow(theme.Gap, widget.NewButton(words.T("common.cancel"), widget.Outlined, func() { typed.Discard(); leave() }))
	c.stack.Push(pane.Page{Object: pane.FormLayout(words.T("vote.for.title"), leave, footer, objects...)})
}
