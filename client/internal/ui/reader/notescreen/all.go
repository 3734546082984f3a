package notescreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/library"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// meetingsOpenedAtOnce is how many meetings are opened without a tap. Opening one may download its documents.
const meetingsOpenedAtOnce = 3

// allPage shows the summaries of the shelves and meetings in which the user has notes.
type allPage struct {
	pane.BaseView
	shell.Env
	data     allModel
	pictures *pictureLoader
	opened   map[string]*list // by meeting ID
}

type allModel struct {
	library.NoteList
	IsLoading bool
	ErrorCode string
	Lists     map[string]listModel // of the opened meetings, by ID
}

// OpenAll shows the user's notes in all meetings.
func OpenAll(env shell.Env) {
	v := &allPage{Env: env, pictures: newPictureLoader(pane.NewScroll()), opened: map[string]*list{}}
	env.Shell.Push(v)
	v.loadMore()
	env.Shell.Refresh()
}

func (v *allPage) loadMore() {
	if v.data.IsLoading {
		return
	}

	v.data.IsLoading = true
	v.data.ErrorCode = ""
	v.Library.Notes(v.data.Next, func(next library.NoteList, err error) {
		mainthread.DoAfterTap(func() {
			v.data.IsLoading = false
			v.data.ErrorCode = device.ErrorCode(err)
			if err == nil && slices.Contains(v.Shell.Views(), pane.View(v)) {
				v.add(next)
			}
			v.Shell.Update()
		})
	})
}

func (v *allPage) add(next library.NoteList) {
	v.data.Next = next.Next
	v.data.CachedOnly = next.CachedOnly
	for _, m := range next.Meetings {
		if slices.ContainsFunc(v.data.Meetings, func(o protocol.MeetingNotes) bool { return o.Meeting.ID == m.Meeting.ID }) {
			continue // a new meeting has shifted the batches
		}
		v.data.Meetings = append(v.data.Meetings, m)
		if len(v.opened) < meetingsOpenedAtOnce {
			v.open(m.Meeting.ID)
		}
	}
}

func (v *allPage) open(meetingID string) {
	v.opened[meetingID] = newList(v.Env, meetingID, v.pictures)
	v.Device.OpenMeeting(meetingID)
}

func (v *allPage) Close() {
	for id := range v.opened {
		v.Device.LeaveMeeting(id)
	}
}

func (v *allPage) Model() any {
	v.data.Lists = map[string]listModel{}
	for id, l := range v.opened {
		if v.Shell.NeedsFullRedraw() { // a screen above this one may have left the meeting
			v.Device.OpenMeeting(id)
		}
		v.data.Lists[id] = l.load()
	}
	return v.data
}

func (v *allPage) Title() string { return i18n.T("place.notes") }

func (v *allPage) Draw() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	if v.data.CachedOnly {
		objects = append(objects, widget.NewBanner(widget.BannerOffline, i18n.T("library.notes_cached"), "", nil))
	}

	for _, m := range v.data.Meetings {
		objects = append(objects, v.buildMeeting(m))
	}

	switch {
	case v.data.ErrorCode != "":
		objects = append(objects, widget.NewBanner(widget.BannerError, i18n.Refusal(v.data.ErrorCode), i18n.T("common.retry"), v.loadMore))
	case v.data.IsLoading:
		objects = append(objects, secondary("common.loading"))
	case v.data.Next > 0:
		objects = append(objects, moreButton(v.Env, v.loadMore))
	case len(v.data.Meetings) == 0:
		objects = append(objects, emptyState(nil))
	}

	return v.Shell.ListPage(widget.PageHeader{Title: v.Title()}, agenda.Status{}, v.pictures.scroll, objects...)
}

// buildMeeting returns the summary of an opened meeting, and otherwise a row that opens it.
func (v *allPage) buildMeeting(m protocol.MeetingNotes) fyne.CanvasObject {
	id := m.Meeting.ID
	title := display.JoinWithDots(m.Meeting.Title, datefmt.Date(m.Meeting.Starts.Local()))
	if meeting.IsShelfID(id) {
		title = display.ShelfTitle(id != meeting.SharedShelfID)
	}

	if l := v.opened[id]; l != nil {
		body := secondary("common.loading")
		if l.model.summary.IsLoaded {
			body = l.draw()
		}
		return widget.WithPadding(0, 6, widget.Column(theme.Gap, widget.NewText(title, widget.StyleHeading), body))
	}

	data := widget.CardData{
		Badge:       widget.Badge{Icon: icons.NotebookPen},
		Title:       title,
		Subtitle:    display.Truncate(strings.Join(strings.Fields(m.Text), " "), 160),
		ShowChevron: true,
	}
	if m.Pages > 0 {
		data.Chips = []*widget.Chip{widget.NewChip(i18n.N("agenda.pages", m.Pages), widget.ChipNeutral)}
	}

	return widget.NewCard(data, func() {
		v.open(id)
		v.Shell.Update()
	})
}
