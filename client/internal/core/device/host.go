package device

import (
	"context"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// Submitter is the interface through which screens and features submit commands. *Device implements it.
type Submitter interface {
	// Submit validates a command, applies it optimistically and queues it. It does not wait for the network. If the
	// server refuses the command later, the device posts a UserNotice and the views roll back.
	Submit(meetingID string, cmd meeting.Command) error
	// SubmitTask is like Submit for a task command.
	SubmitTask(cmd task.Command) error
}

// Host is the interface through which features use the device. *Device implements it; package devicetest has a fake
// for tests without a server.
type Host interface {
	// AddHooks registers a feature's callbacks. Hooks run in registration order.
	AddHooks(hooks FeatureHooks)

	// SessionView returns the session's latest view, and Now the device's local time.
	SessionView() session.View
	Now() time.Time
	// CurrentLogin returns the active login, or nil if nobody is signed in.
	CurrentLogin() *Login
	// DeviceCache returns the cache area that is shared by all users of the device.
	DeviceCache() *cache.Area
	// JoinInfo returns the details for joining the current room.
	JoinInfo() RoomJoinDetails

	Submitter
	// SubmitInk is like Submit for an annotation command. The command applies to the document's shared annotation layer
	// or, if private is set, to the user's private notes.
	SubmitInk(meetingID string, layerID meeting.LayerID, private bool, cmd meeting.Command) error
	// Send sends a call in the background; see Device.Send.
	Send(call protocol.Call, reply any, done func(error))
	// RunRequest runs the request callback in a goroutine. If the request cannot be started, RunRequest calls onError
	// instead.
	RunRequest(request func(context.Context, *session.Server), onError func(error))
	// Go runs f in a goroutine that the device waits for on Close.
	Go(f func())
	// OpenMeeting subscribes the session to a meeting.
	OpenMeeting(meetingID string)

	// MarkChanged signals that the view models may have changed. RefreshFeatures runs every feature's OnChange hook.
	// PostNotice queues a notice for the user.
	MarkChanged()
	RefreshFeatures()
	PostNotice(n UserNotice)
}
