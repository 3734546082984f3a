package ledger

import (
	"encoding/json"
	"strings"
)

// message holds the fields of a socket message that the ledger needs (SPEC.md sections M, S, C).
type message struct {
	Type      string          `json:"type"`
	Command   string          `json:"command"`
	Stream    string          `json:"stream"`
	Epoch     string          `json:"epoch"`
	Seq       uint64          `json:"seq"`
	Events    []event         `json:"events"`
	Snapshot  json.RawMessage `json:"snapshot"`
	Positions []Position      `json:"positions"`
	Body      json.RawMessage `json:"body"`
	Code      string          `json:"code"`
}

type event struct {
	Seq     uint64          `json:"seq"`
	Command string          `json:"command"`
	Body    json.RawMessage `json:"body"`
}

// Position is a sequence number in a stream.
type Position struct {
	Stream string `json:"stream"`
	Seq    uint64 `json:"seq"`
}

// stroke is an ink stroke on a page [W3].
type stroke struct {
	ID   string `json:"id"`
	Page int    `json:"page"`
}

// commandBody holds the fields of the commands whose effect the ledger checks.
type commandBody struct {
	Kind string `json:"kind"`
	Data struct {
		ID         string   `json:"id"`
		Item       string   `json:"item"`
		Vote       string   `json:"vote"`
		Document   string   `json:"document"`
		Page       int      `json:"page"`
		Restricted bool     `json:"restricted"`
		On         bool     `json:"on"`
		Reply      string   `json:"reply"`
		Reason     string   `json:"reason"`
		IDs        []string `json:"ids"`
		Stroke     stroke   `json:"stroke"`
		Ballot     struct {
			Marks []int `json:"marks"`
		} `json:"ballot"`
	} `json:"data"`
}

// isFinal reports whether an answer code is permanent [C4]. After the two transient codes nothing has happened, and
// the client resends the command before all later ones [C6].
func isFinal(code string) bool { return code != "unavailable" && code != "storage_full" }

// qualifyStream appends the person to the name of a private stream, which on the wire is the same for everybody [W7].
func qualifyStream(stream, person string) string {
	if strings.HasPrefix(stream, "person/") {
		return stream + " of " + person
	}
	return stream
}
