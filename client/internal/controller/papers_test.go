//go:build !js

package controller

import (
	"archive/zip"
	"bytes"
	"io"
	"strings"
	"testing"

	"phonghop/client/internal/preparing"
	"phonghop/client/internal/session"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

// got waits for an answer that comes from any goroutine.
func got[T any](t *testing.T, ask func(done func(T, string))) T {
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

// Over the network: the words of a paper are changed, and it comes in the office's own form.
func TestAPaperIsWrittenAndTakenAlong(t *testing.T) {
	r := servertest.New(t)
	desk := start(t, t.TempDir())
	desk.enter(r, servertest.Secretary, false)
	id, code := desk.CreateMeeting(preparing.MeetingForm{Title: "Phiên họp tháng 12", Place: "Phòng số 1"})
	desk.ok(code)
	const paper = protocol.ReportInvitation
	var text protocol.ReportText
	desk.until("the server has the meeting", func() bool {
		came := make(chan string, 1)
		desk.PaperText(id, paper, "", func(now protocol.ReportText, code string) { text = now; came <- code })
		return <-came == ""
	})
	for _, p := range text.Passages {
		if p.Text == "Địa điểm: Phòng số 1." {
			text = got(t, func(done func(protocol.ReportText, string)) {
				desk.ChangePaper(id, paper, "", protocol.PassageChange{ID: p.ID, ETag: p.ETag, Text: "Địa điểm: Hội trường."}, done)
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
	got(t, func(done func(bool, string)) {
		desk.KeepForm(paper, "Mẫu.docx", open, func(code string) { done(true, code) })
	})
	if forms := got(t, func(done func([]protocol.ReportTemplate, string)) { desk.PaperForms(id, done) }); len(forms) != 1 || forms[0].Name != "Mẫu.docx" {
		t.Errorf("the forms: %+v", forms)
	}
	data := got(t, func(done func([]byte, string)) { desk.SessionPaper(id, paper, session.InOwnForm, "", done) })
	if said := servertest.Wording(t, data); !strings.Contains(said, "Mời họp tại Hội trường") {
		t.Errorf("the paper says %s", said)
	}
	got(t, func(done func(bool, string)) { desk.DropForm(paper, func(code string) { done(true, code) }) })
}
