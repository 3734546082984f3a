package doctor

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"phonghop/shared/protocol"
)

// states are in the order in which a reader should hear of them.
var states = []string{protocol.CheckBad, protocol.CheckWarning, protocol.CheckUnknown, protocol.CheckGood}

// Table tells a report in a terminal that is so many letters wide, what matters first.
func (l Language) Table(r protocol.HealthReport, width int) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s, %s\n\n", r.Version, l.value(r.Checked))
	wide := 0
	for _, s := range states {
		wide = max(wide, utf8.RuneCountInString(l.table["state."+s]))
	}
	checks := slices.Clone(r.Checks)
	slices.SortStableFunc(checks, func(a, b protocol.HealthCheck) int {
		return slices.Index(states, a.State) - slices.Index(states, b.State)
	})
	margin := strings.Repeat(" ", wide+4)
	for i, c := range checks {
		state := l.table["state."+c.State]
		fmt.Fprintf(&b, "  %s%s  %s\n", state, strings.Repeat(" ", wide-utf8.RuneCountInString(state)), wrapped(c.Summary, margin, width))
		if next := i + 1; c.Advice != "" && (next == len(checks) || checks[next].Advice != c.Advice) { // once for those that need the same
			fmt.Fprintf(&b, "%s> %s\n", margin, wrapped(c.Advice, margin+"  ", width))
		}
	}
	return b.String()
}

// wrapped breaks a text between words, and begins its further lines with a margin.
func wrapped(text, margin string, width int) string {
	var b strings.Builder
	at := len(margin)
	for i, word := range strings.Fields(text) {
		n := utf8.RuneCountInString(word)
		switch {
		case i == 0:
		case at+1+n > width:
			b.WriteString("\n" + margin)
			at = len(margin)
		default:
			b.WriteByte(' ')
			at++
		}
		b.WriteString(word)
		at += n
	}
	return b.String()
}
