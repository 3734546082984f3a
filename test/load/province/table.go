package province

import (
	"fmt"
	"io"
	"strings"
	"time"
)

// DefaultLoad is the worst case: all communes of a province meet at once. In practice each commune meets once a month
// and the communes choose different days, so most mornings have a tenth of this load.
var DefaultLoad = RoomActivity{
	Rooms: 168, DevicesPerRoom: 40,
	ArrivalWindow: 2 * time.Minute, PINShare: 0.5,
	PageTurnInterval: 10 * time.Second, VoteInterval: 20 * time.Minute, VoteDuration: 5 * time.Second,
	Duration: 15 * time.Minute,
}

// DefaultCosts were measured on 2026-12-24 on one core of an AMD EPYC.
var DefaultCosts = CPUCosts{PerBroadcast: 550 * time.Microsecond, PerRecipient: 13 * time.Microsecond, PerArrival: 4 * time.Millisecond, PerPINCheck: 30 * time.Millisecond}

// ParseCosts parses a list of CPU costs such as "turn=0.55ms,arrival=4ms". A cost that is not in the list keeps its
// value from DefaultCosts.
func ParseCosts(text string) (CPUCosts, error) {
	c := DefaultCosts
	into := map[string]*time.Duration{"turn": &c.PerBroadcast, "device": &c.PerRecipient, "arrival": &c.PerArrival, "pin": &c.PerPINCheck}
	for part := range strings.SplitSeq(text, ",") {
		if part == "" {
			continue
		}
		name, value, _ := strings.Cut(part, "=")
		cost, err := time.ParseDuration(value)
		if into[name] == nil || err != nil || cost < 0 {
			return c, fmt.Errorf("invalid cost %q: want turn, device, arrival or pin, as in turn=0.55ms", part)
		}
		*into[name] = cost
	}
	return c, nil
}

const (
	coresPerMachine    = 2
	machineFailureTime = time.Minute
	failoverTime       = 3 * time.Second
	// maxLatePageTurnFraction is the share of late page turns that MaxRooms accepts.
	maxLatePageTurnFraction = 0.01
	simulationSeed          = 8
)

// SimulationAssumption is one input of the simulation, with its reason.
type SimulationAssumption struct{ What, Value, Why string }

// Assumptions lists all assumptions for a load and costs.
func Assumptions(l RoomActivity, c CPUCosts) []SimulationAssumption {
	text := func(v any) string {
		if d, ok := v.(time.Duration); ok {
			return formatDuration(d)
		}
		return fmt.Sprint(v)
	}
	return []SimulationAssumption{
		{"rooms that meet on this morning", text(l.Rooms), "all communes of a province; the worst case, because they normally meet monthly on different days"},
		{"devices in each room", text(l.DevicesPerRoom), "15 to 20 members, and guests for single items"},
		{"all devices join by", "8:00 + " + text(l.ArrivalWindow), "people take their seats together"},
		{"share that enters a PIN", fmt.Sprintf("%.0f %%", 100*l.PINShare), "shared devices and guests; the others stay signed in"},
		{"a room turns a page every", text(l.PageTurnInterval) + " on average", "at random times, independently in each room"},
		{"a room votes every", text(l.VoteInterval) + " on average, all within " + text(l.VoteDuration), "two or three votes in a morning"},
		{"a page turn takes", text(c.PerBroadcast) + " of one core, and " + text(c.PerRecipient) + " for each device", "measured; other broadcasts cost the same, and a ballot costs a page turn without the broadcast"},
		{"a joining device takes", text(c.PerArrival) + ", and " + text(c.PerPINCheck) + " with a PIN", "the TLS handshake and the snapshot; PIN hashing is slow on purpose"},
		{"a machine has", text(coresPerMachine) + " cores", "requests are served first come, first served"},
		{"a machine fails at", "8:00 + " + text(machineFailureTime), "while people join; its rooms fail over after " + text(failoverTime) + ", and its devices reconnect"},
		{"not simulated", "the database, the network", "they use other machines; a durable write adds a few ms to each page turn"},
	}
}

// WriteMarkdownReport writes Markdown tables of the results for 2, 4 and 8 machines and of the assumptions.
func WriteMarkdownReport(w io.Writer, l RoomActivity, c CPUCosts) error {
	var b strings.Builder
	fmt.Fprintf(&b, "%d rooms of %d devices that all begin at 8:00, simulated:\n\n", l.Rooms, l.DevicesPerRoom)
	fmt.Fprintf(&b, "| Machines | Page turns slower than %s | Peak CPU of the busiest machine, per minute | Time to join, p99 | Maximum rooms with at most 1 %% slow page turns |\n|---|---|---|---|---|\n", formatDuration(LatePageTurnThreshold))
	for _, count := range []int{2, 4, 8} {
		for _, m := range []Machines{{Count: count, Cores: coresPerMachine}, {Count: count, Cores: coresPerMachine, FailAt: machineFailureTime, FailoverTime: failoverTime}} {
			name := fmt.Sprint(count)
			if m.FailAt > 0 {
				name += ", one fails"
			}
			r := Simulate(simulationSeed, l, c, m)
			fmt.Fprintf(&b, "| %s | %.2f %% | %.0f %% | %s | %d |\n", name, 100*r.latePageTurnFraction(), 100*r.PeakCPU, formatDuration(r.ArrivalP99), MaxRooms(l, c, m))
		}
	}
	b.WriteString("\n| Assumption | Value | Reason |\n|---|---|---|\n")
	for _, a := range Assumptions(l, c) {
		fmt.Fprintf(&b, "| %s | %s | %s |\n", a.What, a.Value, a.Why)
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// formatDuration formats d with three significant digits.
func formatDuration(d time.Duration) string {
	switch {
	case d >= time.Minute:
		return fmt.Sprintf("%.3g min", d.Minutes())
	case d >= time.Second:
		return fmt.Sprintf("%.3g s", d.Seconds())
	}
	return fmt.Sprintf("%.3g ms", float64(d)/float64(time.Millisecond))
}

func (r Result) latePageTurnFraction() float64 {
	return float64(r.LatePageTurns) / float64(max(1, r.PageTurns))
}

// MaxRooms returns the largest number of rooms, a multiple of the machine count, for which at most 1 % of page turns
// are late.
func MaxRooms(l RoomActivity, c CPUCosts, m Machines) int {
	sustains := func(steps int) bool {
		l.Rooms = steps * m.Count
		return Simulate(simulationSeed, l, c, m).latePageTurnFraction() <= maxLatePageTurnFraction
	}
	limit := 1
	for limit < 1<<10 && sustains(limit) {
		limit *= 2
	}
	low, high := limit/2, limit // low is sustainable, high is not
	for high-low > 1 {
		if middle := (low + high) / 2; sustains(middle) {
			low = middle
		} else {
			high = middle
		}
	}
	return low * m.Count
}
