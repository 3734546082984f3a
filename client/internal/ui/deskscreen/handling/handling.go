// Package handling has the pages for confidential documents: a document's rules, the devices that received it, the
// register of state secrets, and the independent LAN mode. [Pages] opens them.
package handling

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Service is implemented by confidential.Service.
type Service interface {
	SetHandling(meetingID string, item meeting.ItemID, doc meeting.DocumentID, rules meeting.Handling) error
	Deliveries(meetingID string, item meeting.ItemID, doc meeting.DocumentID, done func(protocol.Deliveries, error))
	SecretRegister(done func(protocol.SecretRegister, error))
	IndependentLAN(done func(protocol.IndependentLAN, error))
	DeclareIndependentLAN(declared bool, done func(protocol.IndependentLAN, error))
}

// Pages opens the pages on a host. Use it only on the main goroutine.
type Pages struct {
	Host    *pane.Host
	Service Service
}

// response holds the latest answer to a request.
type response[T any] struct {
	value     T
	isLoaded  bool
	isPending bool
	err       error
	changes   int // to redraw after each
}

// fetch sends a request, unless one is in progress.
func (r *response[T]) fetch(h *pane.Host, request func(done func(T, error))) {
	if r.isPending {
		return
	}
	r.isPending = true
	request(func(value T, err error) {
		h.Lifecycle.RunOnMainThread(func() {
			if r.isPending, r.err = false, err; err == nil {
				r.value, r.isLoaded = value, true
			}
			r.changes++
			h.Refresh()
		})
	})
}

// status returns the error or a loading message, if there is one.
func (r *response[T]) status() []fyne.CanvasObject {
	switch {
	case r.err != nil:
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerError, i18n.ErrorMessage(r.err), "", nil)}
	case !r.isLoaded:
		return []fyne.CanvasObject{help("common.loading")}
	}
	return nil
}

func help(key string, values ...any) fyne.CanvasObject {
	return widget.NewText(i18n.T(key, values...), widget.StyleSecondary)
}
