package voteview

import (
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/layer"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// FileSaver saves a file where the user chooses. done receives the error, or nil on success. It may not be called if
// the user cancels.
type FileSaver func(name string, data []byte, done func(error))

// saveDownload lets the user save a downloaded file, or shows the error. It is safe to call from any goroutine.
func (c *ChairPanel) saveDownload(file protocol.File, err error) {
	c.lifecycle.RunOnMainThread(func() {
		if err != nil {
			c.showCommandResult(err)
			return
		}

		c.saveFile(file.Name, file.Data, c.lifecycle.MainThreadCallback(func(err error) {
			c.showCommandResult(err)
			if err == nil {
				c.successMessageTranslationKey = "vote.chair.saved"
			}
			c.stack.Refresh()
		}))
	})
}

// addDownloadButtons adds the buttons that download the documents of a result.
func (c *ChairPanel) addDownloadButtons(
	vote votes.VoteRow,
	add func(enabled bool, key string, kind widget.ButtonKind, icon icons.Name, action func()),
) {
	saves := vote.Result != nil
	protocolAs := func(format string) func() {
		return func() {
			c.actions.Download(protocol.GetVoteRecord.At(vote.Args()...).Query("format", format), c.saveDownload)
		}
	}

	opinionsAs := func(format string) func() {
		return func() {
			c.actions.Download(protocol.GetOpinionReport.At(vote.Args()...).Query("format", format), c.saveDownload)
		}
	}

	add(
		saves && vote.IsWrittenOpinion,
		"vote.ahead.summary",
		widget.ButtonTinted,
		icons.Download,
		opinionsAs(protocol.OpinionReportSummary),
	)

	add(
		saves && vote.IsWrittenOpinion && vote.UserManagesVote && len(vote.Result.NamedBallots) > 0,
		"vote.ahead.forms",
		widget.ButtonTinted,
		icons.Download,
		opinionsAs(protocol.OpinionReportForms),
	)

	add(saves && !vote.IsWrittenOpinion, "vote.chair.paper", widget.ButtonTinted, icons.Download, protocolAs("pdf"))
	add(saves && !vote.IsWrittenOpinion, "vote.chair.word", widget.ButtonTinted, icons.Download, protocolAs("docx"))
	add(saves, "vote.chair.table", widget.ButtonTinted, icons.Download, protocolAs("csv"))
}

// buildBallotListByVoter lists the ballots of a non-secret vote by voter name. If downloadForm is not nil, a tap calls
// it to download that person's opinion form.
func buildBallotListByVoter(list *nameList, result votes.VoteResult, downloadForm func(votes.VoterWithChoice)) []fyne.CanvasObject {
	if len(result.NamedBallots) == 0 {
		return nil
	}

	rows := make([]nameRow, len(result.NamedBallots))
	for i, v := range result.NamedBallots {
		rows[i] = nameRow{
			ID:      string(v.ID),
			Name:    v.Name,
			Cells:   []table.Cell{{Text: i18n.Join("\n", choiceText(v), v.Remark)}},
			Objects: func() []fyne.CanvasObject { return buildVoterBallotRow(v, downloadForm) },
		}
		if downloadForm != nil {
			rows[i].OnPress = func() { downloadForm(v) }
		}
	}

	head := []fyne.CanvasObject{
		widget.Divider(),
		widget.NewText(i18n.T("vote.names"), widget.StyleStrong.Colored(theme.SecondaryTextColor)),
	}
	if downloadForm != nil {
		head = append(head, widget.NewText(i18n.T("vote.ahead.tap_form"), widget.StyleSecondary))
	}

	return append(head, list.TableOrList(rows, table.Column{
		Title:   i18n.T("vote.column_choice"),
		Width:   170,
		Stretch: 2,
		Wraps:   true,
	}))
}

func choiceText(v votes.VoterWithChoice) string {
	parts := make([]string, len(v.Choice))
	for i, p := range v.Choice {
		parts[i] = translatePhrase(p)
	}
	return strings.Join(parts, "; ")
}

// buildVoterBallotRow shows one person's ballot, as a line or as a card that downloads their form.
func buildVoterBallotRow(v votes.VoterWithChoice, downloadForm func(votes.VoterWithChoice)) []fyne.CanvasObject {
	choice := choiceText(v)
	if downloadForm != nil {
		below := choice
		if v.Remark != "" {
			below += "\n" + v.Remark
		}
		return []fyne.CanvasObject{widget.NewCard(widget.CardData{
			Badge:    widget.Badge{Icon: icons.Download},
			Title:    v.Name,
			Subtitle: below,
			Compact:  true,
		}, func() { downloadForm(v) })}
	}

	lines := []fyne.CanvasObject{widget.Row(12, 0, widget.NewText(v.Name, widget.StyleBody), widget.NewText(choice, widget.StyleStrong))}
	if v.Remark != "" {
		lines = append(lines, widget.WithPadding(16, 0, widget.NewText(v.Remark, widget.StyleSecondary)))
	}

	return lines
}

// newOpinionFormDownloader returns a function that downloads one person's opinion form, or nil if this user may not do
// that.
func (c *ChairPanel) newOpinionFormDownloader(vote votes.VoteRow) func(votes.VoterWithChoice) {
	if !vote.IsWrittenOpinion || !vote.UserManagesVote {
		return nil
	}
	return func(v votes.VoterWithChoice) {
		c.actions.Download(protocol.GetOpinionForm.At(vote.Args(string(v.ID))...), c.saveDownload)
	}
}

// buildDownloadOwnOpinionButton returns the button that downloads the user's own submitted opinion form.
func (b *Ballot) buildDownloadOwnOpinionButton() []fyne.CanvasObject {
	v := b.view
	if !v.IsWrittenOpinion || v.BallotState != votes.BallotCounted || v.State == meeting.Cancelled {
		return nil
	}

	out := []fyne.CanvasObject{
		widget.NewButton(i18n.T("vote.ahead.form"), widget.ButtonTinted, b.downloadOpinionForm).WithIcon(icons.Download),
	}
	if b.opinionFormSaved {
		out = append(out, widget.NewChip(i18n.T("vote.chair.saved"), widget.ChipPositive).WithIcon(icons.Check))
	}

	return []fyne.CanvasObject{widget.MaxWidth(520, widget.NewWrappingRow(10, out...))}
}

func (b *Ballot) downloadOpinionForm() {
	at := b.view.VoteRef
	onDone := b.lifecycle.MainThreadCallback(func(err error) {
		if b.view.VoteRef == at {
			b.lastErr = err
			b.opinionFormSaved = err == nil
			b.Refresh()
		}
	})

	b.actions.Download(b.actions.OwnOpinionForm(at), func(file protocol.File, err error) {
		if err != nil {
			onDone(err)
			return
		}

		b.lifecycle.RunOnMainThread(func() {
			level := layer.Ballot
			if b.view.VoteRef != at || !b.IsModal() {
				level = layer.Dialog // the file chooser must not cover the next vote
			}
			layer.OpenFrom(level, func() { b.saveFile(file.Name, file.Data, onDone) })
		})
	})
}
