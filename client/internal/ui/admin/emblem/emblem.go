// Package emblem is the section in which the office's emblem for the projector is chosen.
package emblem

import (
	"bytes"
	"image/png"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Service is the part of admin.RoomService that this package uses.
type Service interface {
	Emblem() []byte
	SetEmblem(file *desk.File, done func(error))
}

// previewSize is the side length of the preview at 100 % scale.
const previewSize = 96

type page struct {
	host      *pane.Host
	service   Service
	pickFiles func(onChosen func([]desk.File))
	lastErr   error
}

// New returns the section. pickFiles lets the user choose an image file.
func New(host *pane.Host, service Service, pickFiles func(onChosen func([]desk.File))) *section.View {
	p := &page{host: host, service: service, pickFiles: pickFiles}
	view := section.NewColumn(func() any { return []any{service.Emblem(), device.ErrorCode(p.lastErr)} }, p.build)
	view.Actions = func() section.Actions {
		a := section.Actions{Next: section.Action("emblem.choose", icons.FolderOpen, p.choose)}
		if len(service.Emblem()) > 0 {
			a.Buttons = append(a.Buttons, section.Action("emblem.remove", icons.X, func() { p.set(nil) }))
		}
		return a
	}

	return view
}

func (p *page) build() (objects []fyne.CanvasObject) {
	if p.lastErr != nil {
		objects = append(objects, widget.NewBanner(widget.BannerError, i18n.ErrorMessage(p.lastErr), "", nil))
	}

	img, err := png.Decode(bytes.NewReader(p.service.Emblem()))
	if err != nil {
		return append(objects, section.Note(i18n.T("emblem.none")+". "+i18n.T("emblem.help")))
	}

	preview := &canvas.Image{Image: img, FillMode: canvas.ImageFillContain}
	preview.SetMinSize(fyne.NewSquareSize(theme.Scaled(previewSize)))
	return append(objects, section.Note(i18n.T("emblem.help")), section.Row(widget.NewPanel(preview)))
}

func (p *page) choose() {
	p.pickFiles(func(files []desk.File) {
		if len(files) > 0 {
			p.host.Lifecycle.RunOnMainThread(func() { p.set(&files[0]) })
		}
	})
}

func (p *page) set(file *desk.File) {
	p.service.SetEmblem(file, p.host.Lifecycle.MainThreadCallback(func(err error) {
		p.lastErr = err
		p.host.Refresh()
	}))
}
