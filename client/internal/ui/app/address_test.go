package app

import (
	"strings"
	"testing"
)

func TestInvalidAddressesNameNoMeeting(t *testing.T) {
	for _, address := range []string{
		"",
		"/",
		"/meeting",
		"/meeting/a b",
		"/page/3",
		"/meeting/m/item",
		"/meeting/" + strings.Repeat("a", 500),
	} {
		if _, id, _ := parseAddress(address); id != "" {
			t.Errorf("%q names the meeting %q", address, id)
		}
	}
}
