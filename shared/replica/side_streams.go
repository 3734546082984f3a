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
	return name.Secretariat || name.Absence || name.Person != "" && !name.IsTasks()
}

// wantedSideStreams returns the side streams that the user may read, with the running item's before those of other
// items.
func (r *Replica) wantedSideStreams(sub *meetingSubscription) []protocol.StreamName {
	s := sub.confirmed
	var out []protocol.StreamName
	if s.MaySeeInbox(r.options.Person, r.options.Person) {
		out = append(out, protocol.StreamName{Meeting: sub.id, Person: string(r.options.Person)})
	}
	if s.MaySeeSecretariat(r.options.Person, "") {
		out = append(out, protocol.StreamName{Meeting: sub.id, Secretariat: true})
	}
	if s.MaySeeAbsences(r.options.Person) {
		out = append(out, protocol.StreamName{Meeting: sub.id, Absence: true})
	}
	for _, id := range r.wantedItems(sub) {
		if s.MaySeeSecretariat(r.options.Person, id) {
			out = append(out, protocol.StreamName{Meeting: sub.id, Item: string(id), Secretariat: true})
		}
	}
	return out
}

func (sub *meetingSubscription) sideStream(name protocol.StreamName) *subscription {
	l, ok := sub.sideStreams[name]
	if !ok {
		l = &subscription{}
		sub.sideStreams[name] = l
	}
	return l
}

// reconcileSideStreams subscribes to the side streams that the user may read and evicts the others.
func (r *Replica) reconcileSideStreams(sub *meetingSubscription, effects *Effects) {
	wanted := r.wantedSideStreams(sub)
	for _, name := range sortedSideStreams(sub) {
		if !slices.Contains(wanted, name) {
			l := sub.sideStreams[name]
			effects.unsubscribe(releaseStream(l, name.String())...)
			r.evictSideStream(sub, name, effects)
			if l.pendingResponses == 0 {
				delete(sub.sideStreams, name)
			}
		}
	}
	if !sub.isOpen || !sub.isLive {
		return
	}
	var requests []protocol.Position
	n := r.subscriptionCount()
	for _, name := range wanted {
		if l := sub.sideStream(name); !l.isLive && !l.isAwaitingResponse() && l.refusalCode == "" && n < protocol.MaxStreams {
			n++
			requests = append(requests, requestStream(l, name.String()))
		}
	}
	effects.subscribe(requests...)
}

// closeSideStreams unsubscribes from the side streams and keeps their cached state.
func (sub *meetingSubscription) closeSideStreams(effects *Effects) {
	for _, name := range sortedSideStreams(sub) {
		l := sub.sideStreams[name]
		effects.unsubscribe(releaseStream(l, name.String())...)
		if !l.isCached && l.pendingResponses == 0 {
			delete(sub.sideStreams, name)
		}
	}
}

// evictSideStream removes the cached state of a side stream.
func (r *Replica) evictSideStream(sub *meetingSubscription, name protocol.StreamName, effects *Effects) {
	l := sub.sideStreams[name]
	if l.isCached {
		effects.markChanged(name.String())
	}
	l.isCached, l.epoch, l.seq = false, "", 0
	switch {
	case name.Absence:
		sub.confirmed.AbsenceReasons = nil
	case name.Secretariat:
		sub.confirmed = sub.confirmed.EvictSecretariat(meeting.ItemID(name.Item))
	default:
		sub.confirmed = sub.confirmed.EvictInbox(meeting.PersonID(name.Person))
	}
}

func (r *Replica) exportSideStreams(sub *meetingSubscription, out *savedState) error {
	for _, name := range sortedSideStreams(sub) {
		if l := sub.sideStreams[name]; l.isCached {
			snapshot, err := sub.confirmed.InboxSnapshot(meeting.PersonID(name.Person))
			if name.Secretariat {
				snapshot, err = sub.confirmed.SecretariatSnapshot(meeting.ItemID(name.Item))
			} else if name.Absence {
				snapshot, err = sub.confirmed.AbsenceSnapshot()
			}
			if err != nil {
				return fmt.Errorf("cannot export %s: %w", name, err)
			}
			out.add(name.String(), l, snapshot)
		}
	}
	return nil
}

func sortedSideStreams(sub *meetingSubscription) []protocol.StreamName {
	out := make([]protocol.StreamName, 0, len(sub.sideStreams))
	for name := range sub.sideStreams {
		out = append(out, name)
	}
	slices.SortFunc(out, func(a, b protocol.StreamName) int {
		return cmp.Or(cmp.Compare(a.Person, b.Person), cmp.Compare(a.Item, b.Item), cmp.Compare(a.String(), b.String()))
	})
	return out
}
