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
	start time.Time

	mu               sync.Mutex
	commands         map[string]*command
	commandsByClient map[string][]*command // each client's commands, in the order sent
	lastOrder        int
	events           map[string]map[uint64]event // by stream and sequence number
	newestSeq        map[string]uint64           // by stream: the highest sequence number that any client has seen
	timeline         []timelineEntry
	killTimes        []time.Duration
	violations       []Violation
	auditedCount     int // number of violations that Audit has returned

	restartsExpected bool // set by ExpectRestarts
}

// command is a sent command and everything known about it.
type command struct {
	client, person, id string
	stream, kind       string
	body               json.RawMessage
	order              int // position of this command among all commands sent
	answered           bool
	answeredAt         time.Duration // when the answer first arrived
	answerCode         string
	positions          []Position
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
	Lost       Kind = "lost"       // acknowledged but missing
	Duplicated Kind = "duplicated" // executed more than once
	Reordered  Kind = "reordered"  // executed after a later command
	Diverged   Kind = "diverged"   // two clients saw different data
)

// Violation is a broken guarantee.
type Violation struct {
	Kind        Kind
	Description string
	command     *command
	fromOrder   int // order of the first command that Explain shows
}

// New returns an empty ledger.
func New() *Ledger {
	return &Ledger{start: time.Now(), commands: map[string]*command{}, commandsByClient: map[string][]*command{}, events: map[string]map[uint64]event{}, newestSeq: map[string]uint64{}}
}

// Note adds an entry that concerns the whole room to the timeline.
func (l *Ledger) Note(format string, args ...any) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.timeline = append(l.timeline, l.newEntry(format, args...))
}

// RecordKill records that the server was killed. Call it after all of that server's messages were received.
func (l *Ledger) RecordKill() {
	l.Note("the server was killed")
	l.mu.Lock()
	defer l.mu.Unlock()
	l.killTimes = append(l.killTimes, time.Since(l.start))
}

func (l *Ledger) newEntry(format string, args ...any) timelineEntry {
	return timelineEntry{time.Since(l.start), fmt.Sprintf(format, args...)}
}

// RecordSent records a message that a client is about to send.
func (l *Ledger) RecordSent(client, person string, data []byte) {
	var m message
	if json.Unmarshal(data, &m) != nil || m.Type != "command" {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	w := l.commands[m.Command]
	if w == nil {
		var body commandBody
		_ = json.Unmarshal(m.Body, &body) // the server refuses a malformed body
		w = &command{client: client, person: person, id: m.Command, stream: qualifyStream(m.Stream, person), kind: body.Kind, body: m.Body}
		l.commands[m.Command] = w
		l.lastOrder++
		w.order = l.lastOrder
		l.commandsByClient[client] = append(l.commandsByClient[client], w)
	}
	w.timeline = append(w.timeline, l.newEntry("sent"))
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
		l.recordEvent(qualifyStream(m.Stream, person), event{m.Seq, m.Command, m.Body})
	case "stream", "events":
		for _, e := range m.Events {
			l.recordEvent(qualifyStream(m.Stream, person), e)
		}
		l.advance(qualifyStream(m.Stream, person), m.Seq)
	}
}

func (l *Ledger) recordAnswer(m message) {
	w := l.commands[m.Command]
	if w == nil {
		return
	}
	summary := "done (no-op)"
	if m.Type == "refused" {
		summary = "refused: " + m.Code
	} else if len(m.Positions) > 0 {
		summary = fmt.Sprintf("done at %s %d", m.Positions[0].Stream, m.Positions[0].Seq)
	}
	w.timeline = append(w.timeline, l.newEntry("%s", summary))
	if w.answered && isFinal(w.answerCode) && l.isDurable(w, forever) {
		if isFinal(m.Code) && (w.answerCode != m.Code || !slices.Equal(w.positions, m.Positions)) {
			kind := Duplicated
			if len(m.Positions) == 0 {
				kind = Lost
			}
			l.violations = append(l.violations, Violation{Kind: kind, Description: "the command got two different answers", command: w, fromOrder: w.order})
		}
		return
	}
	w.answered, w.answeredAt, w.answerCode, w.positions = true, time.Since(l.start), m.Code, m.Positions
}

// recordEvent records an event and checks that all clients received the same one.
func (l *Ledger) recordEvent(stream string, e event) {
	l.advance(stream, e.Seq)
	all := l.events[stream]
	if all == nil {
		all = map[uint64]event{}
		l.events[stream] = all
	}
	was, known := all[e.Seq]
	if !known {
		all[e.Seq] = event{e.Seq, e.Command, bytes.Clone(e.Body)}
		return
	}
	if was.Command != e.Command || !bytes.Equal(was.Body, e.Body) {
		l.violations = append(l.violations, Violation{Kind: Diverged, Description: fmt.Sprintf("%s %d was delivered both as %s and as %s", stream, e.Seq, was.Body, e.Body), command: l.commands[e.Command]})
	}
}

func (l *Ledger) advance(stream string, seq uint64) {
	l.newestSeq[stream] = max(l.newestSeq[stream], seq)
}

// NewestSeqs returns, by stream, the highest sequence number that any client has seen.
func (l *Ledger) NewestSeqs() map[string]uint64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return maps.Clone(l.newestSeq)
}

// CheckRead records a violation if a server returned a position older than known, the result of Newest from before the
// request.
func (l *Ledger) CheckRead(server string, known map[string]uint64, returned []Position) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, p := range returned {
		l.advance(p.Stream, p.Seq)
		if p.Seq < known[p.Stream] {
			l.timeline = append(l.timeline, l.newEntry("%s returns %s at %d, but %d was already delivered", server, p.Stream, p.Seq, known[p.Stream]))
			l.violations = append(l.violations, Violation{Kind: Reordered, Description: fmt.Sprintf("stale read: %s returned %s at %d after a client had received %d", server, p.Stream, p.Seq, known[p.Stream])})
		}
	}
}

// forever is a time later than any event.
const forever = time.Duration(math.MaxInt64)

// SettledCommands returns, in order, the IDs of a client's commands whose answer can never change [C4]. A non-zero
// backupTime limits them to the commands in a backup that began at that time.
func (l *Ledger) SettledCommands(client string, backupTime time.Time) (commandIDs []string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	until := forever
	if !backupTime.IsZero() {
		until = backupTime.Sub(l.start)
	}
	for _, w := range l.commandsByClient[client] {
		if w.answered && isFinal(w.answerCode) && w.answeredAt < until && l.isDurable(w, until) {
			commandIDs = append(commandIDs, w.id)
		}
	}
	return commandIDs
}

// isDurable reports whether an answer was on disk by the given time. An answer that changed nothing is saved only with
// the next change, so the command is decided again if the server is killed before that.
func (l *Ledger) isDurable(cmd *command, cutoff time.Duration) bool {
	if l.restartsExpected {
		return len(cmd.positions) > 0
	}
	for _, kill := range l.killTimes {
		if kill > cmd.answeredAt {
			cutoff = min(cutoff, kill)
		}
	}
	if len(cmd.positions) > 0 || cutoff == forever {
		return true
	}
	private := strings.HasPrefix(cmd.stream, "person/")
	return slices.ContainsFunc(l.commandsByClient[cmd.client], func(o *command) bool {
		return len(o.positions) > 0 && strings.HasPrefix(o.stream, "person/") == private && o.answeredAt > cmd.answeredAt && o.answeredAt < cutoff
	})
}

// Message returns the message of a command, for resending.
func (l *Ledger) Message(commandID string) []byte {
	l.mu.Lock()
	defer l.mu.Unlock()
	w := l.commands[commandID]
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
	return l.violations[l.auditedCount:]
}

// Counts returns how many commands succeeded, how many of those changed something, and how many were refused.
func (l *Ledger) Counts() (succeeded, changed, refused int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, w := range l.commands {
		switch {
		case !w.answered:
		case w.answerCode != "":
			refused++
		default:
			succeeded++
			if len(w.positions) > 0 {
				changed++
			}
		}
	}
	return succeeded, changed, refused
}
