//go:build !no_desk

package minutesscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/entryfields"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

var _ = shell.Handle(func(env shell.Env, to route.Objections) {
	login := env.Device.CurrentLogin()
	v := &objectionsPage{Env: env, id: to.Meeting, scroll: pane.NewScroll()}
	v.wasMeetingShown = login != nil && login.IsMeetingDisplayed(to.Meeting)
	env.Device.OpenMeeting(to.Meeting)
	env.Shell.Push(v)
})

// objectionsPage lets a secretary answer the objections of a whole meeting. A review has only those of one document, and none
// before the first sitting.
type objectionsPage struct {
	pane.BaseView
	shell.Env
	id              string
	wasMeetingShown bool
	model           objectionsModel
	scroll          *widget.Scroll
}

type objectionsModel struct {
	isLoaded   bool
	title      string
	objections []agenda.OpenObjection
}

func (v *objectionsPage) Title() string { return i18n.T("entry.objections") }

func (v *objectionsPage) Close() {
	if !v.wasMeetingShown {
		v.Device.LeaveMeeting(v.id)
	}
}

func (v *objectionsPage) Model() any {
	c := agenda.CurrentContext(v.Device, v.id)
	items := append([]meeting.ItemID{""}, c.State.Agenda...)
	v.model = objectionsModel{isLoaded: c.State.Exists(), title: c.State.Title, objections: c.OpenObjections(items...)}
	return v.model
}

func (v *objectionsPage) Draw() fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewText(v.model.title, widget.StyleStrong)}
	objects = append(objects, entryfields.ObjectionBanners(v.Env, v.id, v.model.objections)...)
	if !v.model.isLoaded {
		objects = append(objects, widget.NewText(i18n.T("common.loading"), widget.StyleSecondary))
	} else if len(v.model.objections) == 0 {
		objects = append(objects, widget.NewText(i18n.T("entry.no_objections"), widget.StyleBody))
	}

	open := widget.NewButton(i18n.T("entry.open_meeting"), widget.ButtonTinted, func() { v.Shell.Go(route.Meeting{ID: v.id}) })
	header := widget.PageHeader{Title: v.Title(), Actions: []fyne.CanvasObject{open}}
	return v.Shell.ActionPage(header, pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...))
}
