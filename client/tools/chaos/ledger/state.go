package ledger

import (
	"encoding/json"
	"fmt"
	"strings"
)

// State is the content of a meeting's streams, read from their snapshots.
type State struct {
	loadedStreamNames        map[string]bool   // names of the streams that were read
	valueByStreamAndProperty map[string]string // keys are "stream|property"
	seqByStream              map[string]uint64
}

// NewMeetingState returns an empty state.
func NewMeetingState() *State {
	return &State{loadedStreamNames: map[string]bool{}, valueByStreamAndProperty: map[string]string{}, seqByStream: map[string]uint64{}}
}

// hasStreamOfKey reports whether the state includes the stream that key belongs to. Some people may not read every
// stream.
func (s *State) hasStreamOfKey(key string) bool {
	stream, _, _ := strings.Cut(key, "|")
	return s.loadedStreamNames[stream]
}

// snapshot holds the fields that the ledger checks, for all kinds of stream.
type snapshot struct {
	RSVPs map[string]struct {
		Reply string `json:"reply"`
	} `json:"rsvps"`
	Reasons map[string]string `json:"reasons"`
	Items   map[string]struct {
		Restricted bool `json:"restricted"`
	} `json:"items"`
	Shown struct {
		Document string `json:"document"`
		Page     int    `json:"page"`
	} `json:"shown"`
	Votes []struct {
		ID      string `json:"id"`
		Choices map[string]struct {
			Marks []int `json:"marks"`
		} `json:"choices"`
	} `json:"votes"`
	Strokes []stroke `json:"strokes"`
	Layers  []struct {
		Item     string `json:"item"`
		Document string `json:"document"`
		Layer    struct {
			Strokes []stroke `json:"strokes"`
		} `json:"layer"`
	} `json:"layers"`
	Bookmarks []struct {
		Item     string `json:"item"`
		Document string `json:"document"`
		Page     int    `json:"page"`
	} `json:"bookmarks"`
}

// AddSnapshot adds the snapshot in a stream message to the state. person is the user who received the message.
func (s *State) AddSnapshot(person string, data []byte) error {
	var m message
	if err := json.Unmarshal(data, &m); err != nil {
		return err
	}

	var is snapshot
	if err := json.Unmarshal(m.Snapshot, &is); err != nil {
		return fmt.Errorf("snapshot of %s: %w", m.Stream, err)
	}

	stream := streamNameForPerson(m.Stream, person)
	s.loadedStreamNames[stream] = true
	s.seqByStream[stream] = m.Seq

	set := func(value, format string, a ...any) {
		s.valueByStreamAndProperty[stream+"|"+fmt.Sprintf(format, a...)] = value
	}
	for who, a := range is.RSVPs {
		set(a.Reply, "answer of %s", who)
	}

	for who, reason := range is.Reasons {
		set(reason, "reason of %s", who)
	}

	for id, i := range is.Items {
		set(fmt.Sprint(i.Restricted), "%s is restricted", id)
	}

	set(fmt.Sprintf("%s %d", is.Shown.Document, is.Shown.Page), "page shown")
	for _, v := range is.Votes {
		for who, b := range v.Choices {
			set(fmt.Sprint(b.Marks), "vote %s of %s", v.ID, who)
		}
	}

	for _, o := range is.Strokes {
		set(fmt.Sprint("page ", o.Page), "stroke %s", o.ID)
	}

	for _, sheet := range is.Layers {
		for _, o := range sheet.Layer.Strokes {
			set(fmt.Sprint("page ", o.Page), "stroke %s", o.ID)
		}
	}

	for _, p := range is.Bookmarks {
		set("true", "mark %s %d", p.Document, p.Page)
	}

	return nil
}

// expectedValuesAfterCommand returns the state values that the command should set. The before argument contains the
// values that are expected before the command runs.
func (w *command) expectedValuesAfterCommand(before map[string]string) map[string]string {
	var b commandBody
	if json.Unmarshal(w.body, &b) != nil {
		return nil
	}

	_, rest, _ := strings.Cut(w.stream, "/")
	meeting, _, _ := strings.Cut(rest, "/")
	at := func(stream, format string, a ...any) string { return stream + "|" + fmt.Sprintf(format, a...) }
	item := "item/" + meeting + "/" + b.Data.Item

	layer := "ink/" + meeting + "/" + b.Data.Item + "/" + b.Data.Document
	if strings.HasPrefix(w.stream, "private_notes/") {
		layer = w.stream
	}

	switch b.Kind {
	case "vote.cast":
		return map[string]string{at(item, "vote %s of %s", b.Data.Vote, w.person): fmt.Sprint(b.Data.Ballot.Marks)}
	case "rsvp.give":
		return map[string]string{
			at("meeting/"+meeting, "answer of %s", w.person): b.Data.Reply,
			at("absence/"+meeting, "reason of %s", w.person): b.Data.Reason,
		}
	case "item.set_audience":
		return map[string]string{at("meeting/"+meeting, "%s is restricted", b.Data.ID): fmt.Sprint(b.Data.Restricted)}
	case "page.show":
		return map[string]string{at(item, "page shown"): fmt.Sprintf("%s %d", b.Data.Document, b.Data.Page)}
	case "page.bookmark":
		return map[string]string{at(layer, "mark %s %d", b.Data.Document, b.Data.Page): map[bool]string{true: "true"}[b.Data.On]}
	case "stroke.add":
		return map[string]string{at(layer, "stroke %s", b.Data.Stroke.ID): fmt.Sprint("page ", b.Data.Stroke.Page)}
	case "strokes.erase":
		removed := map[string]string{}
		for _, id := range b.Data.IDs {
			removed[at(layer, "stroke %s", id)] = ""
		}
		return removed
	case "layer.clear":
		removed := map[string]string{}
		for key, value := range before {
			if strings.HasPrefix(key, layer+"|stroke ") && (b.Data.Page == 0 || value == fmt.Sprint("page ", b.Data.Page)) {
				removed[key] = ""
			}
		}
		return removed
	}

	return nil
}
