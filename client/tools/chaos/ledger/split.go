package ledger

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// AcknowledgedCommand is an acknowledged command that changed something.
type AcknowledgedCommand struct {
	Client, Command string
	// SentAt is when the command was first sent, ReceivedAt when its answer first arrived.
	SentAt, ReceivedAt time.Time
	Positions          []Position // private streams are named per person
}

// Acks returns the acknowledged commands that changed something, in the order of their answers.
func (l *Ledger) Acks() []AcknowledgedCommand {
	l.mu.Lock()
	defer l.mu.Unlock()

	var acks []AcknowledgedCommand
	for _, w := range l.commandsByID {
		if !w.answered || w.answerCode != "" || len(w.streamPositions) == 0 {
			continue
		}

		a := AcknowledgedCommand{
			Client:     w.client,
			Command:    w.id,
			SentAt:     l.startedAt.Add(w.timeline[0].elapsed),
			ReceivedAt: l.startedAt.Add(w.answeredAt),
		}

		for _, p := range w.streamPositions {
			a.Positions = append(a.Positions, Position{streamNameForPerson(p.Stream, w.person), p.Seq})
		}

		acks = append(acks, a)
	}

	slices.SortFunc(acks, func(a, b AcknowledgedCommand) int {
		return cmp.Compare(a.ReceivedAt.Sub(l.startedAt), b.ReceivedAt.Sub(l.startedAt))
	})
	return acks
}

// FindSplitBrain describes each acknowledgement that conflicts with an earlier one. Two acknowledgements conflict if
// they have the same position in a stream. They also conflict if a command that was sent after the first
// acknowledgement got a lower position. acks is a result of Acks.
func FindSplitBrain(acks []AcknowledgedCommand) (descriptions []string) {
	for i, a := range acks {
		for _, earlier := range acks[:i] {
			if p, ok := findConflict(earlier, a); ok {
				descriptions = append(descriptions, fmt.Sprintf("%s of %s was acknowledged at %s %d, which %s of %s had already reached",
					a.Command, a.Client, p.Stream, p.Seq, earlier.Command, earlier.Client))
				break
			}
		}
	}

	return descriptions
}

func findConflict(earlier, later AcknowledgedCommand) (Position, bool) {
	for _, p := range later.Positions {
		for _, q := range earlier.Positions {
			if p.Stream != q.Stream {
				continue
			}

			wentBackwards := p.Seq < q.Seq && later.SentAt.After(earlier.ReceivedAt)
			if p.Seq == q.Seq || wentBackwards {
				return p, true
			}
		}
	}
	return Position{}, false
}

// ExpectRestarts tells the ledger that the server may restart at any moment without a call to RecordServerKill. The
// ledger then accepts a different answer to a resent command that changed nothing.
func (l *Ledger) ExpectRestarts() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.restartsExpected = true
}
