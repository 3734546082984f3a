package pane

import (
	"cmp"
	"reflect"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/platform/httpmsg"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// Sender sends calls to the room's server. *device.Device implements it.
type Sender interface {
	// Send stores the response in reply, unless that is nil, and then calls done once, on any goroutine.
	Send(call protocol.Call, reply any, done func(error))
}

// Send sends a call and discards the reply. It calls done on the main goroutine, unless the screen has been closed.
func (h *Host) Send(call protocol.Call, done func(error)) {
	h.Server.Send(call, nil, h.Lifecycle.MainThreadCallback(done))
}

// Fetch is like Host.Send, and passes on the reply.
func Fetch[Reply any](h *Host, request protocol.Request[Reply], done func(Reply, error)) {
	reply := new(Reply)
	h.Server.Send(request.Call, reply, h.Lifecycle.MainThreadCallback(func(err error) { done(*reply, err) }))
}

// Download fetches a file and lets the user save it, under the server's name if name is "". h.Save must be set. done is
// called on the main goroutine, unless the user cancels.
func (h *Host) Download(request protocol.Request[protocol.File], name string, done func(error)) {
	Fetch(h, request, func(file protocol.File, err error) {
		if err != nil {
			done(err)
			return
		}
		h.Save(cmp.Or(name, file.Name), file.Data, h.Lifecycle.MainThreadCallback(done))
	})
}

// Remote is a value that a screen loads from the server, with the state of its requests. A request is a read if its
// method is GET, and otherwise a change that responds with the new value. If requests overlap, the newest sets the value.
//
// The zero value is ready to use. Use it only on the main goroutine.
type Remote[T any] struct {
	// Value is the latest reply. It stays after a failure. IsLoaded is false until there is one.
	Value    T
	IsLoaded bool
	// Err is the failure of the newest request, or of a change that it overlapped.
	Err error
	// Revision increases with each request and response. Put it in the model of a page that shows the Remote.
	Revision int

	host        *Host
	pending     []*protocol.Call
	newest      *protocol.Call
	repeatRead  func()
	errIsOfRead bool
}

// IsPending reports whether a request is in progress.
func (r *Remote[T]) IsPending() bool {
	return slices.ContainsFunc(r.pending, func(c *protocol.Call) bool { return c == r.newest || !isRead(c) })
}

func isRead(call *protocol.Call) bool { return call.Template.Method() == httpmsg.MethodGet }

// Load sends a request, and refreshes the screen when the response has arrived. It ignores a change that is already in
// progress, so that a double tap takes effect once.
//
// done may be nil. It is called after the fields are set and before the refresh: for every change, and for a read only
// if no newer request has been made.
func (r *Remote[T]) Load(h *Host, request protocol.Request[T], done func(T, error)) {
	call := &request.Call
	if isRead(call) {
		r.repeatRead = func() { r.Load(h, request, done) }
	} else if slices.ContainsFunc(r.pending, func(c *protocol.Call) bool { return reflect.DeepEqual(c, call) }) {
		return
	}

	// Reading a value again shows no progress, because a rebuild for each poll would disturb the user.
	showsProgress := !isRead(call) || !r.IsLoaded || r.Err != nil
	r.host = h
	r.pending = append(r.pending, call)
	r.newest = call
	r.Err = nil
	r.Revision++

	if showsProgress {
		h.Refresh()
	}

	Fetch(h, request, func(value T, err error) { r.receive(call, value, err, done) })
}

func (r *Remote[T]) receive(call *protocol.Call, value T, err error, done func(T, error)) {
	r.pending = slices.DeleteFunc(r.pending, func(c *protocol.Call) bool { return c == call })
	isNewest := call == r.newest
	switch {
	case !isNewest && isRead(call):
		return
	case err != nil:
		r.Err = err
		r.errIsOfRead = isRead(call)
	case isNewest:
		r.Value = value
		r.IsLoaded = true
	case !r.IsPending() && r.Err == nil:
		defer r.Reload() // the server answered the newest request before it made this change
	}

	r.Revision++
	if done != nil {
		done(value, err)
	}

	r.host.Refresh()
}

// Reload repeats the latest read, if there was one. A change is never repeated.
func (r *Remote[T]) Reload() {
	if r.repeatRead != nil {
		r.repeatRead()
	}
}

// Set stores a value that arrived by another request, such as a form's. It replaces the replies that are still awaited.
func (r *Remote[T]) Set(value T) {
	r.Value = value
	r.IsLoaded = true
	r.Err = nil
	r.newest = nil
	r.Revision++
}

// Clear forgets the value, for example because a filter has changed.
func (r *Remote[T]) Clear() {
	r.Set(*new(T))
	r.IsLoaded = false
}

// ShowError sets Err to the result of another action on the page, which may be nil, and refreshes the screen. Load
// must have been called.
func (r *Remote[T]) ShowError(err error) {
	r.Err = err
	r.errIsOfRead = false
	r.Revision++
	r.host.Refresh()
}

// Status returns what a page shows in place of the value, or above it: the error with a button that reloads, or a
// loading message until there is a value. Otherwise it returns nothing.
func (r *Remote[T]) Status() []fyne.CanvasObject {
	switch {
	case r.Err != nil && r.errIsOfRead:
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerError, i18n.ErrorMessage(r.Err), i18n.T("common.retry"), r.Reload)}
	case r.Err != nil:
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerError, i18n.ErrorMessage(r.Err), i18n.T("common.reload"), r.Reload)}
	case !r.IsLoaded:
		return []fyne.CanvasObject{widget.NewText(i18n.T("common.loading"), widget.StyleSecondary)}
	}

	return nil
}

// Notices is like Status, for FooterWithNotices on a page that sends changes. It also shows a request in progress.
func (r *Remote[T]) Notices() []fyne.CanvasObject {
	if r.IsPending() {
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerInfo, i18n.T("common.working"), "", nil)}
	}
	return r.Status()
}

// Push opens a side panel that is rebuilt whenever Revision changes. Load must have been called.
func (r *Remote[T]) Push(build func() fyne.CanvasObject) {
	r.host.Push(&Page{Load: func() (any, bool) { return r.Revision, true }, Build: build, IsPanel: true})
}
