package display

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/protocol"
)

var clockTitleKeys = map[protocol.ClockProblem]string{
	protocol.ClockUnverified:    "clock.unverified",
	protocol.ClockDisputed:      "clock.devices_differ",
	protocol.ClockBehind:        "clock.behind",
	protocol.ClockJumped:        "clock.jumped",
	protocol.ClockDevicesDiffer: "clock.devices_differ",
	protocol.ClockSystemDiffers: "clock.system_differs",
}

// ClockTitle names a problem of the room's clock.
func ClockTitle(p protocol.ClockProblem) string { return i18n.T(clockTitleKeys[p]) }

// ClockHelp describes the consequences of a problem of the room's clock.
func ClockHelp(p protocol.ClockProblem) string {
	switch {
	case p.IsDoubt():
		return i18n.T("clock.doubt_help")
	case p == protocol.ClockSystemDiffers:
		return i18n.T("clock.system_differs_help")
	}
	return i18n.T("clock.devices_differ_help")
}

// ClockTimes states the room's time at the device's time now, and the device's own if that is another.
func ClockTimes(a agenda.ClockAlert, now time.Time) string {
	room := i18n.T("clock.room_time", datefmt.TimeAndDate(now.Add(a.Offset).Local()))
	if a.Offset == 0 {
		return room
	}
	return room + "\n" + i18n.T("clock.device_time", datefmt.TimeAndDate(now.Local()))
}

// ClockButtons returns an administrator's answers to a problem of the room's clock. Nobody types a time, so that a slip
// cannot move the room by a year. If the room and the device disagree, an answer is sent only after a question that states its time.
func ClockButtons(a agenda.ClockAlert, confirm func(widget.Confirmation, func()), send func(protocol.Call)) []fyne.CanvasObject {
	answer := func(key string, offset time.Duration, now func() time.Time) fyne.CanvasObject {
		submit := func() { send(protocol.SetClock.With(protocol.SetClockRequest{Now: now()}).Call) }
		return widget.NewButton(i18n.T(key), widget.ButtonTinted, func() {
			if a.Offset == 0 {
				submit()
				return
			}
			confirm(widget.Confirmation{
				Title:    i18n.T("clock.ask", datefmt.TimeAndDate(clock.Now().Add(offset).Local())),
				HelpText: ClockTimes(a, clock.Now()) + "\n" + i18n.T("clock.ask_help"),
				YesLabel: i18n.T("clock.ask_yes"),
			}, submit)
		})
	}

	out := []fyne.CanvasObject{answer("clock.confirm", a.Offset, func() time.Time { return time.Time{} })}
	if a.Offset != 0 {
		out = append(out, answer("clock.use_device", 0, func() time.Time { return clock.Now().UTC() }))
	}

	return out
}
