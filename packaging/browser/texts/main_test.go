package main

import "testing"

func TestKeysThatCodeCanBuildAreKept(t *testing.T) {
	literals := map[string]bool{"home.title": true, "inbox.late": true, "refusal.": true, "vote.state_": true, "admin": true}
	for key, want := range map[string]bool{
		"home.title":       true,
		"home.title_help":  true,
		"inbox.late.other": true,
		"refusal.invalid":  true,
		"vote.state_open":  true,
		"home.titles":      false,
		"admin.title":      false,
	} {
		if got := isNamed(key, literals); got != want {
			t.Errorf("%s: %t", key, got)
		}
	}
}
