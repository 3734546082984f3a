package codec

import (
	"bytes"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"time"
)

// ChainReport is the result of verifying the hash chain of a log.
type ChainReport struct {
	Entries int
	// LegacyEntries counts the entries written before hash chains existed. A change to them is detected but cannot be
	// located.
	LegacyEntries int
	Head          string // hash of the last entry; "" if there is none
	Broken        *ChainBreak
	// Seen maps each requested head that was found to the number of entries it covers.
	Seen map[string]int
}

// ChainBreak identifies the first entry that was modified or that follows a missing one.
type ChainBreak struct {
	Line int // 1-based
	What string
	At   time.Time
}

// ChainReports holds the reports for a room's event log and audit log.
type ChainReports struct{ Events, SignIns ChainReport }

// errStop stops the reading of a log whose chain is broken.
var errStop = errors.New("broken")

// Verifier checks a hash chain one entry at a time.
type Verifier struct {
	chain   ChainReport
	hasher  ChainHasher
	last    ChainHash
	lastAt  time.Time
	chained bool
	seen    []string
}

// NewVerifier returns a verifier at the start of a chain. seen lists previously recorded heads to look for.
func NewVerifier(seen []string) *Verifier { return &Verifier{seen: seen} }

// StartAfter starts the chain after the given hash of a pruned entry. Nil starts it at the first entry.
func (v *Verifier) StartAfter(before []byte) {
	copy(v.last[:], before)
	v.chained = true
}

// AddEvent checks the next event log entry. The caller must stop reading on error.
func (v *Verifier) AddEvent(e EventRow) error {
	return v.addEntry(e.ComputeHash(v.last, &v.hasher), e.Hash, e.At, fmt.Sprintf("%s, number %d", e.Stream, e.Seq))
}

// AddAuditRow checks the next audit log entry. The caller must stop reading on error.
func (v *Verifier) AddAuditRow(l AuditRow) error {
	if -64 <= l.At && l.At < 64 {
		// A one-byte time is the first letter of an event's owner: the row could have the
		// hash of an event, and keep a noted head of a rewritten event log alive.
		l.Hash = nil
	}
	return v.addEntry(l.ComputeHash(v.last, &v.hasher), l.Hash, l.At, fmt.Sprintf("number %d", l.ID))
}

// addEntry compares the stored hash of the next entry with the computed hash, want.
func (v *Verifier) addEntry(want ChainHash, stored []byte, at int64, what string) error {
	c := &v.chain
	c.Entries++
	v.lastAt = time.UnixMilli(at).UTC()
	switch {
	case stored == nil && !v.chained:
		c.LegacyEntries++
	case !bytes.Equal(stored, want[:]):
		c.Broken = &ChainBreak{Line: c.Entries, What: what, At: v.lastAt}
		if !v.chained && c.LegacyEntries > 0 {
			c.LegacyEntries++ // this hash covers all legacy entries
		}
		return errStop
	case !v.chained:
		if v.chained = true; c.LegacyEntries > 0 {
			c.LegacyEntries++
		}
	}
	v.last = want
	if len(v.seen) > 0 && v.chained {
		if head := hex.EncodeToString(want[:]); slices.Contains(v.seen, head) {
			v.recordSeen(head)
		}
	}
	return nil
}

func (v *Verifier) recordSeen(head string) {
	if v.chain.Seen == nil {
		v.chain.Seen = map[string]int{}
	}
	v.chain.Seen[head] = v.chain.Entries
}

// Finish returns the report. err is the error that ended the reading, if any.
func (v *Verifier) Finish(err error) (ChainReport, error) {
	if errors.Is(err, errStop) {
		return v.chain, nil
	}
	if !v.chained && v.chain.Entries > 0 { // every start chains the log, so the hashes were removed
		v.chain.Broken = &ChainBreak{Line: v.chain.Entries, What: "no line has a hash", At: v.lastAt}
	}
	if v.chained && v.chain.Entries > 0 {
		v.chain.Head = hex.EncodeToString(v.last[:])
	}
	return v.chain, err
}
