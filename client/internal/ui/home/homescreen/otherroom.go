package homescreen

import (
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/shell"
)

// openInOtherRoom switches to the room that a meeting belongs to and opens the meeting. The effect is that of scanning
// the meeting's QR code.
func (a *Area) openInOtherRoom(m agenda.MeetingRow) {
	if a.openingMeetingID != "" {
		return
	}

	before := a.Shell.Options.QRCodeTarget
	a.openingMeetingID = m.ID
	a.Shell.Options.QRCodeTarget = shell.QRCodeTarget{MeetingID: m.ID, OpenEvenIfEnded: true}
	a.Shell.Redraw()

	a.Device.SwitchRoom(m.OtherRoom, m.ID, func(err error) {
		mainthread.DoAfterTap(func() {
			a.openingMeetingID = ""
			if err != nil {
				a.Shell.Options.QRCodeTarget = before
				a.Shell.Redraw()
				a.Shell.ShowCommandResult(err)
				return
			}
			a.Shell.ResetToFirstView() // the stack belongs to the previous room
		})
	})
}
