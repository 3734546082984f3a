//go:build unix

package web_test

import (
	"bytes"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/store/blob/s3"
	"phonghop/server/internal/store/blob/s3/s3test"
	"phonghop/server/internal/store/postgres/pgtest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// attachScanAndOfficeFile adds a scan that has erasedMarker only as its recognised text, and a converted file that has
// it only in its original. It returns their hashes when a search finds the scan.
func attachScanAndOfficeFile(t *testing.T, r *servertest.Room) (secretary *testDevice, hashes []string) {
	t.Helper()
	r.Stop()
	r.WithOCR = true
	r.OCRText = erasedMarker
	r.WithConverter = true
	r.Start()

	secretary, _, _ = prepareMeeting(t, r)
	for id, content := range map[meeting.DocumentID][]byte{
		"scan":   servertest.PDF(servertest.TitlePrefixNoText, 2),
		"office": []byte("office " + erasedMarker),
	} {
		hash := secretary.upload("a.docx", content).Hash
		secretary.runCommand(testMeetingID, meeting.AttachDocument{Item: "open", Document: id, Hash: hash, Name: "a.pdf"})
		hashes = append(hashes, hash)
	}

	for deadline := time.Now().Add(time.Minute); len(secretary.search(erasedMarker, "").Hits) < 2; time.Sleep(5 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("the scan is not recognised")
		}
	}

	return secretary, hashes
}

// wantErasures does the pending work of the erasures, and checks that they all have a state.
func (d *testDevice) wantErasures(r *servertest.Room, want protocol.ErasureState) {
	d.t.Helper()
	var all protocol.Erasures
	err := r.Services().Erasure.Finish(d.t.Context())
	d.callJSON("GET", "/v1/erasures", nil, &all)

	if (err == nil) != (want == protocol.ErasureErased) ||
		len(all.Erasures) == 0 ||
		slices.ContainsFunc(all.Erasures, func(e protocol.Erasure) bool { return e.State != want }) {
		d.t.Fatalf("erasures: %+v, %v; want the state %s", all, err, want)
	}
}

func TestRecognizedTextAndOriginalsAreErased(t *testing.T) { // [H62]
	r := servertest.New(t)
	secretary, hashes := attachScanAndOfficeFile(t, r)
	if found := filesWithText(t, r.Dir(), erasedMarkerEnd); len(found) < 2 {
		t.Fatalf("before the erasure, the marker must be in the original and in the database: %q", found)
	}

	for _, hash := range hashes {
		secretary.erase(hash, 1)
	}

	secretary.wantErasures(r, protocol.ErasureErased)
	if found := filesWithText(t, r.Dir(), erasedMarkerEnd); len(found) > 0 {
		t.Errorf("the marker is in %q", found)
	}
}

func TestErasureInPostgreSQLAndS3(t *testing.T) { // [H62] [H63]
	server := pgtest.Start(t)
	for _, store := range []string{"database", "S3"} {
		t.Run(store, func(t *testing.T) {
			url := server.Database(t)
			bucket := s3test.New(t)

			r := servertest.NewWithPostgreSQL(t, url)
			if store == "S3" {
				cache, err := s3.Open(t.Context(), bucket.Address, filepath.Join(r.Dir(), "s3"), r.ID, func(err error) error { return err })
				if err != nil {
					t.Fatal(err)
				}
				r.StoreDocumentsIn(cache)
			}

			inDatabase := func() (found []string) {
				server.WalkDataFiles(t, func(name string, content []byte) {
					if !strings.HasPrefix(name, "/pg_wal/") && bytes.Contains(content, []byte(erasedMarkerEnd)) {
						found = append(found, name)
					}
				})
				return found
			}

			secretary, hashes := attachScanAndOfficeFile(t, r)
			server.ExecInDatabaseAtURL(t, url, "ANALYZE") // as autovacuum does; the statistics hold sample values
			if len(inDatabase()) == 0 ||
				len(filesWithText(t, r.Dir(), erasedMarkerEnd)) != 1 ||
				(store == "S3") != (len(bucket.ObjectsContaining(erasedMarkerEnd)) == 1) {
				t.Fatal("before the erasure, a store lacks the marker")
			}

			bucket.SetUnavailable(true)
			for _, hash := range hashes {
				secretary.erase(hash, 1)
			}

			if store == "S3" {
				secretary.wantErasures(r, protocol.ErasureErasing)
			}

			bucket.SetUnavailable(false)
			secretary.wantErasures(r, protocol.ErasureErased)
			for _, statement := range []string{"ANALYZE", "VACUUM FULL"} { // as docs/admin/erasing.md says
				server.ExecInDatabaseAtURL(t, url, statement)
			}

			found := slices.Concat(inDatabase(), filesWithText(t, r.Dir(), erasedMarkerEnd), bucket.ObjectsContaining(erasedMarkerEnd))
			if len(found) > 0 {
				t.Errorf("the marker is in %q", found)
			}
		})
	}
}
