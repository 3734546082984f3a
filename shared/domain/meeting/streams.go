package meeting

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/text"
)

// StreamKind is a kind of event stream. It is also the first segment of a stream's name (SPEC [S1]).
type StreamKind string

// The kinds of stream in a meeting's log.
const (
	StreamMeeting     StreamKind = "meeting"     // description, participants, agenda and sittings
	StreamItem        StreamKind = "item"        // an item's Content
	StreamInk         StreamKind = "ink"         // the shared annotation layer of a document
	StreamSealed      StreamKind = "sealed"      // an item's hidden ballots and unannounced results; never leaves the server
	StreamSecretariat StreamKind = "secretariat" // the secretaries' notes, submissions and service requests
	StreamAbsence     StreamKind = "absence"     // the reasons for absence
	StreamScript      StreamKind = "script"      // the chair's script for an item
	StreamInbox       StreamKind = "inbox"       // what is addressed to one person
)

// Stream identifies an event stream within a meeting. Whatever has its own readers has its own stream, so the server
// authorizes subscriptions and never filters events. The IDs that a kind does not use are empty.
type Stream struct {
	Kind     StreamKind
	Item     ItemID
	Document DocumentID
	Person   PersonID
}

// MeetingStream returns the stream that all participants read.
func MeetingStream() Stream { return Stream{Kind: StreamMeeting} }

// ItemStream returns the stream of an item's Content.
func ItemStream(item ItemID) Stream { return Stream{Kind: StreamItem, Item: item} }

// InkStream returns the stream of a shared annotation layer.
func InkStream(id LayerID) Stream {
	return Stream{Kind: StreamInk, Item: id.Item, Document: id.Document}
}

// SealedStream returns the stream of an item's hidden ballots and results.
func SealedStream(item ItemID) Stream { return Stream{Kind: StreamSealed, Item: item} }

// SecretariatStream returns the secretaries' stream of an item, or of the whole meeting if item is "".
func SecretariatStream(item ItemID) Stream { return Stream{Kind: StreamSecretariat, Item: item} }

// AbsenceStream returns the stream of the reasons for absence.
func AbsenceStream() Stream { return Stream{Kind: StreamAbsence} }

// ScriptStream returns the stream of the chair's script for an item.
func ScriptStream(item ItemID) Stream { return Stream{Kind: StreamScript, Item: item} }

// InboxStream returns the stream of what is addressed to one person.
func InboxStream(owner PersonID) Stream { return Stream{Kind: StreamInbox, Person: owner} }

// Layer returns the layer that a stream of kind StreamInk holds.
func (st Stream) Layer() LayerID { return LayerID{st.Item, st.Document} }

// streamIDs says which IDs follow the meeting's ID in the name of a stream.
type streamIDs int

const (
	noIDs streamIDs = iota
	itemID
	optionalItemID
	itemAndDocumentID
	personID
)

// streamRules describes one kind of stream.
type streamRules struct {
	ids     streamIDs
	mayRead func(State, PersonID, Stream) bool
	part    statePart
}

var streams = map[StreamKind]streamRules{
	StreamMeeting: {
		ids:     noIDs,
		mayRead: func(s State, who PersonID, _ Stream) bool { return s.MaySeeMeeting(who) },
		part:    meetingPart,
	},
	StreamItem: {
		ids:     itemID,
		mayRead: func(s State, who PersonID, st Stream) bool { return s.MaySeeItem(who, st.Item) },
		part:    mapPart(func(s *State, st Stream) (*map[ItemID]Content, ItemID) { return &s.Contents, st.Item }),
	},
	StreamInk: {
		ids:     itemAndDocumentID,
		mayRead: State.mayReadLayer,
		part:    mapPart(func(s *State, st Stream) (*map[LayerID]ink.Layer, LayerID) { return &s.Layers, st.Layer() }),
	},
	StreamSealed: {
		ids:     itemID,
		mayRead: func(State, PersonID, Stream) bool { return false },
		part:    mapPart(func(s *State, st Stream) (*map[ItemID]UnpublishedVoteData, ItemID) { return &s.Sealed, st.Item }),
	},
	StreamSecretariat: {
		ids:     optionalItemID,
		mayRead: State.mayReadSecretariat,
		part:    mapPart(func(s *State, st Stream) (*map[ItemID]secretariat.State, ItemID) { return &s.Secretariat, st.Item }),
	},
	StreamAbsence: {
		ids:     noIDs,
		mayRead: State.mayReadAbsences,
		part:    absencePart,
	},
	StreamScript: {
		ids:     itemID,
		mayRead: State.mayReadScript,
		part:    scriptPart,
	},
	StreamInbox: {
		ids:     personID,
		mayRead: State.mayReadInbox,
		part:    mapPart(func(s *State, st Stream) (*map[PersonID]secretariat.Inbox, PersonID) { return &s.Inboxes, st.Person }),
	},
}

// limitedKinds lists the kinds of stream for which seeing the meeting or the item is not enough. A client that cannot
// subscribe to all streams prefers the earlier kinds.
var limitedKinds = []StreamKind{StreamInbox, StreamSecretariat, StreamAbsence, StreamScript, StreamSealed}

// LimitedStreamsOfMeeting returns the streams with limited readers that the person may read, except those of items.
func (s State) LimitedStreamsOfMeeting(who PersonID) (out []Stream) {
	for _, kind := range limitedKinds {
		st := Stream{Kind: kind}
		if streams[kind].ids == personID {
			st.Person = who
		}
		if s.MayRead(who, st) {
			out = append(out, st)
		}
	}

	return out
}

// LimitedStreamsOfItems returns the items' streams with limited readers that the person may read, kind by kind.
func (s State) LimitedStreamsOfItems(who PersonID, items []ItemID) (out []Stream) {
	for _, kind := range limitedKinds {
		for _, item := range items {
			if st := (Stream{Kind: kind, Item: item}); s.MayRead(who, st) {
				out = append(out, st)
			}
		}
	}
	return out
}

// NewStream returns the stream of a kind whose name has the given IDs after the meeting's ID. ok is false if the kind is
// unknown, or if the IDs are malformed or not those that the kind takes.
func NewStream(kind StreamKind, ids []string) (st Stream, ok bool) {
	st.Kind = kind
	switch {
	case len(ids) == 1 && streams[kind].ids == personID:
		st.Person = PersonID(ids[0])
	case len(ids) == 1:
		st.Item = ItemID(ids[0])
	case len(ids) == 2:
		st.Item = ItemID(ids[0])
		st.Document = DocumentID(ids[1])
	}

	_, ok = st.rules()
	return st, ok && len(ids) <= 2 && !slices.Contains(ids, "")
}

// rules returns the rules of the stream's kind. ok is false unless the kind is known and the stream has exactly its IDs.
func (st Stream) rules() (r streamRules, ok bool) {
	r, ok = streams[st.Kind]
	has := func(id string, wanted bool) bool {
		if wanted {
			return text.ValidID(id)
		}
		return id == ""
	}

	wantsDocument := r.ids == itemAndDocumentID
	namesOptionalItem := r.ids == optionalItemID && st.Item != ""
	wantsItem := r.ids == itemID || wantsDocument || namesOptionalItem
	wantsPerson := r.ids == personID
	return r, ok && has(string(st.Item), wantsItem) && has(string(st.Document), wantsDocument) && has(string(st.Person), wantsPerson)
}

// HasLimitedReaders reports whether seeing the meeting or the item is not enough to read the stream.
func (st Stream) HasLimitedReaders() bool { return slices.Contains(limitedKinds, st.Kind) }

// MayRead reports whether the person may read the stream now. Nobody may read an unknown or malformed stream.
func (s State) MayRead(who PersonID, st Stream) bool {
	r, ok := st.rules()
	return ok && r.mayRead(s, who, st)
}

// Snapshot encodes the stream's part of the state as JSON.
func (s State) Snapshot(st Stream) ([]byte, error) {
	r, ok := st.rules()
	if !ok {
		return nil, fmt.Errorf("unknown stream %v", st)
	}
	return json.Marshal(r.part.snapshot(s, st))
}

// Restore returns the state with the stream's part replaced by a result of Snapshot, or s and an error.
func (s State) Restore(st Stream, snapshot []byte) (State, error) {
	r, ok := st.rules()
	if !ok {
		return s, fmt.Errorf("unknown stream %v", st)
	}

	restored, err := r.part.restore(s, st, snapshot)
	if err != nil {
		return s, err
	}

	return restored, nil
}

// Without returns the state without the stream's part, for example when the user may no longer read it.
func (s State) Without(st Stream) State {
	if r, ok := st.rules(); ok {
		return r.part.drop(s, st)
	}
	return s
}

// statePart gives access to the part of a State that one stream builds.
type statePart struct {
	snapshot func(State, Stream) any
	restore  func(State, Stream, []byte) (State, error)
	drop     func(State, Stream) State
}

// meetingPart is what State encodes as JSON.
var meetingPart = statePart{
	snapshot: func(s State, _ Stream) any { return s },
	restore: func(s State, _ Stream, snapshot []byte) (State, error) {
		out := s.withoutMeetingPart()
		err := json.Unmarshal(snapshot, &out)
		return out, err
	},
	drop: func(s State, _ Stream) State { return s.withoutMeetingPart() },
}

func (s State) withoutMeetingPart() State {
	return State{
		RoomProjectors:      s.RoomProjectors,
		ExcludedFromLibrary: s.ExcludedFromLibrary,
		Contents:            s.Contents,
		Layers:              s.Layers,
		Sealed:              s.Sealed,
		Secretariat:         s.Secretariat,
		Inboxes:             s.Inboxes,
		AbsenceReasons:      s.AbsenceReasons,
		Scripts:             s.Scripts,
	}
}

// mapPart returns the part that is one entry of a map in State. locate returns the map and the key.
func mapPart[K comparable, V any](locate func(*State, Stream) (*map[K]V, K)) statePart {
	return statePart{
		snapshot: func(s State, st Stream) any {
			all, key := locate(&s, st)
			return (*all)[key]
		},
		restore: func(s State, st Stream, snapshot []byte) (State, error) {
			var value V
			err := json.Unmarshal(snapshot, &value)
			all, key := locate(&s, st)
			*all = withEntry(*all, key, value)
			return s, err
		},
		drop: func(s State, st Stream) State {
			all, key := locate(&s, st)
			*all = withoutEntry(*all, key)
			return s
		},
	}
}

// withEntry returns a copy of m, which may be nil, with one entry set.
func withEntry[K comparable, V any](m map[K]V, key K, value V) map[K]V {
	if m == nil {
		return map[K]V{key: value}
	}
	m = maps.Clone(m)
	m[key] = value
	return m
}

// withoutEntry returns a copy of m without the key, or m itself if it lacks the key.
func withoutEntry[K comparable, V any](m map[K]V, key K) map[K]V {
	if _, ok := m[key]; ok {
		m = maps.Clone(m)
		delete(m, key)
	}
	return m
}
