package ledger

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"
)

// Audit compares what was answered with what happened, and gives the faults
// with the shortest stories first. State is what the streams are now.
func (l *Ledger) Audit(now *State) []Fault {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.history()
	l.effects(now)
	slices.SortStableFunc(l.faults, func(a, b Fault) int { return cmp.Compare(a.length(), b.length()) })
	l.audited = len(l.faults)
	return l.faults
}

// Counted compares the secret ballots that were answered, by option, with the
// result of their vote, as JSON.
func (l *Ledger) Counted(answered []int, result []byte) error {
	var is struct {
		Options []struct {
			Count int `json:"count"`
		} `json:"options"`
	}
	if err := json.Unmarshal(result, &is); err != nil {
		return err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	for i, n := range answered {
		kind := Lost
		if i < len(is.Options) && is.Options[i].Count == n {
			continue
		} else if i < len(is.Options) && is.Options[i].Count > n {
			kind = Doubled
		}
		l.faults = append(l.faults, Fault{Kind: kind, What: fmt.Sprintf("%v secret ballots were answered, and this is their result: %s", answered, result)})
	}
	return nil
}

func (f Fault) length() int {
	if f.wish == nil {
		return 0
	}
	return f.wish.turn - f.since
}

// place is where an event of a wish is.
type place struct {
	stream string
	seq    uint64
}

// history looks at every event whose command is known.
func (l *Ledger) history() {
	places := map[*wish][]place{}
	for stream, all := range l.told {
		for seq, e := range all {
			if w := l.wishes[e.Command]; w != nil {
				places[w] = append(places[w], place{stream, seq})
			}
		}
	}
	for _, all := range l.clients {
		latest := map[string]*wish{} // by stream: whose event is the last so far
		reached := map[string]uint64{}
		for _, w := range all {
			at := places[w]
			slices.SortFunc(at, func(a, b place) int { return cmp.Or(strings.Compare(a.stream, b.stream), cmp.Compare(a.seq, b.seq)) })
			l.once(w, at)
			for _, p := range at {
				if before := latest[p.stream]; before != nil && before != w && p.seq < reached[p.stream] {
					l.faults = append(l.faults, Fault{Overtaken, "carried out after " + w.id + ", which was wished later", before, before.turn})
				}
				if p.seq > reached[p.stream] {
					latest[p.stream], reached[p.stream] = w, p.seq
				}
			}
		}
	}
}

// once looks at where the events of one wish are: where its answer says.
func (l *Ledger) once(w *wish, at []place) {
	add := func(kind Kind, format string, a ...any) {
		l.faults = append(l.faults, Fault{kind, fmt.Sprintf(format, a...), w, w.turn})
	}
	if !w.answered {
		return
	}
	if len(w.positions) == 0 {
		if len(at) > 0 {
			add(Overtaken, "answered without a change, and carried out later as %s %d", at[0].stream, at[0].seq)
		}
		return
	}
	for i, p := range at {
		told := slices.IndexFunc(w.positions, func(o Position) bool { return own(o.Stream, w.person) == p.stream })
		// An answer names only streams that its person may read, and few may read the reasons for absence.
		unexpected := told < 0 && !strings.HasPrefix(p.stream, "absence/") || told >= 0 && p.seq > w.positions[told].Seq
		if unexpected || i > 0 && at[i-1].stream == p.stream && at[i-1].seq+1 != p.seq {
			add(Doubled, "happened at %s %d as well", p.stream, p.seq)
			return
		}
	}
	for _, p := range w.positions {
		if e, known := l.told[own(p.Stream, w.person)][p.Seq]; known && e.Command != w.id {
			add(Lost, "at %s %d is something else: %s", p.Stream, p.Seq, e.Body)
			return
		}
	}
}

// effects compares what each wish was to bring about with what there is.
func (l *Ledger) effects(now *State) {
	want := map[string]string{}
	by := map[string]*wish{}
	all := make([]*wish, 0, len(l.wishes))
	for _, w := range l.wishes {
		all = append(all, w)
	}
	slices.SortFunc(all, func(a, b *wish) int { return cmp.Compare(a.turn, b.turn) })
	for _, w := range all {
		if w.answered && w.code == "" {
			for key, value := range w.effect(want) {
				want[key], by[key] = value, w
			}
		}
	}
	for key, value := range want {
		is := now.values[key]
		if is == value || l.known(by[key]) || !now.has(key) {
			continue
		}
		f := Fault{Lost, fmt.Sprintf("%s is %q, and was last wished to be %q", key, is, value), by[key], by[key].turn}
		for _, w := range all {
			if w.client == f.wish.client && w.turn < f.wish.turn && w.effect(want)[key] == is && is != "" {
				f.since = w.turn
			}
		}
		l.faults = append(l.faults, f)
	}
}

// known says that a fault of a wish, or of the one before it, is told already.
func (l *Ledger) known(w *wish) bool {
	return slices.ContainsFunc(l.faults, func(f Fault) bool { return f.wish != nil && f.wish.client == w.client })
}

// Unanswered makes a fault of a command that nobody answers.
func (l *Ledger) Unanswered(id string) Fault {
	l.mu.Lock()
	defer l.mu.Unlock()
	f := Fault{Kind: Lost, What: "waits in vain", wish: l.wishes[id]}
	if f.wish != nil {
		f.since = f.wish.turn
	}
	return f
}

// Story tells what led to a fault: what the client wished around it, and what
// happened to the room meanwhile.
func (l *Ledger) Story(f Fault) string {
	const around = 3 // wishes more, after it
	l.mu.Lock()
	defer l.mu.Unlock()
	out := fmt.Sprintf("%s: %s", f.Kind, f.What)
	if f.wish == nil {
		return out
	}
	all := l.clients[f.wish.client]
	i := slices.Index(all, f.wish)
	from := i
	for from > 0 && all[from-1].turn >= f.since {
		from--
	}
	var lines []mark
	for _, w := range all[from:min(len(all), i+1+around)] {
		for _, m := range w.lines {
			lines = append(lines, mark{m.at, fmt.Sprintf("%s %s %s: %s", w.client, w.id, w.body, m.what)})
		}
	}
	first, last := lines[0].at, lines[0].at
	for _, m := range lines {
		first, last = min(first, m.at), max(last, m.at)
	}
	for _, m := range l.marks {
		if m.at >= first-time.Second && m.at <= last {
			lines = append(lines, mark{m.at, "* " + m.what})
		}
	}
	slices.SortStableFunc(lines, func(a, b mark) int { return cmp.Compare(a.at, b.at) })
	if most := 40; len(lines) > most {
		lines = append(lines[:most/2], lines[len(lines)-most/2:]...)
	}
	for _, m := range lines {
		out += fmt.Sprintf("\n    %9.3fs  %s", m.at.Seconds(), m.what)
	}
	return out
}
