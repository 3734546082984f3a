//go:build unix

package office

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/sandbox"
)

func TestNoProgramRunsIfTheRequiredSandboxFails(t *testing.T) {
	bin := t.TempDir()
	trace := filepath.Join(bin, "ran")

	scripts := map[string]string{"bwrap": "exit 1", "soffice": ": >" + trace, "heif-dec": ": >" + trace}
	for name, script := range scripts {
		if err := os.WriteFile(filepath.Join(bin, name), []byte("#!/bin/sh\n"+script+"\n"), 0o700); err != nil {
			t.Fatal(err)
		}
	}

	t.Setenv("PATH", bin)

	c, err := Open(filepath.Join(t.TempDir(), "office"), &fakeImageConverter{}, sandbox.Required, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	if !c.Capabilities().LacksSandbox {
		t.Error("the capabilities do not report it")
	}

	refused := &document.Refusal{Code: document.CodeSandboxUnavailable}
	text := []byte(`{\rtf1 x}`)
	for name, data := range map[string][]byte{"x.rtf": text, "x.heic": portraitHEIC} {
		if err := c.Convert(t.Context(), writeTempFile(t, name, data), name, expectNoPDF(t)); !errors.Is(err, refused) {
			t.Errorf("%s: %v", name, err)
		}
	}

	if _, err := c.ToDOCX(t.Context(), text); !errors.Is(err, refused) {
		t.Errorf("a template: %v", err)
	}
	if _, err := os.Stat(trace); err == nil {
		t.Error("a program ran without the sandbox")
	}
}
