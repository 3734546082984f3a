package main

import (
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"phonghop/server/internal/web/installers"
)

func TestAllowInstallersReplacesTheList(t *testing.T) {
	t.Parallel()
	dir, source := t.TempDir(), t.TempDir()
	exeLine := strings.Repeat("1", 64) + "  phonghop-windows-setup.exe\n"
	apkLine := fmt.Sprintf("%x  app.apk\n", sha256.Sum256([]byte("PK")))

	for name, content := range map[string]string{
		"app.apk":    "PK",
		"notes.txt":  "text",
		"SHA256SUMS": exeLine + strings.Repeat("2", 64) + "  phonghop-server.msi\n",
	} {
		if err := os.WriteFile(filepath.Join(source, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	for _, step := range []struct {
		files, want string
		fails       bool
	}{{"SHA256SUMS app.apk", exeLine + apkLine, false}, {"app.apk", apkLine, false}, {"SHA256SUMS notes.txt", apkLine, true}} {
		args := []string{"allow-installers", "--data", dir}
		for name := range strings.FieldsSeq(step.files) {
			args = append(args, filepath.Join(source, name))
		}
		code := runWithContext(t.Context(), args, io.Discard, io.Discard)
		got, err := os.ReadFile(filepath.Join(dir, installers.AllowlistFile))
		if err != nil || string(got) != step.want || (code != 0) != step.fails {
			t.Errorf("%s: exit status %d, list %q, %v", step.files, code, got, err)
		}
	}
}
