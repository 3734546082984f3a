package main

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/export/bundle"
)

func TestVerifyArchive(t *testing.T) {
	write := func(claimedEvents int) []byte {
		var file bytes.Buffer
		w := bundle.NewWriter(&file, bundle.Manifest{})
		err := w.AddLog(bundle.TasksFolder, []engine.LogEntry{{Stream: "tasks/p", Seq: 1, Body: []byte(`{}`)}}, 0)
		w.Manifest.Logs[0].Events = claimedEvents
		if err := errors.Join(err, w.Close()); err != nil {
			t.Fatal(err)
		}
		return file.Bytes()
	}

	whole := write(1)
	for _, c := range []struct {
		file []byte
		code int
		want string
	}{
		{
			whole,
			0,
			fmt.Sprintf(
				"1 events in 1 logs, and 0 electronic secret votes\nCác phần của tệp khớp nhau. The file is consistent.\nSHA-256 %x",
				sha256.Sum256(whole),
			),
		},
		{write(2), 1, `MISMATCH: "tasks/events.jsonl" does not end`},
		{whole[:len(whole)-30], 1, "export it again"},
	} {
		path := filepath.Join(t.TempDir(), "export.zip")
		if err := os.WriteFile(path, c.file, 0o600); err != nil {
			t.Fatal(err)
		}
		var out bytes.Buffer
		if code := run([]string{"verify-archive", path}, &out, &out); code != c.code || !strings.Contains(out.String(), c.want) {
			t.Errorf("got status %d and %q, want %d and %q", code, &out, c.code, c.want)
		}
	}
}
