package homescreen

import (
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/shell"
)

// openingMeeting is the meeting that the window is opening in another room. Its id is "" at other times.
type openingMeeting struct{ id string }

// openInOtherRoom switches to the room that a meeting belongs to and opens the meeting. The effect is that of scanning
// the meeting's QR code.
func openInOtherRoom(env shell.Env, m agenda.MeetingRow) {
	opening := shell.State[openingMeeting](env.Shell)
	if opening.id != "" {
		return
	}

	before := env.Shell.Options.QRCodeTarget
	opening.id = m.ID
	env.Shell.Options.QRCodeTarget = shell.QRCodeTarget{MeetingID: m.ID, OpenEvenIfEnded: true}
	env.Shell.Redraw()

	env.Device.SwitchRoom(m.OtherRoom, m.ID, func(err error) {
		mainthread.DoAfterTap(func() {
			opening.id = ""
			if err != nil {
				env.Shell.Options.QRCodeTarget = before
				env.Shell.Redraw()
				env.Shell.ShowCommandResult(err)
				return
			}
			env.Shell.ResetToFirstView() // the stack belongs to the previous room
		})
	})
}
