// Package ledger keeps a book of what people asked a room's server, what it
// answered, and what it told of that, apart from the programs that it judges:
// it reads the wire forms of SPEC.md by itself and knows nothing of the project.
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

// Ledger is safe for concurrent use.
type Ledger struct {
	began time.Time

	mu      sync.Mutex
	wishes  map[string]*wish
	clients map[string][]*wish // in the order in which each gave them
	turn    int
	told    map[string]map[uint64]event // by stream and number
	newest  map[string]uint64           // the last number of each stream that anybody was told of
	marks   []mark
	kills   []time.Duration
	faults  []Fault
	audited int // how many of them the audit has told

	restarts bool // see ExpectRestarts
}

// wish is a command and all that is known of it.
type wish struct {
	client, person, id string
	stream, kind       string
	body               json.RawMessage
	turn               int // its place among all wishes
	answered           bool
	heard              time.Duration // when the answer came first
	code               string
	positions          []Position
	lines              []mark // what happened to it, and when
}

// mark is a moment of the story.
type mark struct {
	at   time.Duration
	what string
}

// Kind is what is wrong with a server that has such a fault.
type Kind string

// The kinds of faults.
const (
	Lost      Kind = "lost"      // acknowledged, and not there
	Doubled   Kind = "doubled"   // carried out again
	Overtaken Kind = "overtaken" // carried out after what was wished later
	Differ    Kind = "differ"    // two were told different things
)

// Fault is a promise that was not kept.
type Fault struct {
	Kind  Kind
	What  string
	wish  *wish
	since int // turn of the wish before which the story begins
}

// New begins a ledger.
func New() *Ledger {
	return &Ledger{began: time.Now(), wishes: map[string]*wish{}, clients: map[string][]*wish{}, told: map[string]map[uint64]event{}, newest: map[string]uint64{}}
}

// Mark notes what happened to the whole room.
func (l *Ledger) Mark(format string, a ...any) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.marks = append(l.marks, l.now(format, a...))
}

// Killed notes that the server was killed, and that all it had said is heard.
func (l *Ledger) Killed() {
	l.Mark("the server was killed")
	l.mu.Lock()
	defer l.mu.Unlock()
	l.kills = append(l.kills, time.Since(l.began))
}

func (l *Ledger) now(format string, a ...any) mark {
	return mark{time.Since(l.began), fmt.Sprintf(format, a...)}
}

// Sent notes a message that a client is about to send.
func (l *Ledger) Sent(client, person string, data []byte) {
	var m message
	if json.Unmarshal(data, &m) != nil || m.Type != "command" {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	w := l.wishes[m.Command]
	if w == nil {
		var body wished
		_ = json.Unmarshal(m.Body, &body) // what is no command is refused
		w = &wish{client: client, person: person, id: m.Command, stream: own(m.Stream, person), kind: body.Kind, body: m.Body}
		l.wishes[m.Command] = w
		l.turn++
		w.turn = l.turn
		l.clients[client] = append(l.clients[client], w)
	}
	w.lines = append(w.lines, l.now("sent"))
}

// Got notes a message that reached a client's end of the line, whether or not
// the client still heard it.
func (l *Ledger) Got(person string, data []byte) {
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
		l.answer(m)
	case "event":
		l.tell(own(m.Stream, person), event{m.Seq, m.Command, m.Body})
	case "stream", "events":
		for _, e := range m.Events {
			l.tell(own(m.Stream, person), e)
		}
		l.reach(own(m.Stream, person), m.Seq)
	}
}

func (l *Ledger) answer(m message) {
	w := l.wishes[m.Command]
	if w == nil {
		return
	}
	said := "done, nothing to do"
	if m.Type == "refused" {
		said = "refused: " + m.Code
	} else if len(m.Positions) > 0 {
		said = fmt.Sprintf("done at %s %d", m.Positions[0].Stream, m.Positions[0].Seq)
	}
	w.lines = append(w.lines, l.now("%s", said))
	if w.answered && final(w.code) && l.kept(w, forever) {
		if final(m.Code) && (w.code != m.Code || !slices.Equal(w.positions, m.Positions)) {
			kind := Doubled
			if len(m.Positions) == 0 {
				kind = Lost
			}
			l.faults = append(l.faults, Fault{Kind: kind, What: "the same command was answered in two ways", wish: w, since: w.turn})
		}
		return
	}
	w.answered, w.heard, w.code, w.positions = true, time.Since(l.began), m.Code, m.Positions
}

// tell notes an event: everybody must be told the same.
func (l *Ledger) tell(stream string, e event) {
	l.reach(stream, e.Seq)
	all := l.told[stream]
	if all == nil {
		all = map[uint64]event{}
		l.told[stream] = all
	}
	was, known := all[e.Seq]
	if !known {
		all[e.Seq] = event{e.Seq, e.Command, bytes.Clone(e.Body)}
		return
	}
	if was.Command != e.Command || !bytes.Equal(was.Body, e.Body) {
		l.faults = append(l.faults, Fault{Kind: Differ, What: fmt.Sprintf("%s %d was told as %s and as %s", stream, e.Seq, was.Body, e.Body), wish: l.wishes[e.Command]})
	}
}

func (l *Ledger) reach(stream string, seq uint64) { l.newest[stream] = max(l.newest[stream], seq) }

// Newest is how far everybody together knows the streams now.
func (l *Ledger) Newest() map[string]uint64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return maps.Clone(l.newest)
}

// Reread notes what a server answered about streams that were known so far before it
// was asked: it may not tell anything older.
func (l *Ledger) Reread(server string, known map[string]uint64, now []Position) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, p := range now {
		l.reach(p.Stream, p.Seq)
		if p.Seq < known[p.Stream] {
			l.marks = append(l.marks, l.now("%s tells %s %d, and %d was known", server, p.Stream, p.Seq, known[p.Stream]))
			l.faults = append(l.faults, Fault{Kind: Overtaken, What: fmt.Sprintf("%s told %s as of %d when somebody had been told of %d", server, p.Stream, p.Seq, known[p.Stream])})
		}
	}
}

// forever is when nothing more happens to a server.
const forever = time.Duration(math.MaxInt64)

// Settled lists the ids of a client's commands whose answer is one for ever
// [C4], in their order. Only those count that a backup has which was begun at
// some moment, if there is one.
func (l *Ledger) Settled(client string, backup time.Time) (out []string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	until := forever
	if !backup.IsZero() {
		until = backup.Sub(l.began)
	}
	for _, w := range l.clients[client] {
		if w.answered && final(w.code) && w.heard < until && l.kept(w, until) {
			out = append(out, w.id)
		}
	}
	return out
}

// kept says that an answer is on the disk: what changed nothing is kept with
// the next change, and is decided anew if the server was killed before that.
func (l *Ledger) kept(w *wish, until time.Duration) bool {
	if l.restarts {
		return len(w.positions) > 0
	}
	for _, kill := range l.kills {
		if kill > w.heard {
			until = min(until, kill)
		}
	}
	if len(w.positions) > 0 || until == forever {
		return true
	}
	mine := strings.HasPrefix(w.stream, "person/")
	return slices.ContainsFunc(l.clients[w.client], func(o *wish) bool {
		return len(o.positions) > 0 && strings.HasPrefix(o.stream, "person/") == mine && o.heard > w.heard && o.heard < until
	})
}

// Message is a command as it was sent, to be sent once more.
func (l *Ledger) Message(id string) []byte {
	l.mu.Lock()
	defer l.mu.Unlock()
	w := l.wishes[id]
	stream, _, _ := strings.Cut(w.stream, " of ")
	data, err := json.Marshal(map[string]any{"type": "command", "command": id, "stream": stream, "body": w.body})
	if err != nil {
		panic(err) // what came as JSON goes as JSON
	}
	return data
}

// Changed gives the faults that were found since the audit: commands that are
// answered in another way than before.
func (l *Ledger) Changed() []Fault {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.faults[l.audited:]
}

// Counts says how many commands were done, how many of them changed something,
// and how many were refused.
func (l *Ledger) Counts() (done, changing, refused int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, w := range l.wishes {
		switch {
		case !w.answered:
		case w.code != "":
			refused++
		default:
			done++
			if len(w.positions) > 0 {
				changing++
			}
		}
	}
	return done, changing, refused
}
