package device

import (
	"context"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// signedOutCode returns the error code for commands submitted while nobody is signed in.
func signedOutCode() string { return ErrorCode(&session.Error{Code: protocol.CodeSignIn}) }

// Submit validates a command locally and queues it. It returns an error code, or "" on success.
func (c *Device) Submit(id string, item meeting.ItemID, cmd meeting.Command) string {
	login := c.CurrentLogin()
	if login == nil {
		return signedOutCode()
	}
	return ErrorCode(login.Session.Submit(id, item, cmd))
}

// SubmitInk is like Submit for a document's shared layer or, if private is set, the user's own notes.
func (c *Device) SubmitInk(id string, sheet meeting.LayerID, private bool, cmd meeting.Command) string {
	login := c.CurrentLogin()
	if login == nil {
		return signedOutCode()
	}
	return ErrorCode(login.Session.SubmitInk(id, sheet, private, cmd))
}

// SubmitTask is like Submit for a task command.
func (c *Device) SubmitTask(cmd task.Command) string {
	login := c.CurrentLogin()
	if login == nil {
		return signedOutCode()
	}
	return ErrorCode(login.Session.SubmitTask(cmd))
}

// RunRequest runs do in a goroutine with the current server client, or calls out with an error code if nobody is
// signed in. Exactly one of the two is called.
func (c *Device) RunRequest(do func(context.Context, *session.Server), out func(code string)) {
	c.mu.Lock()
	login := c.login
	can := login != nil && !c.closed
	if can {
		c.wg.Go(func() { do(login.Context, login.Session.Server()) })
	}
	c.mu.Unlock()
	if !can {
		out(signedOutCode())
	}
}

// Go runs f in a goroutine that Close waits for. It does nothing after Close.
func (c *Device) Go(f func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.closed {
		c.wg.Go(f)
	}
}
