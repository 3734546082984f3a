package replica

import (
	"cmp"
	"fmt"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// isSideStream reports whether the stream is a secretariat or inbox stream. Few people may read these; they are
// subscribed to with the meeting, after its items.

func isSideStream(name protocol.StreamName) bool {
	return name.Desk || name.Absence || name.Person != "" && !name.IsTasks()
}

// wantedSideStreams returns the side streams that the user may read, with the running item's before those of other
// items.
func (r *Replica) wantedSideStreams(f *meetingSub) []protocol.StreamName {
	s := f.confirmed
	var out []protocol.StreamName
	if s.MaySeeInbox(r.opt.Person, r.opt.Person) {
		out = append(out, protocol.StreamName{Meeting: f.id, Person: string(r.opt.Person)})
	}
	if s.MaySeeSecretariat(r.opt.Person, "") {
		out = append(out, protocol.StreamName{Meeting: f.id, Desk: true})
	}
	if s.MaySeeAbsences(r.opt.Person) {
		out = append(out, protocol.StreamName{Meeting: f.id, Absence: true})
	}
	for _, id := range r.wantedItems(f) {
		if s.MaySeeSecretariat(r.opt.Person, id) {
			out = append(out, protocol.StreamName{Meeting: f.id, Item: string(id), Desk: true})
		}
	}
	return out
}

func (f *meetingSub) sideStream(name protocol.StreamName) *subscription {
	l, ok := f.sideStreams[name]
	if !ok {
		l = &subscription{}
		f.sideStreams[name] = l
	}
	return l
}

// reconcileSideStreams subscribes to the side streams that the user may read and evicts the others.
func (r *Replica) reconcileSideStreams(f *meetingSub, e *Effects) {
	wanted := r.wantedSideStreams(f)
	for _, name := range sortedSideStreams(f) {
		if !slices.Contains(wanted, name) {
			l := f.sideStreams[name]
			e.unsubscribe(releaseStream(l, name.String())...)
			r.evictSideStream(f, name, e)
			if l.outstanding == 0 {
				delete(f.sideStreams, name)
			}
		}
	}
	if !f.open || !f.live {
		return
	}
	var requests []protocol.Position
	n := r.subscriptionCount()
	for _, name := range wanted {
		if l := f.sideStream(name); !l.live && !l.waiting() && l.code == "" && n < protocol.MaxStreams {
			n++
			requests = append(requests, requestStream(l, name.String()))
		}
	}
	e.subscribe(requests...)
}

// closeSideStreams unsubscribes from the side streams and keeps their cached state.
func (f *meetingSub) closeSideStreams(e *Effects) {
	for _, name := range sortedSideStreams(f) {
		l := f.sideStreams[name]
		e.unsubscribe(releaseStream(l, name.String())...)
		if !l.cached && l.outstanding == 0 {
			delete(f.sideStreams, name)
		}
	}
}

// evictSideStream removes the cached state of a side stream.
func (r *Replica) evictSideStream(f *meetingSub, name protocol.StreamName, e *Effects) {
	l := f.sideStreams[name]
	if l.cached {
		e.markChanged(name.String())
	}
	l.cached, l.epoch, l.seq = false, "", 0
	switch {
	case name.Absence:
		f.confirmed.Absences = nil
	case name.Desk:
		f.confirmed = f.confirmed.EvictSecretariat(meeting.ItemID(name.Item))
	default:
		f.confirmed = f.confirmed.EvictInbox(meeting.PersonID(name.Person))
	}
}

func (r *Replica) exportSideStreams(f *meetingSub, out *savedState) error {
	for _, name := range sortedSideStreams(f) {
		if l := f.sideStreams[name]; l.cached {
			snapshot, err := f.confirmed.InboxSnapshot(meeting.PersonID(name.Person))
			if name.Desk {
				snapshot, err = f.confirmed.SecretariatSnapshot(meeting.ItemID(name.Item))
			} else if name.Absence {
				snapshot, err = f.confirmed.AbsenceSnapshot()
			}
			if err != nil {
				return fmt.Errorf("cannot export %s: %w", name, err)
			}
			out.add(name.String(), l, snapshot)
		}
	}
	return nil
}

func sortedSideStreams(f *meetingSub) []protocol.StreamName {
	out := make([]protocol.StreamName, 0, len(f.sideStreams))
	for name := range f.sideStreams {
		out = append(out, name)
	}
	slices.SortFunc(out, func(a, b protocol.StreamName) int {
		return cmp.Or(cmp.Compare(a.Person, b.Person), cmp.Compare(a.Item, b.Item), cmp.Compare(a.String(), b.String()))
	})
	return out
}
