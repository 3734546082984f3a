package screen

import (
	"slices"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/shared/domain/meeting"
)

// Arrival is the content of a QR code on a door or a seat: the meeting and, for a seat, its occupant. It only
// preselects them; the user must still sign in and check in.
type Arrival struct {
	Meeting string
	Person  meeting.PersonID // "" for the code on a door
	// Chosen is true if the meeting was tapped in the list of another room. It then opens even if it has ended.
	Chosen bool
}

// autoOpenMeetingID returns the meeting to open automatically. A meeting whose QR code was scanned has priority, if
// the user can access it.
func (s *Shell) autoOpenMeetingID() string {
	v, to := s.actions.Meetings(), s.options.Arrival
	among := slices.Concat(v.Running, v.Coming)
	if to.Chosen {
		among = append(among, v.Past...)
	}
	if to.Meeting != "" && slices.ContainsFunc(among, func(m agenda.MeetingRow) bool { return m.ID == to.Meeting && m.IsInCurrentRoom() }) {
		return to.Meeting
	}
	return v.Direct
}

// openInOtherRoom opens a meeting of another room as if its QR code had been scanned there.
func (s *Shell) openInOtherRoom(m agenda.MeetingRow) {
	if s.switchingTo != "" {
		return
	}
	before := s.options.Arrival
	s.switchingTo, s.options.Arrival = m.ID, Arrival{Meeting: m.ID, Chosen: true}
	s.redraw()
	s.actions.SwitchRoom(m.Elsewhere, m.ID, func(code string) {
		mainthread.Do(func() {
			s.switchingTo = ""
			if code != "" {
				s.options.Arrival = before
				s.redraw()
				s.showResult(code)
				return
			}
			s.stage = "" // reset the stack: it belongs to the previous room
			s.Update()
		})
	})
}

// saveGeneratedFile fetches a generated document and lets the user save it. took receives a refusal code, or "" on
// success.
func (s *Shell) saveGeneratedFile(name string, fetch func(done func(data []byte, code string)), took func(code string)) {
	fetch(func(data []byte, code string) {
		mainthread.Do(func() {
			if code != "" {
				took(code)
				return
			}
			s.options.Consoles.Save(s.window, name, data, func(code string) {
				mainthread.Do(func() {
					if took(code); code == "" {
						s.toast.show(i18n.T("vote.chair.saved"))
					}
				})
			})
		})
	})
}
