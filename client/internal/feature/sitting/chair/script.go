package chair

import (
	"phonghop/client/internal/core/device"
	"phonghop/shared/domain/meeting"
)

// Script returns the chair's script for an item, and whether the user may change it.
func (svc *Service) Script(meetingID string, item meeting.ItemID) (text string, canEdit bool) {
	device.PreferItem(svc.device, meetingID, item)
	c := svc.currentContext(meetingID)
	return c.State.Scripts[item], c.WouldAcceptCommand(meeting.SetScript{Item: item})
}
