package codec_test

import (
	"encoding/binary"
	"encoding/hex"
	"slices"
	"strings"
	"testing"

	"phonghop/server/internal/store/codec"
)

// An audit row can be forged to have the same hash as an event. The verifier must reject such a row. Otherwise an
// attacker could rewrite the event log and still match a previously recorded hash of its last event.
func TestEventCannotPassAsAuditRow(t *testing.T) {
	previous := codec.ChainHash{1}
	event := codec.EventRow{Owner: "room", Stream: "room", Seq: 1, Command: strings.Repeat("c", 64), At: 1_800_000_000_000, By: strings.Repeat("p", 31), Body: []byte("{}")}
	head := event.ComputeHash(previous, &codec.ChainHasher{})
	person := slices.Concat([]byte("om\x04room\x02\x40"+event.Command), binary.AppendVarint(nil, event.At), []byte("\x1f"+event.By))
	forged := codec.AuditRow{ID: 2, At: 'r' / 2, Person: string(person), Body: event.Body, Hash: head[:]}
	if forged.ComputeHash(previous, &codec.ChainHasher{}) != head {
		t.Fatal("the forged sign-in must have the event's hash")
	}
	v := codec.NewHashChainVerifier([]string{hex.EncodeToString(head[:])})
	v.StartAfterPrunedEntry(previous[:])
	if chain, err := v.Finish(v.AddAuditRow(forged)); err != nil || chain.FirstBreak == nil || len(chain.EntryCountByFoundHead) > 0 {
		t.Errorf("got %+v, %v; want a broken chain without that head", chain, err)
	}
}
