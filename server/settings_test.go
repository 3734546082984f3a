package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// The server reads the settings file given by --config. The test puts a weak PIN in the file, so an error about that
// PIN proves that the file was read.
func TestSettingsFile(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "server.json")

	data, err := json.Marshal(map[string]any{
		"data": filepath.Join(dir, "data"), "listen": "127.0.0.1:0", "mdns": false, "name": []string{"room.example.vn"},
		"smtp": "mail.example.vn:587", "mail-from": "vanphong@example.vn", // these two settings are only valid together
		"room": "Phòng họp số 1", "secretary": "Trần Thị An", "pin": "1111",
	})
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, data, 0o600); err != nil {
		t.Fatal(err)
	}

	out, err := serverCommand(t, "serve", "--config", file).CombinedOutput()
	if err == nil || !strings.Contains(string(out), "choose another PIN") {
		t.Errorf("%v: %s", err, out)
	}
}

// Invalid cluster flags are reported before the database is contacted. The service's --first-page setting is not an
// error.
func TestClusterFlagsCheckedBeforeConnecting(t *testing.T) {
	t.Setenv("PHONGHOP_FIRST_PAGE", "true")
	t.Setenv("PHONGHOP_DATABASE", "postgres://127.0.0.1:1/none")
	for _, c := range []struct{ cluster, files, listen, want string }{
		{":7443", "/srv/share", ":0", "as 10.0.0.1:7443"},
		{"0.0.0.0:7443", "/srv/share", ":0", "as 10.0.0.1:7443"},
		{"10.0.0.1", "/srv/share", ":0", "as 10.0.0.1:7443"},
		{"10.0.0.1:7443", "share", ":0", "as /srv/share"},
		{"10.0.0.1:7443", "/srv/share", "nowhere", "listen on nowhere"},
	} {
		out, err := serverCommand(t, "serve", "--data", t.TempDir(), "--cluster", c.cluster, "--files", c.files, "--listen", c.listen).
			CombinedOutput()
		if err == nil || !strings.Contains(string(out), c.want) {
			t.Errorf("%+v: %v: %s", c, err, out)
		}
	}
}
