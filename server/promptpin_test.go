package main

import (
	"strings"
	"testing"
)

// When the user enters a weak PIN, the prompt explains the problem and asks for another PIN. The server does not exit.
func TestWeakPINPromptsAgain(t *testing.T) {
	for _, p := range []struct {
		typed        []string
		pin, message string
	}{
		{[]string{"123456"}, "", "not a sequence"},
		{[]string{"12"}, "", "at least 6 digits"},
		{[]string{"204060", "204061"}, "", "differ"},
		{[]string{"204060", "204060"}, "204060", "repeat the PIN"},
	} {
		var out strings.Builder
		left := p.typed
		got, err := promptPIN(&out, func() (string, error) {
			next := left[0]
			left = left[1:]
			return next, nil
		})
		if err != nil || got != p.pin || len(left) != 0 || !strings.Contains(out.String(), p.message) {
			t.Errorf("%v: %q, %v, %d inputs left, output %q", p.typed, got, err, len(left), out.String())
		}
	}
}
