package meeting

import (
	"reflect"
	"slices"

	"phonghop/shared/envelope"
)

// Apply returns the state after one event. It is deterministic and never fails: an event of an unknown kind, or one
// that refers to something missing, changes nothing.
//
// An event changes only its own stream's part of the state, so each stream can be resumed independently.
func Apply(s State, e Event) State {
	apply, isKnown := applyByEvent[eventKey{e.Stream.Kind, reflect.TypeOf(e.Body)}]
	if _, isValidStream := e.rules(); !isKnown || !isValidStream {
		return s
	}
	return apply(s, e)
}

type eventKey struct {
	stream StreamKind
	body   reflect.Type
}

// declareEvents fills these tables while the package is initialised. They never change afterwards.
var (
	applyByEvent = map[eventKey]func(State, Event) State{}
	// eventTypes has the events of version 1. If a kind gets a new version, DecodeBody must convert the older ones.
	eventTypes = envelope.Types[Body]{}
)

// declareEvent makes the event B known to the codec, and applies it in streams of one kind. apply must change only that
// stream's part of the state. Call it beside the event, as `var _ = declareEvent(…)`.
func declareEvent[B Body](stream StreamKind, apply func(State, B, Event) State) struct{} {
	var zero B
	return declareEvents(stream, func(s State, e Event) State { return apply(s, e.Body.(B), e) }, zero)
}

// declareEvents is like declareEvent for events that share a function. It panics if an event is declared twice for a stream, or
// if two types have the same kind.
func declareEvents(stream StreamKind, apply func(State, Event) State, bodies ...Body) struct{} {
	for _, b := range bodies {
		key := eventKey{stream, reflect.TypeOf(b)}
		other, isTaken := eventTypes[b.Kind()]
		if applyByEvent[key] != nil || (isTaken && other != key.body) {
			panic("event " + b.Kind() + " is declared twice")
		}
		applyByEvent[key] = apply
		eventTypes[b.Kind()] = key.body
	}
	return struct{}{}
}

// inItem adapts a function that applies an event to an item's content, and reports whether the content changed.
func inItem(apply func(Content, Event) (Content, bool)) func(State, Event) State {
	return func(s State, e Event) State {
		if next, changed := apply(s.Contents[e.Item], e); changed {
			s.Contents = withEntry(s.Contents, e.Item, next)
		}
		return s
	}
}

func without[T comparable](list []T, x T) []T {
	if !slices.Contains(list, x) {
		return list
	}
	return slices.DeleteFunc(slices.Clone(list), func(y T) bool { return y == x })
}
