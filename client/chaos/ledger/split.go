package ledger

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// Ack is an acknowledged command that changed something.
type Ack struct {
	Client, Command string
	// Sent is when the command was first sent, Received when its answer first arrived.
	Sent, Received time.Time
	Positions      []Position // private streams are named per person
}

// Acks returns the acknowledged commands that changed something, in the order of their answers.
func (l *Ledger) Acks() []Ack {
	l.mu.Lock()
	defer l.mu.Unlock()
	var acks []Ack
	for _, w := range l.commands {
		if !w.answered || w.code != "" || len(w.positions) == 0 {
			continue
		}
		a := Ack{Client: w.client, Command: w.id, Sent: l.start.Add(w.timeline[0].at), Received: l.start.Add(w.answeredAt)}
		for _, p := range w.positions {
			a.Positions = append(a.Positions, Position{qualifyStream(p.Stream, w.person), p.Seq})
		}
		acks = append(acks, a)
	}
	slices.SortFunc(acks, func(a, b Ack) int { return cmp.Compare(a.Received.Sub(l.start), b.Received.Sub(l.start)) })
	return acks
}

// SplitBrain describes each acknowledgement that cannot come from the same history as an
// earlier one: both have the same position in a stream, or the command was sent after the
// other had been acknowledged and still has a lower position. acks is a result of Acks.
func SplitBrain(acks []Ack) (found []string) {
	for i, a := range acks {
		for _, earlier := range acks[:i] {
			if p, ok := conflict(earlier, a); ok {
				found = append(found, fmt.Sprintf("%s of %s was acknowledged at %s %d, which %s of %s had already reached",
					a.Command, a.Client, p.Stream, p.Seq, earlier.Command, earlier.Client))
				break
			}
		}
	}
	return found
}

func conflict(earlier, later Ack) (Position, bool) {
	for _, p := range later.Positions {
		for _, q := range earlier.Positions {
			if p.Stream == q.Stream && (p.Seq == q.Seq || p.Seq < q.Seq && later.Sent.After(earlier.Received)) {
				return p, true
			}
		}
	}
	return Position{}, false
}

// ExpectRestarts declares that the server may be replaced at any moment, unobserved. An answer
// that changed nothing is then never expected to be repeated, as after RecordKill.
func (l *Ledger) ExpectRestarts() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.restarts = true
}
