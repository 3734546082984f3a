package main

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// Every third-party component must have a licence notice. This includes third-party code that is bundled inside our
// dependencies.
func TestEveryComponentHasNotice(t *testing.T) {
	linked, err := allLinkedPackages()
	if err != nil {
		t.Fatal(err)
	}

	var out bytes.Buffer
	if err := writeNotices(&out, linked); err != nil {
		t.Fatal(err)
	}

	for _, part := range []string{
		"Go go1.", "fyne.io/fyne/v2 v", "github.com/pdfcpu/pdfcpu v", "modernc.org/sqlite v", "github.com/miekg/dns v",
		"Copyright (c) 2006-2019 Camilla Löwy", // GLFW
		"The PDFium Authors", "The FreeType Project LICENSE", "Marti Maria Saguer", "Independent JPEG Group", "musl as a whole",
		"The font Tinos-Regular.ttf", "The font NotoSans-Regular.ttf", "The font Roboto-Regular.ttf", "CC-BY 4.0",
		"SIL OPEN FONT LICENSE", "Lucide Icons",
	} {
		if !strings.Contains(out.String(), part) {
			t.Errorf("the notices lack %q", part)
		}
	}
}

func TestMissingNoticeIsAnError(t *testing.T) {
	module := t.TempDir()
	write := func(name, text string) {
		t.Helper()
		if err := os.WriteFile(filepath.Join(module, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	p := goListPackage{ImportPath: "example.org/part", Dir: module}
	p.Module = &goListModule{Path: "example.org/part", Version: "v1.2.3", Dir: module}
	check := func(want string) {
		t.Helper()
		var out bytes.Buffer
		err := writeNotices(&out, []goListPackage{p})
		if want == "" {
			if err != nil || !strings.Contains(out.String(), "example.org/part v1.2.3\n\nAs you like.") {
				t.Errorf("error %v, %s", err, out.String())
			}
		} else if err == nil || !strings.Contains(err.Error(), want) || out.Len() > 0 {
			t.Errorf("error %v instead of one with %q, %d bytes written", err, want, out.Len())
		}
	}

	write("NOTICE", "Somebody's.")
	check("example.org/part v1.2.3 has no licence")
	write("LICENSE.md", "As you like.\r\n")
	check("")
	write("engine.wasm", "")
	p.EmbedFiles = []string{"engine.wasm"}
	check("engine.wasm has no notice")
}
