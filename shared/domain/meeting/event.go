package meeting

import (
	"time"
)

// Event is one entry in a meeting's event log. Its kind and version never change.
type Event struct {
	// Stream is the stream that holds the event.
	Stream
	// By is the actor. For is the person on whose behalf they acted, if any.
	By, For PersonID
	At      time.Time
	Body    Body
}

// Body is the payload of an event. Kind has the form "noun.verb", in the past tense.
type Body interface{ Kind() string }
