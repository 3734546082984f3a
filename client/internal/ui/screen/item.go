package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// itemPage shows one agenda item with its documents.
type itemPage struct {
	baseView
	shell   *Shell
	meeting string
	id      meeting.ItemID
	data    agenda.MeetingView
	row     agenda.ItemRow
	exists  bool
	scroll  *widget.Scroll
}

func newItemPage(s *Shell, id string, i meeting.ItemID) *itemPage {
	return &itemPage{shell: s, meeting: id, id: i, scroll: newScroll()}
}

type itemModel struct {
	Status agenda.Status
	Row    agenda.ItemRow
	There  bool
}

func (v *itemPage) model() any {
	v.data = v.shell.actions.Meeting(v.meeting)
	v.row, v.exists = agenda.ItemRow{}, false
	for _, i := range v.data.Items {
		if i.ID == v.id {
			v.row, v.exists = i, true
		}
	}
	row := v.row
	row.Used, row.Documents = 0, quantizeProgress(row.Documents)
	return itemModel{v.data.Status, row, v.exists}
}

func (v *itemPage) name() string { return i18n.T("agenda.item", v.row.Number) }

func (v *itemPage) draw() fyne.CanvasObject {
	var trailing []fyne.CanvasObject
	if chip := connectionChip(v.data.Status); chip != nil {
		trailing = append(trailing, chip)
	}
	top := widget.NewTopBar(i18n.T("agenda.title"), v.shell.pop, i18n.T("agenda.item", v.row.Number), trailing...)
	var objects []fyne.CanvasObject
	foot := bannerStack(v.shell.statusBanners(v.data.Status))
	if !v.exists || !v.row.Readable {
		objects = append(objects, widget.EmptyState(icons.Lock, i18n.T("agenda.gone"), i18n.Refusal("not_found"), nil))
		return widget.Frame(top, widget.WithNotices(scrollBody(v.scroll, listWidth, objects...), foot), nil)
	}
	objects = append(objects, widget.NewText(itemTitle(v.row), widget.StyleTitle))
	if facts := joinWithDots(v.row.Unit, v.row.Reporter, v.row.Reason); facts != "" {
		objects = append(objects, widget.NewText(facts, widget.StyleSecondary.Colored(theme.Secondary)))
	}
	for _, vote := range v.row.Votes {
		objects = append(objects, voteCard(vote, func() { v.shell.openVote(vote.VoteRef) }))
	}
	if line := v.shell.conclusionCard(v.meeting, v.row); line != nil {
		objects = append(objects, line)
	}
	if len(v.row.Documents) == 0 {
		objects = append(objects, widget.EmptyState(icons.FileText, i18n.T("agenda.no_documents"), "", nil))
	}
	for _, d := range v.row.Documents {
		objects = append(objects, documentCard(d, func() { v.shell.openDocument(v.meeting, d) }))
	}
	return widget.Frame(top, widget.WithNotices(scrollBody(v.scroll, listWidth, objects...), foot), nil)
}
