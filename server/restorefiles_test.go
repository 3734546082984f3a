package main

import (
	"context"
	"database/sql"
	"errors"
	"io/fs"
	"log/slog"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/ops/backup"
	"phonghop/server/internal/store/sqlite"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// restoreFixture is a room with one meeting, whose documents are named like their files. The secretary is the administrator.
type restoreFixture struct {
	*servertest.Room
	t      *testing.T
	hashes map[string]string // by name
}

func newRestoreFixture(t *testing.T, names ...string) *restoreFixture {
	f := &restoreFixture{Room: servertest.New(t), t: t, hashes: map[string]string{}}
	f.createMeeting("m")
	for _, name := range names {
		f.hashes[name] = f.Upload(servertest.Secretary, name+".pdf", servertest.PDF(name, 1))
		f.attach("m", name, meeting.Handling{})
	}
	return f
}

func (f *restoreFixture) do(meetingID string, commands ...meeting.Command) {
	f.t.Helper()
	for _, c := range commands {
		noError(f.t, f.Execute(meetingID, servertest.Secretary, c))
	}
}

func (f *restoreFixture) createMeeting(id string) {
	f.t.Helper()
	f.do(id,
		meeting.Create{Description: meeting.Description{Title: "Giao ban"}},
		meeting.AddItem{ID: "i", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}},
	)
}

func (f *restoreFixture) attach(meetingID, name string, rules meeting.Handling) {
	f.t.Helper()
	id := meeting.DocumentID(name)
	f.do(meetingID, meeting.AttachDocument{Item: "i", Document: id, Hash: f.hashes[name], Name: name + ".pdf", Handling: rules})
}

func (f *restoreFixture) setRules(name string, rules meeting.Handling) {
	f.t.Helper()
	f.do("m", meeting.SetDocumentHandling{Item: "i", Document: meeting.DocumentID(name), Handling: rules})
}

func (f *restoreFixture) call(person, method, path string, body, reply any, wantStatus int) {
	f.t.Helper()
	transport := &http.Transport{TLSClientConfig: keypin.ClientConfig(keypin.New(f.Fingerprint)), DisableKeepAlives: true}
	client := apiClient{http: &http.Client{Transport: transport}, url: f.URL, token: f.SignIn(person)}
	if status, err := client.call(method, path, body, reply); status != wantStatus {
		f.t.Fatalf("%s %s: %d, want %d (%v)", method, path, status, wantStatus, err)
	}
}

func (f *restoreFixture) erase(name string) {
	f.t.Helper()
	f.call(servertest.Secretary, "PUT", "/v1/erasures/"+f.hashes[name], protocol.EraseFileRequest{Reason: "Tải nhầm"}, nil, http.StatusOK)
}

func (f *restoreFixture) decide(person string, action protocol.RestoreAction, wantStatus int, names ...string) {
	f.t.Helper()
	decision := protocol.RestoredFilesDecision{Action: action}
	for _, name := range names {
		decision.Hashes = append(decision.Hashes, f.hashes[name])
	}
	f.call(person, "POST", "/v1/restored-files/decisions", decision, nil, wantStatus)
}

// listed returns the findings that a person gets, by the names of the fixture.
func (f *restoreFixture) listed(person string) map[string]protocol.RestoredFile {
	f.t.Helper()
	var list protocol.RestoredFiles
	f.call(person, "GET", "/v1/restored-files", nil, &list, http.StatusOK)

	byName := map[string]protocol.RestoredFile{}
	for _, file := range list.Files {
		for name, hash := range f.hashes {
			if hash == file.Hash {
				byName[name] = file
			}
		}
	}
	return byName
}

// expectWithheld checks the state of each file in the first meeting, and that the server does not send a withheld one.
func (f *restoreFixture) expectWithheld(want map[string]meeting.Code) {
	f.t.Helper()
	for name, code := range want {
		ref := protocol.FileRef{Meeting: "m", Item: "i", Hash: f.hashes[name]}
		if got := f.Services().Gate.Refusal(ref, meeting.FormPages); got != code {
			f.t.Errorf("%s is withheld with %q, want %q", name, got, code)
		}
		if code == meeting.HeldAfterRestore {
			f.call(servertest.Secretary, "GET", "/v1/meetings/m/items/i/documents/"+ref.Hash, nil, nil, http.StatusForbidden)
		}
	}
}

// scheduleBackups starts a series of backups. backUp adds one, and returns the path of its manifest.
func (f *restoreFixture) scheduleBackups() (key string, backUp func() string) {
	key = recoveryKeyPattern.FindString(runCLI(f.t, 0, "backup-key", "show", "--data", f.Dir()))
	s := &backup.Scheduler{
		DataDir:   f.Dir(),
		BackupDir: f.t.TempDir(),
		RoomID:    f.ID,
		Log:       slog.New(slog.DiscardHandler),
		Activity:  func() backup.Activity { return backup.Activity{} },
	}

	ctx, cancel := context.WithCancel(context.Background())
	stopped := make(chan struct{})
	go func() {
		defer close(stopped)
		s.Run(ctx)
	}()
	f.t.Cleanup(func() {
		cancel()
		<-stopped
	})

	return key, func() string {
		s.RequestBackup()
		for s.State().Running {
			time.Sleep(10 * time.Millisecond)
		}

		manifests, _ := filepath.Glob(filepath.Join(s.BackupDir, "*", "*.json"))
		if len(manifests) == 0 {
			f.t.Fatalf("no backup: %+v", s.State())
		}
		return manifests[len(manifests)-1]
	}
}

func TestRestoreOffersWhatLaterDataKnows(t *testing.T) { // [E18]
	const held, admin = meeting.HeldAfterRestore, servertest.Secretary
	f := newRestoreFixture(t, "recalled", "erased", "marked", "untouched", "unchanged")
	f.setRules("unchanged", meeting.Handling{NoDownload: true})
	key, backUp := f.scheduleBackups()

	first := backUp()
	f.setRules("recalled", meeting.Handling{Recall: meeting.RecallNow})
	f.erase("erased")
	backUp()
	damaged := backUp()
	noError(t, os.WriteFile(strings.TrimSuffix(damaged, ".json")+".tar.gz.age", []byte("damaged"), 0o600))

	f.setRules("marked", meeting.Handling{NoOffline: true})
	f.createMeeting("later")
	f.attach("later", "unchanged", meeting.Handling{})
	f.Stop()

	for name, c := range map[string]struct {
		flags, output []string
		marked        meeting.Code
	}{
		"later backup": {[]string{"--lang", "en"}, []string{"back as ordinary", "add --old-data", "Cannot read all", "backup: 2."}, ""},
		"old data":     {[]string{"--lang", "vi", "--old-data", f.Dir()}, []string{"như tệp thường", "Đã đọc", "sao lưu: 3."}, held},
	} {
		t.Run(name, func(t *testing.T) {
			dir := filepath.Join(t.TempDir(), "data")
			args := append([]string{"restore", "--data", dir, "--recovery-key", key, first}, c.flags...)
			checkTextContains(t, runCLI(t, 0, args...), c.output...)

			f := &restoreFixture{Room: servertest.OpenSQLite(t, dir, time.Time{}), t: t, hashes: f.hashes}
			f.decide(servertest.Delegate, protocol.RestoreDismiss, http.StatusForbidden, "recalled")
			f.decide(admin, "", http.StatusBadRequest, "recalled")
			f.expectWithheld(map[string]meeting.Code{"recalled": held, "erased": held, "marked": c.marked})
			f.expectWithheld(map[string]meeting.Code{"untouched": "", "unchanged": ""})

			listed := f.listed(admin)
			if file := listed["recalled"]; file.Name != "recalled.pdf" || file.Handling.Recall != meeting.RecallNow {
				t.Errorf("the recalled file is listed as %+v", file)
			}

			f.decide(admin, protocol.RestoreApply, http.StatusOK, "recalled")
			f.Stop()
			f.Start()
			f.expectWithheld(map[string]meeting.Code{"recalled": meeting.Recalled, "erased": held, "marked": c.marked})

			for range 2 {
				f.decide(admin, protocol.RestoreApply, http.StatusOK, "recalled", "erased")
				f.decide(admin, protocol.RestoreDismiss, http.StatusOK, "marked")
			}
			f.expectWithheld(map[string]meeting.Code{"recalled": meeting.Recalled, "erased": meeting.DocumentErased, "marked": ""})
			if left := f.listed(admin); len(left) > 0 {
				t.Errorf("still listed: %+v", left)
			}

			noError(t, f.Services().Erasure.Finish(t.Context()))
			var erasures protocol.Erasures
			f.call(admin, "GET", "/v1/erasures", nil, &erasures, http.StatusOK)
			e := erasures.Erasures
			if len(e) != 1 || e[0].Reason != "Tải nhầm" || e[0].Name != "erased.pdf" || e[0].State != protocol.ErasureErased {
				t.Errorf("erasures: %+v", e)
			}

			for action, want := range map[string]int{"restored_file_applied": 2, "restored_file_dismissed": len(listed) - 2} {
				if got := f.countAuditRecords(action); got != want {
					t.Errorf("the audit log has %s %d times, want %d", action, got, want)
				}
			}
		})
	}
}

func (f *restoreFixture) countAuditRecords(action string) (count int) {
	f.t.Helper()
	records, err := f.Services().AuditLog.Find(f.t.Context(), audit.Query{Limit: 1000})
	noError(f.t, err)
	for _, r := range records {
		if r.What == action {
			count++
		}
	}
	return count
}

func TestRestoredFilesStayWithheldIfTheyCannotBeProtectedAgain(t *testing.T) { // [E18] [A26]
	const held, admin = meeting.HeldAfterRestore, servertest.Secretary
	f := newRestoreFixture(t, "elsewhere", "secret", "protected")
	f.call(admin, "PUT", "/v1/independent-lan", protocol.LANDeclaration{Declared: true}, nil, http.StatusOK)
	room := f.Services().Registry.Roster()
	chair := room.State().People[servertest.Chair].WithRoles(roster.Administrator).WithExplicitRoles()
	noError(t, room.Do(t.Context(), roster.Actor{IsOwner: true}, roster.SetPerson{Person: chair}))

	file := f.Backup()
	f.createMeeting("later")
	f.attach("later", "elsewhere", meeting.Handling{Watermark: true})
	f.setRules("secret", meeting.Handling{Grade: meeting.GradeSecret})
	f.erase("protected")

	f.RestoreBackupWithOldData(file)
	f.RestoreBackupWithOldData(file) // this old data has only the open findings
	f.expectWithheld(map[string]meeting.Code{"elsewhere": held, "secret": held, "protected": held})
	if listed := f.listed(admin); listed["secret"].Name != "" || listed["elsewhere"].Name == "" {
		t.Errorf("the secretary gets %+v", listed)
	}
	if file := f.listed(servertest.Chair)["elsewhere"]; file.Hash == "" || file.Name != "" || file.MeetingTitle != "" {
		t.Errorf("an administrator outside the meeting gets %+v", file)
	}

	f.setRules("protected", meeting.Handling{Grade: meeting.GradeSecret})
	f.decide(admin, protocol.RestoreDismiss, http.StatusUnprocessableEntity, "secret")
	f.decide(servertest.Chair, protocol.RestoreApply, http.StatusOK, "elsewhere", "secret", "protected")
	f.expectWithheld(map[string]meeting.Code{"elsewhere": held, "secret": "", "protected": held})
	if !f.Services().Gate.SecretFiles()[f.hashes["secret"]] {
		t.Error("the state secret is not in the register")
	}

	listed := f.listed(admin)
	if len(listed) != 2 || listed["elsewhere"].Outcome != protocol.OutcomeNoDocument ||
		listed["protected"].Outcome != protocol.OutcomeProtected {
		t.Errorf("after applying: %+v", listed)
	}
}

func TestRecallOfALaterTurnedCopyWithholdsItsSource(t *testing.T) { // [E18] [A23]
	f := newRestoreFixture(t, "source")
	file := f.Backup()

	var turned protocol.UploadResponse
	path := "/v1/meetings/m/items/i/documents/" + f.hashes["source"] + "/rotated"
	f.call(servertest.Secretary, "POST", path, protocol.RotatePagesRequest{Degrees: 90}, &turned, http.StatusCreated)
	f.hashes["turned"] = turned.Hash
	f.attach("m", "turned", meeting.Handling{Recall: meeting.RecallNow})

	f.RestoreBackupWithOldData(file)
	f.expectWithheld(map[string]meeting.Code{"source": meeting.HeldAfterRestore})
}

func folderContents(t *testing.T, dir string) map[string]string {
	contents := map[string]string{}
	noError(t, filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			contents[path] = string(readFile(t, path))
		}
		return err
	}))
	return contents
}

func TestRestoreReadsTheOldDataOfTheFirstRelease(t *testing.T) { // [E18]
	release := filepath.Join("testdata", "releases", "0.1.0")
	old := unpackRelease(t, release)

	// A server would migrate the database, so the recall is written directly.
	db, err := sql.Open("sqlite", filepath.Join(old, sqlite.FileName))
	noError(t, err)
	const recall = `{"kind":"document.handling_set","v":1,"data":{"document":"d","handling":{"watermark":true,"recall":"now"}}}`
	_, err = db.ExecContext(t.Context(), `INSERT INTO entry (stream, seq, command, at, by, "for", body, hash)
		SELECT stream, seq + 1, 'recall', at, by, "for", CAST(? AS BLOB), hash FROM entry
		WHERE stream = (SELECT stream FROM entry WHERE instr(CAST(body AS TEXT), '"document.attached"') > 0)
		ORDER BY seq DESC LIMIT 1`, recall)
	noError(t, errors.Join(err, db.Close()))

	before := folderContents(t, old)
	dir := restoreRelease(t, release)
	checkTextContains(t, runCLI(t, 0, "restore", "--lang", "en", "--data", dir, "--old-data", old), "Read the", "after the backup: 1.")
	if !maps.Equal(before, folderContents(t, old)) {
		t.Error("the old data folder was changed")
	}
	runCLI(t, 0, "verify-log", "--data", dir)
}

func TestRestoreRefusesWrongOldDataAndSurvivesDamagedData(t *testing.T) { // [E18]
	release := filepath.Join("testdata", "releases", "0.1.0")
	key := strings.TrimSpace(string(readFile(t, filepath.Join(release, releaseKey))))
	dir := filepath.Join(t.TempDir(), "data")
	restore := func(wantCode int, old string) string {
		return runCLI(t, wantCode, "restore", "--lang", "vi", "--data", dir, "--recovery-key", key, "--old-data", old,
			filepath.Join(release, releaseBackup))
	}

	checkTextContains(t, restore(1, servertest.New(t).Dir()), "phòng họp khác")
	checkTextContains(t, restore(1, filepath.Join(t.TempDir(), "mistyped")), "Không tìm thấy")

	damaged := unpackRelease(t, release)
	noError(t, os.Truncate(filepath.Join(damaged, sqlite.FileName), 5000))
	checkTextContains(t, restore(0, damaged), "Không đọc được hết", "Đã khôi phục")
}
