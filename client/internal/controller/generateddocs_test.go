//go:build !js

package controller

import (
	"archive/zip"
	"bytes"
	"io"
	"strings"
	"testing"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

// awaitResult waits for a callback's result and fails the test on an error code.
func awaitResult[T any](t *testing.T, ask func(done func(T, string))) T {
	t.Helper()
	type answer struct {
		what T
		code string
	}
	came := make(chan answer, 1)
	ask(func(what T, code string) { came <- answer{what, code} })
	a := <-came
	if a.code != "" {
		t.Fatal(a.code)
	}
	return a.what
}

// The document is edited and then downloaded using the office's template.
func TestEditAndDownloadGeneratedDocument(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	id, code := secretary.CreateMeeting(admin.MeetingForm{Title: "Phiên họp tháng 12", Place: "Phòng số 1"})
	secretary.mustSucceed(code)
	const paper = protocol.ReportInvitation
	var text protocol.ReportText
	secretary.waitFor("the server has the meeting", func() bool {
		came := make(chan string, 1)
		secretary.GeneratedText(id, paper, "", func(now protocol.ReportText, code string) { text = now; came <- code })
		return <-came == ""
	})
	for _, p := range text.Passages {
		if p.Text == "Địa điểm: Phòng số 1." {
			text = awaitResult(t, func(done func(protocol.ReportText, string)) {
				secretary.EditGeneratedText(id, paper, "", protocol.PassageChange{ID: p.ID, ETag: p.ETag, Text: "Địa điểm: Hội trường."}, done)
			})
		}
	}
	var form bytes.Buffer
	z := zip.NewWriter(&form)
	f, err := z.Create("word/document.xml")
	if err == nil {
		_, err = io.WriteString(f, "<w:p><w:r><w:t>Mời họp tại {{địa điểm}}</w:t></w:r></w:p>")
	}
	if err != nil || z.Close() != nil {
		t.Fatal("no form")
	}
	open := func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(form.Bytes())), nil }
	awaitResult(t, func(done func(bool, string)) {
		secretary.SaveTemplate(paper, "Mẫu.docx", open, func(code string) { done(true, code) })
	})
	if forms := awaitResult(t, func(done func([]protocol.ReportTemplate, string)) { secretary.Templates(id, done) }); len(forms) != 1 || forms[0].Name != "Mẫu.docx" {
		t.Errorf("the forms: %+v", forms)
	}
	data := awaitResult(t, func(done func([]byte, string)) {
		secretary.GeneratedDocument(id, paper, session.FormatCustomTemplate, "", done)
	})
	if said := servertest.DOCXText(t, data); !strings.Contains(said, "Mời họp tại Hội trường") {
		t.Errorf("the paper says %s", said)
	}
	awaitResult(t, func(done func(bool, string)) { secretary.DeleteTemplate(paper, func(code string) { done(true, code) }) })
}
