// Package emblem is the section in which the office's emblem for the projector is chosen.
package emblem

import (
	"bytes"
	"image/png"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
)

// previewSize is the side length of the preview at 100 % scale.
const previewSize = 96

type page struct {
	host    *pane.Host
	service *admin.RoomService
	files   filepicker.FileDialogs
	model
}

type model struct {
	image   []byte // a PNG, or empty
	lastErr error
}

// New returns the section.
func New(env shell.Env, host *pane.Host) *section.View {
	p := &page{host: host, service: env.RoomAdmin, files: env.Shell.Files.WithExtensions(admin.EmblemExtensions...)}
	view := section.NewColumn(p.load, p.build)
	view.Actions = func() section.Actions {
		a := section.Actions{Next: section.Action("emblem.choose", icons.FolderOpen, p.choose)}
		if len(p.service.Emblem()) > 0 {
			a.Buttons = append(a.Buttons, section.Action("emblem.remove", icons.X, func() { p.set(nil) }))
		}
		return a
	}

	return view
}

func (p *page) load() any {
	p.image = p.service.Emblem()
	return p.model
}

func (p *page) build() (objects []fyne.CanvasObject) {
	if p.lastErr != nil {
		objects = append(objects, widget.NewBanner(widget.BannerError, i18n.ErrorMessage(p.lastErr), "", nil))
	}

	img, err := png.Decode(bytes.NewReader(p.image))
	if err != nil {
		return append(objects, section.Note(i18n.T("emblem.none")+". "+i18n.T("emblem.help")))
	}

	preview := &canvas.Image{Image: img, FillMode: canvas.ImageFillContain}
	preview.SetMinSize(fyne.NewSquareSize(theme.Scaled(previewSize)))
	return append(objects, section.Note(i18n.T("emblem.help")), section.Row(widget.NewPanel(preview)))
}

func (p *page) choose() {
	p.files.Pick(false, func(files []desk.File) {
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
