package editor

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/deskscreen/deskui"
	"phonghop/client/internal/ui/deskscreen/meetingedit"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// openPageToFixPublishProblem opens the page on which the user can fix a problem found by the checks before
// publishing. It always makes a visible change, so that the user sees a response to the tap.
func (ed *Editor) openPageToFixPublishProblem(c admin.PublishProblem) {
	switch {
	case c.MessageKey == "desk.lacking_audience" && len(c.Items) > 0:
		ed.chooseAudience(c.Items[0])
	case c.MessageKey == "desk.lacking_reporter" && len(c.Items) > 0:
		ed.choosePresenter(c.Items[0])
	case c.MessageKey == "desk.lacking_invitation":
		ed.openGuestInvitations()
	case len(c.Items) > 0:
		ed.selectItemAndFocusAddFiles(ed.nextItemAfterSelection(c.Items))
	case c.MessageKey == "desk.lacking_items":
		ed.openNewItem()
	case c.MessageKey == "desk.lacking_rules":
		ed.options.OnOpenRules()
	case c.MessageKey == "desk.lacking_issuing":
		ed.options.OnOpenIssuing(ed.Meeting.View.Form.Body)
	case c.MessageKey == "desk.lacking_time":
		ed.detailsForms.Open()
	default:
		ed.participantPages.OpenParticipantList()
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

// selectItemAndFocusAddFiles closes the pages that cover the editor, selects an agenda item and focuses the item's
// add-files button. On a wide screen the item may already be visible, and the moved focus is then the only visible
// response.
func (ed *Editor) selectItemAndFocusAddFiles(id meeting.ItemID) {
	h := ed.host
	for ed.isCoveredByPage() && h.Stack.Back() {
		continue
	}
	ed.selectItem(id)
	if ed.isWide() && ed.documentsSection.AddFilesButton != nil {
		pane.Focus(ed.documentsSection.AddFilesButton, ed.documentsSection.AddFilesButton)
	}
}

// choosePresenter lets the user pick the presenter of an item, saves the choice and returns to the previous page.
func (ed *Editor) choosePresenter(id meeting.ItemID) {
	i, ok := ed.Meeting.FindItem(id)
	if !ok || !i.CanReadDocuments {
		return
	}
	h := ed.host
	if ed.isAtLeast(minWidthForTable) && !ed.isCoveredByPage() {
		ed.agendaTable.Edit(string(id), presenterColumn)
		return
	}
	p := deskui.NewPersonPicker(ed.Meeting.PresenterOrAudienceCandidates(false), nil)
	p.OnPick = func(who meeting.PersonID) {
		h.Back()
		ed.setPresenter([]string{string(id)}, who)
	}
	p.Header = widget.NewText(i18n.JoinWithDots(i18n.T("agenda.item", i.Number), meetingedit.ItemTitle(i)), widget.StyleHeading)
	cancel := widget.NewButton(i18n.T("common.cancel"), widget.ButtonTinted, h.Back)
	h.Stack.Push(p.Page(i18n.T("desk.item_presenter"), h.Back, cancel, i18n.T("desk.nobody_yet")))
}

// buildPublishProblemCards returns one card for each problem found by the checks before publishing. Not every problem
// blocks publishing. Tapping a card opens the page where the user can fix that problem.
func (ed *Editor) buildPublishProblemCards(list []admin.PublishProblem) []fyne.CanvasObject {
	if len(list) == 0 {
		return []fyne.CanvasObject{widget.NewCard(widget.CardData{Badge: widget.Badge{ShowsCheckMark: true}, Title: i18n.T("desk.complete"), Compact: true}, nil)}
	}
	objects := []fyne.CanvasObject{form.NewControlLabel(i18n.T("desk.checks"))}
	for _, c := range list {
		sub := ""
		if c.BlocksPublishing {
			sub = i18n.T("desk.check_blocks")
		}
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.TriangleAlert}, Title: publishProblemText(c), Subtitle: sub, ShowChevron: true, Compact: true}, func() { ed.openPageToFixPublishProblem(c) }))
	}
	return objects
}

func publishProblemText(c admin.PublishProblem) string {
	if c.Count > 0 {
		return i18n.N(c.MessageKey, c.Count)
	}
	return i18n.T(c.MessageKey)
}
