//go:build !no_desk

package minutesscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// askForDissenters asks who voted against in a show of hands.
func askForDissenters(env shell.Env, meetingID string, item meeting.ItemID, id meeting.VoteID) {
	s := env.Minutes.State(meetingID)
	vote, _ := s.Contents[item].FindVote(id)
	present := vote.Roll.Present()
	voters := slices.DeleteFunc(s.PeopleByPrecedence(), func(who meeting.PersonID) bool { return !slices.Contains(present, who) })

	var names []string
	for _, who := range voters {
		names = append(names, i18n.JoinWithDots(s.People[who].Name, s.People[who].FullPosition()))
	}

	boxes := form.NewOptionGroup(true, names)
	rows := widget.Column(theme.Gap)
	for i, who := range voters {
		boxes.Set(i, slices.Contains(vote.NamedDissenters(), who))
		rows.Add(widget.NewWrappingRow(0, boxes.Buttons[i]))
	}

	help := widget.NewText(i18n.T("dissenters.help", vote.Result.Against), widget.StyleSecondary)
	env.Shell.ShowForm(shell.FormDialog{
		Title:       i18n.T("dissenters.title"),
		SubmitLabel: i18n.T("common.save"),
		Objects:     []fyne.CanvasObject{widget.NewText(vote.Plan.Question, widget.StyleBody), help, rows},
		Submit: func() bool {
			c := meeting.NameDissenters{Item: item, Vote: id}
			for i, who := range voters {
				if boxes.Selected[i] {
					c.People = append(c.People, who)
				}
			}

			if n := len(c.People); n > 0 && n != vote.Result.Against {
				help.SetText(i18n.T("dissenters.other_count", n, vote.Result.Against))
				help.SetStyle(widget.Style{Color: theme.NegativeColor})
				return false
			}

			env.Shell.ShowErrorToast(env.Device.Submit(meetingID, c))
			return true
		},
	})
}
