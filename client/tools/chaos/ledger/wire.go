package ledger

import (
	"encoding/json"
	"strings"
)

// message holds the fields of a socket message that the ledger needs (SPEC.md sections M, S, C).
type message struct {
	Type                  string          `json:"type"`
	Command               string          `json:"command"`
	Stream                string          `json:"stream"`
	Epoch                 string          `json:"epoch"`
	Seq                   uint64          `json:"seq"`
	Events                []event         `json:"events"`
	Snapshot              json.RawMessage `json:"snapshot"`
	PositionsAfterCommand []Position      `json:"positions_after_command"`
	Body                  json.RawMessage `json:"body"`
	Code                  string          `json:"code"`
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

// isFinalAnswerCode reports whether an answer code is final [C4]. Only two codes are not final, and both mean that the
// server did not execute the command. The client then resends that command before all later commands [C6].
func isFinalAnswerCode(code string) bool { return code != "unavailable" && code != "storage_full" }

// streamNameForPerson appends the person's ID to the name of a private stream, because the protocol uses the same name
// for every person's private stream [W7].
func streamNameForPerson(stream, person string) string {
	if strings.HasPrefix(stream, "private_notes/") {
		return stream + " of " + person
	}
	return stream
}
