package main

import (
	"regexp"
	"strings"
	"testing"
)

func TestUnlockPrintsTemporaryPINWhileServerRuns(t *testing.T) {
	t.Parallel()
	dir, p := newRoom(t)
	if output, err := serverCommand(t, "unlock", "--data", dir, "nobody").CombinedOutput(); err == nil || !strings.Contains(string(output), firstSecretaryID) {
		t.Errorf("an unknown name: %v %s", err, output)
	}
	output, err := serverCommand(t, "unlock", "--data", dir, firstSecretary).CombinedOutput()
	pin := regexp.MustCompile(`\d{12}`).Find(output)
	if err != nil || pin == nil {
		t.Fatalf("%v: %s", err, output)
	}
	p.signIn(firstSecretaryID, string(pin))
}
