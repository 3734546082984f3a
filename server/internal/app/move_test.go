//go:build unix

package app_test

import (
	"bytes"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"phonghop/server/internal/app"
	"phonghop/server/internal/cluster"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/postgres/pgtest"
	"phonghop/server/internal/store/sqlite"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Moving a standalone room into a cluster preserves its people, meetings, documents, page text and key.
func TestMoveToPostgresKeepsRoomData(t *testing.T) {
	url := pgtest.Database(t)
	log := slog.New(slog.DiscardHandler)
	folder := filepath.Join(t.TempDir(), "data")

	f, err := app.Open(t.Context(), app.RoomStorageLocation{Dir: folder}, log)
	if err != nil {
		t.Fatal(err)
	}

	who, err := f.CreateRoom(t.Context(), app.RoomSetup{RoomName: "Phòng họp", SecretaryName: "Trần Thu Vân", PIN: "480263"})
	if err != nil {
		t.Fatal(err)
	}

	createMeeting(t, f, who.ID)
	checkIntegrations := addIntegrations(t, f, who.ID)
	mustClose(t, f)
	hash := addDocument(t, folder)
	if f, err = app.Open(t.Context(), app.RoomStorageLocation{Dir: folder}, log); err != nil {
		t.Fatal(err)
	}

	was := takeRoomSnapshot(t, f, who.ID)
	mustClose(t, f)

	registry, err := postgres.OpenRegistry(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	defer registry.Close()

	err = errors.Join(
		registry.PrepareRoom(t.Context(), cluster.Room{Name: "old", Port: 9001}),
		registry.PrepareRoom(t.Context(), cluster.Room{Name: "other", Port: 9002}),
	)
	if err != nil {
		t.Fatal(err)
	}

	to, err := app.RoomStorageLocation{Dir: t.TempDir(), DatabaseURL: url}.ForRoom("old", nil)
	if err != nil {
		t.Fatal(err)
	}

	checkRepeatedMoveToPostgres(t, folder, hash, to)
	if f, err = app.Open(t.Context(), to, log); err != nil {
		t.Fatal(err)
	}
	defer mustClose(t, f)

	if err := f.ReencryptSecrets(t.Context(), folder); err != nil {
		t.Fatal(err)
	}

	checkIntegrations(f)
	now := takeRoomSnapshot(t, f, who.ID)
	if now.roomID != was.roomID ||
		now.key != was.key ||
		now.searchHitCount == 0 ||
		now.searchHitCount != was.searchHitCount ||
		!reflect.DeepEqual(now.meetings, was.meetings) {
		t.Errorf("the room was\n%+v\nand is\n%+v", was, now)
	}

	for i := range was.streams {
		if !reflect.DeepEqual(now.streams[i], was.streams[i]) {
			t.Errorf("stream %s differs after the move", was.streams[i].Stream)
		}
	}

	if _, _, err := f.Accounts.SignIn(t.Context(), who.ID, "480263", protocol.Device{ID: "d"}, "10.0.0.1"); err != nil {
		t.Errorf("signing in: %v", err)
	}

	if file, err := f.Documents.Open(t.Context(), hash); err != nil {
		t.Errorf("the document: %v", err)
	} else if err := file.Close(); err != nil {
		t.Error(err)
	}

	if again, err := app.Open(t.Context(), app.RoomStorageLocation{Dir: folder}, log); !errors.Is(err, postgres.ErrDataDirOfOtherDatabase) {
		t.Errorf("the old folder: %v, %v", again, err)
	}

	found, err := postgres.VerifyChains(t.Context(), url, "old", nil)
	if err != nil || found.Events.FirstBreak != nil || found.Events.EntryCount == 0 {
		t.Errorf("the chain: %+v, %v", found, err)
	}
}

// addIntegrations adds an API key and a webhook, and returns a function that checks that a room has them.
func addIntegrations(t *testing.T, f *app.DataDir, owner roster.PersonID) (check func(*app.DataDir)) {
	t.Helper()
	log := slog.New(slog.DiscardHandler)

	keys, webhooks, err := f.OpenIntegrations(t.Context(), f.RoomID, log)
	if err != nil {
		t.Fatal(err)
	}

	accountErr := keys.Save(t.Context(), "a", protocol.ServiceAccountSettings{Name: "Lịch", Scopes: protocol.Scopes()}, owner)
	_, key, keyErr := keys.IssueKey(t.Context(), "a")

	_, webhookErr := webhooks.Save(t.Context(), "w", protocol.WebhookSettings{
		URL:    "https://example.vn",
		Events: protocol.WebhookEventTypes(),
	})
	if err := errors.Join(accountErr, keyErr, webhookErr); err != nil {
		t.Fatal(err)
	}

	return func(f *app.DataDir) {
		keys, webhooks, err := f.OpenIntegrations(t.Context(), f.RoomID, log)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := keys.Authenticate(t.Context(), key); err != nil || len(webhooks.Webhooks()) != 1 {
			t.Errorf("the API key: %v; the webhooks: %v", err, webhooks.Webhooks())
		}
	}
}

// checkRepeatedMoveToPostgres tries to move a room that has a damaged document. Then it repeats the move, as an
// operator would after an interruption. At the destination, only the database is kept between the attempts.
func checkRepeatedMoveToPostgres(t *testing.T, folder, hash string, to app.RoomStorageLocation) {
	t.Helper()
	log := slog.New(slog.DiscardHandler)
	path := filepath.Join(folder, "documents", hash[:2], hash)

	intact, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}

	for _, step := range []struct {
		content []byte
		fails   bool
	}{{[]byte("damaged"), true}, {intact, false}, {intact, false}} {
		if err := os.WriteFile(path, step.content, 0o600); err != nil {
			t.Fatal(err)
		}

		at := to
		at.Dir = t.TempDir()
		if err := app.MoveToPostgres(t.Context(), folder, at, log); (err != nil) != step.fails {
			t.Fatalf("the document is %q: %v", step.content, err)
		}

		if step.fails {
			if f, err := app.Open(t.Context(), at, log); err == nil {
				t.Errorf("a partly imported room was opened: %v", f.Close())
			}
		}
	}

	other, err := app.RoomStorageLocation{
		Dir:              t.TempDir(),
		DatabaseURL:      to.DatabaseURL,
		DocumentStoreURL: t.TempDir(),
	}.ForRoom("other", nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := app.MoveToPostgres(t.Context(), folder, other, log); !errors.Is(err, postgres.ErrDataDirOfOtherDatabase) {
		t.Errorf("a second move: got %v, want ErrDataDirOfOtherDatabase", err)
	}
}

// If the shared document folder is not mounted, the node does not open the room and does not create the folder. Another
// node can then open the room.
func TestUnmountedDocumentShareIsRefused(t *testing.T) {
	url := pgtest.Database(t)
	share := filepath.Join(t.TempDir(), "share")
	log := slog.New(slog.DiscardHandler)
	pgtest.AcquireRoom(t, url, "xa_1")

	at, err := app.RoomStorageLocation{Dir: t.TempDir(), DatabaseURL: url, DocumentStoreURL: share}.ForRoom("xa_1", nil)
	if err != nil {
		t.Fatal(err)
	}

	f, err := app.Open(t.Context(), at, log)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := f.CreateRoom(t.Context(), app.RoomSetup{RoomName: "Phòng họp", SecretaryName: "Trần Thu Vân", PIN: "480263"}); err != nil {
		t.Fatal(err)
	}

	mustClose(t, f)
	if err := os.Rename(share, share+"-away"); err != nil {
		t.Fatal(err)
	}
	if _, err := app.OpenTenant(t.Context(), at, app.Options{ListenAddr: "127.0.0.1:0", Log: log}); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the room was opened: %v", err)
	}
	if _, err := os.Stat(share); err == nil {
		t.Error("the unmounted share was created as a local folder")
	}
}

// createMeeting creates a test meeting.
func createMeeting(t *testing.T, dataDir *app.DataDir, creator roster.PersonID) {
	t.Helper()
	answer := make(chan engine.CommandResult, 1)

	err := dataDir.Registry.Submit(t.Context(), "m", engine.Command{
		Key:      engine.CommandKey{PersonID: string(creator), ClientID: "c", CommandID: "1"},
		Actor:    meeting.Actor{Person: creator},
		Payload:  meeting.Create{Description: meeting.Description{Title: "Phiên họp tháng 12"}},
		OnResult: func(r engine.CommandResult) { answer <- r },
	})
	if err != nil {
		t.Fatal(err)
	}
	if r := <-answer; r.Code != "" {
		t.Fatal(r.Code, r.RefusalSubject)
	}
}

// addDocument adds a document with page text to the data directory of a closed room.
func addDocument(t *testing.T, folder string) (hash string) {
	t.Helper()
	files, err := blob.Open(filepath.Join(folder, "documents"))
	if err != nil {
		t.Fatal(err)
	}

	info, err := files.Put(t.Context(), strings.NewReader("a paper"), 100)
	if err != nil {
		t.Fatal(err)
	}

	db, err := sqlite.Open(t.Context(), folder)
	if err != nil {
		t.Fatal(err)
	}

	words := document.Text{RendererVersion: 1_000, Lines: []document.Line{{Words: []document.Word{{Text: "Ngân"}, {Text: "sách"}}}}}
	store := db.Documents()

	err = errors.Join(
		store.PutDocument(t.Context(), document.Record{
			Hash:      info.Hash,
			SizeBytes: info.SizeBytes,
			Info:      document.Info{PageSizes: make([]document.Size, 2)},
		}),
		store.PutUploader(t.Context(), info.Hash, "somebody"),
		store.PutOriginal(t.Context(), info.Hash, document.OriginalFile{Hash: info.Hash, Name: "a.docx", SizeBytes: 7}),
		store.PutText(t.Context(), info.Hash, 1, words),
		store.PutText(t.Context(), info.Hash, 2, document.Text{RendererVersion: 1_000}),
		db.Close(),
	)
	if err != nil {
		t.Fatal(err)
	}

	return info.Hash
}

// roomSnapshot is what a user sees of a room.
type roomSnapshot struct {
	roomID, key    string
	meetings       []protocol.MeetingSummary
	streams        []protocol.StreamView
	searchHitCount int
}

func takeRoomSnapshot(t *testing.T, dataDir *app.DataDir, viewer roster.PersonID) (s roomSnapshot) {
	t.Helper()
	key, err := dataDir.Fingerprint(nil)
	if err != nil {
		t.Fatal(err)
	}

	s.roomID = dataDir.RoomID
	s.key = key.String()

	s.meetings = dataDir.Registry.Catalog().Meetings(string(viewer))
	if len(s.meetings) == 0 {
		t.Fatal("there is no meeting")
	}
	if s.streams, err = dataDir.Registry.Meetings().View(t.Context(), string(viewer), s.meetings[0].ID); err != nil {
		t.Fatal(err)
	}

	for i := range s.streams {
		s.streams[i].Snapshot = bytes.Clone(s.streams[i].Snapshot)
	}

	q, _ := text.ParseQuery("ngân sách")
	pages, err := dataDir.Documents.SearchAll(t.Context(), q)
	if err != nil {
		t.Fatal(err)
	}

	for _, n := range pages {
		s.searchHitCount += n
	}

	return s
}
