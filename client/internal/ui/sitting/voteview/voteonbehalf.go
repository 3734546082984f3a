package voteview

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/sitting/ballotsheet"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// openVoteOnBehalf enters a vote given orally or on paper. It asks for confirmation only if the entry could not be checked
// afterwards: it stays hidden, or it is the last one and may close the vote.
func (c *ChairPanel) openVoteOnBehalf(vote votes.VoteRow, voter votes.VoterRow) {
	leave := func() { c.stack.Back() }
	var answers []*widget.BallotButton

	remark := input.NewTextArea(i18n.T("vote.for.remark"), "", 3)
	typed := pane.NewDraft(c.draftStore, "remark/"+voteStorageKey(vote.VoteRef)+"/"+string(voter.ID), remark)
	remarks := false
	for i, choice := range vote.Choices {
		remarks = remarks || choice.RequiresRemark
		send := func() {
			b := poll.Ballot{Marks: []int{i}}
			if choice.RequiresRemark {
				b.Remark = remark.Text()
			}
			err := c.actions.CastBallotFor(vote.VoteRef, voter.ID, b)
			if err == nil {
				typed.Discard()
			}
			leave() // errors are shown on the vote's page
			c.showCommandResult(err)
		}

		answers = append(answers, widget.NewBallotButton(appearanceOf(choice.Side), translatePhrase(choice.Label), "", func() {
			if vote.Mode == poll.NamesShownLive && len(vote.NotYetVoted) > 1 {
				send()
				return
			}
			c.confirm(widget.Confirmation{
				Title:    i18n.T("vote.for.ask", voter.Name, translatePhrase(choice.Label)),
				HelpText: i18n.T("vote.for.help"),
				YesLabel: i18n.T("vote.for.yes"),
			}, send)
		}))
	}

	page := ballotsheet.Page{
		Title:     i18n.T("vote.for.title"),
		LinkLabel: i18n.T("common.cancel"),
		LinkIcon:  icons.X,
		OnLink: func() {
			typed.Discard()
			leave()
		},
		Above:    []fyne.CanvasObject{widget.NewText(voter.Name, widget.StyleHeading)},
		Question: vote.Question,
		Answers:  ballotsheet.OneOf(answers),
	}
	if remarks {
		page.Below = []fyne.CanvasObject{remark}
	}

	sheet := ballotsheet.New()
	sheet.SetPage(page)
	c.stack.Push(&pane.Page{Object: sheet, IsPanel: c.isAtDesk})
}

// enteredBallotRows lists the entered ballots, so that a secretary can check and correct them.
func (c *ChairPanel) enteredBallotRows(vote votes.VoteRow) (rows []nameRow) {
	for _, e := range vote.EnteredBallots {
		text := i18n.Join(": ", i18n.T("vote.for.entered"), translatePhrase(e.Choice))
		correct := func() { c.openVoteOnBehalf(vote, e.VoterRow) }
		rows = append(rows, nameRow{
			ID:      string(e.ID),
			Name:    e.Name,
			Cells:   []table.Cell{{Text: e.Position}, {Text: text}},
			OnPress: correct,
			Objects: func() []fyne.CanvasObject {
				data := widget.CardData{
					Badge:       widget.Badge{ShowsCheckMark: true},
					Title:       e.Name,
					Subtitle:    text,
					Compact:     true,
					ShowChevron: true,
				}
				return []fyne.CanvasObject{widget.NewCard(data, correct)}
			},
		})
	}

	return rows
}

// OpenTallyForm opens the form for a vote's manual count.
func (c *ChairPanel) OpenTallyForm(vote agenda.VoteRef) {
	view, ok := c.actions.ManualTally(vote)
	if !ok {
		c.showCommandResult(device.NewError(meeting.BadState))
		return
	}

	submit := func(tally poll.ManualTally, reason string) error {
		if view.IsCorrection {
			correction := meeting.CorrectManualTally{Item: vote.Item, Vote: vote.Vote, Tally: tally, Reason: reason}
			return c.commands.Submit(vote.Meeting, correction)
		}
		return c.commands.Submit(vote.Meeting, meeting.EnterManualTally{
			Item:       vote.Item,
			Vote:       vote.Vote,
			Tally:      tally,
			PlanDigest: view.PlanDigest,
		})
	}

	OpenTallyForm(TallyHost{
		Stack:    c.stack,
		IsPanel:  c.isAtDesk,
		Submit:   submit,
		Drafts:   c.draftStore,
		DraftKey: "figures/" + voteStorageKey(vote) + view.PlanDigest,
		OnSaved:  func() { c.showCommandResult(nil) },
	}, view)
}

func isTallyNext(vote votes.VoteRow) bool {
	return vote.IsManual && vote.CanEnterTally && vote.State == meeting.QuestionDisplayed
}
