package voteview

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/poll"
)

var (
	longQuestion = strings.TrimSpace(strings.Repeat("Thông qua Nghị quyết quy định mức chi hỗ trợ ", 11))
	longWord     = strings.Repeat("ượng", 125)
	longName     = strings.TrimSpace(strings.Repeat("Công Tằng Tôn Nữ ", 7))
)

// Questions and options of extreme size stay readable and tappable on every device, on both the delegate's screen and
// the chair's screen.
func TestExtremeContentIsNotClipped(t *testing.T) {
	uitest.RequireScreenshots(t)
	many := func() (out []poll.Option) {
		for range 40 {
			out = append(out, poll.Option{Label: longName}, poll.Option{Label: longWord})
		}
		return out
	}

	elect := modifiedCopy(electionBallot(), func(v *votes.BallotView) {
		v.Question = longWord
		v.Choices = choicesOf(many())
	})
	grade := modifiedCopy(confidenceBallot(), func(v *votes.BallotView) {
		v.Question = longQuestion
		v.Choices = choicesOf(many())
	})
	asked := modifiedCopy(newlyOpenedBallot(), func(v *votes.BallotView) {
		v.Question = longQuestion
		v.Mode = poll.Secret
		v.AllowsRemarks = true
	})

	over := voteRow(func(r *votes.VoteRow) {
		*r = announcedVoteRow()
		r.Question = longWord
	})
	for i := range over.Result.NamedBallots {
		over.Result.NamedBallots[i].Name = longName
		over.Result.NamedBallots[i].Remark = longWord
	}

	ballot := func(v votes.BallotView, then func(*Ballot)) func(*testing.T, theme.Options, fyne.Size) fyne.Canvas {
		return func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
			b, c := showBallot(t, &fakeBallotActions{views: []votes.BallotView{v}}, o, size)
			then(b)
			return c
		}
	}

	for name, show := range map[string]func(*testing.T, theme.Options, fyne.Size) fyne.Canvas{
		"asked":     ballot(asked, func(*Ballot) {}),
		"confirmed": ballot(asked, func(b *Ballot) { b.selectAndAskToConfirm([]int{1}) }),
		"line":      ballot(asked, (*Ballot).minimize),
		"election":  ballot(elect, func(b *Ballot) { b.toggleChoice(1) }),
		"grades":    ballot(grade, func(*Ballot) {}),
		"result": ballot(newlyOpenedBallot(), switchToView(modifiedCopy(
			announcedBallot(approvalResult(12, 3, 2), votes.BallotMissingFromList),
			func(v *votes.BallotView) { v.Question = longWord },
		))),
		"of the chair": func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
			c, canvas := showChairPanel(t, &fakeVotePanelActions{view: votesView(over)}, o, size, nil)
			c.OpenVotePage(over.VoteRef)
			return canvas
		},
		"list of the chair": func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
			_, canvas := showChairPanel(t, &fakeVotePanelActions{view: votesView(over, talliedVoteRow(), openVoteRow())}, o, size, nil)
			return canvas
		},
	} {
		t.Run(name+" screen reader", func(t *testing.T) { uitest.AssertAccessible(t, show(t, lightTheme, tabletSize)) })
		for _, d := range uitest.Devices {
			t.Run(name+" "+d.String(), func(t *testing.T) {
				i18n.SetLanguage(d.Language)
				defer i18n.SetLanguage(i18n.Vietnamese)
				d.CheckLayout(t, show(t, theme.Options{Mode: theme.Light, Scale: d.Scale}, d.Sizes[0]), nil)
			})
		}
	}
}
