//go:build !js

package controller

import (
	"archive/zip"
	"bytes"
	"io"
	"strings"
	"testing"

	"phonghop/client/internal/feature/desk"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

// awaitResult waits for a callback's result and fails the test on an error.
func awaitResult[T any](t *testing.T, request func(done func(T, error))) T {
	t.Helper()
	type answer struct {
		what T
		err  error
	}
	came := make(chan answer, 1)
	request(func(what T, err error) { came <- answer{what, err} })

	a := <-came
	if a.err != nil {
		t.Fatal(a.err)
	}

	return a.what
}

// The document is edited and then downloaded using the office's template.
func TestEditAndDownloadGeneratedDocument(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	id, createErr := secretary.MeetingAdmin.CreateMeeting(desk.MeetingForm{Title: "Phiên họp tháng 12", Place: "Phòng số 1"})
	secretary.mustSucceed(createErr)
	const paper = protocol.DraftInvitation
	var text protocol.OfficialText

	secretary.waitFor("the server has the meeting", func() bool {
		came := make(chan error, 1)
		fetch(secretary, protocol.GetOfficialText.At(id, paper), func(now protocol.OfficialText, err error) {
			text = now
			came <- err
		})
		return <-came == nil
	})

	for _, p := range text.Passages {
		if p.Text == "Địa điểm: Phòng số 1." {
			text = mustFetch(
				secretary,
				protocol.EditOfficialText.With(protocol.PassageChange{ID: p.ID, ETag: p.ETag, Text: "Địa điểm: Hội trường."}, id, paper),
			)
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
	awaitResult(t, func(done func(bool, error)) {
		secretary.RoomAdmin.SaveTemplate(paper, desk.File{Name: "Mẫu.docx", Open: open}, func(err error) { done(true, err) })
	})
	if forms := mustFetch(secretary, protocol.ListTemplates.At()).Templates; len(forms) != 1 || forms[0].Name != "Mẫu.docx" {
		t.Errorf("the forms: %+v", forms)
	}

	file := mustFetch(secretary, protocol.GetOfficialDraft.At(id, paper+".docx").Flag("custom_template", true))
	if text := servertest.DOCXText(t, file.Data); !strings.Contains(text, "Mời họp tại Hội trường") ||
		!strings.HasPrefix(file.Name, "giay-moi") {
		t.Errorf("%s contains %s", file.Name, text)
	}

	if sample := mustFetch(secretary, protocol.GetSampleTemplate.At(paper)); sample.Name != "giay-moi-mau.docx" {
		t.Errorf("the sample template is named %q", sample.Name)
	}

	awaitResult(t, func(done func(bool, error)) {
		secretary.Device.Send(protocol.DeleteTemplate.At(paper).Call, nil, func(err error) { done(true, err) })
	})
}
