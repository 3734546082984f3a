// Package emblem is the page of the secretary's screen on which the office's emblem for the projector is chosen.
package emblem

import (
	"bytes"
	"image/png"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Service is the part of admin.RoomService that this package uses.
type Service interface {
	Emblem() []byte
	SetEmblem(file *admin.File, done func(error))
}

// previewSize is the side length of the preview at 100 % scale.
const previewSize = 160

type page struct {
	host      *pane.Host
	service   Service
	pickFiles func(onChosen func([]admin.File))
	lastErr   error
}

// Open shows the page. pickFiles lets the user choose an image file.
func Open(host *pane.Host, service Service, pickFiles func(onChosen func([]admin.File))) {
	p := &page{host: host, service: service, pickFiles: pickFiles}
	host.Push(func() (any, bool) { return []any{service.Emblem(), device.ErrorCode(p.lastErr)}, true }, p.build)
}

func (p *page) build() fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewText(i18n.T("emblem.help"), widget.StyleBody)}
	buttons := []fyne.CanvasObject{widget.NewButton(i18n.T("emblem.choose"), widget.ButtonFilled, p.choose).WithIcon(icons.FolderOpen)}
	if img, err := png.Decode(bytes.NewReader(p.service.Emblem())); err == nil {
		preview := canvas.NewImageFromImage(img)
		preview.FillMode = canvas.ImageFillContain
		preview.SetMinSize(fyne.NewSquareSize(theme.Scaled(previewSize)))
		objects = append(objects, preview)
		buttons = append(buttons, widget.NewButton(i18n.T("emblem.remove"), widget.ButtonTinted, func() { p.set(nil) }).WithIcon(icons.X))
	} else {
		objects = append(objects, widget.EmptyState(icons.Tv, i18n.T("emblem.none"), "", nil))
	}
	if p.lastErr != nil {
		objects = append(objects, widget.NewBanner(widget.BannerError, i18n.ErrorMessage(p.lastErr), "", nil))
	}
	return pane.FormLayout(i18n.T("emblem.title"), p.host.Back, widget.NewWrappingRow(theme.Gap, buttons...), objects...)
}

func (p *page) choose() {
	p.pickFiles(func(files []admin.File) {
		if len(files) > 0 {
			p.host.Lifecycle.RunOnMainThread(func() { p.set(&files[0]) })
		}
	})
}

func (p *page) set(file *admin.File) {
	p.service.SetEmblem(file, p.host.Lifecycle.MainThreadCallback(func(err error) {
		p.lastErr = err
		p.host.Refresh()
	}))
}
