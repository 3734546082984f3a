package web_test

import (
	"bytes"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/app"
	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/files/erasure"
	"phonghop/server/internal/ops/backup"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// erasedMarker is the content of the file that is erased. The search index drops the common prefix of neighbouring
// words, so the tests look for its end.
const erasedMarker, erasedMarkerEnd = "zqmarker7hx3kv9t", "7hx3kv9t"

// filesWithText returns the files below dir that have text in their name or content.
func filesWithText(t *testing.T, dir, text string) (found []string) {
	t.Helper()
	err := fs.WalkDir(os.DirFS(dir), ".", func(path string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		data, _ := os.ReadFile(filepath.Join(dir, path)) // a temporary file may be gone
		if strings.Contains(path, text) || bytes.Contains(data, []byte(text)) {
			found = append(found, path)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}

	return found
}

func (d *testDevice) erase(hash string, places int) {
	d.t.Helper()
	d.expectStatus("PUT", "/v1/erasures/"+hash, protocol.EraseFileRequest{Reason: "Tải nhầm", Places: places}, http.StatusOK)
}

// onlyErasure does the pending work of the erasures, and returns the only one.
func (d *testDevice) onlyErasure(r *servertest.Room) protocol.Erasure {
	d.t.Helper()
	var all protocol.Erasures
	err := r.Services().Erasure.Finish(d.t.Context())
	if err != nil || d.callJSON("GET", "/v1/erasures", nil, &all) != http.StatusOK || len(all.Erasures) != 1 {
		d.t.Fatalf("erasures: %+v, %v", all, err)
	}
	return all.Erasures[0]
}

// addTaskWithFile has the secretary assign a task, and the delegate report on it with a file.
func addTaskWithFile(t *testing.T, r *servertest.Room, content []byte) (hash string) {
	t.Helper()
	secretary := newSignedInDevice(t, r, servertest.Secretary)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	ref := task.Ref{Task: "t"}
	secretary.connect().taskCommand(servertest.Secretary, "k1", task.Assign{
		Ref:         ref,
		Description: "Trình phương án",
		Assignee:    task.Party{Person: servertest.Delegate},
	})

	socket := delegate.connect()
	socket.taskCommand(servertest.Delegate, "k2", task.Accept{Ref: ref})
	hash = delegate.upload("tien-do.pdf", content).Hash

	m := socket.taskCommand(servertest.Delegate, "k3", task.Report{
		Ref:     ref,
		Message: task.Message{Step: "s", Files: []task.File{{Hash: hash, Name: "tien-do.pdf"}}},
	})
	if m.Type != protocol.TypeCommandDone {
		t.Fatalf("report: %+v", m)
	}

	return hash
}

// everythingServed returns, by source, all that a device can get of a file in the item "open", a shelf and a task.
func (d *testDevice) everythingServed(t *testing.T, hash, otherHash string) map[string]string {
	d.t.Helper()
	out := map[string]string{}
	paths := []string{
		"/v1/meetings",
		"/v1/meetings/m1",
		"/v1/meetings/m1/search?q=" + erasedMarker[:8],
		"/v1/search?q=" + erasedMarker[:8],
		"/v1/server-log",
		"/v1/erasures",
		"/v1/erasable-files",
	}

	for _, place := range []string{"/v1/meetings/m1/items/open", "/v1/meetings/" + meeting.SharedShelfID + "/items/folder", "/v1/tasks/t"} {
		for _, part := range []string{
			"",
			"/info",
			"/original",
			"/annotated?layer=shared",
			"/position-map?from=" + otherHash,
			"/changes?from=" + otherHash,
			"/pages/1?width=200",
			"/pages/1/tile?width=3200&x=0&y=0",
			"/pages/1/text",
			"/pages/2/text",
			"/pages/1/texts",
		} {
			paths = append(paths, place+"/documents/"+hash+part)
		}
	}

	for _, path := range paths {
		out[path] = string(d.rawGet(path))
	}

	for _, request := range []protocol.ExportRequest{{Kind: protocol.ExportData}, archiveRequest} {
		data, _ := d.export(request)
		out[string(request.Kind)] = unzip(t, data).text()
	}

	pack, _ := d.export(protocol.ExportRequest{Kind: protocol.ExportPack, Meeting: testMeetingID})
	out["pack"] = string(pack)
	out["streams"] = string(
		d.connect(
			protocol.Position{Stream: protocol.RoomStream},
			protocol.Position{Stream: "meeting/m1"},
			protocol.Position{Stream: "item/m1/open"},
		).readAllPendingBytes(),
	)

	return out
}

func sourcesWithMarker(served map[string]string) (sources []string) {
	for source, body := range served {
		if strings.Contains(body, erasedMarkerEnd) {
			sources = append(sources, source)
		}
	}
	return sources
}

func TestErasedFileLeavesNoTrace(t *testing.T) { // [H61] [H62]
	r := servertest.New(t)
	secretary, keptHash, _ := prepareMeeting(t, r)
	content := servertest.PDF(erasedMarker, 2)
	secretary.fillShelf(meeting.SharedShelfID, meeting.ForLibrary, "library")
	secretary.runCommand(meeting.SharedShelfID, meeting.RemoveDocument{Item: "folder", Document: "file"})
	hash := secretary.upload("nham.pdf", content).Hash

	secretary.runCommand(testMeetingID, meeting.AttachDocument{
		Item:     "open",
		Document: "wrong",
		Title:    "Nhầm",
		Hash:     hash,
		Name:     "nham.pdf",
	})

	secretary.runCommand(meeting.SharedShelfID, meeting.AttachDocument{
		Item:     "folder",
		Document: "copy",
		Title:    "Nhầm",
		Hash:     hash,
		Name:     "nham.pdf",
	})

	addTaskWithFile(t, r, content)
	chair := newSignedInDevice(t, r, servertest.Chair)
	for _, c := range []meeting.Command{meeting.OpenSitting{}, meeting.EndSitting{}, meeting.Close{}} {
		chair.runCommand(testMeetingID, c)
	}

	secretary.extractText("open", hash, 2)
	secretary.extractText("open", keptHash, 1)

	before := sourcesWithMarker(secretary.everythingServed(t, hash, keptHash))
	for _, source := range []string{
		"data",
		"archive",
		"/v1/meetings/m1/search?q=" + erasedMarker[:8],
		"/v1/tasks/t/documents/" + hash + "/pages/1/text",
	} {
		if !slices.Contains(before, source) {
			t.Fatalf("before the erasure, %s lacks the marker; it is in %q", source, before)
		}
	}

	if found := filesWithText(t, r.Dir(), erasedMarkerEnd); len(found) < 2 {
		t.Fatalf("before the erasure, the marker must be in the file and in the database: %q", found)
	}

	secretary.expectError(
		"PUT",
		"/v1/erasures/"+hash,
		protocol.EraseFileRequest{Reason: "Tải nhầm", Places: 2},
		http.StatusUnprocessableEntity,
		protocol.CodeUsedElsewhere,
	)

	secretary.erase(hash, 3)
	secretary.erase(hash, 3)
	if e := secretary.onlyErasure(r); e.State != protocol.ErasureErased || e.Name == "" {
		t.Errorf("erasure: %+v", e)
	}

	check := func(when string) {
		d := newSignedInDevice(t, r, servertest.Secretary)
		resp := d.do("POST", "/v1/documents?name=a.pdf", bytes.NewReader(content), nil)
		if resp.Body.Close() != nil || resp.StatusCode != http.StatusGone {
			t.Errorf("%s, a new upload: status %d", when, resp.StatusCode)
		}

		served := d.everythingServed(t, hash, keptHash)
		records, err := r.Services().AuditLog.Find(t.Context(), audit.Query{Limit: 1000})
		served["audit log"] = fmt.Sprint(records, err)

		found := slices.Concat(
			sourcesWithMarker(served),
			filesWithText(t, r.Dir(), erasedMarkerEnd),
			filesWithText(t, filepath.Join(r.Dir(), "pages"), hash),
		)
		if len(found) > 0 {
			t.Errorf("%s, the marker is in %q", when, found)
		}

		if !r.Services().Registry.Roster().State().ErasedFiles[hash] ||
			!strings.Contains(served["audit log"], "Tải nhầm") ||
			len(d.search("report", "").Hits) == 0 {
			t.Errorf("%s, the erasure is not in the logs, or another file is not found", when)
		}

		d.expectError("GET", "/v1/meetings/m1/items/open/documents/"+hash+"/pages/1?width=200", nil, http.StatusGone, "document_erased")
		v, err := app.Verify(t.Context(), app.RoomStorageLocation{Dir: r.Dir()}, "", nil)
		if err != nil || v.Events.FirstBreak != nil || len(v.Problems) > 0 || len(r.Services().Documents.DamagedHashes()) > 0 {
			t.Errorf("%s, verification: %+v, %v", when, v, err)
		}
	}

	check("after the erasure")
	r.RestoreBackup(r.Backup())
	check("after restoring a new backup")
}

func TestErasureIsFinishedAfterACrash(t *testing.T) { // [H62] [H63]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	hash := secretary.upload("nham.pdf", servertest.PDF(erasedMarker, 1)).Hash

	secretary.runCommand(testMeetingID, meeting.AttachDocument{
		Item:     "open",
		Document: "wrong",
		Title:    "Nhầm",
		Hash:     hash,
		Name:     "nham.pdf",
	})

	secretary.extractText("open", hash, 1)
	secretary.runCommand(testMeetingID, meeting.RemoveDocument{Item: "open", Document: "wrong"})
	chair := newSignedInDevice(t, r, servertest.Chair)
	chair.runCommand(testMeetingID, meeting.OpenSitting{})
	r.StopBackgroundJobs() // the server stops after the commit, before it deletes anything
	secretary.erase(hash, 0)
	r.Stop()
	if len(filesWithText(t, filepath.Join(r.Dir(), "documents"), erasedMarkerEnd)) != 1 {
		t.Fatal("the file is gone before the restart")
	}

	r.Start()
	e := secretary.onlyErasure(r)
	if e.State != protocol.ErasureErasing || len(filesWithText(t, filepath.Join(r.Dir(), "documents"), erasedMarkerEnd)) > 0 {
		t.Errorf("during a sitting, the file must be deleted and the scrub must wait: %+v", e)
	}

	chair.runCommand(testMeetingID, meeting.EndSitting{})
	if e, found := secretary.onlyErasure(r), filesWithText(t, r.Dir(), erasedMarkerEnd); e.State != protocol.ErasureErased ||
		len(found) > 0 {
		t.Errorf("after the sitting: %+v; the marker is in %q", e, found)
	}
}

func setSecurityProfile(t *testing.T, r *servertest.Room, p security.Profile) {
	t.Helper()
	if err := r.Services().Registry.Roster().Do(t.Context(), roster.Actor{IsOwner: true}, roster.SetProfile{Profile: p}); err != nil {
		t.Fatal(err)
	}
}

func TestErasureNeedsASecondPersonInStricterProfiles(t *testing.T) { // [H61] [H63]
	r := servertest.New(t)
	_, hash, _ := prepareMeeting(t, r)
	first := addPersonWithRole(t, r, roster.Secretary)

	second := roster.Person{ID: "second", Name: "Người thứ hai"}.WithRoles(roster.Secretary)
	if err := r.Services().AddPerson(t.Context(), second, servertest.PIN); err != nil {
		t.Fatal(err)
	}

	other := newSignedInDevice(t, r, "second")
	auditor := addPersonWithRole(t, r, roster.Auditor)
	path := "/v1/erasures/" + hash
	first.runCommand(testMeetingID, meeting.TakeOver{})
	setSecurityProfile(t, r, security.Level2)

	first.erase(hash, 1)
	other.expectStatus("DELETE", path, nil, http.StatusOK)
	other.expectError("POST", path+"/approval", nil, http.StatusNotFound, protocol.CodeNotFound)
	first.erase(hash, 1)
	first.expectError("POST", path+"/approval", nil, http.StatusUnprocessableEntity, protocol.CodeSecondPerson)
	auditor.expectError("POST", path+"/approval", nil, http.StatusForbidden, protocol.CodeNotAllowed)
	if e := other.onlyErasure(r); e.State != protocol.ErasureWaiting || e.Name != "" {
		t.Errorf("for a person outside the meeting: %+v", e)
	}

	first.expectStatus("GET", "/v1/meetings/m1/items/open/documents/"+hash+"/info", nil, http.StatusOK)

	first.runCommand(testMeetingID, meeting.AddItem{ID: "more", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Khác"}})
	first.runCommand(testMeetingID, meeting.AttachDocument{Item: "more", Document: "copy", Title: "Bản sao", Hash: hash, Name: "a.pdf"})
	other.expectError("POST", path+"/approval", nil, http.StatusUnprocessableEntity, protocol.CodeUsedElsewhere)
	first.erase(hash, 2)
	other.expectStatus("POST", path+"/approval", nil, http.StatusOK)
	other.expectError("DELETE", path, nil, http.StatusConflict, string(meeting.BadState))
	if e := first.onlyErasure(r); e.State != protocol.ErasureErased || e.ApprovedBy != "second" {
		t.Errorf("after the approval: %+v", e)
	}
}

func TestOnlyManagedFilesCanBeErased(t *testing.T) { // [H60] [H61]
	r := servertest.New(t)
	f := newOfficialFixture(t, r)
	scan := f.issue(minutesRef, 1).Scan.Hash
	request := protocol.EraseFileRequest{Reason: "Thử", Places: 9}
	f.secretary.runCommand(meeting.SharedShelfID, createShelfCommand(meeting.ForLibrary))
	f.secretary.runCommand(meeting.SharedShelfID, meeting.AddItem{ID: "folder", Details: meeting.ItemDetails{Title: "Thư mục"}})

	f.secretary.runCommand(meeting.SharedShelfID, meeting.AttachDocument{
		Item:     "folder",
		Document: "d",
		Title:    "Biên bản",
		Hash:     scan,
		Name:     "bien-ban.pdf",
	})

	f.secretary.expectError("PUT", "/v1/erasures/"+scan, request, http.StatusUnprocessableEntity, protocol.CodeOfficialRecord)
	private := newSignedInDevice(t, r, servertest.Delegate).fillShelf(
		meeting.PrivateShelfID(servertest.Delegate),
		meeting.ForPrivateLibrary,
		"private",
	)

	addTaskWithFile(t, r, servertest.PDF("progress", 1))

	names := func(d *testDevice, query string) (out []string) {
		var found protocol.ErasableFiles
		d.callJSON("GET", "/v1/erasable-files?q="+query, nil, &found)
		for _, file := range found.Files {
			out = append(out, file.Name)
		}
		slices.Sort(out)
		return out
	}

	outsider := addPersonWithRole(t, r, roster.Secretary)
	before := names(outsider, "")
	outsider.runCommand(testMeetingID, meeting.TakeOver{})

	got := fmt.Sprint(before, names(outsider, ""), names(f.secretary, ""), names(f.secretary, "NHÂN"))
	if got != "[] [bao-cao.pdf] [bao-cao.pdf nhan-su.pdf tien-do.pdf] [nhan-su.pdf]" {
		t.Errorf("files: %s", got)
	}

	var restricted protocol.ErasableFiles
	f.secretary.callJSON("GET", "/v1/erasable-files?q=nhan", nil, &restricted)
	for _, hash := range []string{private, restricted.Files[0].Hash} {
		outsider.expectError("PUT", "/v1/erasures/"+hash, request, http.StatusNotFound, protocol.CodeNotFound)
	}
}

func TestErasureListsTheBackupsThatHoldTheFile(t *testing.T) { // [H63]
	r := servertest.New(t)
	secretary, hash, _ := prepareMeeting(t, r)
	attached := r.Now()
	r.AdvanceClock(time.Hour)

	r.Services().Erasure.ListBackups = func([]string) ([]backup.Contents, error) {
		return []backup.Contents{
			{Name: "after", Created: attached.Add(2 * time.Hour)},
			{Name: "text", Created: attached.Add(time.Minute)},
			{Name: "upload", Created: attached.Add(-time.Hour), Has: map[string]bool{hash: true}},
			{Name: "before", Created: attached.Add(-2 * time.Hour)},
		}, nil
	}

	secretary.erase(hash, 1)
	if got := secretary.onlyErasure(r).Backups; len(got) != 2 || got[0].Name != "text" || got[1].Name != "upload" {
		t.Errorf("backups: %+v", got)
	}
}

// collectAfter advances the clock, runs the daily collection and returns the hashes of the remaining documents.
func collectAfter(t *testing.T, r *servertest.Room, d time.Duration) []string {
	t.Helper()
	r.AdvanceClock(d)
	if err := r.Services().Documents.WaitIdle(t.Context()); err != nil { // background work counts as use
		t.Fatal(err)
	}
	if err := r.Services().Erasure.Collect(t.Context()); err != nil {
		t.Fatal(err)
	}

	hashes, err := r.Services().Documents.ListHashes(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	return hashes
}

func TestOnlyUnreferencedUploadsAreCollected(t *testing.T) { // [H64]
	r := servertest.New(t)
	f := newOfficialFixture(t, r)
	f.issue(minutesRef, 1)
	addTaskWithFile(t, r, servertest.PDF("progress", 1))
	f.secretary.fillShelf(meeting.SharedShelfID, meeting.ForLibrary, "removed")
	f.secretary.runCommand(meeting.SharedShelfID, meeting.RemoveDocument{Item: "folder", Document: "file"})
	referenced := collectAfter(t, r, 0)
	unused := f.secretary.upload("a.pdf", servertest.PDF(erasedMarker, 1)).Hash
	repeated := f.secretary.upload("b.pdf", servertest.PDF("again", 1)).Hash
	collectAfter(t, r, 0)
	if got := collectAfter(t, r, erasure.UnusedUploadLifetime-time.Hour); !slices.Contains(got, unused) {
		t.Fatal("an upload was deleted early")
	}

	newSignedInDevice(t, r, servertest.Secretary).upload("b.pdf", servertest.PDF("again", 1))
	want := append(slices.Clone(referenced), repeated)
	slices.Sort(want)

	got := collectAfter(t, r, time.Hour)
	if !slices.Equal(got, want) || len(filesWithText(t, filepath.Join(r.Dir(), "documents"), erasedMarkerEnd)) > 0 {
		t.Errorf("documents: %q, want %q", got, want)
	}
	if got := collectAfter(t, r, erasure.UnusedUploadLifetime); !slices.Equal(got, referenced) {
		t.Errorf("documents: %q, want %q", got, referenced)
	}
}

func TestPersonalDataOfFormerStaffExpires(t *testing.T) {
	r := servertest.New(t)
	secretary, shared, _ := prepareMeeting(t, r)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	shelf := meeting.PrivateShelfID(servertest.Delegate)
	private := delegate.fillShelf(shelf, meeting.ForPrivateLibrary, "private")
	delegate.runCommand(shelf, meeting.AttachDocument{Item: "folder", Document: "copy", Title: "Bản sao", Hash: shared, Name: "a.pdf"})

	for person, id := range map[string]string{servertest.Delegate: erasedMarker, servertest.Chair: "note-of-the-chair"} {
		newSignedInDevice(t, r, person).connect().sendCommand(
			protocol.PrivateStream(testMeetingID),
			"n1",
			privateStrokeCommand(t, "open", "d1", id, 1),
		)
	}

	secretary.expectStatus("DELETE", "/v1/people/"+servertest.Delegate, nil, http.StatusNoContent)
	retention := security.Level2.Policy().PersonalDataRetention
	isKept := func(hashes []string) (file, notes bool) {
		return slices.Contains(hashes, private), len(filesWithText(t, r.Dir(), erasedMarkerEnd)) > 0
	}
	setSecurityProfile(t, r, security.Level2)
	if file, notes := isKept(collectAfter(t, r, retention-time.Hour)); !file || !notes {
		t.Fatal("data was deleted early")
	}

	setSecurityProfile(t, r, security.Standard)
	if file, notes := isKept(collectAfter(t, r, time.Hour)); !file || !notes {
		t.Fatal("the standard profile deleted data")
	}

	setSecurityProfile(t, r, security.Level2)
	hashes := collectAfter(t, r, 0)

	file, notes := isKept(hashes)
	if file || notes || !slices.Contains(hashes, shared) || len(filesWithText(t, r.Dir(), "note-of-the-chair")) == 0 {
		t.Errorf("private file kept: %t, notes kept: %t; documents: %q", file, notes, hashes)
	}
}
