package generator

import (
	"archive/zip"
	"bytes"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"phonghop/server/internal/files/convert/office"
	"phonghop/server/internal/files/sandbox"
	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/decree30/decree30test"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
	"phonghop/test/prereq"
)

// documentsByKind returns one document for each of protocol.TemplateKinds.
func documentsByKind(t *testing.T, data MeetingData) map[string]decree30.Document {
	t.Helper()
	out := map[string]decree30.Document{}
	for kind, build := range map[string]func() (decree30.Document, error){
		protocol.DraftMinutes:    data.Minutes,
		protocol.DraftNotice:     data.ConclusionNotice,
		protocol.DraftResolution: firstResolution(data),
		protocol.DraftInvitation: data.Invitation,
		protocol.DraftAttendance: data.AttendanceList,
	} {
		doc, err := build()
		if err != nil {
			t.Fatalf("%s: %v", kind, err)
		}
		doc.Head.Draft = false // a template has no field for the label
		out[kind] = doc
	}

	return out
}

func TestEveryListedFieldHasAValue(t *testing.T) { // [H32]
	for kind, doc := range documentsByKind(t, sampleMeeting(t)) {
		values := doc.Fields()
		for _, name := range protocol.TemplateFields(kind) {
			if len(values[text.LowerWithoutAccents(name)]) == 0 {
				t.Errorf("%s has no value for {{%s}}", kind, name)
			}
		}
	}
}

// assertFillsCompletely checks that a template is accepted, and gives the text and tables of the standard document.
func assertFillsCompletely(t *testing.T, kind string, template []byte, doc decree30.Document) {
	t.Helper()
	if unknown, err := decree30.UnknownFields(template, protocol.TemplateFields(kind)); err != nil || len(unknown) > 0 {
		t.Fatalf("%s: UnknownFields = %q, %v", kind, unknown, err)
	}

	var filled, standard bytes.Buffer
	if err := errors.Join(decree30.Fill(&filled, template, doc.Fields()), doc.DOCX(&standard)); err != nil {
		t.Fatal(err)
	}

	words := func(file *bytes.Buffer) string { // a template has characters instead of dotted lines
		return strings.Join(strings.Fields(strings.ReplaceAll(decree30test.DOCXText(t, file.Bytes()), "…", "")), " ")
	}
	if got, want := words(&filled), words(&standard); got != want {
		t.Errorf("%s: the filled template has\n%s\nwant\n%s", kind, got, want)
	}

	got := strings.Count(docxPart(t, filled.Bytes(), "word/document.xml"), "<w:tbl>")
	want := strings.Count(docxPart(t, standard.Bytes(), "word/document.xml"), "<w:tbl>")
	if got != want {
		t.Errorf("%s: the filled template has %d tables, want %d", kind, got, want)
	}
	if properties := docxPart(t, filled.Bytes(), "docProps/core.xml"); strings.Contains(properties, "{{") {
		t.Errorf("%s: a field remains in %s", kind, properties)
	}
}

func docxPart(t *testing.T, file []byte, name string) string {
	t.Helper()
	z, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		t.Fatal(err)
	}

	data, err := fs.ReadFile(z, name)
	if err != nil {
		t.Fatal(err)
	}

	return string(data)
}

func sampleTemplate(t *testing.T, kind string) []byte {
	t.Helper()
	var out bytes.Buffer
	if err := decree30.SampleTemplate(kind).DOCX(&out); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

func TestSampleTemplatesGiveCompleteDocuments(t *testing.T) { // [H32]
	for kind, doc := range documentsByKind(t, twoDayScript(t).data()) {
		assertFillsCompletely(t, kind, sampleTemplate(t, kind), doc)
	}
}

func TestTemplateSavedAsDOC(t *testing.T) { // [H32]
	prereq.SkipInQuickTier(t, "LibreOffice")
	prereq.RequirePrograms(t, "soffice")

	dir, kind := t.TempDir(), protocol.DraftAttendance
	if err := os.WriteFile(filepath.Join(dir, "template.docx"), sampleTemplate(t, kind), 0o600); err != nil {
		t.Fatal(err)
	}

	save := exec.CommandContext(
		t.Context(),
		"soffice",
		"-env:UserInstallation=file:///"+filepath.ToSlash(dir)+"/profile",
		"--headless",
		"--convert-to",
		"doc",
		"template.docx",
	)

	save.Dir = dir
	output, runErr := save.CombinedOutput()

	legacy, err := os.ReadFile(filepath.Join(dir, "template.doc"))
	if err != nil {
		t.Fatalf("LibreOffice wrote no .doc file: %v, %s", runErr, output)
	}

	converter, err := office.Open(t.TempDir(), nil, sandbox.Optional, slog.New(slog.NewTextHandler(t.Output(), nil)))
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(converter.Close)
	template, err := converter.ToDOCX(t.Context(), legacy)
	if err != nil {
		t.Fatal(err)
	}

	assertFillsCompletely(t, kind, template, documentsByKind(t, sampleMeeting(t))[kind])
}
