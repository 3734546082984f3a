// Package ledger records the commands that clients sent to a server, the answers and the events, and checks them for
// lost, duplicated and reordered commands. To stay independent of the code under test, it parses the wire format of
// SPEC.md itself and imports nothing from the project.
package ledger

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"sync"
	"time"
)

// Ledger records the traffic of one test run. It is safe for concurrent use.
type Ledger struct {
	startedAt time.Time

	mu                    sync.Mutex
	commandsByID          map[string]*command
	commandsByClient      map[string][]*command // each client's commands, in the order sent
	lastSendIndex         int
	eventsByStreamAndSeq  map[string]map[uint64]event // by stream and sequence number
	newestSeqByStream     map[string]uint64           // by stream: the highest sequence number that any client has seen
	timeline              []timelineEntry
	killTimes             []time.Duration
	violations            []Violation
	violationCountAtAudit int // number of violations that Audit has returned

	restartsExpected bool // set by ExpectRestarts
}

// command is a sent command and everything known about it.
type command struct {
	client, person, id string
	stream, kind       string
	body               json.RawMessage
	indexInSendOrder   int // position of this command among all commands sent
	answered           bool
	answeredAt         time.Duration // when the answer first arrived
	answerCode         string
	streamPositions    []Position
	timeline           []timelineEntry // the sends and answers of this command
}

// timelineEntry is one line of a timeline.
type timelineEntry struct {
	elapsed time.Duration
	text    string
}

// Kind classifies a violation.
type Kind string

// Kinds of violation.
const (
	ViolationLost       Kind = "lost"       // acknowledged but missing
	ViolationDuplicated Kind = "duplicated" // executed more than once
	ViolationReordered  Kind = "reordered"  // executed after a later command
	ViolationDiverged   Kind = "diverged"   // two clients saw different data
)

// Violation is a broken guarantee.
type Violation struct {
	Kind              Kind
	Description       string
	command           *command
	historyStartIndex int // indexInSendOrder of the first command that FormatViolation shows
}

// New returns an empty ledger.
func New() *Ledger {
	return &Ledger{
		startedAt:            time.Now(),
		commandsByID:         map[string]*command{},
		commandsByClient:     map[string][]*command{},
		eventsByStreamAndSeq: map[string]map[uint64]event{},
		newestSeqByStream:    map[string]uint64{},
	}
}

// AddTimelineNote adds an entry that concerns the whole room to the timeline.
func (l *Ledger) AddTimelineNote(format string, args ...any) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.timeline = append(l.timeline, l.newTimelineEntry(format, args...))
}

// RecordServerKill records that the server was killed. Call it after all of that server's messages were received.
func (l *Ledger) RecordServerKill() {
	l.AddTimelineNote("the server was killed")
	l.mu.Lock()
	defer l.mu.Unlock()
	l.killTimes = append(l.killTimes, time.Since(l.startedAt))
}

func (l *Ledger) newTimelineEntry(format string, args ...any) timelineEntry {
	return timelineEntry{time.Since(l.startedAt), fmt.Sprintf(format, args...)}
}

// RecordSent records a message that a client is about to send.
func (l *Ledger) RecordSent(client, person string, data []byte) {
	var m message
	if json.Unmarshal(data, &m) != nil || m.Type != "command" {
		return
	}

	l.mu.Lock()
	defer l.mu.Unlock()

	w := l.commandsByID[m.Command]
	if w == nil {
		var body commandBody
		_ = json.Unmarshal(m.Body, &body) // the server refuses a malformed body
		w = &command{
			client: client,
			person: person,
			id:     m.Command,
			stream: streamNameForPerson(m.Stream, person),
			kind:   body.Kind,
			body:   m.Body,
		}

		l.commandsByID[m.Command] = w
		l.lastSendIndex++
		w.indexInSendOrder = l.lastSendIndex
		l.commandsByClient[client] = append(l.commandsByClient[client], w)
	}

	w.timeline = append(w.timeline, l.newTimelineEntry("sent"))
}

// RecordReceived records a message that reached a client's socket, even if the client ignored it.
func (l *Ledger) RecordReceived(person string, data []byte) {
	if bytes.Contains(data[:min(len(data), 40)], []byte(`"presence"`)) {
		return
	}

	var m message
	if json.Unmarshal(data, &m) != nil {
		return
	}

	l.mu.Lock()
	defer l.mu.Unlock()

	switch m.Type {
	case "done", "refused":
		l.recordAnswer(m)
	case "event":
		l.recordEvent(streamNameForPerson(m.Stream, person), event{Seq: m.Seq, Command: m.Command, Body: m.Body})
	case "stream", "events":
		for _, e := range m.Events {
			l.recordEvent(streamNameForPerson(m.Stream, person), e)
		}
		l.updateNewestSeq(streamNameForPerson(m.Stream, person), m.Seq)
	}
}

func (l *Ledger) recordAnswer(m message) {
	w := l.commandsByID[m.Command]
	if w == nil {
		return
	}

	summary := "done (no-op)"
	if m.Type == "refused" {
		summary = "refused: " + m.Code
	} else if len(m.PositionsAfterCommand) > 0 {
		summary = fmt.Sprintf("done at %s %d", m.PositionsAfterCommand[0].Stream, m.PositionsAfterCommand[0].Seq)
	}

	w.timeline = append(w.timeline, l.newTimelineEntry("%s", summary))
	if w.answered && isFinalAnswerCode(w.answerCode) && l.isAnswerDurable(w, maxDuration) {
		if isFinalAnswerCode(m.Code) && (w.answerCode != m.Code || !slices.Equal(w.streamPositions, m.PositionsAfterCommand)) {
			kind := ViolationDuplicated
			if len(m.PositionsAfterCommand) == 0 {
				kind = ViolationLost
			}
			l.violations = append(l.violations, Violation{
				Kind:              kind,
				Description:       "the command got two different answers",
				command:           w,
				historyStartIndex: w.indexInSendOrder,
			})
		}

		return
	}

	w.answered = true
	w.answeredAt = time.Since(l.startedAt)
	w.answerCode = m.Code
	w.streamPositions = m.PositionsAfterCommand
}

// recordEvent records an event. It checks that all clients received identical events at this position of the stream.
func (l *Ledger) recordEvent(stream string, e event) {
	l.updateNewestSeq(stream, e.Seq)
	all := l.eventsByStreamAndSeq[stream]
	if all == nil {
		all = map[uint64]event{}
		l.eventsByStreamAndSeq[stream] = all
	}

	was, known := all[e.Seq]
	if !known {
		all[e.Seq] = event{Seq: e.Seq, Command: e.Command, Body: bytes.Clone(e.Body)}
		return
	}

	if was.Command != e.Command || !bytes.Equal(was.Body, e.Body) {
		l.violations = append(l.violations, Violation{
			Kind:        ViolationDiverged,
			Description: fmt.Sprintf("%s %d was delivered both as %s and as %s", stream, e.Seq, was.Body, e.Body),
			command:     l.commandsByID[e.Command],
		})
	}
}

func (l *Ledger) updateNewestSeq(stream string, seq uint64) {
	l.newestSeqByStream[stream] = max(l.newestSeqByStream[stream], seq)
}

// NewestSeqs returns, by stream, the highest sequence number that any client has seen.
func (l *Ledger) NewestSeqs() map[string]uint64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return maps.Clone(l.newestSeqByStream)
}

// CheckReadIsNotStale records a violation if a server returned a stream position that is older than a position that
// clients had already seen. The known argument must be the result of a NewestSeqs call made before the request.
func (l *Ledger) CheckReadIsNotStale(server string, known map[string]uint64, returned []Position) {
	l.mu.Lock()
	defer l.mu.Unlock()

	for _, p := range returned {
		l.updateNewestSeq(p.Stream, p.Seq)
		if p.Seq < known[p.Stream] {
			l.timeline = append(l.timeline, l.newTimelineEntry(
				"%s returns %s at %d, but %d was already delivered",
				server,
				p.Stream,
				p.Seq,
				known[p.Stream],
			))

			l.violations = append(l.violations, Violation{
				Kind: ViolationReordered,
				Description: fmt.Sprintf("stale read: %s returned %s at %d after a client had received %d",
					server, p.Stream, p.Seq, known[p.Stream]),
			})
		}
	}
}

// maxDuration is a time later than any event.
const maxDuration = time.Duration(math.MaxInt64)

// CommandIDsWithFinalAnswer returns, in order, the IDs of a client's commands whose answer can never change [C4]. If
// backupTime is not zero, it returns only the commands contained in a backup that began at that time.
func (l *Ledger) CommandIDsWithFinalAnswer(client string, backupTime time.Time) (commandIDs []string) {
	l.mu.Lock()
	defer l.mu.Unlock()

	until := maxDuration
	if !backupTime.IsZero() {
		until = backupTime.Sub(l.startedAt)
	}

	for _, w := range l.commandsByClient[client] {
		if w.answered && isFinalAnswerCode(w.answerCode) && w.answeredAt < until && l.isAnswerDurable(w, until) {
			commandIDs = append(commandIDs, w.id)
		}
	}

	return commandIDs
}

// isAnswerDurable reports whether the server had saved the command's answer by the cutoff time. If a command changed
// nothing, the server saves its answer only with the next change. A server that is killed before that change evaluates
// the command again.
func (l *Ledger) isAnswerDurable(cmd *command, cutoff time.Duration) bool {
	if l.restartsExpected {
		return len(cmd.streamPositions) > 0
	}

	for _, kill := range l.killTimes {
		if kill > cmd.answeredAt {
			cutoff = min(cutoff, kill)
		}
	}

	if len(cmd.streamPositions) > 0 || cutoff == maxDuration {
		return true
	}

	private := strings.HasPrefix(cmd.stream, "private_notes/")
	return slices.ContainsFunc(l.commandsByClient[cmd.client], func(o *command) bool {
		return len(o.streamPositions) > 0 &&
			strings.HasPrefix(o.stream, "private_notes/") == private &&
			o.answeredAt > cmd.answeredAt &&
			o.answeredAt < cutoff
	})
}

// EncodedCommandMessage returns the message of a command, for resending.
func (l *Ledger) EncodedCommandMessage(commandID string) []byte {
	l.mu.Lock()
	defer l.mu.Unlock()

	w := l.commandsByID[commandID]
	stream, _, _ := strings.Cut(w.stream, " of ")

	data, err := json.Marshal(map[string]any{"type": "command", "command": commandID, "stream": stream, "body": w.body})
	if err != nil {
		panic(err) // the body was parsed as JSON: cannot fail
	}

	return data
}

// ViolationsSinceAudit returns the violations found since Audit: resent commands that got a different answer.
func (l *Ledger) ViolationsSinceAudit() []Violation {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.violations[l.violationCountAtAudit:]
}

// CommandCounts returns how many commands succeeded, how many of those changed something, and how many were refused.
func (l *Ledger) CommandCounts() (succeeded, changed, refused int) {
	l.mu.Lock()
	defer l.mu.Unlock()

	for _, w := range l.commandsByID {
		switch {
		case !w.answered: // the outcome is unknown
		case w.answerCode != "":
			refused++
		default:
			succeeded++
			if len(w.streamPositions) > 0 {
				changed++
			}
		}
	}

	return succeeded, changed, refused
}
