package homescreen

import (
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/shell"
)

// openInOtherRoom opens a meeting of another room as if its QR code had been scanned there.
func (a *Area) openInOtherRoom(m agenda.MeetingRow) {
	if a.switchingTo != "" {
		return
	}
	before := a.Shell.Options.Arrival
	a.switchingTo, a.Shell.Options.Arrival = m.ID, shell.Arrival{Meeting: m.ID, Chosen: true}
	a.Shell.Redraw()
	a.Device.SwitchRoom(m.OtherRoom, m.ID, func(err error) {
		mainthread.Do(func() {
			a.switchingTo = ""
			if err != nil {
				a.Shell.Options.Arrival = before
				a.Shell.Redraw()
				a.Shell.ShowResult(err)
				return
			}
			a.Shell.Reset() // the stack belongs to the previous room
		})
	})
}
