package device

import (
	"context"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// ErrSignedOut is the error of an action that is started while nobody is signed in.
var ErrSignedOut = NewError(protocol.CodeSignInRequired)

// Submit validates a command locally and queues it. It returns a *meeting.Refusal or a *session.Error.
func (d *Device) Submit(meetingID string, cmd meeting.Command) error {
	login := d.CurrentLogin()
	if login == nil {
		return ErrSignedOut
	}
	if _, closes := cmd.(meeting.CloseVote); closes && d.SessionView().ConnState.IsDisconnected() {
		return ErrCloseVoteOffline
	}
	return login.Session.Submit(meetingID, cmd)
}

// ErrCloseVoteOffline is returned by Submit for a meeting.CloseVote without a connection. The queued command could reach the
// server before ballots that were cast earlier.
var ErrCloseVoteOffline = NewError("close_vote_offline")

// SubmitInk is like Submit for an annotation command. The command applies to the document's shared annotation layer or,
// if private is set, to the user's private notes.
func (d *Device) SubmitInk(meetingID string, layerID meeting.LayerID, private bool, cmd meeting.Command) error {
	login := d.CurrentLogin()
	if login == nil {
		return ErrSignedOut
	}
	return login.Session.SubmitInk(meetingID, layerID, private, cmd)
}

// SubmitTask is like Submit for a task command.
func (d *Device) SubmitTask(cmd task.Command) error {
	login := d.CurrentLogin()
	if login == nil {
		return ErrSignedOut
	}
	return login.Session.SubmitTask(cmd)
}

// RunRequest runs the request callback in a goroutine and passes it the HTTP client of the current room. If nobody is
// signed in, it calls onError with ErrSignedOut instead. Exactly one of the two callbacks is called.
func (d *Device) RunRequest(request func(context.Context, *session.Server), onError func(error)) {
	d.mu.Lock()
	login := d.login

	can := login != nil && !d.closed
	if can {
		d.wg.Go(func() { request(login.Context, login.Session.Server()) })
	}
	d.mu.Unlock()

	if !can {
		onError(ErrSignedOut)
	}
}

// FetchInBackground runs the given request function in a goroutine and passes the result to the done callback. The
// callback is called exactly once, on any goroutine.
func FetchInBackground[T any](h Host, done func(T, error), fetch func(context.Context, *session.Server) (T, error)) {
	h.RunRequest(func(ctx context.Context, s *session.Server) { done(fetch(ctx, s)) }, func(err error) {
		var zero T
		done(zero, err)
	})
}

// Send sends a call in the background, as session.Server.Send does. It calls done once, on any goroutine.
func (d *Device) Send(call protocol.Call, reply any, done func(error)) {
	d.RunRequest(func(ctx context.Context, s *session.Server) { done(s.Send(ctx, call, reply)) }, done)
}

// Send sends a call to the login's server, waits for the response and discards the reply.
func (login *Login) Send(call protocol.Call) error {
	return login.Session.Server().Send(login.Context, call, nil)
}

// Fetch is like Login.Send, and returns the reply.
func Fetch[Reply any](login *Login, request protocol.Request[Reply]) (Reply, error) {
	return session.Fetch(login.Context, login.Session.Server(), request)
}

// Go runs f in a goroutine that Close waits for. It does nothing after Close.
func (d *Device) Go(f func()) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if !d.closed {
		d.wg.Go(f)
	}
}

// PreferItem calls session.Session.PreferItem if the user is signed in.
func PreferItem(d Host, meetingID string, item meeting.ItemID) {
	if login := d.CurrentLogin(); login != nil && login.Session != nil {
		login.Session.PreferItem(meetingID, item)
	}
}
