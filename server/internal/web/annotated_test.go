package web_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"testing"

	"phonghop/server/internal/files/annotate"
	"phonghop/server/servertest"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// exportAnnotated fetches an annotated copy and checks that it is labelled as one.
func (d *testDevice) exportAnnotated(item, hash, layer string) (header http.Header, strokes []annotate.Stroke) {
	d.t.Helper()
	resp := d.do("GET", "/v1/meetings/"+testMeetingID+"/items/"+item+"/documents/"+hash+"/annotated?layer="+layer, nil, nil)
	defer func() { _ = resp.Body.Close() }()

	data, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode != http.StatusOK {
		d.t.Fatalf("%s of %s: %d %s, %v", layer, item, resp.StatusCode, data, err)
	}

	lastLine := data[bytes.LastIndex(bytes.TrimSpace(data), []byte("\n"))+1:]
	if !bytes.HasPrefix(data, []byte("%PDF")) || json.Unmarshal(lastLine, &strokes) != nil {
		d.t.Fatalf("%s", data)
	}
	if len(strokes) == 0 {
		return resp.Header, nil
	}

	last := len(strokes) - 1
	if label := strokes[last]; label.Page != 1 || label.Text != "Bản sao có ghi chú, không thay bản gốc" {
		d.t.Errorf("%s of %s does not say that it is a copy: %+v", layer, item, label)
	}

	return resp.Header, strokes[:last]
}

func describeStrokes(all []annotate.Stroke) string {
	var out []string
	for _, s := range all {
		out = append(out, strings.TrimSpace(s.ID+" by "+s.AuthorName+" "+s.Subject))
	}
	return strings.Join(out, ", ")
}

func TestExportAnnotated(t *testing.T) { // [W8]
	r := servertest.New(t)
	_, open, closed := prepareMeeting(t, r)
	chair := newSignedInDevice(t, r, servertest.Chair)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	chair.runCommand(testMeetingID, meeting.OpenSitting{})
	chair.runCommand(testMeetingID, meeting.SetItemState{Item: "open", To: meeting.Running})
	chair.runCommand(testMeetingID, privateStrokeCommand(t, "open", "d1", "of-the-chair", 2))
	s := delegate.connect(protocol.Position{Stream: notesStream})
	s.sendCommand(notesStream, "k1", privateStrokeCommand(t, "open", "d1", "mine", 2))
	s.sendCommand(notesStream, "k2", privateStrokeCommand(t, "open", "other", "elsewhere", 2))

	header, strokes := delegate.exportAnnotated("open", open, "shared")
	if got := describeStrokes(strokes); got != "of-the-chair by Đỗ Khắc Tường" {
		t.Errorf("shared: %s", got)
	}

	if header.Get("Content-Type") != "application/pdf" || header.Get("Cache-Control") != "no-store" ||
		!strings.Contains(
			header.Get("Content-Disposition"),
			"''B%C3%A1o%20c%C3%A1o%20%28b%E1%BA%A3n%20sao%20k%C3%A8m%20ghi%20ch%C3%BA%29.pdf",
		) {
		t.Errorf("%v", header)
	}

	_, strokes = delegate.exportAnnotated("open", open, "private")
	if describeStrokes(strokes) != "mine by Lưu Thị Hoài Ngân" {
		t.Errorf("mine: %s", describeStrokes(strokes))
	}

	_, strokes = chair.exportAnnotated("open", open, "private")
	if len(strokes) != 0 {
		t.Errorf("the chair has the delegate's: %s", describeStrokes(strokes))
	}

	chair.runCommand(testMeetingID, meeting.HideLayer{Item: "open", Document: "d1", On: true})
	_, strokes = delegate.exportAnnotated("open", open, "shared")
	if len(strokes) != 0 {
		t.Errorf("a hidden layer: %s", describeStrokes(strokes))
	}

	_, strokes = chair.exportAnnotated("open", open, "shared")
	if len(strokes) != 1 {
		t.Errorf("the chair's copy: %s", describeStrokes(strokes))
	}

	path := func(item, hash, layer string) string {
		return "/v1/meetings/" + testMeetingID + "/items/" + item + "/documents/" + hash + "/annotated" + layer
	}
	delegate.expectError("GET", path("closed", closed, "?layer=shared"), nil, http.StatusNotFound, protocol.CodeNotFound)
	delegate.expectError("GET", path("open", closed, "?layer=private"), nil, http.StatusNotFound, protocol.CodeNotFound)
	delegate.expectError("GET", path("open", open, ""), nil, http.StatusBadRequest, protocol.CodeInvalid)
	delegate.expectError("GET", path("open", open, "?layer=chair"), nil, http.StatusBadRequest, protocol.CodeInvalid)

	newSignedInDevice(t, r, "").expectError(
		"GET",
		path("open", open, "?layer=shared"),
		nil,
		http.StatusUnauthorized,
		protocol.CodeSignInRequired,
	)
}

// When a new version of a document is exported, pen strokes from the earlier version are placed at the new position of
// the text that they marked. A note in the PDF lists the strokes that cannot be placed.
func TestExportMovesStrokesToNewDocumentVersion(t *testing.T) { // [W8] [W10]
	r := servertest.New(t)
	secretary, open, closed := prepareMeeting(t, r)
	replace := func(title string, pages int) string {
		hash := secretary.upload("bao-cao.pdf", servertest.PDF(title, pages)).Hash
		secretary.runCommand(testMeetingID, meeting.ReplaceDocument{Item: "open", Document: "d1", Hash: hash, Name: "bao-cao.pdf"})
		return hash
	}

	second := replace("paged budget roads schools", 3)
	third := replace("paged cover budget schools", 3)
	delegate := newSignedInDevice(t, r, servertest.Delegate)

	s := delegate.connect(protocol.Position{Stream: notesStream})
	for i, page := range []int{1, 2, 3} {
		cmd := privateStrokeCommand(t, "open", "d1", []string{"budget", "roads", "schools"}[i], page)
		cmd.Stroke.Version = 2
		s.sendCommand(notesStream, "k"+strconv.Itoa(page), cmd)
	}

	where := func(hash string) (out string) {
		_, strokes := delegate.exportAnnotated("open", hash, "private")
		for _, stroke := range strokes {
			out += fmt.Sprintf("%s on %d %s%s; ",
				stroke.ID, stroke.Page, stroke.Subject, strings.TrimPrefix(stroke.Text, "bí mật "+stroke.ID))
		}
		return out
	}
	if got := where(second); got != "budget on 1 ; roads on 2 ; schools on 3 ; " {
		t.Errorf("on the second: %s", got)
	}

	got := where(third)
	if got != "budget on 2 phiên bản 2; schools on 3 phiên bản 2; left-behind on 1 Còn 1 ghi chú trên bản 2, trang 2; " {
		t.Errorf("on the third: %s", got)
	}
	if got := where(open); got != "" {
		t.Errorf("strokes on version 1 = %s, want none from later versions", got)
	}

	var m reanchor.Map
	carried := func(item, to, from string) string {
		return "/v1/meetings/m1/items/" + item + "/documents/" + to + "/position-map?from=" + from
	}
	status := delegate.callJSON("GET", carried("open", third, second), nil, &m)
	if status != 200 || fmt.Sprint(m.Pages) != "[2 0 3]" || len(m.Unchanged) != 2 {
		t.Errorf("carried: %+v", m)
	}

	for _, path := range []string{
		carried("open", third, closed),
		carried("closed", closed, closed),
		carried("open", third, ""),
		carried("open", closed, third),
	} {
		delegate.expectError("GET", path, nil, 404, protocol.CodeNotFound)
	}

	secretary.erase(second, 1)
	if got := where(third); got != "left-behind on 1 Còn 3 ghi chú trên bản 2, trang 1, 2, 3; " {
		t.Errorf("after the second was erased: %s", got)
	}
}

// An export may take minutes, and the caller may lose access during that time. The server must check access again
// before it sends the file.
func TestExportRechecksAccess(t *testing.T) {
	r := servertest.New(t)
	secretary, open, _ := prepareMeeting(t, r)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	guest := newSignedInDevice(t, r, servertest.Guest)
	path := "/v1/meetings/m1/items/open/documents/" + open + "/annotated?layer=private"

	r.BeforeAnnotate = func() {
		secretary.runCommand(testMeetingID, meeting.SetAudience{
			ID:         "open",
			Restricted: true,
			Audience:   []meeting.PersonID{servertest.Guest},
		})
	}

	delegate.expectError("GET", path, nil, http.StatusNotFound, protocol.CodeNotFound)
	r.BeforeAnnotate = func() {
		status := secretary.callJSON("PUT", "/v1/people/"+servertest.Guest+"/pin", protocol.ChangePINRequest{New: "904417"}, nil)
		if status != http.StatusNoContent {
			t.Errorf("the guest's PIN: %d", status)
		}
	}

	guest.expectError("GET", path, nil, http.StatusUnauthorized, protocol.CodeSignInRequired)
}

func TestOnlyThePrivateExportHasTheSpeakingNote(t *testing.T) { // [W8]
	r := servertest.New(t)
	_, open, _ := prepareMeeting(t, r)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	delegate.connect(protocol.Position{Stream: notesStream}).sendCommand(notesStream, "k1", meeting.SetSpeakingNote{
		Item: "open",
		Text: "Ba ý",
	})
	if _, got := delegate.exportAnnotated("open", open, "private"); len(got) != 1 || !got[0].IsIcon || got[0].Text != "Ba ý" {
		t.Errorf("private: %+v", got)
	}
	if _, got := delegate.exportAnnotated("open", open, "shared"); len(got) != 0 {
		t.Errorf("shared: %+v", got)
	}
}
