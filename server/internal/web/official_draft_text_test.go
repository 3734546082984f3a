package web_test

import (
	"archive/zip"
	"io/fs"
	"net/http"
	"slices"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// reportEditor is a secretary who is editing a meeting's minutes.
type reportEditor struct {
	*testDevice
	path    string
	current protocol.OfficialText
}

func (e *reportEditor) load() {
	e.t.Helper()
	e.current = protocol.OfficialText{}
	if status := e.callJSON("GET", e.path, nil, &e.current); status != http.StatusOK {
		e.t.Fatalf("the text: %d", status)
	}
}

func (e *reportEditor) passage(id string) protocol.Passage {
	at := slices.IndexFunc(e.current.Passages, func(p protocol.Passage) bool { return p.ID == id })
	if at < 0 {
		return protocol.Passage{}
	}
	return e.current.Passages[at]
}

func (e *reportEditor) write(id, text string) int {
	e.t.Helper()
	var next protocol.OfficialText
	status := e.callJSON("PUT", e.path, protocol.PassageChange{ID: id, ETag: e.passage(id).ETag, Text: text}, &next)
	if status == http.StatusOK {
		e.current = next
	}
	return status
}

// exportedXML returns the document XML of the DOCX export.
func (e *reportEditor) exportedXML() string {
	e.t.Helper()
	_, data := e.readResponse("GET", strings.Replace(e.path, "/text", ".docx", 1), nil)

	z, err := zip.NewReader(strings.NewReader(data), int64(len(data)))
	if err != nil {
		e.t.Fatal(err)
	}

	text, err := fs.ReadFile(z, "word/document.xml")
	if err != nil {
		e.t.Fatal(err)
	}

	return string(text)
}

// Secretaries edit a generated document one after another. Changes made to the meeting after these edits still appear
// in the document. [H36]
func TestEditGeneratedDocument(t *testing.T) {
	r := servertest.New(t)
	d := newSignedInDevice(t, r, servertest.Secretary)
	other := newSignedInDevice(t, r, servertest.Delegate)
	chair := newSignedInDevice(t, r, servertest.Chair)
	d.runCommand(testMeetingID, meeting.Create{Description: meeting.Description{Title: "Phiên họp thường kỳ", Place: "Phòng số 1"}})
	d.runCommand(testMeetingID, meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Chair, Member: true, Roles: []meeting.Role{meeting.Chair}},
	})
	d.runCommand(testMeetingID, meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Delegate, Roles: []meeting.Role{meeting.Secretary}},
	})
	d.runCommand(testMeetingID, meeting.AddItem{ID: "a", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}})
	d.runCommand(testMeetingID, meeting.Publish{})
	chair.runCommand(testMeetingID, meeting.OpenSitting{})
	chair.runCommand(testMeetingID, meeting.SetItemState{Item: "a", To: meeting.Running})
	const place, heading, room, own = "dia diem.0", "item a/subheading.0", "item a/outcome/text.0", "item a/subheading.0+"
	first := &reportEditor{testDevice: d, path: "/v1/meetings/" + testMeetingID + "/reports/minutes/text"}
	second := &reportEditor{testDevice: other, path: first.path}
	first.load()
	second.load()

	if !first.current.MayEdit ||
		first.passage(place).Text != "Địa điểm: Phòng số 1." ||
		first.passage(heading).Text != "Nội dung 1. Báo cáo" {
		t.Fatalf("the text: %+v", first.current)
	}

	// Sending the same edit twice has the same effect as sending it once. An edit based on an outdated version of the
	// text is rejected.
	for range 2 {
		if status := first.write(place, "Địa điểm: Phòng khánh tiết."); status != http.StatusOK {
			t.Fatalf("written: %d", status)
		}
	}

	if status := second.write(place, "Địa điểm: Hội trường."); status != http.StatusConflict {
		t.Errorf("stale edit: status = %d, want 409", status)
	}

	second.load()
	if p := second.passage(place); p.Text != "Địa điểm: Phòng khánh tiết." || p.By != "Trần Thu Vân" || p.At.IsZero() || p.SourceChanged {
		t.Errorf("the other secretary has %+v", p)
	}

	a := second.write(room, "Thống nhất.")
	b := second.write(protocol.AppendedPassageID(heading), "Đoạn thêm.")
	if a != http.StatusOK || b != http.StatusOK {
		t.Errorf("written and added: %d, %d", a, b)
	}
	if status := second.write("item a/nothing.0", "x"); status != http.StatusNotFound {
		t.Errorf("unknown passage: status = %d, want 404", status)
	}

	text := first.exportedXML()
	if !strings.Contains(text, "Phòng khánh tiết") ||
		strings.Contains(text, "Phòng số 1") ||
		!strings.Contains(text, "Thống nhất.") ||
		!strings.Contains(text, "Đoạn thêm.") {
		t.Error("exported file does not match the edits")
	}

	// When the meeting changes, unedited passages are updated and edited ones are flagged.
	d.runCommand(testMeetingID, meeting.ChangeItem{
		ID:      "a",
		Type:    meeting.ItemReport,
		Details: meeting.ItemDetails{Title: "Báo cáo quý IV"},
	})

	d.runCommand(testMeetingID, meeting.RecordConclusion{Item: "a", Text: "Giao Sở Tài chính."})
	chair.runCommand(testMeetingID, meeting.SetItemState{Item: "a", To: meeting.Done})
	d.runCommand(testMeetingID, meeting.Describe{Description: meeting.Description{Title: "Phiên họp thường kỳ", Place: "Phòng số 2"}})
	first.load()

	p := first.passage(place)
	if !p.SourceChanged || p.GeneratedText != "Địa điểm: Phòng số 2." || p.Text != "Địa điểm: Phòng khánh tiết." {
		t.Errorf("the changed place: %+v", p)
	}

	if first.passage(heading).Text != "Nội dung 1. Báo cáo quý IV" ||
		first.passage(own).Text != "Đoạn thêm." ||
		len(first.current.PassagesWithDeletedSource) != 1 ||
		first.current.PassagesWithDeletedSource[0].Text != "Thống nhất." {
		t.Errorf("after the meeting went on: %+v", first.current)
	}

	var next protocol.OfficialText
	status := d.callJSON("PUT", first.path, protocol.PassageChange{ID: place, ETag: first.passage(place).ETag, Undo: true}, &next)
	if status != http.StatusOK {
		t.Errorf("undo: status = %d, want 200", status)
	}

	next = protocol.OfficialText{}
	d.callJSON("PUT", first.path, protocol.PassageChange{ID: room, Undo: true}, &next)
	first.current = next
	if first.passage(place).Text != "Địa điểm: Phòng số 2." || len(next.PassagesWithDeletedSource) > 0 {
		t.Errorf("taken back: %+v", next)
	}

	chair.expectError(
		"PUT",
		first.path,
		protocol.PassageChange{ID: place, ETag: first.passage(place).ETag, Text: "x"},
		http.StatusForbidden,
		protocol.CodeNotAllowed,
	)

	d.expectError("GET", strings.Replace(first.path, "minutes", "x", 1), nil, http.StatusNotFound, protocol.CodeNotFound)
}
