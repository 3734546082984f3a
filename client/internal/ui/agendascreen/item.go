package agendascreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
)

// itemPage shows one agenda item with its documents.
type itemPage struct {
	shell.BaseView
	*Area
	meetingID  string
	itemID     meeting.ItemID
	view       agenda.MeetingView
	row        agenda.ItemRow
	itemExists bool
	scroll     *widget.Scroll
}

type itemModel struct {
	Status     agenda.Status
	Row        agenda.ItemRow
	ItemExists bool
}

func (v *itemPage) Model() any {
	v.view = v.Agenda.Meeting(v.meetingID)
	v.row, v.itemExists = agenda.ItemRow{}, false
	for _, i := range v.view.Items {
		if i.ID == v.itemID {
			v.row, v.itemExists = i, true
		}
	}
	row := v.row
	row.UsedTime, row.Documents = 0, display.RoundDownloadProgress(row.Documents)
	return itemModel{v.view.Status, row, v.itemExists}
}

func (v *itemPage) Title() string { return i18n.T("agenda.item", v.row.Number) }

func (v *itemPage) Draw() fyne.CanvasObject {
	var trailing []fyne.CanvasObject
	if chip := display.ConnectionChip(v.view.Status); chip != nil {
		trailing = append(trailing, chip)
	}
	top := widget.NewTopBar(i18n.T("agenda.title"), v.Shell.Pop, i18n.T("agenda.item", v.row.Number), trailing...)
	var objects []fyne.CanvasObject
	foot := pane.BannerStack(v.Shell.StatusBanners(v.view.Status))
	if !v.itemExists || !v.row.CanReadDocuments {
		objects = append(objects, widget.EmptyState(icons.Lock, i18n.T("agenda.gone"), i18n.Refusal("not_found"), nil))
		return widget.NewTopMiddleBottomLayout(top, widget.WithNotices(pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...), foot), nil)
	}
	objects = append(objects, widget.NewText(display.ItemTitle(v.row), widget.StyleTitle))
	if facts := display.JoinWithDots(v.row.Unit, v.row.ReporterName, v.row.ReasonPostponedOrWithdrawn); facts != "" {
		objects = append(objects, widget.NewText(facts, widget.StyleSecondary.Colored(theme.SecondaryTextColor)))
	}
	for _, vote := range v.row.Votes {
		objects = append(objects, voteCard(vote, func() { v.Shell.OpenVote(vote.VoteRef) }))
	}
	if line := v.ConclusionCard(v.meetingID, v.row, v.view.Phase == meeting.Closed && v.view.CancellationReason == ""); line != nil {
		objects = append(objects, line)
	}
	if len(v.row.Documents) == 0 {
		objects = append(objects, widget.EmptyState(icons.FileText, i18n.T("agenda.no_documents"), "", nil))
	}
	for _, d := range v.row.Documents {
		objects = append(objects, display.DocumentCard(d, func() { v.OpenDocument(v.meetingID, d) }))
	}
	return widget.NewTopMiddleBottomLayout(top, widget.WithNotices(pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...), foot), nil)
}

// voteCard builds the card of a vote. The card shows the result, or says that the user is asked for a written opinion.
func voteCard(v agenda.ItemVote, onTap func()) fyne.CanvasObject {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Vote, ShowsCheckMark: v.ResultAnnounced && !v.Verdict.IsNotAdopted() || v.UserGaveOpinion}, Title: display.TruncateForPreview(v.Question), Compact: true, ShowChevron: true}
	switch {
	case v.ResultAnnounced:
		data.Subtitle = v.ResultText.Render(i18n.T)
	case v.UserGaveOpinion:
		data.Chips = []*widget.Chip{widget.NewChip(i18n.T("vote.ahead.answered"), widget.ChipPositive).WithIcon(icons.Check)}
	case v.NeedsOpinion:
		data.Chips = []*widget.Chip{widget.NewChip(i18n.T("vote.ahead.waits"), widget.ChipWaiting)}
	}
	if !v.ResultAnnounced && !v.Deadline.IsZero() {
		end := v.Deadline.Local()
		data.Subtitle = i18n.T("vote.ahead.until", datefmt.Time(end)+", "+i18n.FormatDate(end))
	}
	return widget.NewCard(data, onTap)
}
