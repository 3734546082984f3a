package shell

import (
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// toastDuration is how long a toast stays visible.
const toastDuration = 6 * time.Second

// toast is a temporary message at the bottom edge. It does not receive taps.
type toast struct {
	layer *fyne.Container
	timer *time.Timer
}

func newToast() *toast {
	n := &toast{}
	n.layer = container.New(toastLayout{})
	return n
}

func (n *toast) show(text string) {
	n.close()
	n.layer.Objects = []fyne.CanvasObject{widget.NewBanner(widget.BannerNotice, text, "", nil)}
	n.layer.Refresh()
	n.timer = time.AfterFunc(toastDuration, func() { mainthread.Do(n.hide) })
}

func (n *toast) hide() {
	n.layer.Objects = nil
	n.layer.Refresh()
}

func (n *toast) close() {
	if n.timer != nil {
		n.timer.Stop()
	}
}

// toastLayout places a banner near the bottom edge, above the toolbars if there is space.
type toastLayout struct{}

func (toastLayout) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.Size{} }

func (toastLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	for _, o := range objects {
		w := min(theme.Scaled(640), size.Width-theme.Scaled(24))
		h := o.MinSize().Height
		if f, ok := o.(widget.HeightForWidthProvider); ok {
			h = f.HeightFor(w)
		}
		o.Resize(fyne.NewSize(w, h))
		o.Move(fyne.NewPos((size.Width-w)/2, max(size.Height-h-theme.Scaled(96), 0)))
	}
}
