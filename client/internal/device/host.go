package device

import (
	"context"
	"time"

	"phonghop/client/internal/cache"
	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/task"
)

// Host is what the rooms of features have the device for. A Device is one; tests
// that need no server have another (package devicetest).
type Host interface {
	// Join has a room hear what the device tells all of them, in the order in
	// which they join.
	Join(p Part)

	// Seen is what the session knows now, Now the device's clock.
	Seen() session.View
	Now() time.Time
	// Stay is being inside, nil outside.
	Stay() *Stay
	// Own is what the device keeps whoever uses it.
	Own() *cache.Area
	// Door is how others come to the room that one is in.
	Door() Door

	// Submit decides a wish, shows it, and has it sent. It returns why not.
	Submit(id string, item meeting.ItemID, cmd meeting.Command) (code string)
	// SubmitInk is Submit for a layer of a document, or with private for one's
	// own notes.
	SubmitInk(id string, sheet meeting.LayerID, private bool, cmd meeting.Command) (code string)
	// SubmitTask is Submit for a task.
	SubmitTask(cmd task.Command) (code string)
	// Background asks the server; out is told why it cannot begin.
	Background(do func(context.Context, *session.Server), out func(code string))
	// Go runs f on a goroutine that ends before the device does.
	Go(f func())
	// OpenMeeting has the session follow a meeting.
	OpenMeeting(id string)

	// Touch says that models may have changed, Renew that a person has gone
	// elsewhere, which every room is told. Tell gives him a notice.
	Touch()
	Renew()
	Tell(n Notice)
}
