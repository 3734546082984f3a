package export

import (
	"testing"
	"time"

	"phonghop/server/internal/files/document"
	"phonghop/shared/protocol"
)

func TestBlankPageOfATypedDocumentIsNoScan(t *testing.T) { // [X5]
	p := document.RecognitionProgress{Scans: document.Scans{PendingPages: []int{4}}}
	if needsSearchableCopy(p, 4) || !needsSearchableCopy(p, 1) {
		t.Error("without recognition, only a file that mostly lacks words needs a copy")
	}
	p.IsRunning = true
	if !needsSearchableCopy(p, 4) {
		t.Error("an annex that is still being recognised gets no warning")
	}
}

func TestIndexKeepsAPartyNumber(t *testing.T) {
	var j Job
	j.ExportRequest.Documents = []protocol.DossierDocument{{Hash: "h", Number: "12-NQ/ĐU"}}
	e := dossierEntry{hash: "h"}
	j.addConfirmedFacts(&e)
	if got := e.indexRow(time.UTC)[0]; got != "12-NQ/ĐU" {
		t.Error(got)
	}
}
