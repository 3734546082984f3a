package web_test

import (
	"bytes"
	"fmt"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/textrun"
)

func TestTextRunHoldsTheTextsOfConsecutivePages(t *testing.T) { // [H22c]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	hash := secretary.upload("long.pdf", servertest.PDF("long", 40)).Hash
	secretary.runCommand(testMeetingID, meeting.AttachDocument{Item: "open", Document: "long", Hash: hash, Name: "long.pdf"})

	for first, want := range map[int]int{1: protocol.TextRunPages, 33: 8, 40: 1} {
		_, body := secretary.fetch(fmt.Sprintf("%s/pages/%d/texts", openDocumentPath(hash), first))
		run, err := textrun.Parse(body)
		if err != nil || len(run) != want {
			t.Fatalf("from page %d: %d pages, want %d: %v", first, len(run), want, err)
		}

		for i, page := range run {
			_, single := secretary.fetch(fmt.Sprintf("%s/pages/%d/text", openDocumentPath(hash), first+i))
			if got, err := page.JSON(); err != nil || !bytes.Equal(got, single) {
				t.Errorf("page %d: got %s, want %s: %v", first+i, got, single, err)
			}
		}
	}
}
