package office

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/test/prereq"
)

// officeSample is an input file and its expected output.
type officeSample struct {
	name          string
	file          string
	saveAs        fileFormat // format that LibreOffice first saves it in; "" for none
	wantPages     int
	wantTexts     []string // "lacks X" means that font X was substituted
	unwantedTexts []string
	wantLosses    []string // "REF: WORDS" for each place that lost text
}

// convertBatch runs one conversion step for many files in a single LibreOffice process, because starting LibreOffice
// takes most of the time. The other steps run as in production.
func convertBatch(t *testing.T, c *Converter, to fileFormat, filter string, runs []*conversion, at time.Time) {
	t.Helper()
	if len(runs) == 0 {
		return
	}

	dir, err := os.MkdirTemp(c.dir, "run-")
	if err != nil {
		t.Fatal(err)
	}

	args := append(runs[0].format.importOptions(), "--convert-to", filter, "--outdir", filepath.Join(dir, "out"))
	for n, r := range runs {
		from := filepath.Join(dir, fmt.Sprintf("%02d.%s", n, r.format.extension()))
		if err := os.Rename(r.currentFilePath(), from); err != nil {
			t.Fatal(err)
		}
		args = append(args, from)
	}

	ctx, cancel := context.WithTimeout(t.Context(), runTimeout)
	defer cancel()

	cmd, err := c.sandbox.buildLibreOfficeCommand(ctx, c.libreOfficePath, dir, c.sandbox.bwrapPrefix, at, args)
	if err != nil {
		t.Fatal(err)
	}

	output, err := cmd.CombinedOutput()
	for n, r := range runs {
		path, renameErr := r.nextPath(to)
		if renameErr == nil {
			renameErr = os.Rename(filepath.Join(dir, "out", fmt.Sprintf("%02d.%s", n, to)), path)
		}
		if renameErr != nil {
			t.Fatalf("%v, %v: %s", renameErr, err, output)
		}
		r.advanceStep(to)
	}
}

// sampleSaveTime is the time when the sample files were last saved. Date fields in the PDFs must show this time. The
// files store 18:30 UTC, but LibreOffice writes it as 18:30 in Vietnam's time zone.
var sampleSaveTime = time.Date(2026, 5, 8, 18, 30, 0, 0, vietnamZone)

func TestFilesFromDifferentProducers(t *testing.T) {
	c := newTestConverter(t)
	prereq.RequirePrograms(t, "faketime")

	samples := slices.Concat(wordSamples(t), excelSamples(t), powerPointSamples(t), damageSamples(t), xmlSamples(t), formSamples(t))
	if len(samples) < 20 {
		t.Errorf("%d files", len(samples))
	}

	runs := make([]*conversion, len(samples))
	saved := map[fileFormat][]*conversion{}
	for n, s := range samples {
		format, err := detectFormat(s.file)
		if err != nil || format == formatUnknown {
			t.Fatalf("%s: %q, %v", s.name, format, err)
		}

		runs[n] = &conversion{
			converter: c,
			dir:       filepath.Join(c.dir, fmt.Sprintf("run-%d", n)),
			format:    format,
			decoder:   newTextDecoder(),
			fileName:  fileNameField{name: "5 Tờ trình & phụ lục.doc"},
		}
		if err := errors.Join(runs[n].copyInputFile(s.file), runs[n].prepareXML()); err != nil {
			t.Fatal(err)
		}
		if s.saveAs != "" {
			saved[s.saveAs] = append(saved[s.saveAs], runs[n])
		}
	}

	for to, batch := range saved {
		convertBatch(t, c, to, string(to), batch, sampleSaveTime)
	}

	checkPasswordDetection(t, runs[slices.IndexFunc(samples, func(s officeSample) bool { return s.saveAs == formatDOC })].currentFilePath())
	old := map[fileFormat][]*conversion{}
	for n, r := range runs {
		if format, err := detectFormat(r.currentFilePath()); err != nil || format != r.format {
			t.Errorf("%s: format = %q, error = %v", samples[n].name, format, err)
		}
		r.savedAt = lastSaveTime(r.currentFilePath(), r.format)
		if old := []fileFormat{formatDOC, xls, ppt}; slices.Contains(old, samples[n].saveAs) && !r.savedAt.Equal(sampleSaveTime) {
			t.Errorf("%s was saved at %v", samples[n].name, r.savedAt)
		}
		if to, is := intermediateFormats[r.format]; is {
			old[to] = append(old[to], r)
		}
	}

	for to, batch := range old {
		convertBatch(t, c, to, string(to)+":"+exportFilters[to], batch, sampleSaveTime)
		for _, r := range batch {
			if err := r.repairEditable(); err != nil {
				t.Fatal(err)
			}
		}
	}

	for n, r := range runs {
		if err := r.validateAndEditBeforeConversion(); err != nil {
			t.Fatalf("%s: %v", samples[n].name, err)
		}
	}

	byIsHTML := map[bool][]*conversion{}
	for _, r := range runs {
		byIsHTML[r.format == formatHTML] = append(byIsHTML[r.format == formatHTML], r)
	}

	for _, batch := range byIsHTML {
		convertBatch(t, c, "pdf", "pdf", batch, time.Time{})
	}

	for n, s := range samples {
		t.Run(s.name, func(t *testing.T) {
			data, err := exec.CommandContext(t.Context(), "pdftotext", "-layout", runs[n].currentFilePath(), "-").Output()
			if err != nil {
				t.Fatal(err)
			}

			text := strings.Join(strings.FieldsFunc(string(data), func(r rune) bool { return r == ' ' || r == '\n' }), " ")
			result := runs[n].result()
			for _, font := range result.ReplacedFonts {
				text += " lacks " + font
			}

			checkLosses(t, result, s.wantLosses)
			assertText(t, text, s.wantTexts, s.unwantedTexts...)
			if pages := strings.Count(text, "\f"); pages != s.wantPages {
				t.Errorf("got %d pages, want %d: %s", pages, s.wantPages, text)
			}
		})
	}
}

// checkPasswordDetection checks that a Word 97 document is detected as encrypted when its header flag is set.
func checkPasswordDetection(t *testing.T, from string) {
	t.Helper()
	data, err := os.ReadFile(from) //nolint:gosec // test file
	at := 512                      // streams start at sector or mini-sector boundaries
	for at+64 < len(data) && !bytes.HasPrefix(data[at:], []byte("\xec\xa5")) {
		at += 64
	}

	if err != nil || at+64 >= len(data) {
		t.Fatal(at, err)
	}

	data[at+11] |= 1
	if format, err := detectFormat(writeTempFile(t, "x.doc", data)); format != formatEncrypted || err != nil {
		t.Errorf("a document with a password is %q: %v", format, err)
	}
}
