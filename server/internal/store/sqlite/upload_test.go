package sqlite_test

import (
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/document"
	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
)

// A document without a recorded uploader can still be attached to a meeting. After that, only people who may read the
// document in that meeting can access it.
func TestLegacyUploadsWithoutUploader(t *testing.T) {
	dir := t.TempDir()
	db := openAt(t, dir)
	unattached, attached := strings.Repeat("a", 64), strings.Repeat("b", 64)
	for _, hash := range []string{unattached, attached} {
		record := document.Record{Hash: hash, Info: document.Info{PageSizes: make([]document.Size, 1)}}
		if err := db.Documents().PutDocument(t.Context(), record); err != nil {
			t.Fatal(err)
		}
	}
	body, err := meeting.EncodeBody(meeting.DocumentAttached{Document: "d", Hash: attached})
	if err != nil {
		t.Fatal(err)
	}
	err = db.Log().Append(t.Context(), engine.LogWriteBatch{Owner: "meeting/m", Entries: []engine.LogEntry{{Stream: "item/m/i", Seq: 1, At: time.Now(), Body: body}}})
	if err != nil {
		t.Fatal(err)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	downgrade(t, dir, 6)
	reopened := openAt(t, dir)
	for hash, want := range map[string]bool{unattached: true, attached: false} {
		if got, err := reopened.Documents().UploadedBy(t.Context(), hash, "anybody"); got != want || err != nil {
			t.Errorf("UploadedBy(%.1s, anybody) = %t, %v, want %t", hash, got, err, want)
		}
	}
	if streams, err := reopened.Log().StreamsWithFile(t.Context(), attached); len(streams) != 1 || err != nil {
		t.Errorf("StreamsWithFile: %v, %v", streams, err)
	}
}
