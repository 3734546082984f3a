package web_test

import (
	"bytes"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func TestScriptReachesOnlyTheChairAndSecretaries(t *testing.T) { // [C25]
	const script = "zebra"
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	secretary.runCommand(testMeetingID, meeting.SetScript{Item: "open", Text: script + " crossing"})

	contains := func(data []byte) bool { return bytes.Contains(data, []byte(script+" crossing")) }
	for person, allowed := range map[string]bool{
		servertest.Secretary: true,
		servertest.Chair:     true,
		servertest.Delegate:  false,
		servertest.Guest:     false,
		servertest.Screen:    false,
	} {
		d := newSignedInDevice(t, r, person)
		streams := append(allStreamPositions(person, protocol.Position{}), protocol.Position{Stream: "script/m1/open"})
		if got := contains(d.connect(streams...).readAllPendingBytes()); got != allowed {
			t.Errorf("%s receives the script over the socket: %v", person, got)
		}
		if got := contains(d.rawGet("/v1/meetings/m1")); got != allowed {
			t.Errorf("%s receives the script over HTTP: %v", person, got)
		}

		for _, path := range []string{
			"/v1/meetings",
			"/read/m1",
			"/v1/search?q=" + script,
			"/v1/meetings/m1/search?q=" + script,
			"/v1/meetings/m1/reports/minutes/text",
		} {
			if contains(d.rawGet(path)) {
				t.Errorf("%s gets the script from %s", person, path)
			}
		}
	}
}
