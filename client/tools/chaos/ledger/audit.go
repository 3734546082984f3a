package ledger

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"
)

// Audit compares the server's answers to commands with the events that clients received and with the current state of
// the streams. It returns the violations, sorted so that the violation with the shortest history comes first.
func (l *Ledger) Audit(current *State) []Violation {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.checkEvents()
	l.checkCommandEffects(current)
	slices.SortStableFunc(l.violations, func(a, b Violation) int { return cmp.Compare(a.commandHistoryLength(), b.commandHistoryLength()) })
	l.violationCountAtAudit = len(l.violations)
	return l.violations
}

// CheckBallotCounts compares the number of accepted secret ballots for each option with the counts in the vote's JSON
// result. It records any difference as a violation.
func (l *Ledger) CheckBallotCounts(acceptedByOption []int, resultJSON []byte) error {
	var is struct {
		Options []struct {
			Count int `json:"count"`
		} `json:"options"`
	}
	if err := json.Unmarshal(resultJSON, &is); err != nil {
		return err
	}

	l.mu.Lock()
	defer l.mu.Unlock()

	for i, n := range acceptedByOption {
		kind := ViolationLost
		if i < len(is.Options) && is.Options[i].Count == n {
			continue
		} else if i < len(is.Options) && is.Options[i].Count > n {
			kind = ViolationDuplicated
		}
		l.violations = append(l.violations, Violation{
			Kind:        kind,
			Description: fmt.Sprintf("the acknowledged secret ballots %v do not match the result %s", acceptedByOption, resultJSON),
		})
	}

	return nil
}

func (f Violation) commandHistoryLength() int {
	if f.command == nil {
		return 0
	}
	return f.command.indexInSendOrder - f.historyStartIndex
}

// eventPosition locates an event that a command caused.
type eventPosition struct {
	stream string
	seq    uint64
}

// checkEvents checks that the server executed each recorded command once, and in the order in which the client sent the
// commands.
func (l *Ledger) checkEvents() {
	places := map[*command][]eventPosition{}
	for stream, all := range l.eventsByStreamAndSeq {
		for seq, e := range all {
			if w := l.commandsByID[e.Command]; w != nil {
				places[w] = append(places[w], eventPosition{stream, seq})
			}
		}
	}

	for _, all := range l.commandsByClient {
		latest := map[string]*command{} // by stream: the command with the latest event so far
		reached := map[string]uint64{}
		for _, w := range all {
			at := places[w]
			slices.SortFunc(at, func(a, b eventPosition) int {
				return cmp.Or(strings.Compare(a.stream, b.stream), cmp.Compare(a.seq, b.seq))
			})
			l.checkExactlyOnce(w, at)

			for _, p := range at {
				if before := latest[p.stream]; before != nil && before != w && p.seq < reached[p.stream] {
					l.violations = append(l.violations, Violation{
						Kind:              ViolationReordered,
						Description:       "executed after " + w.id + ", which was sent later",
						command:           before,
						historyStartIndex: before.indexInSendOrder,
					})
				}

				if p.seq > reached[p.stream] {
					latest[p.stream] = w
					reached[p.stream] = p.seq
				}
			}
		}
	}
}

// checkExactlyOnce checks that a command's events have exactly the stream positions that the server's answer listed.
func (l *Ledger) checkExactlyOnce(cmd *command, positions []eventPosition) {
	add := func(kind Kind, format string, a ...any) {
		l.violations = append(l.violations, Violation{
			Kind:              kind,
			Description:       fmt.Sprintf(format, a...),
			command:           cmd,
			historyStartIndex: cmd.indexInSendOrder,
		})
	}

	if !cmd.answered {
		return
	}

	if len(cmd.streamPositions) == 0 {
		if len(positions) > 0 {
			add(ViolationReordered, "acknowledged as a no-op, but executed later at %s %d", positions[0].stream, positions[0].seq)
		}
		return
	}

	for i, p := range positions {
		told := slices.IndexFunc(cmd.streamPositions, func(o Position) bool {
			return streamNameForPerson(o.Stream, cmd.person) == p.stream
		})
		// The server's answer lists positions only for streams that the sender may read. Few people may read the stream
		// of absence reasons, so an answer may correctly omit that stream.
		isMissingFromAnswer := told < 0 && !strings.HasPrefix(p.stream, "absence/")
		isAfterAnswer := told >= 0 && p.seq > cmd.streamPositions[told].Seq
		followsGap := i > 0 && positions[i-1].stream == p.stream && positions[i-1].seq+1 != p.seq
		if isMissingFromAnswer || isAfterAnswer || followsGap {
			add(ViolationDuplicated, "also executed at %s %d", p.stream, p.seq)
			return
		}
	}

	for _, p := range cmd.streamPositions {
		if e, known := l.eventsByStreamAndSeq[streamNameForPerson(p.Stream, cmd.person)][p.Seq]; known && e.Command != cmd.id {
			add(ViolationLost, "acknowledged at %s %d, but another event is there: %s", p.Stream, p.Seq, e.Body)
			return
		}
	}
}

// checkCommandEffects compares the expected effect of each accepted command with the final state.
func (l *Ledger) checkCommandEffects(current *State) {
	want := map[string]string{}
	by := map[string]*command{}

	all := make([]*command, 0, len(l.commandsByID))
	for _, w := range l.commandsByID {
		all = append(all, w)
	}

	slices.SortFunc(all, func(a, b *command) int { return cmp.Compare(a.indexInSendOrder, b.indexInSendOrder) })
	for _, w := range all {
		if w.answered && w.answerCode == "" {
			for key, value := range w.expectedValuesAfterCommand(want) {
				want[key] = value
				by[key] = w
			}
		}
	}

	for key, value := range want {
		is := current.valueByStreamAndProperty[key]
		if is == value || l.hasViolationFromSameClient(by[key]) || !current.hasStreamOfKey(key) {
			continue
		}

		f := Violation{
			Kind:              ViolationLost,
			Description:       fmt.Sprintf("%s is %q, but the last command set it to %q", key, is, value),
			command:           by[key],
			historyStartIndex: by[key].indexInSendOrder,
		}

		for _, w := range all {
			if w.client == f.command.client &&
				w.indexInSendOrder < f.command.indexInSendOrder &&
				w.expectedValuesAfterCommand(want)[key] == is &&
				is != "" {
				f.historyStartIndex = w.indexInSendOrder
			}
		}

		l.violations = append(l.violations, f)
	}
}

// hasViolationFromSameClient reports whether a violation was already recorded for the command's client.
func (l *Ledger) hasViolationFromSameClient(cmd *command) bool {
	return slices.ContainsFunc(l.violations, func(f Violation) bool { return f.command != nil && f.command.client == cmd.client })
}

// ViolationForUnansweredCommand returns a violation for a command that was never answered.
func (l *Ledger) ViolationForUnansweredCommand(commandID string) Violation {
	l.mu.Lock()
	defer l.mu.Unlock()
	f := Violation{Kind: ViolationLost, Description: "never answered", command: l.commandsByID[commandID]}
	if f.command != nil {
		f.historyStartIndex = f.command.indexInSendOrder
	}
	return f
}

// FormatViolation formats a violation with its timeline: the client's nearby commands and the faults injected
// meanwhile.
func (l *Ledger) FormatViolation(v Violation) string {
	const around = 3 // later commands to include
	l.mu.Lock()
	defer l.mu.Unlock()

	out := fmt.Sprintf("%s: %s", v.Kind, v.Description)
	if v.command == nil {
		return out
	}

	all := l.commandsByClient[v.command.client]
	i := slices.Index(all, v.command)

	from := i
	for from > 0 && all[from-1].indexInSendOrder >= v.historyStartIndex {
		from--
	}

	var lines []timelineEntry
	for _, w := range all[from:min(len(all), i+1+around)] {
		for _, m := range w.timeline {
			lines = append(lines, timelineEntry{m.elapsed, fmt.Sprintf("%s %s %s: %s", w.client, w.id, w.body, m.text)})
		}
	}

	first, last := lines[0].elapsed, lines[0].elapsed
	for _, m := range lines {
		first = min(first, m.elapsed)
		last = max(last, m.elapsed)
	}

	for _, m := range l.timeline {
		if m.elapsed >= first-time.Second && m.elapsed <= last {
			lines = append(lines, timelineEntry{m.elapsed, "* " + m.text})
		}
	}

	slices.SortStableFunc(lines, func(a, b timelineEntry) int { return cmp.Compare(a.elapsed, b.elapsed) })
	if limit := 40; len(lines) > limit {
		lines = append(lines[:limit/2], lines[len(lines)-limit/2:]...)
	}

	for _, m := range lines {
		out += fmt.Sprintf("\n    %9.3fs  %s", m.elapsed.Seconds(), m.text)
	}

	return out
}
