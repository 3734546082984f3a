// Package controller wires the device and the feature services into the client's application layer. The services turn
// session state into plain view models, and have the actions that need logic; screens pass other commands directly to
// Device.Submit. None of the services depends on Fyne.
//
// View methods, such as Agenda.Meeting and Reader.View, compute their result from local state and return immediately.
// Action methods do not wait for the network either: a command is validated locally, applied optimistically, saved,
// and sent when the server is reachable.
//
// An action returns nil if the command was accepted locally. If the server rejects it later, a device.UserNotice is
// posted and the views roll back. Actions that need the server take a callback instead, which is called once with the
// error, on any goroutine. device.ErrorCode returns the code of any of these errors.
//
// All methods are safe for concurrent use.
//
// It may import core and every feature, but no UI package.
package controller
