package shell

import (
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// How long a toast stays visible.
const (
	toastDuration           = 6 * time.Second
	toastWithActionDuration = 20 * time.Second
)

// A toast that needs more than maxToastShare of the window's height scrolls, so that the screen stays usable on a small
// phone with large text. minToastHeight is not scaled.
const (
	maxToastShare  = 0.18
	minToastHeight = 64
)

// ShowToast shows a temporary hint or warning below the screen, replacing the previous toast.
func (s *Shell) ShowToast(text string) { s.showToast(widget.BannerNotice, text, "", nil) }

// ShowSuccess shows a toast that confirms what the user has done.
func (s *Shell) ShowSuccess(text string) { s.showToast(widget.BannerSuccess, text, "", nil) }

// ShowSuccessWithAction is like ShowSuccess, with a button that closes the toast and calls action.
func (s *Shell) ShowSuccessWithAction(text, actionLabel string, action func()) {
	s.showToast(widget.BannerSuccess, text, actionLabel, func() {
		s.toast.set(nil)
		action()
	})
}

// ShowSent confirms a command with the text of translationKey. Without a connection, it says instead that the command
// will be sent later.
func (s *Shell) ShowSent(status agenda.Status, translationKey string, args ...any) {
	kind := widget.BannerSuccess
	if status.ConnState != session.ConnLive {
		kind = widget.BannerOffline
	}
	s.showToast(kind, i18n.T(status.ConfirmationMessageKey(translationKey), args...), "", nil)
}

func (s *Shell) showToast(kind widget.BannerKind, text, actionLabel string, action func()) {
	banner := widget.NewBanner(kind, text, actionLabel, action)
	s.toast.set(banner)
	duration := toastDuration
	if action != nil {
		duration = toastWithActionDuration
	}
	s.toast.timer = time.AfterFunc(duration, func() {
		mainthread.Do(func() {
			if s.toast.banner == banner {
				s.toast.expired = true
				s.removeExpiredToast()
			}
		})
	})
}

// removeExpiredToast waits while a ballot is open, because the ballot would move under the voter's finger.
func (s *Shell) removeExpiredToast() {
	if s.toast.expired && !s.isBallotOpen() {
		s.toast.set(nil)
	}
}

// toast is a temporary message at the bottom edge. It is also the layout of the window, and makes the screens above it
// lower, so that it never covers anything.
type toast struct {
	box     *fyne.Container // holds the screens and then the banner, if there is one
	banner  *widget.Banner
	scroll  *widget.Scroll // holds the banner while that is too high
	timer   *time.Timer
	expired bool
}

func newToast() *toast {
	n := &toast{}
	n.box = container.New(n, container.NewWithoutLayout())
	return n
}

// below returns the object that shows the toast below screens.
func (n *toast) below(screens fyne.CanvasObject) fyne.CanvasObject {
	n.box.Objects[0] = screens
	return n.box
}

// set replaces the banner; nil removes it.
func (n *toast) set(banner *widget.Banner) {
	n.stopTimer()
	n.expired, n.scroll = false, nil
	if n.banner == banner {
		return
	}
	n.banner, n.box.Objects = banner, n.box.Objects[:1:1]
	if banner != nil {
		n.box.Objects = append(n.box.Objects, banner)
	}
	n.Layout(n.box.Objects, n.box.Size())
	render.Repaint(n.box)
}

func (n *toast) stopTimer() {
	if n.timer != nil {
		n.timer.Stop()
	}
}

// MinSize implements fyne.Layout.
func (n *toast) MinSize(objects []fyne.CanvasObject) fyne.Size { return objects[0].MinSize() }

// Layout implements fyne.Layout.
func (n *toast) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	if n.banner != nil && size.Width > 0 {
		margin := theme.Scaled(4)
		height := n.banner.HeightFor(size.Width - 2*margin)
		objects[1] = n.banner
		if limit := max(size.Height*maxToastShare, minToastHeight); height > limit {
			if n.scroll == nil {
				n.scroll = widget.NewScroll(n.banner)
			}
			objects[1], height = n.scroll, limit
		}
		size.Height = max(size.Height-height-2*margin, 0)
		render.Place(objects[1], margin, size.Height+margin, size.Width-2*margin, height)
	}
	objects[0].Resize(size)
}

// toastLayout places a prompt near the bottom edge, above the toolbars if there is space.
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
