package web_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/http"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// uploadChunk uploads part of a file and returns the status, the error code and the result.
func (d *testDevice) uploadChunk(query string, data []byte) (int, string, protocol.UploadResponse) {
	d.t.Helper()
	resp := d.do("POST", "/v1/documents?name=a.pdf&"+query, bytes.NewReader(data), map[string]string{"Content-Type": "application/pdf"})
	defer func() { _ = resp.Body.Close() }()

	var out struct {
		protocol.Problem
		protocol.UploadResponse
	}
	if err := json.NewDecoder(resp.Body).Decode(&out); err != nil {
		d.t.Fatal(err)
	}

	return resp.StatusCode, out.Code, out.UploadResponse
}

// uploadProgress returns how much of an upload the server has.
func (d *testDevice) uploadProgress(id string) (part protocol.UploadProgress) {
	d.t.Helper()
	if got := d.callJSON("GET", "/v1/uploads/"+id, nil, &part); got != http.StatusOK {
		d.t.Errorf("progress of %s: status = %d, want 200", id, got)
	}
	return part
}

// Only the uploader can resume an interrupted upload, even if others know its ID.
func TestUploadResumes(t *testing.T) { // [H17a]
	r := servertest.New(t)
	d := newSignedInDevice(t, r, servertest.Secretary)
	d.runCommand("m2", meeting.Create{Description: meeting.Description{Title: "Giao ban"}})
	d.runCommand("m2", meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Delegate, Roles: []meeting.Role{meeting.Secretary}},
	})
	other := newSignedInDevice(t, r, servertest.Delegate)
	file := servertest.PDF("resumed", 3)
	half := len(file) / 2
	sum := sha256.Sum256(file[:half])
	all := func(from int) string { return fmt.Sprintf("upload=u1&from=%d&size=%d", from, len(file)) }

	if status, code, _ := d.uploadChunk(all(0), file[:half]); status != http.StatusServiceUnavailable || code != protocol.CodeUnavailable {
		t.Errorf("half of it: %d %s", status, code)
	}
	if part := d.uploadProgress("u1"); part.Bytes != int64(half) || part.Hash != hex.EncodeToString(sum[:]) {
		t.Errorf("after %d bytes: unexpected progress %+v", half, part)
	}
	if part := other.uploadProgress("u1"); part.Bytes != 0 {
		t.Errorf("another user sees %d uploaded bytes, want 0", part.Bytes)
	}

	status, code, _ := other.uploadChunk(all(half), file[half:])
	if status != http.StatusConflict || code != protocol.CodeWrongUploadOffset {
		t.Errorf("another user resumes: got %d %s, want 409", status, code)
	}
	if got := other.callJSON("DELETE", "/v1/uploads/u1", nil, nil); got != http.StatusNoContent {
		t.Errorf("another user cancels: status = %d, want 204", got)
	}

	if status, code, _ := d.uploadChunk(all(half-1), file[half-1:]); status != http.StatusConflict ||
		code != protocol.CodeWrongUploadOffset {
		t.Errorf("from before its end: %d %s", status, code)
	}

	if status, _, created := d.uploadChunk(all(half), file[half:]); status != http.StatusCreated ||
		created.Pages != 3 ||
		created.Bytes != int64(len(file)) {
		t.Errorf("the rest: %d %+v", status, created)
	}

	if part := d.uploadProgress("u1"); part.Bytes != 0 {
		t.Errorf("progress = %d bytes after completion, want 0", part.Bytes)
	}

	_, _, _ = d.uploadChunk(all(0), file[:half])
	if got := d.callJSON("DELETE", "/v1/uploads/u1", nil, nil); got != http.StatusNoContent || d.uploadProgress("u1").Bytes != 0 {
		t.Errorf("dropped: %d", got)
	}
}

func TestUploadsAreBounded(t *testing.T) {
	r := servertest.New(t)
	d := newSignedInDevice(t, r, servertest.Secretary)
	for _, query := range []string{
		"upload=u1", "upload=u1&from=x", "upload=u1&from=-1", "upload=u1&from=0&size=x", "upload=u1&from=0&size=-2",
		"upload=u1&from=2&size=1",
		"upload=..%2Fu1&from=0", "upload=u1&from=99999999999999999999",
	} {
		if status, code, _ := d.uploadChunk(query, []byte("%PDF-")); status != http.StatusBadRequest || code != protocol.CodeInvalid {
			t.Errorf("%s: %d %s", query, status, code)
		}
	}

	status, code, _ := d.uploadChunk("upload=u1&from=0&size=9000000000000000000", []byte("%PDF-"))
	if status != http.StatusRequestEntityTooLarge || code != "upload_too_large" {
		t.Errorf("oversized upload: got %d %s, want 413", status, code)
	}

	d.expectError("GET", "/v1/uploads/..%2Fu1", nil, http.StatusNotFound, protocol.CodeNotFound)
	chair := newSignedInDevice(t, r, servertest.Chair)
	chair.expectError("GET", "/v1/uploads/u1", nil, http.StatusForbidden, protocol.CodeNotAllowed)
	chair.expectError("DELETE", "/v1/uploads/u1", nil, http.StatusForbidden, protocol.CodeNotAllowed)

	if status, code, _ := chair.uploadChunk("upload=u1&from=0", []byte("%PDF-")); status != http.StatusForbidden ||
		code != protocol.CodeNotAllowed {
		t.Errorf("who may not upload: %d %s", status, code)
	}
}

// Users who may upload and read a document can rotate it. The result is a new file.
func TestRotatePages(t *testing.T) { // [H17b]
	r := servertest.New(t)
	d, open, closed := prepareMeeting(t, r)
	const items = "/v1/meetings/m1/items/"
	turn := protocol.RotatePagesRequest{Degrees: 90, Pages: []int{2}}
	var created protocol.UploadResponse

	got := d.callJSON("POST", items+"open/documents/"+open+"/rotated", turn, &created)
	if got != http.StatusCreated || created.Hash == open || created.Pages != 20 || created.Name != "bao-cao.pdf" {
		t.Errorf("turned: %d %+v", got, created)
	}

	for _, degrees := range []int{0, 45, 360, 450, -450} {
		d.expectError(
			"POST",
			items+"open/documents/"+open+"/rotated",
			protocol.RotatePagesRequest{Degrees: degrees},
			http.StatusBadRequest,
			protocol.CodeInvalid,
		)
	}

	d.expectError(
		"POST",
		items+"open/documents/"+open+"/rotated",
		protocol.RotatePagesRequest{Degrees: 90, Pages: make([]int, meeting.MaxPages+1)},
		http.StatusBadRequest,
		protocol.CodeInvalid,
	)

	newSignedInDevice(t, r, servertest.Chair).expectError(
		"POST",
		items+"open/documents/"+open+"/rotated",
		turn,
		http.StatusForbidden,
		protocol.CodeNotAllowed,
	)

	d.runCommand("m2", meeting.Create{Description: meeting.Description{Title: "Giao ban"}})
	d.runCommand("m2", meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Delegate, Roles: []meeting.Role{meeting.Secretary}},
	})
	other := newSignedInDevice(t, r, servertest.Delegate)
	other.expectError("POST", items+"closed/documents/"+closed+"/rotated", turn, http.StatusNotFound, protocol.CodeNotFound)
	other.expectError("POST", items+"open/documents/"+closed+"/rotated", turn, http.StatusNotFound, protocol.CodeNotFound)
}
