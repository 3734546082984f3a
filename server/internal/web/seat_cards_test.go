package web_test

import (
	"net/http"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Only those who run the meeting can get the door and seat QR codes, which link only to this room.
func TestSeatCards(t *testing.T) { // [H30]
	r := servertest.New(t)
	d := newSignedInDevice(t, r, servertest.Secretary)
	d.runCommand(testMeetingID, meeting.Create{Description: meeting.Description{Title: "Phiên họp"}})
	const path = "/v1/meetings/" + testMeetingID + "/seat-cards"
	resp := d.do("GET", path+"?address=192.168.1.10:8443", nil, nil)
	_ = resp.Body.Close()
	if resp.StatusCode != http.StatusOK || resp.Header.Get("Content-Type") != "application/pdf" {
		t.Errorf("the cards: %d, %s", resp.StatusCode, resp.Header.Get("Content-Type"))
	}

	for _, address := range []string{"a%20b", "host/path", strings.Repeat("a", 300)} {
		d.expectError("GET", path+"?address="+address, nil, http.StatusBadRequest, protocol.CodeInvalid)
	}
}
