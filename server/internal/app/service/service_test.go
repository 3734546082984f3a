package service

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// The test compares serviceSID with a documented service SID, which has the same value on every Windows system.
func TestServiceSID(t *testing.T) {
	if got := serviceSID("TrustedInstaller"); got != "S-1-5-80-956008885-3418522649-1831038044-1853292631-2271478464" {
		t.Error(got)
	}
}

func TestLogRotation(t *testing.T) {
	path := filepath.Join(t.TempDir(), "server.log")
	line := strings.Repeat("x", 9) + "\n"
	for range 2 { // two starts
		l, err := openLog(path, 100)
		if err != nil {
			t.Fatal(err)
		}

		for range 17 {
			if n, err := l.Write([]byte(line)); n != len(line) || err != nil {
				t.Fatal(n, err)
			}
		}

		if err := l.Close(); err != nil {
			t.Fatal(err)
		}
	}

	for name, want := range map[string]int{path: 40, path + ".old": 100} {
		if data, err := os.ReadFile(name); err != nil || len(data) != want { //nolint:gosec // test file
			t.Errorf("%s: %v, %d bytes, not %d", name, err, len(data), want)
		}
	}
}
