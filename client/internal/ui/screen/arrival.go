package screen

import (
	"slices"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/ui/mainthread"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
)

// Arrival is what the QR code at a door or on a seat says: which meeting one comes to, and whose seat it is. It leads there and offers
// the name; signing in, and saying that one is there, remain the person's own.
type Arrival struct {
	Meeting string
	Person  meeting.PersonID // "" at a door
	// Chosen: it was tapped in another room's list, so that it opens even if it is over.
	Chosen bool
}

// direct is the meeting to go to without being asked: the one whose code was scanned, if it is there for this person.
func (s *Shell) direct() string {
	v, to := s.act.Meetings(), s.options.Arrival
	among := slices.Concat(v.Running, v.Coming)
	if to.Chosen {
		among = append(among, v.Past...)
	}
	if to.Meeting != "" && slices.ContainsFunc(among, func(m agenda.MeetingRow) bool { return m.ID == to.Meeting && m.IsInCurrentRoom() }) {
		return to.Meeting
	}
	return v.Direct
}

// goElsewhere leads to a meeting of another room, as if its code had been scanned there.
func (s *Shell) goElsewhere(m agenda.MeetingRow) {
	if s.going != "" {
		return
	}
	before := s.options.Arrival
	s.going, s.options.Arrival = m.ID, Arrival{Meeting: m.ID, Chosen: true}
	s.redraw()
	s.act.SwitchRoom(m.Elsewhere, m.ID, func(code string) {
		mainthread.Do(func() {
			s.going = ""
			if code != "" {
				s.options.Arrival = before
				s.redraw()
				s.refused(code)
				return
			}
			s.stage = "" // what is on the screen was the other room's
			s.Update()
		})
	})
}

// savePaper fetches a paper and lets the person put it somewhere; took is told a refusal's code, "" when it is there.
func (s *Shell) savePaper(name string, fetch func(done func(data []byte, code string)), took func(code string)) {
	fetch(func(data []byte, code string) {
		mainthread.Do(func() {
			if code != "" {
				took(code)
				return
			}
			s.options.Consoles.Save(s.window, name, data, func(code string) {
				mainthread.Do(func() {
					if took(code); code == "" {
						s.note.show(words.T("vote.chair.saved"))
					}
				})
			})
		})
	})
}
