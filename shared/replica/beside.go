package replica

import (
	"cmp"
	"fmt"
	"slices"

	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// Beside the meeting's stream and its items' are those that few may read: what
// its secretaries keep, and what is between them and one person. They are
// followed with the meeting, behind the items.

func beside(name protocol.StreamName) bool {
	return name.Desk || name.Absence || name.Person != "" && !name.OfTasks()
}

// besides lists those streams that this person may read, the running item's first.
func (r *Replica) besides(f *followed) []protocol.StreamName {
	s := f.confirmed
	var out []protocol.StreamName
	if s.MaySeeBox(r.opt.Person, r.opt.Person) {
		out = append(out, protocol.StreamName{Meeting: f.id, Person: string(r.opt.Person)})
	}
	if s.MaySeeDesk(r.opt.Person, "") {
		out = append(out, protocol.StreamName{Meeting: f.id, Desk: true})
	}
	if s.MaySeeAbsences(r.opt.Person) {
		out = append(out, protocol.StreamName{Meeting: f.id, Absence: true})
	}
	for _, id := range r.wanted(f) {
		if s.MaySeeDesk(r.opt.Person, id) {
			out = append(out, protocol.StreamName{Meeting: f.id, Item: string(id), Desk: true})
		}
	}
	return out
}

func (f *followed) beside(name protocol.StreamName) *link {
	l, ok := f.sides[name]
	if !ok {
		l = &link{}
		f.sides[name] = l
	}
	return l
}

// askBesides asks for those that are wanted and not followed, and lets go of
// those that are no longer for this person.
func (r *Replica) askBesides(f *followed, e *Effects) {
	wanted := r.besides(f)
	for _, name := range sortedBesides(f) {
		if !slices.Contains(wanted, name) {
			l := f.sides[name]
			e.unsubscribe(release(l, name.String())...)
			r.dropBeside(f, name, e)
			if l.asked == 0 {
				delete(f.sides, name)
			}
		}
	}
	if !f.open || !f.live {
		return
	}
	var asks []protocol.Position
	n := r.following()
	for _, name := range wanted {
		if l := f.beside(name); !l.live && !l.waiting() && l.code == "" && n < protocol.MaxStreams {
			n++
			asks = append(asks, ask(l, name.String()))
		}
	}
	e.subscribe(asks...)
}

// closeBesides stops following them; what is held stays.
func (f *followed) closeBesides(e *Effects) {
	for _, name := range sortedBesides(f) {
		l := f.sides[name]
		e.unsubscribe(release(l, name.String())...)
		if !l.held && l.asked == 0 {
			delete(f.sides, name)
		}
	}
}

// dropBeside forgets what is held of one.
func (r *Replica) dropBeside(f *followed, name protocol.StreamName, e *Effects) {
	l := f.sides[name]
	if l.held {
		e.change(name.String())
	}
	l.held, l.epoch, l.seq = false, "", 0
	switch {
	case name.Absence:
		f.confirmed.Absences = nil
	case name.Desk:
		f.confirmed = f.confirmed.ForgetDesk(meeting.ItemID(name.Item))
	default:
		f.confirmed = f.confirmed.ForgetBox(meeting.PersonID(name.Person))
	}
}

func (r *Replica) keepBesides(f *followed, out *keptState) error {
	for _, name := range sortedBesides(f) {
		if l := f.sides[name]; l.held {
			snapshot, err := f.confirmed.BoxSnapshot(meeting.PersonID(name.Person))
			if name.Desk {
				snapshot, err = f.confirmed.DeskSnapshot(meeting.ItemID(name.Item))
			} else if name.Absence {
				snapshot, err = f.confirmed.AbsenceSnapshot()
			}
			if err != nil {
				return fmt.Errorf("keep %s: %w", name, err)
			}
			out.add(name.String(), l, snapshot)
		}
	}
	return nil
}

func sortedBesides(f *followed) []protocol.StreamName {
	out := make([]protocol.StreamName, 0, len(f.sides))
	for name := range f.sides {
		out = append(out, name)
	}
	slices.SortFunc(out, func(a, b protocol.StreamName) int {
		return cmp.Or(cmp.Compare(a.Person, b.Person), cmp.Compare(a.Item, b.Item), cmp.Compare(a.String(), b.String()))
	})
	return out
}
