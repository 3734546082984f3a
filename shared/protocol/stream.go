package protocol

import (
	"slices"
	"strings"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// The kinds of stream that are not part of a meeting's log. State.MayRead of package meeting refuses them.
const (
	StreamRoom         meeting.StreamKind = RoomStream      // the roster
	StreamTasks        meeting.StreamKind = "tasks"         // the tasks of Person
	StreamPrivateNotes meeting.StreamKind = "private_notes" // the signed-in person's notes in Meeting
)

// RoomStream is the name of the roster's stream.
const RoomStream = "room"

// StreamName is a parsed stream name (SPEC [S1]). Meeting is empty for StreamRoom and StreamTasks.
type StreamName struct {
	Meeting string
	meeting.Stream
}

// NameOf returns the name of one of a meeting's streams.
func NameOf(meetingID string, stream meeting.Stream) StreamName { return StreamName{meetingID, stream} }

// String returns the wire form: the kind and the IDs that are set, separated by slashes.
func (s StreamName) String() string {
	parts := []string{string(s.Kind), s.Meeting, string(s.Item), string(s.Document), string(s.Person)}
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), "/")
}

// ParseStream parses a stream name that a client may use. ok is false, and the result zero, if the name is malformed or
// is that of a sealed stream.
func ParseStream(name string) (s StreamName, ok bool) {
	if s, ok = ParseStoredStream(name); !ok || s.Kind == meeting.StreamSealed {
		return StreamName{}, false
	}
	return s, true
}

// ParseStoredStream is like ParseStream, but also accepts sealed streams. Use it only for names from the server's log.
func ParseStoredStream(name string) (s StreamName, ok bool) {
	parts := strings.Split(name, "/")
	s.Kind = meeting.StreamKind(parts[0])
	switch ids := parts[1:]; {
	case len(ids) == 0:
		ok = s.Kind == StreamRoom
	case !text.ValidID(ids[0]):
		return StreamName{}, false
	case s.Kind == StreamTasks:
		s.Person = meeting.PersonID(ids[0])
		ok = len(ids) == 1
	case s.Kind == StreamPrivateNotes:
		s.Meeting = ids[0]
		ok = len(ids) == 1
	default:
		s.Meeting = ids[0]
		s.Stream, ok = meeting.NewStream(s.Kind, ids[1:])
	}

	if !ok {
		return StreamName{}, false
	}

	return s, true
}

// MeetingStream returns the name of a meeting's stream.
func MeetingStream(meetingID string) string {
	return NameOf(meetingID, meeting.MeetingStream()).String()
}

// ItemStream returns the name of an agenda item's stream.
func ItemStream(meetingID, item string) string {
	return NameOf(meetingID, meeting.ItemStream(meeting.ItemID(item))).String()
}

// InkStream returns the name of the stream of a document's shared annotation layer. Clients subscribe to it while the
// document is open.
func InkStream(meetingID, item, document string) string {
	return NameOf(meetingID, meeting.InkStream(meeting.LayerID{Item: meeting.ItemID(item), Document: meeting.DocumentID(document)})).
		String()
}

// PrivateStream returns the name of the event stream that holds the user's private notes in a meeting. The name
// contains no person ID, because the server always resolves it to the user who is signed in on the connection.
func PrivateStream(meetingID string) string { return string(StreamPrivateNotes) + "/" + meetingID }

// TasksStream returns the name of the stream of a person's tasks. Only that person may read it.
func TasksStream(person string) string { return string(StreamTasks) + "/" + person }
