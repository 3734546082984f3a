package web_test

import (
	"archive/zip"
	"bytes"
	"errors"
	"io"
	"io/fs"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Before the meeting starts, the invitation is the only document that can be generated. Afterwards all documents can be
// generated, and generating one twice gives the same output.
func TestOnlyInvitationIsGeneratedBeforeMeetingStarts(t *testing.T) { // [H31]
	r := servertest.New(t)
	d := newSignedInDevice(t, r, servertest.Secretary)
	d.runCommand(testMeetingID, meeting.Create{Description: meeting.Description{Title: "Phiên họp thường kỳ"}})
	d.runCommand(testMeetingID, meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Chair, Member: true, Roles: []meeting.Role{meeting.Chair}},
	})
	d.runCommand(testMeetingID, meeting.AddItem{ID: "a", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}})
	d.runCommand(testMeetingID, meeting.Publish{})
	path := "/v1/meetings/" + testMeetingID + "/reports/"

	get := func(name string) []byte {
		t.Helper()
		resp := d.do("GET", path+name, nil, nil)
		defer func() { _ = resp.Body.Close() }()
		data, err := io.ReadAll(resp.Body)
		if err != nil || resp.StatusCode != http.StatusOK {
			t.Fatalf("%s: %d, %v, %s", name, resp.StatusCode, err, data)
		}
		return data
	}
	if data := get(protocol.DraftInvitation + ".pdf"); !bytes.HasPrefix(data, []byte("%PDF-")) {
		t.Errorf("the invitation begins with %q", data[:min(8, len(data))])
	}

	d.expectError("GET", path+"minutes.pdf", nil, http.StatusConflict, string(meeting.BadState))
	chair := newSignedInDevice(t, r, servertest.Chair)
	chair.runCommand(testMeetingID, meeting.RecordPresence{As: "present"})
	chair.runCommand(testMeetingID, meeting.OpenSitting{})

	for _, name := range []string{protocol.DraftMinutes, protocol.DraftNotice, protocol.DraftAttendance, protocol.DraftInvitation} {
		if data := get(name + ".docx"); !bytes.HasPrefix(data, []byte("PK")) || !bytes.Equal(data, get(name+".docx")) {
			t.Errorf("%s begins with %q, or differs between two requests", name, data[:min(8, len(data))])
		}
	}

	if bytes.Equal(get("minutes.docx?item=a"), get("minutes.docx")) {
		t.Error("the minutes of one item are those of the meeting")
	}

	checkFileNames(t, d, path)
	checkCustomTemplate(t, d, path)
	for _, name := range []string{"minutes", "minutes.doc", "x.pdf", ".pdf", "minutes.pdf?item=x", "notice.pdf?item=a"} {
		d.expectError("GET", path+name, nil, http.StatusNotFound, protocol.CodeNotFound)
	}
}

// checkFileNames checks that file names have the kind, the date and a number that the secretary typed. [H31]
func checkFileNames(t *testing.T, d *testDevice, path string) {
	t.Helper()
	var text protocol.OfficialText
	d.callJSON("GET", path+"minutes/text", nil, &text)

	for _, p := range text.Passages {
		if p.ID == "number" {
			d.callJSON(
				"PUT",
				path+"minutes/text",
				protocol.PassageChange{ID: p.ID, ETag: p.ETag, Text: "07/BB-UBND"},
				&protocol.OfficialText{},
			)
		}
	}

	for name, want := range map[string]string{
		"minutes.pdf":               `bien-ban_07-BB-UBND_20\d\d-\d\d-\d\d\.pdf`,
		"minutes.docx?item=a":       `bien-ban-noi-dung-1_20[\d-]+\.docx`,
		"invitation.docx":           `giay-moi(_20[\d-]+)?\.docx`,
		"../attendance?format=xlsx": `danh-sach-diem-danh_20[\d-]+\.xlsx`,
	} {
		resp := d.do("GET", strings.Replace(path+name, "reports/../", "", 1), nil, nil)
		_ = resp.Body.Close()
		if got := resp.Header.Get("Content-Disposition"); !regexp.MustCompile("''" + want + "$").MatchString(got) {
			t.Errorf("%s: Content-Disposition = %q, want the name %s", name, got, want)
		}
	}
}

// checkCustomTemplate checks that a custom template is stored once for all users and replaces the previous one. [H32]
func checkCustomTemplate(t *testing.T, d *testDevice, path string) {
	t.Helper()
	saveTemplate := func(content string) (int, string) {
		var file bytes.Buffer
		z := zip.NewWriter(&file)
		f, err := z.Create("word/document.xml")
		if err == nil {
			_, err = io.WriteString(f, "<w:p><w:r><w:t>"+content+"</w:t></w:r></w:p>")
		}
		if err := errors.Join(err, z.Close()); err != nil {
			t.Fatal(err)
		}
		return d.readResponse("PUT", "/v1/templates/minutes?name=M%E1%BA%ABu.docx", &file)
	}

	d.expectError("GET", path+"minutes.docx?custom_template", nil, http.StatusNotFound, protocol.CodeNotFound)
	for _, content := range []string{"Họp {{địa điểm}}", "Về {{trích yếu}}"} {
		if status, text := saveTemplate(content); status != http.StatusNoContent {
			t.Fatalf("saving the template: status = %d, %s, want 204", status, text)
		}
	}

	if status, text := saveTemplate("Không có gì"); status != http.StatusBadRequest || !strings.Contains(text, protocol.CodeInvalid) {
		t.Errorf("a file without fields: %d, %s", status, text)
	}

	if status, text := saveTemplate("{{số}} {{địa chỉ}}"); status != http.StatusBadRequest ||
		!strings.Contains(text, `"template: {{địa chỉ}}"`) {
		t.Errorf("a file with an unknown field: %d, %s", status, text)
	}

	if status, text := saveTemplate("{{số}} {{tới dự}}"); status != http.StatusBadRequest ||
		!strings.Contains(text, `"template: {{tới dự}}"`) {
		t.Errorf("a file with a field of the invitation: %d, %s", status, text)
	}

	_, text := d.readResponse("PUT", "/v1/templates/minutes?name=x.doc", strings.NewReader(`{\rtf1 x}`))
	if !strings.Contains(text, "libreoffice_missing") {
		t.Errorf("a .doc file on a server without LibreOffice: %s", text)
	}

	var all protocol.OfficialTemplates
	d.callJSON("GET", "/v1/templates", nil, &all)
	if len(all.Templates) != 1 ||
		all.Templates[0].ReportKind != protocol.DraftMinutes ||
		all.Templates[0].Name != "Mẫu.docx" ||
		all.Templates[0].UploaderName == "" {
		t.Errorf("the templates: %+v", all)
	}

	status, data := d.readResponse("GET", path+"minutes.docx?custom_template", nil)
	archive, err := zip.NewReader(strings.NewReader(data), int64(len(data)))
	if err != nil {
		t.Fatal(status, err)
	}
	if text, err := fs.ReadFile(archive, "word/document.xml"); err != nil || !strings.Contains(string(text), "Về Phiên họp thường kỳ") {
		t.Errorf("filled in: %s, %v", text, err)
	}

	d.expectError("GET", path+"minutes.pdf?custom_template", nil, http.StatusNotFound, protocol.CodeNotFound)
	if status, text := d.readResponse("DELETE", "/v1/templates/minutes", nil); status != http.StatusNoContent {
		t.Errorf("taken away: %d, %s", status, text)
	}

	d.expectError("GET", path+"minutes.docx?custom_template", nil, http.StatusNotFound, protocol.CodeNotFound)
}

// readResponse sends a raw body and returns the status and the raw response.
func (d *testDevice) readResponse(method, path string, body io.Reader) (int, string) {
	d.t.Helper()
	resp := d.do(method, path, body, nil)
	defer func() { _ = resp.Body.Close() }()
	data, err := io.ReadAll(resp.Body)
	if err != nil {
		d.t.Fatal(err)
	}
	return resp.StatusCode, string(data)
}
