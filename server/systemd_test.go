package main

import (
	"os"
	"strings"
	"testing"
)

func TestSystemdUnitAlwaysRestarts(t *testing.T) {
	data, err := os.ReadFile("../packaging/linux/phonghop.service")
	if err != nil {
		t.Fatal(err)
	}

	for _, line := range []string{"StartLimitIntervalSec=0", "Restart=always"} {
		if !strings.Contains(string(data), "\n"+line+"\n") {
			t.Errorf("the unit has no line %s", line)
		}
	}
}
