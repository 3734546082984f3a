package kept

import (
	"bytes"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"time"
)

// Chain is what the chain of a log shows.
type Chain struct {
	Lines int
	// Before counts the lines of earlier versions: a change among them shows,
	// but not where.
	Before int
	Head   string // names the log up to its last line; "" where it has none
	Broken *Broken
	// Seen tells of the heads that were asked for how many lines they cover.
	Seen map[string]int
}

// Broken is the first line that is not as it was written, or before which one
// is missing.
type Broken struct {
	Line int // from 1
	What string
	At   time.Time
}

// Chains are those of a room.
type Chains struct{ Events, SignIns Chain }

// errStop ends the reading of a log that is broken.
var errStop = errors.New("broken")

// Verifier follows a chain.
type Verifier struct {
	chain   Chain
	chainer Chainer
	last    Link
	lastAt  time.Time
	chained bool
	seen    []string
}

// NewVerifier follows a chain from its beginning. Seen are heads that somebody
// has noted.
func NewVerifier(seen []string) *Verifier { return &Verifier{seen: seen} }

// From has the chain begin after the link of a line that is not kept any more;
// nil: with the first.
func (v *Verifier) From(before []byte) {
	copy(v.last[:], before)
	v.chained = true
}

// Event takes the next line of a log of events. Its error ends the reading.
func (v *Verifier) Event(e Event) error {
	return v.line(e.After(v.last, &v.chainer), e.Hash, e.At, fmt.Sprintf("%s, number %d", e.Stream, e.Seq))
}

// Visit takes the next line of a log of sign-ins. Its error ends the reading.
func (v *Verifier) Visit(l Visit) error {
	if -64 <= l.At && l.At < 64 {
		// A one-byte time is the first letter of an event's owner: the row could have the
		// hash of an event, and keep a noted head of a rewritten event log alive.
		l.Hash = nil
	}
	return v.line(l.After(v.last, &v.chainer), l.Hash, l.At, fmt.Sprintf("number %d", l.ID))
}

// line takes the next line: want is what its link must be, kept what it is.
func (v *Verifier) line(want Link, kept []byte, at int64, what string) error {
	c := &v.chain
	c.Lines++
	v.lastAt = time.UnixMilli(at).UTC()
	switch {
	case kept == nil && !v.chained:
		c.Before++
	case !bytes.Equal(kept, want[:]):
		c.Broken = &Broken{Line: c.Lines, What: what, At: v.lastAt}
		if !v.chained && c.Before > 0 {
			c.Before++ // the link is of all these
		}
		return errStop
	case !v.chained:
		if v.chained = true; c.Before > 0 {
			c.Before++
		}
	}
	v.last = want
	if len(v.seen) > 0 && v.chained {
		if head := hex.EncodeToString(want[:]); slices.Contains(v.seen, head) {
			v.found(head)
		}
	}
	return nil
}

func (v *Verifier) found(head string) {
	if v.chain.Seen == nil {
		v.chain.Seen = map[string]int{}
	}
	v.chain.Seen[head] = v.chain.Lines
}

// End says what the chain shows; err is what ended the reading.
func (v *Verifier) End(err error) (Chain, error) {
	if errors.Is(err, errStop) {
		return v.chain, nil
	}
	if !v.chained && v.chain.Lines > 0 { // every start chains the log, so the hashes were removed
		v.chain.Broken = &Broken{Line: v.chain.Lines, What: "no line has a hash", At: v.lastAt}
	}
	if v.chained && v.chain.Lines > 0 {
		v.chain.Head = hex.EncodeToString(v.last[:])
	}
	return v.chain, err
}
