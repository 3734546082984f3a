package device

import (
	"context"

	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/task"
)

// signedOut is the code for who wishes something while nobody is inside.
func signedOut() string { return Code(&session.Problem{Code: protocol.CodeSignIn}) }

// Submit decides a wish here and hands it to the session.
func (c *Device) Submit(id string, item meeting.ItemID, cmd meeting.Command) string {
	in := c.Stay()
	if in == nil {
		return signedOut()
	}
	return Code(in.Session.Submit(id, item, cmd))
}

// SubmitInk is submit for what belongs to a layer of a document, or with
// private to one's own notes.
func (c *Device) SubmitInk(id string, sheet meeting.LayerID, private bool, cmd meeting.Command) string {
	in := c.Stay()
	if in == nil {
		return signedOut()
	}
	return Code(in.Session.SubmitInk(id, sheet, private, cmd))
}

// SubmitTask is Submit for a task.
func (c *Device) SubmitTask(cmd task.Command) string {
	in := c.Stay()
	if in == nil {
		return signedOut()
	}
	return Code(in.Session.SubmitTask(cmd))
}

// Background runs what asks the server, on a goroutine of the device's own; out
// is told why it cannot begin. One of the two is called.
func (c *Device) Background(do func(context.Context, *session.Server), out func(code string)) {
	c.mu.Lock()
	in := c.inside
	can := in != nil && !c.closed
	if can {
		c.all.Go(func() { do(in.Context, in.Session.Server()) })
	}
	c.mu.Unlock()
	if !can {
		out(signedOut())
	}
}

// Go runs f on a goroutine that Close waits for; after Close not at all.
func (c *Device) Go(f func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.closed {
		c.all.Go(f)
	}
}
