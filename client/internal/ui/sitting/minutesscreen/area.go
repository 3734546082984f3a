// Package minutesscreen implements the secretary's tab for the proceedings, with the notes of a discussion, and the
// conclusions of agenda items.
package minutesscreen

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/conclusions"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// Area opens the screens of this package and holds their dependencies. Each screen embeds the Area.
type Area struct {
	Shell *shell.Shell
	Services

	// TaskSection returns the tasks of a conclusion. Package app sets it.
	TaskSection func(meetingID string, item meeting.ItemID, revision int) display.Section

	editorEdits int // counts the edits in conclusion editors, whose drafts the proceedings tab shares
}

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	Commands    device.Submitter
	Minutes     MinutesService
	Conclusions ConclusionService
}

// MinutesService is the part of minutes.Service that this package uses.
type MinutesService interface {
	// NotesView returns the newest notes, at most limit. In all methods of this interface, item is the agenda item that
	// the user selected. If item is "", reading returns the notes of all items, and writing uses the item under
	// discussion.
	NotesView(meetingID string, item meeting.ItemID, limit int) minutes.View
	NoteTargets(meetingID string) []minutes.ItemForNotes
	UpdateNoteDraft(meetingID string, item meeting.ItemID, text string)
	TakeNote(meetingID string, item meeting.ItemID, text string) error
}

// ConclusionService is the part of conclusions.Service that this package uses.
type ConclusionService interface {
	Conclusion(meetingID string, item meeting.ItemID) conclusions.View
}
