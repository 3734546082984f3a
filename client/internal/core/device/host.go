package device

import (
	"context"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// Host is the interface through which features use the device. *Device implements it; package devicetest has a fake
// for tests without a server.
type Host interface {
	// AddHooks registers a feature's callbacks. Hooks run in registration order.
	AddHooks(p Hooks)

	// SessionView returns the session's latest view, and Now the device's local time.
	SessionView() session.View
	Now() time.Time
	// CurrentLogin returns the active login, or nil if nobody is signed in.
	CurrentLogin() *Login
	// DeviceCache returns the cache area that is shared by all users of the device.
	DeviceCache() *cache.Area
	// JoinInfo returns the details for joining the current room.
	JoinInfo() JoinInfo

	// Submit validates a command, applies it optimistically and queues it. It returns an error code, or "" on success.
	Submit(id string, item meeting.ItemID, cmd meeting.Command) (code string)
	// SubmitInk is like Submit for a document's shared layer or, if private is set, the user's own notes.
	SubmitInk(id string, sheet meeting.LayerID, private bool, cmd meeting.Command) (code string)
	// SubmitTask is like Submit for a task command.
	SubmitTask(cmd task.Command) (code string)
	// RunRequest runs do in a goroutine, or calls out with an error code if it cannot start.
	RunRequest(do func(context.Context, *session.Server), out func(code string))
	// Go runs f in a goroutine that the device waits for on Close.
	Go(f func())
	// OpenMeeting subscribes the session to a meeting.
	OpenMeeting(id string)

	// MarkChanged signals that the view models may have changed. RefreshFeatures runs every feature's OnChange hook.
	// PostNotice queues a notice for the user.
	MarkChanged()
	RefreshFeatures()
	PostNotice(n Notice)
}
