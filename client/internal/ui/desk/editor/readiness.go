package editor

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// readinessPollInterval is how often the devices are counted. Devices report at most this often.
const readinessPollInterval = 10 * time.Second

// readinessCard shows how many devices have all documents.
type readinessCard struct {
	editor    *Editor
	counts    desk.Readiness
	fetchedAt time.Time
}

func (c *readinessCard) isNeeded() bool {
	v := c.editor.Meeting.View
	return v.CanEdit && v.Phase != meeting.Draft && v.DocumentCount > 0 && v.Status.ConnState == session.ConnLive
}

// fetchIfDue counts the devices again. After a failure the card is hidden, because its numbers would be out of date.
func (c *readinessCard) fetchIfDue() {
	if !c.isNeeded() {
		c.counts = desk.Readiness{}
		c.fetchedAt = time.Time{}
		return
	}

	if !clock.IsPollDue(&c.fetchedAt, readinessPollInterval) {
		return
	}

	h := c.editor.host
	pane.Fetch(h, protocol.ListDevices.At(), func(all protocol.AllDevices, _ error) {
		if counts := desk.CountReadyDevices(all.Devices, c.editor.Meeting.View.People); counts != c.counts {
			c.counts = counts
			h.Refresh()
		}
	})
}

// buildReadiness returns the card, or nothing while no device is connected.
func buildReadiness(n desk.Readiness) []fyne.CanvasObject {
	if n.Connected == 0 {
		return nil
	}

	var left, full string
	switch {
	case n.MinutesLeft > 0:
		left = i18n.N("desk.devices_left", n.MinutesLeft)
	case n.Ready+n.StorageFull < n.Connected:
		left = i18n.T("desk.devices_no_estimate")
	}

	if n.StorageFull > 0 {
		full = i18n.T("desk.devices_full", n.StorageFull)
	}

	badge := widget.Badge{Icon: icons.Download, ShowsCheckMark: n.Ready == n.Connected}
	return []fyne.CanvasObject{
		widget.NewCard(
			widget.CardData{
				Badge:    badge,
				Title:    i18n.T("desk.devices_ready", n.Ready, n.Connected),
				Subtitle: i18n.JoinWithDots(left, full),
			},
			nil,
		),
	}
}
