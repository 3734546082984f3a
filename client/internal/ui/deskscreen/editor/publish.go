package editor

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/deskscreen/deskui"
	"phonghop/client/internal/ui/deskscreen/meetingedit"
	"phonghop/client/internal/ui/deskscreen/meetingform"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// openPublishPage opens a page that shows which participants will receive which agenda items, with a button to publish
// the meeting.
func (ed *Editor) openPublishPage() {
	h := ed.host
	h.Push(func() (any, bool) {
		v := ed.Meeting.View
		return []any{agendaRows(v), audiencesOfItems(v), v.People, v.PublishProblems, v.Conflicts, v.CanPublish, v.DocumentCount}, v.Phase == meeting.Draft && v.CanEdit
	}, func() fyne.CanvasObject {
		v := ed.Meeting.View
		send := widget.NewButton("", widget.ButtonFilled, func() {
			err := ed.Meeting.Submit(meeting.Publish{})
			if err == nil {
				ed.Meeting.RecordUndoStep(meetingedit.UndoStep{Description: i18n.T(ed.Meeting.View.Status.ConfirmationMessageKey("desk.did_publish"))})
			}
			h.Back()
			ed.Meeting.ShowCommandResult(err)
		}).WithHeight(widget.ButtonHeightLarge).WithDoubleTapGuard()
		send.SetLabel(i18n.T("desk.publish"))
		send.SetEnabled(v.CanPublish)
		objects := []fyne.CanvasObject{widget.NewText(i18n.T("desk.publish_ask"), widget.StyleHeading),
			widget.NewText(i18n.T("desk.publish_to", ed.Meeting.ParticipantSummary()), widget.StyleBody)}
		objects = append(objects, meetingform.ConflictBanners(v.Conflicts)...)
		objects = append(objects, ed.buildPublishProblemCards(v.PublishProblems)...)
		objects = append(objects, form.NewControlLabel(i18n.T("desk.who_gets")))
		for _, i := range v.Items {
			objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Text: i.Number}, Title: meetingedit.ItemTitle(i),
				Subtitle: i18n.JoinWithDots(i18n.N("agenda.documents", len(i.Documents)), ed.audienceText(i)), Compact: true}, nil))
		}
		objects = append(objects, ed.guestAccessCards()...)
		return pane.WideLayout(i18n.T("desk.publish"), h.Back, widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("common.cancel"), widget.ButtonTinted, h.Back).WithHeight(widget.ButtonHeightLarge), send), ed.arrangeCards(objects...))
	})
}

// audiencesOfItems returns, for each agenda item, the people who are explicitly given access to it.
func audiencesOfItems(v admin.MeetingEditorView) [][]meeting.PersonID {
	out := make([][]meeting.PersonID, len(v.Items))
	for n, i := range v.Items {
		out[n] = i.Audience
	}
	return out
}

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

// guestAccessCards lists every guest with the items they are invited to.
func (ed *Editor) guestAccessCards() []fyne.CanvasObject {
	var cards []fyne.CanvasObject
	for _, p := range ed.Meeting.View.People {
		if !p.IsGuest() {
			continue
		}
		data := widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: p.Name, Subtitle: i18n.T("desk.guest_sees_none"), Compact: true}
		if p.WholeMeetingGuest {
			data.Subtitle = i18n.T("role.whole_meeting_guest")
		} else if numbers := ed.invitedItemNumbers(p.Person); len(numbers) > 0 {
			data.Subtitle = i18n.T("desk.guest_sees", strings.Join(numbers, ", "))
		} else {
			data.Badge.Icon = icons.TriangleAlert
		}
		cards = append(cards, widget.NewCard(data, nil))
	}
	if len(cards) == 0 {
		return nil
	}
	return append([]fyne.CanvasObject{form.NewControlLabel(i18n.T("desk.guests_get")), widget.NewText(i18n.T("desk.guests_help"), widget.StyleSecondary)}, cards...)
}

// invitedItemNumbers returns the numbers of the items that a guest is invited to.
func (ed *Editor) invitedItemNumbers(person meeting.PersonID) []string {
	var out []string
	for _, i := range ed.Meeting.View.Items {
		if slices.Contains(i.Audience, person) {
			out = append(out, i.Number)
		}
	}
	return out
}

// openGuestInvitations lists the agenda items. The user picks an item and then invites guests to it.
func (ed *Editor) openGuestInvitations() {
	if len(ed.Meeting.View.Items) == 1 {
		ed.chooseAudience(ed.Meeting.View.Items[0].ID)
		return
	}
	h := ed.host
	h.Push(func() (any, bool) {
		return []any{agendaRows(ed.Meeting.View), audiencesOfItems(ed.Meeting.View)}, ed.Meeting.View.CanEdit && len(ed.Meeting.View.Items) > 0
	}, func() fyne.CanvasObject {
		var objects []fyne.CanvasObject
		for _, i := range ed.Meeting.View.Items {
			if i.CanReadDocuments {
				objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Text: i.Number}, Title: meetingedit.ItemTitle(i), Subtitle: ed.audienceText(i), ShowChevron: true},
					func() { ed.chooseAudience(i.ID) }))
			}
		}
		return pane.WideLayout(i18n.T("desk.choose_invited"), h.Back, nil, objects...)
	})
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
	p.MultiSelect = true
	title := i18n.T("desk.invited")
	if i.Restricted {
		title = i18n.T("desk.audience")
	}
	failure := pane.NewComponent()
	var page pane.Page
	done := widget.NewButton(i18n.T("common.done"), widget.ButtonFilled, func() {
		set := func(who []meeting.PersonID) func() error {
			return func() error {
				return ed.Meeting.Submit(meeting.SetAudience{ID: id, Restricted: i.Restricted, Audience: who, Wider: i.AudienceWiderThanParent})
			}
		}
		err := set(p.SelectedIDs())()
		if err == nil {
			ed.Meeting.RecordUndoStep(meetingedit.UndoStep{Description: i18n.T("desk.did_audience", i.Number), Undo: set(i.Audience), Redo: set(p.SelectedIDs())})
			h.Back()
			ed.Meeting.ShowCommandResult(nil)
			return
		}
		failure.RebuildIfChanged(device.ErrorCode(err), func() fyne.CanvasObject { return widget.NewBanner(widget.BannerError, i18n.ErrorMessage(err), "", nil) })
		page.Object.Refresh()
	})
	p.Header = widget.NewText(i18n.JoinWithDots(i18n.T("agenda.item", i.Number), meetingedit.ItemTitle(i)), widget.StyleHeading)
	page = p.Page(title, h.Back, widget.Column(8, failure.Object(), done), i18n.T("desk.nobody_yet"))
	h.Stack.Push(page)
}
