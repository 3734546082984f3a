//go:build !android && !mobile

package osfile

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// installPrograms replaces PATH with a folder of shell scripts, and returns the folder.
func installPrograms(t *testing.T, scripts map[string]string) string {
	dir := t.TempDir()
	t.Setenv("PATH", dir)
	t.Setenv("TMPDIR", dir)

	for name, script := range scripts {
		text := "#!/bin/sh\nprintf '%s\\n' \"$@\" > \"$0.args\"\n" + script
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o700); err != nil { //nolint:gosec // it must be executable
			t.Fatal(err)
		}
	}

	return dir
}

func argumentsOf(t *testing.T, dir, program string) []string {
	data, err := os.ReadFile(filepath.Clean(filepath.Join(dir, program+".args")))
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(strings.TrimSpace(string(data)), "\n")
}

func TestDialog(t *testing.T) {
	dir := installPrograms(t, map[string]string{"zenity": `echo "/tải về/Biên bản.pdf"; exit $STATUS`})
	d := Dialog{Kind: Save, Title: "Lưu tệp", Folder: "/tải về", Name: "Biên bản.pdf", Extensions: []string{".pdf"}, FilterName: "PDF"}
	t.Setenv("STATUS", "0")
	if paths, err := d.Show(); err != nil || !slices.Equal(paths, []string{"/tải về/Biên bản.pdf"}) {
		t.Errorf("got %q, %v", paths, err)
	}

	for _, want := range []string{"--save", "--confirm-overwrite", "/tải về/Biên bản.pdf", "--file-filter=PDF|*.[pP][dD][fF]"} {
		if got := argumentsOf(t, dir, "zenity"); !slices.Contains(got, want) {
			t.Errorf("arguments %q lack %q", got, want)
		}
	}

	t.Setenv("STATUS", "1")
	if _, err := d.Show(); !errors.Is(err, ErrCancelled) {
		t.Errorf("after Cancel: %v", err)
	}

	t.Setenv("STATUS", "255")
	if _, err := d.Show(); err == nil || errors.Is(err, ErrCancelled) {
		t.Errorf("after a failure: %v", err)
	}
}

func TestPrintOpensViewerIfThereIsNoPrinter(t *testing.T) {
	for status, wantPrinted := range map[string]bool{"0": true, "1": false} {
		dir := installPrograms(t, map[string]string{"lp": "exit " + status, "xdg-open": ""})
		if printed, err := Print("PIN.pdf", []byte("%PDF")); printed != wantPrinted || err != nil {
			t.Fatalf("lp exits with %s: printed = %t, %v", status, printed, err)
		}

		arguments := argumentsOf(t, dir, "lp")
		path := arguments[len(arguments)-1]
		if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o600 {
			t.Errorf("the temporary file: %v, %v", info, err)
		}

		RemovePrintFiles()
		if _, err := os.Stat(path); !errors.Is(err, os.ErrNotExist) {
			t.Errorf("the temporary file was not deleted: %v", err)
		}
	}

	installPrograms(t, nil)
	defer RemovePrintFiles()

	if _, err := Print("PIN.pdf", nil); err == nil {
		t.Error("no error without a printer and a viewer")
	}
}

func TestPrintFilesOfAKilledProcessExpire(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		folder, err := os.MkdirTemp("", printFolderPattern)
		if err := errors.Join(err, os.Chtimes(folder, time.Now(), time.Now())); err != nil {
			t.Fatal(err)
		}

		ExpirePrintFiles()
		for _, wantKept := range []bool{true, false} {
			time.Sleep(printFileLifetime * 2 / 3)
			if _, err := os.Stat(folder); (err == nil) != wantKept {
				t.Errorf("want kept: %t, got %v", wantKept, err)
			}
		}
	})
}
