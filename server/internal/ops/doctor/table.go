package doctor

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"phonghop/shared/protocol"
)

// statesByImportance lists the check states, most important first.
var statesByImportance = []string{
	protocol.HealthCheckBad,
	protocol.HealthCheckWarning,
	protocol.HealthCheckUnknown,
	protocol.HealthCheckGood,
}

// FormatTable formats a report for a terminal of the given width, most important findings first.
func (l Language) FormatTable(r protocol.HealthReport, width int) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s, %s\n\n", r.Version, l.formatValue(r.Checked))

	stateWidth := 0
	for _, s := range statesByImportance {
		stateWidth = max(stateWidth, utf8.RuneCountInString(l.messages["state."+s]))
	}

	checks := slices.Clone(r.Checks)
	slices.SortStableFunc(checks, func(a, b protocol.HealthCheck) int {
		return slices.Index(statesByImportance, a.State) - slices.Index(statesByImportance, b.State)
	})

	margin := strings.Repeat(" ", stateWidth+4)
	for i, c := range checks {
		state := l.messages["state."+c.State]
		fmt.Fprintf(&b, "  %s%s  %s\n",
			state, strings.Repeat(" ", stateWidth-utf8.RuneCountInString(state)), wrapText(c.Summary, margin, width))
		if next := i + 1; c.Advice != "" && (next == len(checks) || checks[next].Advice != c.Advice) { // print identical advice only once
			fmt.Fprintf(&b, "%s> %s\n", margin, wrapText(c.Advice, margin+"  ", width))
		}
	}

	return b.String() + l.formatJobs(r.Jobs, width)
}

// wrapText wraps text at word boundaries and indents the continuation lines with margin.
func wrapText(text, margin string, width int) string {
	var b strings.Builder
	column := len(margin)
	for i, word := range strings.Fields(text) {
		n := utf8.RuneCountInString(word)
		switch {
		case i == 0: // the first word needs no separator
		case column+1+n > width:
			b.WriteString("\n" + margin)
			column = len(margin)
		default:
			b.WriteByte(' ')
			column++
		}

		b.WriteString(word)
		column += n
	}

	return b.String()
}
