package meeting

import (
	"time"
)

// Event is one entry in a meeting's event log. Its kind and version never change.
type Event struct {
	// Item is the item whose stream holds the event, or empty for the meeting stream.
	Item ItemID
	// Document is set, together with Item, if the event belongs to the stream of that document's shared annotation
	// layer.
	Document DocumentID
	// Sealed is true if the event belongs to the item's sealed stream, which only the server reads.
	Sealed bool
	// Secretariat is true if the event belongs to a stream for secretaries. Each agenda item has such a stream, and so
	// does the meeting. If Item is empty, the event belongs to the meeting's stream for secretaries.
	Secretariat bool
	// Absence is true if the event belongs to the stream that holds the reasons for absence.
	Absence bool
	// Script is true if the event belongs to the stream that holds the chair's script for Item.
	Script bool
	// To is the person whose private inbox stream contains the event. It is empty for events of other streams.
	To PersonID
	// By is the actor. For is the person on whose behalf they acted, if any.
	By, For PersonID
	At      time.Time
	Body    Body
}

// Body is the payload of an event. Kind has the form "noun.verb", in the past tense.
type Body interface{ Kind() string }
