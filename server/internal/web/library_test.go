package web_test

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"reflect"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func createShelfCommand(purpose meeting.Purpose) meeting.Create {
	return meeting.Create{Description: meeting.Description{Title: "Thư viện", Purpose: purpose}}
}

// fillShelf creates a shelf with the folder "folder", which has the document "file" with the given text on its pages.
func (d *testDevice) fillShelf(id string, purpose meeting.Purpose, content string) (hash string) {
	d.t.Helper()
	d.runCommand(id, createShelfCommand(purpose))
	d.runCommand(id, meeting.AddItem{ID: "folder", Details: meeting.ItemDetails{Title: "Thư mục"}})
	hash = d.upload("a.pdf", servertest.PDF(content, 3)).Hash
	d.runCommand(id, meeting.AttachDocument{Item: "folder", Document: "file", Title: content, Name: "a.pdf", Hash: hash})
	return hash
}

func (d *testDevice) expectRefusal(id string, c meeting.Command, status int, code string) {
	d.t.Helper()
	d.commandCount++
	d.expectError(
		"POST",
		"/v1/meetings/"+id+"/commands",
		protocol.CommandRequest{Client: "http", Command: commandID(d.commandCount), Body: encodeCommand(d.t, c)},
		status,
		code,
	)
}

// expectShelfAccess checks whether the person can download, find and copy the document of fillShelf.
func (d *testDevice) expectShelfAccess(want bool, id, hash, content string) {
	d.t.Helper()
	var found protocol.MeetingSearchResponse
	d.callJSON("GET", "/v1/search?library=1&q="+content, nil, &found)

	status := d.callJSON("GET", "/v1/meetings/"+id+"/items/folder/documents/"+hash+"/info", nil, nil)
	if (status == http.StatusOK) != want || (len(found.Meetings) > 0) != want {
		d.t.Errorf("want access %t, got status %d and search results %+v", want, status, found.Meetings)
	}

	if !want {
		d.expectRefusal(
			testMeetingID,
			meeting.AttachDocument{Item: "open", Document: "copy", Name: "a.pdf", Hash: hash, Source: id},
			http.StatusNotFound,
			protocol.CodeNotFound,
		)
	}
}

func TestPrivateShelfIsHiddenFromAdministrators(t *testing.T) { // [C41a] [C41b]
	r := servertest.New(t)
	admin, _, _ := prepareMeeting(t, r)
	owner := newSignedInDevice(t, r, servertest.Delegate)

	id := meeting.PrivateShelfID(servertest.Delegate)
	for _, purpose := range []meeting.Purpose{meeting.ForMeeting, meeting.ForLibrary, meeting.ForPrivateLibrary} {
		admin.expectRefusal(id, createShelfCommand(purpose), http.StatusForbidden, protocol.CodeNotAllowed)
	}

	owner.expectRefusal("other", createShelfCommand(meeting.ForPrivateLibrary), http.StatusForbidden, protocol.CodeNotAllowed)
	newSignedInDevice(t, r, servertest.Screen).expectRefusal(
		meeting.PrivateShelfID(servertest.Screen),
		createShelfCommand(meeting.ForPrivateLibrary),
		http.StatusForbidden,
		protocol.CodeNotAllowed,
	)

	hash := owner.fillShelf(id, meeting.ForPrivateLibrary, "diary")
	owner.expectShelfAccess(true, id, hash, "diary")
	if r.Services().Registry.Catalog().MayPrepareMeetings(servertest.Delegate) {
		t.Error("a private shelf makes its owner a secretary")
	}

	expectHidden := func() {
		t.Helper()
		admin.expectShelfAccess(false, id, hash, "diary")
		admin.expectError("GET", "/v1/meetings/"+id, nil, http.StatusNotFound, protocol.CodeNotFound)
		admin.expectRefusal(id, meeting.TakeOver{}, http.StatusNotFound, protocol.CodeNotFound)
		var list protocol.Meetings
		admin.callJSON("GET", "/v1/meetings", nil, &list)
		if len(list.Meetings) != 1 || len(list.NonMeetings)+len(list.TakeoverCandidates) > 0 {
			t.Errorf("the administrator's list: %+v", list)
		}
	}

	expectHidden()
	for _, c := range routeCases {
		if path, ok := strings.CutPrefix(c.route, "GET /v1/meetings/{meeting}"); ok {
			path = strings.NewReplacer("{item}", "folder", "{hash}", hash, "{page}", "1", "{kind}", "minutes", "{", "", "}", "").
				Replace(path) +
				"?q=diary&width=200"
			got := admin.callJSON("GET", "/v1/meetings/"+id+path, nil, nil)
			missing := admin.callJSON("GET", "/v1/meetings/missing"+path, nil, nil)
			if got != missing || got < 400 {
				t.Errorf("%s: status %d, and %d for a meeting that does not exist", c.route, got, missing)
			}
		}
	}

	if status := admin.callJSON("DELETE", "/v1/people/"+servertest.Delegate, nil, nil); status >= 300 {
		t.Fatalf("removing the owner: %d", status)
	}

	r.Stop()
	r.Start()
	expectHidden()
}

func TestSharedShelfFollowsAudiences(t *testing.T) { // [C18] [C41b] [H24a]
	r := servertest.New(t)
	admin, _, _ := prepareMeeting(t, r)
	hash := admin.fillShelf(meeting.SharedShelfID, meeting.ForLibrary, "rules")
	admin.runCommand(testMeetingID, meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Delegate, Roles: []meeting.Role{meeting.Secretary}},
	})
	reader := newSignedInDevice(t, r, servertest.Delegate)
	reader.expectShelfAccess(true, meeting.SharedShelfID, hash, "rules")
	newSignedInDevice(t, r, servertest.Screen).expectError("GET", "/v1/meetings/library", nil, http.StatusNotFound, protocol.CodeNotFound)
	var found protocol.MeetingSearchResponse
	reader.callJSON("GET", "/v1/search?q=rules", nil, &found)
	if len(found.Meetings) > 0 {
		t.Errorf("the shelf is listed as a meeting: %+v", found)
	}

	admin.runCommand(meeting.SharedShelfID, meeting.SetAudience{ID: "folder", Restricted: true})
	reader.expectShelfAccess(false, meeting.SharedShelfID, hash, "rules")
	admin.runCommand(meeting.SharedShelfID, meeting.SetAudience{
		ID:         "folder",
		Restricted: true,
		Audience:   []meeting.PersonID{servertest.Delegate},
	})

	reader.runCommand(testMeetingID, meeting.AttachDocument{Item: "open", Document: "copy", Name: "a.pdf", Hash: hash})
}

func TestOnlyReadersCopyIssuedMinutesToTheirShelf(t *testing.T) { // [C18]
	f := newOfficialFixture(t, servertest.New(t))
	f.approve(minutesRef, 1)
	attach := meeting.AttachDocument{
		Item:     "folder",
		Document: "minutes",
		Name:     "a.pdf",
		Hash:     f.issue(minutesRef, 1).LatestFile().Hash,
		Source:   f.meetingID,
	}

	guestShelf := meeting.PrivateShelfID(servertest.Guest)
	memberShelf := meeting.PrivateShelfID(servertest.Delegate)
	f.guest.fillShelf(guestShelf, meeting.ForPrivateLibrary, "guest")
	f.guest.expectRefusal(guestShelf, attach, http.StatusNotFound, protocol.CodeNotFound)
	f.delegate.fillShelf(memberShelf, meeting.ForPrivateLibrary, "member")
	f.delegate.runCommand(memberShelf, attach)
}

func TestNoteListHasOnlyOwnNotesOnReadableDocuments(t *testing.T) { // [H24b]
	r := servertest.New(t)
	admin, _, _ := prepareMeeting(t, r)
	admin.fillShelf(meeting.SharedShelfID, meeting.ForLibrary, "rules")
	reader := newSignedInDevice(t, r, servertest.Delegate)
	socket := reader.connect()
	stream := protocol.PrivateStream(meeting.SharedShelfID)
	socket.sendCommand(stream, "c1", privateStrokeCommand(t, "folder", "file", "a", 3))
	socket.sendCommand(stream, "c2", privateStrokeCommand(t, "folder", "file", "b", 3))
	socket.sendCommand(stream, "c3", meeting.BookmarkPage{
		Item:    "folder",
		PageRef: meeting.PageRef{Document: "file", Version: 1, Page: 1},
		On:      true,
	})

	pagesOf := func(d *testDevice) (out []any) {
		var list protocol.NoteList
		d.callJSON("GET", "/v1/notes", nil, &list)
		for _, m := range list.Meetings {
			out = append(out, m.Pages, m.Text)
		}
		return out
	}

	want := []any{2, "bí mật a\nbí mật b"}
	if got := pagesOf(reader); !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}

	admin.runCommand(meeting.SharedShelfID, meeting.SetAudience{ID: "folder", Restricted: true})
	if got := append(pagesOf(admin), pagesOf(reader)...); len(got) > 0 {
		t.Errorf("another person's notes, or notes in a hidden folder: %+v", got)
	}
}

func TestUploadsForAPrivateShelfHaveADailyLimit(t *testing.T) { // [C41c]
	r := servertest.New(t)
	owner := newSignedInDevice(t, r, servertest.Delegate)
	owner.fillShelf(meeting.PrivateShelfID(servertest.Delegate), meeting.ForPrivateLibrary, "diary")
	request := httptest.NewRequestWithContext(t.Context(), "POST", r.URL+"/v1/documents?name=a.pdf", bytes.NewReader(nil))
	response := httptest.NewRecorder()
	request.Header.Set("Authorization", "Bearer "+owner.token)
	request.ContentLength = meeting.MaxPrivateShelfBytes // too much only together with the first file
	r.Handler().ServeHTTP(response, request)
	if !bytes.Contains(response.Body.Bytes(), []byte(protocol.CodeUploadLimit)) {
		t.Errorf("got %d %s", response.Code, response.Body)
	}
}
