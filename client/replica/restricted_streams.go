package replica

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Restricted streams are those with limited readers (meeting.Stream.HasLimitedReaders). The replica subscribes to them
// when a meeting is opened, after the streams of the agenda items.

// restrictedStreamsToSubscribe returns the restricted streams that the user may read. Those of the agenda item in progress
// come before those of the other items. In a very large meeting, the list is cut to leave reservedStreams free.
func (r *Replica) restrictedStreamsToSubscribe(sub *meetingSubscription) (out []protocol.StreamName) {
	s := sub.confirmedState
	me := r.options.Person
	items := r.itemsToSubscribe(sub)
	first, others := sub.splitItemsByPriority(items)

	ofItems := slices.Concat(s.LimitedStreamsOfItems(me, first), s.LimitedStreamsOfItems(me, others))
	room := max(protocol.MaxStreams-reservedStreams-len(items), 0)
	for _, stream := range append(s.LimitedStreamsOfMeeting(me), ofItems[:min(len(ofItems), room)]...) {
		out = append(out, protocol.NameOf(sub.id, stream))
	}

	return out
}

const (
	// reservedStreams is the part of protocol.MaxStreams that the restricted streams of a meeting's items leave to
	// annotations, notes, tasks and other meetings.
	reservedStreams = 48
	// maxPreferredItems limits the items that PreferItem remembers, and the postponed items that get priority.
	maxPreferredItems = 32
)

// splitItemsByPriority separates the running item, the preferred items and the first postponed items, which the next
// meeting copies, from the others. It changes nothing if the restricted streams of all items fit.
func (sub *meetingSubscription) splitItemsByPriority(items []meeting.ItemID) (first, others []meeting.ItemID) {
	if fitsWithRestrictedStreams(len(items)) {
		return nil, items
	}

	s := sub.confirmedState
	postponed := 0
	for _, id := range items {
		isPostponed := s.Items[id].State == meeting.Postponed
		if isPostponed {
			postponed++
		}

		isEarlyPostponed := isPostponed && postponed <= maxPreferredItems
		if id == s.Current || slices.Contains(sub.preferredItems, id) || isEarlyPostponed {
			first = append(first, id)
		} else {
			others = append(others, id)
		}
	}

	return first, others
}

// fitsWithRestrictedStreams reports whether a connection can hold each item's own, secretariat and script stream.
func fitsWithRestrictedStreams(itemCount int) bool {
	return 3*itemCount <= protocol.MaxStreams-reservedStreams
}

// NeedsPreferItem reports whether PreferItem would have an effect.
func (r *Replica) NeedsPreferItem(meetingID string, item meeting.ItemID) bool {
	sub, ok := r.meetings[meetingID]
	return ok && item != "" && !fitsWithRestrictedStreams(len(sub.confirmedState.Agenda)) && !slices.Contains(sub.preferredItems, item)
}

// PreferItem subscribes to the secretariat and script streams of an item that is on screen, in a meeting that has too
// many items to subscribe to all of them. The streams of another item are dropped if necessary.
func (r *Replica) PreferItem(meetingID string, item meeting.ItemID) (e Effects) {
	if !r.NeedsPreferItem(meetingID, item) {
		return e
	}
	sub := r.meetings[meetingID]
	sub.preferredItems = append(sub.preferredItems[max(len(sub.preferredItems)+1-maxPreferredItems, 0):], item)
	r.reconcileRestrictedStreams(sub, &e)
	r.recomputePrediction(sub, &e)
	return e
}

func (sub *meetingSubscription) restrictedStream(name protocol.StreamName) *subscription {
	l, ok := sub.restrictedStreams[name]
	if !ok {
		l = &subscription{}
		sub.restrictedStreams[name] = l
	}
	return l
}

// reconcileRestrictedStreams subscribes to the secretariat and inbox streams that the user may read, and removes the
// others from the cache.
func (r *Replica) reconcileRestrictedStreams(sub *meetingSubscription, effects *Effects) {
	wanted := r.restrictedStreamsToSubscribe(sub)
	isWanted := make(map[protocol.StreamName]bool, len(wanted))
	for _, name := range wanted {
		isWanted[name] = true
	}

	for _, name := range sortedRestrictedStreams(sub) {
		if !isWanted[name] {
			l := sub.restrictedStreams[name]
			effects.unsubscribe(markUnsubscribed(l, name.String())...)
			r.evictRestrictedStream(sub, name, effects)
			if l.pendingResponses == 0 {
				delete(sub.restrictedStreams, name)
			}
		}
	}

	if !sub.isOpen || !sub.isLive {
		return
	}

	var requests []protocol.Position
	n := r.subscriptionCount()
	for _, name := range wanted {
		if l := sub.restrictedStream(name); !l.isLive && !l.isAwaitingResponse() && l.refusalCode == "" && n < protocol.MaxStreams {
			n++
			requests = append(requests, markSubscriptionRequested(l, name.String()))
		}
	}

	effects.subscribe(requests...)
}

// closeRestrictedStreams unsubscribes from the secretariat and inbox streams and keeps their cached state.
func (sub *meetingSubscription) closeRestrictedStreams(effects *Effects) {
	for _, name := range sortedRestrictedStreams(sub) {
		l := sub.restrictedStreams[name]
		effects.unsubscribe(markUnsubscribed(l, name.String())...)
		if !l.hasCachedState && l.pendingResponses == 0 {
			delete(sub.restrictedStreams, name)
		}
	}
}

// evictRestrictedStream removes the cached state of a secretariat or inbox stream.
func (r *Replica) evictRestrictedStream(sub *meetingSubscription, name protocol.StreamName, effects *Effects) {
	l := sub.restrictedStreams[name]
	if l.hasCachedState {
		effects.markChanged(name.String())
	}
	l.hasCachedState = false
	l.epoch = ""
	l.seq = 0
	sub.confirmedState = sub.confirmedState.Without(name.Stream)
}

func (r *Replica) exportRestrictedStreams(sub *meetingSubscription, out *savedState) error {
	for _, name := range sortedRestrictedStreams(sub) {
		if l := sub.restrictedStreams[name]; l.hasCachedState {
			snapshot, err := sub.confirmedState.Snapshot(name.Stream)
			if err != nil {
				return fmt.Errorf("cannot export %s: %w", name, err)
			}
			out.add(name.String(), l, snapshot)
		}
	}

	return nil
}

func sortedRestrictedStreams(sub *meetingSubscription) []protocol.StreamName {
	return slices.SortedFunc(maps.Keys(sub.restrictedStreams), func(a, b protocol.StreamName) int {
		return cmp.Or(cmp.Compare(a.Person, b.Person), cmp.Compare(a.Item, b.Item), cmp.Compare(a.Kind, b.Kind))
	})
}
