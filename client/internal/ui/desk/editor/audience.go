package editor

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// audienceText describes who receives an agenda item. The text "Members" means all participants except guests. A guest
// receives the items to which the guest is invited; a guest of the whole meeting receives all that are not restricted.
func (ed *Editor) audienceText(i agenda.ItemRow) string {
	guests := len(i.Audience)
	for _, p := range ed.Meeting.View.People {
		if p.WholeMeetingGuest && !slices.Contains(i.Audience, p.Person) {
			guests++
		}
	}

	switch {
	case i.Restricted:
		return i18n.T("desk.only_for", len(i.Audience))
	case guests > 0:
		return i18n.T("desk.for_all_and_guests", i18n.N("desk.invited_count", guests))
	}

	return i18n.T("desk.for_all")
}

// chooseAudience lets the user select an item's audience: the invited guests or, for a restricted item, everyone who
// may see it.
func (ed *Editor) chooseAudience(id meeting.ItemID) {
	i, ok := ed.Meeting.FindItem(id)
	if !ok || !i.CanReadDocuments {
		return
	}

	h := ed.host
	p := deskui.NewPersonPicker(ed.Meeting.PresenterOrAudienceCandidates(!i.Restricted), i.Audience)

	title := i18n.T("desk.invited")
	if i.Restricted {
		title = i18n.T("desk.audience")
	}

	failure := pane.NewComponent()
	var page *pane.Page
	done := widget.NewButton(i18n.T("common.done"), widget.ButtonFilled, func() {
		set := func(who []meeting.PersonID) func() error {
			return func() error {
				// The list means guests for an open item, and all readers for a restricted one.
				ed.Meeting.Reload()
				now, _ := ed.Meeting.FindItem(id)
				if now.Restricted != i.Restricted {
					return device.NewError(meeting.ChangedSinceRead)
				}

				return ed.Meeting.Submit(meeting.SetAudience{
					ID:         id,
					Restricted: now.Restricted,
					Audience:   who,
					Wider:      now.AudienceWiderThanParent,
				})
			}
		}

		err := set(p.SelectedIDs())()
		if err == nil {
			ed.Meeting.RecordUndoStep(meetingedit.UndoStep{
				Description: i18n.T("desk.did_audience", i.Number),
				Undo:        set(i.Audience),
				Redo:        set(p.SelectedIDs()),
			})
			h.Back()
			ed.Meeting.ShowCommandResult(nil)
			return
		}

		failure.RebuildIfChanged(device.ErrorCode(err), func() fyne.CanvasObject {
			return widget.NewBanner(widget.BannerError, i18n.ErrorMessage(err), "", nil)
		})
		page.Object.Refresh()
	})

	p.Header = widget.NewText(i18n.JoinWithDots(i18n.T("agenda.item", i.Number), display.ItemTitle(i)), widget.StyleHeading)
	page = p.Page(title, h.Back, widget.Column(8, failure.Object(), done), i18n.T("desk.nobody_yet"))
	h.Stack.Push(page)
}
