// Package minutesscreen implements the secretary's notes during a discussion and the conclusions of agenda items.
package minutesscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/conclusions"
	"phonghop/client/internal/feature/minutes"
	"phonghop/client/internal/feature/requests"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// Area opens the screens of this package and holds what they depend on. Each screen embeds it.
type Area struct {
	Shell *shell.Shell
	Services

	// Links to other areas, set by package app.
	CallCard    func(id string) fyne.CanvasObject
	TaskSection func(id string, item meeting.ItemID, revision int) display.Section
}

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	Minutes     MinutesService
	Conclusions ConclusionService
	Requests    RequestService
}

// MinutesService is the part of minutes.Service that this package uses.
type MinutesService interface {
	// NotesTaken returns the newest notes. Here and in the other methods, of is the selected item; "" means the
	// running item for writing and all notes for reading.
	NotesTaken(id string, of meeting.ItemID, limit int) minutes.View
	NoteTargets(id string) []minutes.NoteTarget
	UpdateNoteDraft(id string, of meeting.ItemID, text string)
	TakeNote(id string, of meeting.ItemID, text string) error
	EditNote(id string, r minutes.Row, text string) error
	RemoveNote(id string, r minutes.Row) error
	RestoreNote(id string, r minutes.Row) error
}

// ConclusionService is the part of conclusions.Service that this package uses.
type ConclusionService interface {
	Conclusion(id string, item meeting.ItemID) conclusions.View
	RecordConclusion(id string, item meeting.ItemID, text string) error
	ApproveConclusion(id string, item meeting.ItemID, number int) error
	ShowConclusion(id string, on bool) error
}

// RequestService is the part of requests.Service that this package uses.
type RequestService interface {
	AssistanceRequests(id string) requests.View
}
