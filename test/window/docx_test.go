package window

import (
	"archive/zip"
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"phonghop/test/harness"
	"phonghop/test/prereq"
)

// In this test, a secretary adds a Word file and the server is killed during the upload. A delegate must then be able
// to read the document.
func TestWordUploadSurvivesServerKill(t *testing.T) {
	prereq.RequirePrograms(t, "soffice")
	c := &scenario{
		Env:          startServer(t),
		ctx:          t.Context(),
		t:            t,
		label:        labelLookup(t),
		meetingTitle: "Phiên họp thường kỳ tháng 11 năm 2026",
	}

	home := filepath.Join(c.Dir, "home")
	if err := os.MkdirAll(filepath.Join(home, "Downloads"), 0o750); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(home, "Downloads", "1. To trinh bo sung.docx"), newWordFile(t), 0o600); err != nil {
		t.Fatal(err)
	}

	t.Setenv("HOME", home) // the file dialog starts there
	w := &keyboardSession{scenario: c}
	send := w.label("desk.files_send.other", "1")

	c.run(
		step{"the secretary opens the meeting editor", w.openSecretaryWindow},
		step{"the server is killed during the conversion", func() error {
			return runAll(
				w.chooseFromMenu("desk.documents", "desk.add_folder", send),
				w.tabToAndPressEnter(send, w.label("desk.files_sort")),
				waitUntilButtonAcceptsInput,
				w.tabToAndPressEnter(send, w.label("desk.reading_file")),
				func() error {
					c.Server.Kill()
					return nil
				},
				func() error { return c.RestartServer(c.ctx) },
				w.waitForText(w.window, "Tờ trình về việc bổ sung"),
				w.waitUntilTextGone(w.window, w.label("desk.reading_file")),
				w.waitUntilTextGone(w.window, w.label("desk.upload_waits")),
			)
		}},
		step{"a delegate reads it", func() (err error) {
			c.delegate, err = c.OpenWindow(c.ctx, harness.WindowSpec{Name: "delegate", Role: "delegate", Width: 1180, Height: 820})
			if err != nil {
				return err
			}
			return runAll(
				c.openNextMeeting(c.delegate),
				c.tap(c.delegate, "Tờ trình về việc bổ sung"),
				c.waitForText(c.delegate, "1/1"),
			)
		}},
	)
}

// newWordFile returns a DOCX file with a letterhead, from which the document gets its title.
func newWordFile(t *testing.T) []byte {
	t.Helper()
	const header, main = `<?xml version="1.0" encoding="UTF-8"?>`, `application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml`

	var text string
	for _, line := range []string{"CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM", "Độc lập - Tự do - Hạnh phúc", "TỜ TRÌNH", "Về việc bổ sung"} {
		text += `<w:p><w:pPr><w:jc w:val="center"/></w:pPr><w:r><w:rPr><w:rFonts w:ascii="Times New Roman" w:hAnsi="Times New Roman"/><w:sz w:val="32"/></w:rPr><w:t>` + line + `</w:t></w:r></w:p>`
	}

	var out bytes.Buffer
	z := zip.NewWriter(&out)
	for name, part := range map[string]string{
		"[Content_Types].xml": `<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"><Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/><Override PartName="/word/document.xml" ContentType="` +
			main + `"/></Types>`,
		"_rels/.rels": `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships"><Relationship Id="r1" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/officeDocument" Target="word/document.xml"/></Relationships>`,
		"word/document.xml": `<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"><w:body>` +
			text + `</w:body></w:document>`,
	} {
		w, err := z.Create(name)
		if err == nil {
			_, err = w.Write([]byte(header + part))
		}
		if err != nil {
			t.Fatal(err)
		}
	}

	if err := z.Close(); err != nil {
		t.Fatal(err)
	}

	return out.Bytes()
}
