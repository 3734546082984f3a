package codec_test

import (
	"encoding/hex"
	"testing"

	"phonghop/server/internal/store/codec"
)

// An audit row must not have the hash of an event. Otherwise an attacker could rewrite the event log and still match a
// previously recorded hash of its last event.
func TestEventCannotPassAsAuditRow(t *testing.T) {
	previous := codec.ChainHash{1}
	event := codec.EventRow{Body: []byte("{}")}
	head := event.ComputeHash(previous, &codec.ChainHasher{})
	forged := codec.AuditRow{Body: event.Body, Hash: head[:]} // the fields of both encode to seven zero bytes and the body
	v := codec.NewHashChainVerifier([]string{hex.EncodeToString(head[:])})
	v.StartAfterPrunedEntry(previous[:])
	if chain, err := v.Finish(v.AddAuditRow(forged)); err != nil || chain.FirstBreak == nil || len(chain.EntryCountByFoundHead) > 0 {
		t.Errorf("got %+v, %v; want a broken chain without that head", chain, err)
	}
}
