package export

import (
	"testing"

	"phonghop/server/internal/document"
)

func TestBlankPageOfATypedDocumentIsNoScan(t *testing.T) { // [X5]
	p := document.RecognitionProgress{Scans: document.Scans{PendingPages: []int{4}}}
	if needsSearchableCopy(p, 4) || !needsSearchableCopy(p, 1) {
		t.Error("without recognition, only a file that mostly lacks words needs a copy")
	}
	if p.IsRunning = true; !needsSearchableCopy(p, 4) {
		t.Error("an annex that is still being recognised gets no warning")
	}
}
