package codec_test

import (
	"encoding/binary"
	"encoding/hex"
	"slices"
	"strings"
	"testing"

	"phonghop/server/internal/store/codec"
)

// Both chains use the same hash, and a recorded head may be in either. An event disguised as an audit row must not
// make its head appear valid after the event log was rewritten.
func TestEventCannotPassAsAuditRow(t *testing.T) {
	previous := codec.ChainHash{1}
	event := codec.EventRow{Owner: "room", Stream: "room", Seq: 1, Command: strings.Repeat("c", 64), At: 1_800_000_000_000, By: strings.Repeat("p", 31), Body: []byte("{}")}
	head := event.ComputeHash(previous, &codec.ChainHasher{})
	person := slices.Concat([]byte("om\x04room\x02\x40"+event.Command), binary.AppendVarint(nil, event.At), []byte("\x1f"+event.By))
	forged := codec.AuditRow{ID: 2, At: 'r' / 2, Person: string(person), Body: event.Body, Hash: head[:]}
	if forged.ComputeHash(previous, &codec.ChainHasher{}) != head {
		t.Fatal("the forged sign-in must have the event's hash")
	}
	v := codec.NewVerifier([]string{hex.EncodeToString(head[:])})
	v.StartAfter(previous[:])
	if chain, err := v.Finish(v.AddAuditRow(forged)); err != nil || chain.FirstBreak == nil || len(chain.FoundHeads) > 0 {
		t.Errorf("got %+v, %v; want a broken chain without that head", chain, err)
	}
}
