package readerscreen

import (
	"strconv"
	"testing"

	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/domain/meeting"
)

func TestLeastRecentDocumentIsForgotten(t *testing.T) {
	var recent recentDocuments
	layer := func(n int) meeting.LayerID { return meeting.LayerID{Document: meeting.DocumentID(strconv.Itoa(n))} }
	for n := range maxRecentDocuments {
		recent.save("m", layer(n), pageview.ViewportState{})
	}
	recent.save("m", layer(0), pageview.ViewportState{})
	recent.save("m", layer(maxRecentDocuments), pageview.ViewportState{})

	for n := range maxRecentDocuments + 1 {
		if _, isRecent := recent.viewport("m", layer(n)); isRecent != (n != 1) {
			t.Errorf("document %d: recent = %t", n, isRecent)
		}
	}
	if _, isRecent := recent.viewport("other", layer(0)); isRecent {
		t.Error("the document is recent in another meeting")
	}
}
