package backup

import (
	"bytes"
	"crypto/rand"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/store/sqlite"
	"phonghop/server/internal/store/sqlite/ballots"
)

const (
	documentText = "%PDF of a confidential report"
	tlsKey       = "the private key of the room"
	eventText    = `{"title":"a confidential event"}`
)

// testRoom is a data folder with open databases, as a running server has it.
type testRoom struct {
	t            testing.TB
	dataDir      string
	db           *sqlite.DB
	ballotStore  *ballots.Store
	blobs        *blob.Store
	key          *RecoveryKey
	documentHash string // the hash of its first document
	seq          uint64
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func noErr(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func openRoom(t testing.TB, data string) *testRoom {
	t.Helper()
	r := &testRoom{t: t, dataDir: data, db: must(sqlite.Open(t.Context(), data))}
	r.ballotStore = must(ballots.Open(t.Context(), data))
	r.blobs = must(blob.Open(filepath.Join(data, "documents")))
	t.Cleanup(func() {
		_ = r.db.Close()
		_ = r.ballotStore.Close()
	})

	return r
}

// newRoom returns a room with one event, one document and a recovery key that is confirmed as stored outside the
// server.
func newRoom(t testing.TB) *testRoom {
	t.Helper()
	r := openRoom(t, filepath.Join(t.TempDir(), "data"))
	r.documentHash = r.upload([]byte(documentText), 1)
	writeTestFile(t, filepath.Join(r.dataDir, "tls", "authority.pem"), tlsKey)
	writeTestFile(t, filepath.Join(r.dataDir, "authorities", "Ban Cơ yếu.cer"), "a trusted root")
	r.appendEvents(1)
	must(EnsureKey(r.dataDir))
	secret := must(LoadUnconfirmedKey(r.dataDir)).identity.String()
	noErr(t, ConfirmKeyStored(r.dataDir, secret))
	r.key = must(ParseKey(secret))

	return r
}

func writeTestFile(t testing.TB, path, content string) {
	t.Helper()
	noErr(t, os.MkdirAll(filepath.Dir(path), 0o700))
	_ = os.Remove(path) // documents are read-only
	noErr(t, os.WriteFile(path, []byte(content), 0o600))
}

func (r *testRoom) upload(content []byte, pages int) (hash string) {
	r.t.Helper()
	hash = must(r.blobs.Put(r.t.Context(), bytes.NewReader(content), 1<<30)).Hash
	noErr(r.t, r.db.Documents().PutDocument(r.t.Context(), document.Record{
		Hash: hash,
		Info: document.Info{PageSizes: make([]document.Size, pages)},
	}))
	return hash
}

func randomBytes(n int) []byte {
	b := make([]byte, n)
	_, _ = rand.Read(b)
	return b
}

func (r *testRoom) appendEvents(n int) {
	r.t.Helper()
	batch := engine.LogWriteBatch{Owner: "meeting/m"}
	for range n {
		r.seq++
		batch.Entries = append(batch.Entries, engine.LogEntry{
			Stream: "meeting/m",
			Seq:    r.seq,
			At:     time.UnixMilli(5000),
			Body:   []byte(eventText),
		})
	}

	noErr(r.t, r.db.Log().Append(r.t.Context(), batch))
}

func (r *testRoom) countEvents() int {
	return len(must(r.db.Log().Load(r.t.Context(), "meeting/m", 1)).Entries)
}

func (r *testRoom) writeBackupFile() (path string, report Report) {
	path = filepath.Join(r.t.TempDir(), "room.backup")
	return path, must(WriteFile(r.t.Context(), r.dataDir, path))
}

// restore verifies and restores a backup with the room's key, and opens the result.
func (r *testRoom) restore(path string) *testRoom {
	r.t.Helper()
	b, err := Open(path, r.key)
	noErr(r.t, err)
	defer func() { _ = b.Close() }()

	data := filepath.Join(r.t.TempDir(), "restored")
	noErr(r.t, b.Verify(r.t.Context()))
	noErr(r.t, b.Restore(r.t.Context(), data))
	restoredRoom := openRoom(r.t, data)
	restoredRoom.key = r.key
	restoredRoom.documentHash = r.documentHash
	restoredRoom.seq = uint64(restoredRoom.countEvents()) //nolint:gosec // not negative

	return restoredRoom
}

func (r *testRoom) wantDocument() {
	r.t.Helper()
	if got, err := os.ReadFile(pathOfDocument(r.dataDir, r.documentHash)); string(got) != documentText {
		r.t.Errorf("the document is %q, %v", got, err)
	}
}

// readTree returns the contents of all files below root.
func readTree(t testing.TB, root string) map[string][]byte {
	t.Helper()
	files := map[string][]byte{}
	noErr(t, fs.WalkDir(os.DirFS(root), ".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			files[name], err = fs.ReadFile(os.DirFS(root), name)
		}
		return err
	}))

	return files
}

// flipByte corrupts a file without changing its size. If silent is true, the modification time does not change either,
// as when a failing disk corrupts the file.
func flipByte(t testing.TB, path string, silent bool) {
	t.Helper()
	modified := must(os.Stat(path)).ModTime()
	content := must(os.ReadFile(path))
	content[len(content)-3] ^= 1
	writeTestFile(t, path, string(content))
	if !silent {
		modified = modified.Add(time.Minute)
	}

	noErr(t, os.Chtimes(path, modified, modified))
}
