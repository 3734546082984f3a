package agenda

import (
	"slices"

	"phonghop/client/internal/core/device"
	"phonghop/shared/domain/meeting"
)

// SubmitToCurrentItem builds and submits a command for the meeting's running item.
func SubmitToCurrentItem(d device.Host, meetingID string, newCommand func(meeting.ItemID) meeting.Command) error {
	item := d.SessionView().Meetings[meetingID].Current
	if item == "" {
		return device.NewError(meeting.BadState)
	}
	return d.Submit(meetingID, newCommand(item))
}

// MoveReporterFirst moves the item's designated reporter to the front of people.
func MoveReporterFirst(people []device.PersonRow, reporter meeting.PersonID) {
	at := slices.IndexFunc(people, func(p device.PersonRow) bool { return p.ID == reporter })
	if at > 0 {
		named := people[at]
		copy(people[1:at+1], people[:at])
		people[0] = named
	}
}
