package backup

import (
	"archive/zip"
	"bytes"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"phonghop/server/internal/engine/ballotbox"
	"phonghop/server/internal/store/sqlite"
	"phonghop/server/internal/store/sqlite/ballots"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/discovery"
	"phonghop/test/prereq"
)

func TestRestoreRoundTrip(t *testing.T) {
	r := newRoom(t)
	file, report := r.writeBackupFile()
	if report.DocumentCount != 1 || report.SecretVoteWasOpen || len(report.DamagedHashes) > 0 {
		t.Errorf("report: %+v", report)
	}

	r.appendEvents(1)
	if _, err := WriteFile(t.Context(), r.dataDir, file); !errors.Is(err, ErrTargetExists) {
		t.Errorf("writing over a backup: %v", err)
	}

	b := must(Open(file, r.key))
	if err := errors.Join(b.Restore(t.Context(), r.dataDir), b.Close()); !errors.Is(err, ErrTargetExists) {
		t.Errorf("restoring over a room: %v", err)
	}

	restoredRoom := r.restore(file)
	restoredRoom.wantDocument()
	if restoredRoom.countEvents() != 1 || must(restoredRoom.db.Log().Epoch(t.Context())) == must(r.db.Log().Epoch(t.Context())) {
		t.Errorf("%d events, or the epoch did not change", restoredRoom.countEvents())
	}

	files := readTree(t, restoredRoom.dataDir)
	if string(files["tls/authority.pem"]) != tlsKey || string(files["authorities/Ban Cơ yếu.cer"]) != "a trusted root" {
		t.Error("the room's key or its trusted roots are missing")
	}
	if IsKeyUnconfirmed(restoredRoom.dataDir) {
		t.Error("the restored server holds the recovery key")
	}

	again, _ := restoredRoom.writeBackupFile()
	r.restore(again).wantDocument() // the same sheet opens later backups
}

// SQLite would apply a leftover journal to the restored database.
func TestRestoreRefusesLeftoverJournals(t *testing.T) {
	r := newRoom(t)
	file, _ := r.writeBackupFile()
	for _, name := range []string{sqlite.FileName + "-wal", sqlite.FileName + "-journal", ballots.FileName + "-journal"} {
		data := t.TempDir()
		writeTestFile(t, filepath.Join(data, name), "pages of another database")
		b := must(Open(file, r.key))
		if err := errors.Join(b.Restore(t.Context(), data), b.Close()); !errors.Is(err, ErrTargetExists) {
			t.Errorf("restoring beside %s: %v", name, err)
		}
	}
}

func TestBackupReportsMissingDocuments(t *testing.T) {
	r := newRoom(t)
	if _, report := r.writeBackupFile(); report.MissingDocuments != 0 {
		t.Errorf("with all documents: %+v", report)
	}
	noErr(t, os.Remove(pathOfDocument(r.dataDir, r.documentHash)))
	if _, report := r.writeBackupFile(); report.MissingDocuments != 1 {
		t.Errorf("with a lost document: %+v", report)
	}
}

func TestRestoreKeepsOrdersToWipeALostDevice(t *testing.T) {
	r := newRoom(t)
	sqlitetest.Alter(
		t,
		r.dataDir,
		`INSERT INTO session (token_hash, public_id, person, device, device_name, shared, started_at, expires_at, pending_wipe)
		VALUES (randomblob(32), 'a', 'p', 'in use', '', 0, 1, 1e15, ''), (randomblob(32), 'b', 'p', 'lost', '', 0, 1, 1e15, 'all')`,
	)

	file, _ := r.writeBackupFile()
	if left := must(r.restore(file).db.Accounts().Sessions(t.Context(), "p")); len(left) != 1 || left[0].PendingWipe != "all" {
		t.Errorf("sessions after the restore: %+v", left)
	}
}

func TestBackupsContainNoPlaintext(t *testing.T) {
	r := newRoom(t)
	r.key = must(ReplaceKey(r.dataDir)) // unconfirmed, so it is in the data folder
	s := r.scheduler(t.TempDir())
	s.backUpOnce(t, true)
	file, _ := r.writeBackupFile()
	stored := readTree(t, s.BackupDir)
	stored["manual"] = must(os.ReadFile(file))

	for name, content := range stored {
		for _, secret := range []string{
			documentText,
			tlsKey,
			"confidential",
			r.documentHash,
			r.documentHash[:16],
			"SQLite format",
			"AGE-SECRET",
			"authority",
		} {
			if strings.Contains(name+string(content), secret) {
				t.Errorf("%s contains %q", name, secret)
			}
		}
	}

	secret := r.key.identity.String()
	r.key = must(ParseKey(secret))
	for name, content := range readTree(t, r.restore(s.BackupDir).dataDir) {
		if bytes.Contains(content, []byte(secret)) {
			t.Errorf("the backup brought the recovery key back in %s", name)
		}
	}
}

// The test runs the recovery commands that the manual gives, to prove that those commands work.
func TestManualRecoveryWithAge(t *testing.T) {
	prereq.RequirePrograms(t, "age", "tar", "sha256sum", "sh")
	manual := must(os.ReadFile("../../../../docs/admin/backup.md"))

	script := regexp.MustCompile("(?s)```sh\n(mkdir -m 700 .*?)```").FindSubmatch(manual)
	if script == nil {
		t.Fatal("the manual has no script for manual recovery")
	}

	r := newRoom(t)
	r.upload(randomBytes(200<<10), 1)
	s := r.scheduler(t.TempDir())
	s.backUpOnce(t, true)
	file, _ := r.writeBackupFile()
	unzipped := t.TempDir()
	z := must(zip.OpenReader(file))
	noErr(t, errors.Join(os.CopyFS(unzipped, z), z.Close()))
	key := filepath.Join(t.TempDir(), "key.txt")
	writeTestFile(t, key, r.key.identity.String()+"\n")

	for dir, name := range map[string]string{s.series.dir(): s.series.state.LastBackupName, unzipped: backupNameInsideZip} {
		out := filepath.Join(t.TempDir(), "data")
		cmd := exec.CommandContext(t.Context(), "sh", "-ec", string(script[1])) //nolint:gosec // from our own manual
		cmd.Dir = dir
		cmd.Env = append(os.Environ(), "KEY="+key, "OUT="+out, "NAME="+name)
		if text, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, text)
		}

		restoredRoom := openRoom(t, out)
		restoredRoom.documentHash = r.documentHash
		restoredRoom.wantDocument()
		if n := len(must(listDocuments(out))); restoredRoom.countEvents() != 1 || n != 2 {
			t.Errorf("%d events, %d documents", restoredRoom.countEvents(), n)
		}
	}
}

func TestOpenVoteIsLeftOut(t *testing.T) {
	r := newRoom(t)
	for _, vote := range []string{"m/i/closed", "m/i/open"} {
		must(r.ballotStore.Create(t.Context(), ballotbox.Box{
			Vote:       vote,
			PrivateKey: []byte("private key of " + vote),
			PublicKey:  []byte("q"),
		}))
		noErr(t, r.ballotStore.Allocate(t.Context(), vote, []byte("{}"), 1, 5))
	}

	must(r.ballotStore.Seal(t.Context(), "m/i/closed"))
	s := r.scheduler(t.TempDir())
	s.backUpOnce(t, false)

	file, report := r.writeBackupFile()
	if !report.SecretVoteWasOpen {
		t.Error("the report does not mention the vote")
	}

	for _, path := range []string{file, s.BackupDir} {
		restoredRoom := r.restore(path)
		if bytes.Contains(readTree(t, restoredRoom.dataDir)[ballots.FileName], []byte("m/i/open")) {
			t.Errorf("%s has the open vote", path)
		}
		if closed := must(restoredRoom.ballotStore.ClosedVotes(t.Context())); !slices.Equal(closed, []string{"m/i/closed"}) {
			t.Errorf("%s has the closed votes %q", path, closed)
		}
	}
}

func TestDamagedSourceFilesDoNotPreventABackup(t *testing.T) {
	r := newRoom(t)
	bad := r.upload([]byte("another document"), 1)
	flipByte(t, pathOfDocument(r.dataDir, bad), false)
	noErr(t, r.ballotStore.Close())
	writeTestFile(t, filepath.Join(r.dataDir, ballots.FileName), strings.Repeat("not a database ", 1000))

	file, report := r.writeBackupFile()
	if !slices.Equal(report.DamagedHashes, []string{bad}) || !report.BallotsDamaged {
		t.Errorf("report: %+v", report)
	}

	r.restore(file).wantDocument()
}

// wantRefused checks that Verify and Restore both fail and leave nothing behind.
func wantRefused(t *testing.T, path string, key *RecoveryKey, want error) {
	t.Helper()
	b, err := Open(path, key)
	if err != nil {
		if !errors.Is(err, want) {
			t.Errorf("Open: %v, want %v", err, want)
		}
		return
	}
	defer func() { _ = b.Close() }()

	if err := b.Verify(t.Context()); !errors.Is(err, want) {
		t.Errorf("Verify: %v, want %v", err, want)
	}

	data := filepath.Join(t.TempDir(), "data")
	if err := b.Restore(t.Context(), data); err == nil || (key != nil && !errors.Is(err, want)) {
		t.Errorf("Restore: %v, want %v", err, want)
	}
	if left, _ := os.ReadDir(data); len(left) > 0 {
		t.Errorf("left behind: %v", left)
	}
}

func TestDamagedOrForgedBackupsAreRefused(t *testing.T) {
	r := newRoom(t)
	large := r.upload(randomBytes(200<<10), 1) // more than one age chunk
	s := r.scheduler(t.TempDir())
	s.backUpOnce(t, true)
	key := r.key.serverKey()
	name := s.series.state.LastBackupName
	doc := key.documentFileName(large)
	manifestFile := name + manifestSuffix
	foreignKey := must(createKey(t.TempDir())).serverKey()

	resign := func(signingKey serverKey, change func(*manifest)) func() {
		return func() {
			m := must(readManifest(os.DirFS("."), manifestFile))
			change(m)
			writeTestFile(t, manifestFile, string(must(m.sign(signingKey))))
		}
	}

	reencrypt := func(name string) func() { // anyone who knows the public key can do this
		return func() { noErr(t, writeAtomic(name, (&encryptedFile{}).encrypt(key, writeBytes([]byte("forged"))))) }
	}
	for caseName, c := range map[string]struct {
		change func()
		want   error
	}{
		"changed snapshot":   {func() { flipByte(t, name+snapshotSuffix, true) }, ErrDamaged},
		"replaced snapshot":  {reencrypt(name + snapshotSuffix), ErrDamaged},
		"changed document":   {func() { flipByte(t, doc, true) }, ErrDamaged},
		"truncated document": {func() { noErr(t, os.Truncate(doc, 100<<10)) }, ErrDamaged},
		"missing document":   {func() { noErr(t, os.Remove(doc)) }, ErrDamaged},
		"replaced document":  {reencrypt(doc), ErrDamaged},
		"edited manifest": {func() {
			writeTestFile(t, manifestFile, strings.Replace(string(must(os.ReadFile(manifestFile))), `"created": "2`, `"created": "3`, 1))
		}, ErrDamaged},
		"path outside":       {resign(key, func(m *manifest) { m.Documents[0].Name = "../above" }), ErrDamaged},
		"signed by stranger": {resign(foreignKey, func(*manifest) {}), ErrWrongKey},
	} {
		t.Run(caseName, func(t *testing.T) {
			t.Chdir(t.TempDir())
			noErr(t, os.CopyFS(".", s.series.fs()))
			c.change()
			wantRefused(t, manifestFile, r.key, c.want)
			if errors.Is(c.want, ErrDamaged) {
				wantRefused(t, manifestFile, nil, ErrDamaged)
			}
		})
	}
}

func TestDamagedArchivesAreRefused(t *testing.T) {
	r := newRoom(t)
	file, _ := r.writeBackupFile()

	archive := string(must(os.ReadFile(file)))
	for caseName, content := range map[string]string{
		"truncated": archive[:len(archive)/2], "empty": "", "not an archive": "a letter",
		"changed": archive[:len(archive)/2] + "changed" + archive[len(archive)/2+7:],
	} {
		t.Run(caseName, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "b")
			writeTestFile(t, path, content)
			wantRefused(t, path, r.key, ErrDamaged)
		})
	}
}

func TestSkipDamagedRestoresTheRest(t *testing.T) {
	r := newRoom(t)
	lost := r.key.serverKey().documentFileName(r.upload([]byte("another document"), 1))
	s := r.scheduler(t.TempDir())
	s.backUpOnce(t, true)
	flipByte(t, filepath.Join(s.series.dir(), lost), true)
	b := must(Open(s.BackupDir, r.key))
	data := t.TempDir()
	b.SkipDamagedDocuments = true
	noErr(t, b.Restore(t.Context(), data))
	if got := must(listDocuments(data)); !slices.Equal(got, []string{r.documentHash}) || !slices.Equal(b.SkippedDocuments, []string{lost}) {
		t.Errorf("restored %q, skipped %q", got, b.SkippedDocuments)
	}
}

func TestPreReleaseBackupsAreRefused(t *testing.T) {
	r := newRoom(t)
	folder := t.TempDir()
	key := r.key.serverKey()
	body := fmt.Sprintf(`{"format": 2, "name": "b", "signer": %q}`, key.signerPublicKeyHex())
	signed := fmt.Sprintf(`{"signature": "%x", "manifest": %s}`, ed25519.Sign(key.signingKey(), []byte(signatureContext+body)), body)
	series := filepath.Join(folder, "series")
	noErr(t, os.Mkdir(series, 0o700))
	writeTestFile(t, filepath.Join(series, "b.json"), signed)

	archive := func(name, content string) string {
		var out bytes.Buffer
		z := zip.NewWriter(&out)
		path := filepath.Join(t.TempDir(), "room.backup")
		must(io.WriteString(must(z.Create(name)), content))
		noErr(t, z.Close())
		writeTestFile(t, path, out.String())
		return path
	}

	for _, path := range []string{
		folder, series, filepath.Join(series, "b.json"), archive(backupNameInsideZip+manifestSuffix, signed), archive(sqlite.FileName, ""),
	} {
		for _, key := range []*RecoveryKey{nil, r.key} {
			if _, err := Open(path, key); !errors.Is(err, ErrPreReleaseFormat) {
				t.Errorf("Open(%s): %v, want ErrPreReleaseFormat", path, err)
			}
		}
	}
}

func TestSavedSheetServesAsKeyFile(t *testing.T) {
	key := must(createKey(t.TempDir()))
	got, err := ParseKey(must(key.Sheet("Phòng họp số 1", "").Text(discovery.OnLight)))
	if err != nil || got.identity.String() != key.identity.String() {
		t.Errorf("ParseKey of the sheet returned another key (error %v)", err)
	}
}

func TestKeyLifecycle(t *testing.T) {
	data := t.TempDir()
	if !must(EnsureKey(data)) || must(EnsureKey(data)) || !IsKeyUnconfirmed(data) {
		t.Fatal("want exactly one new, unconfirmed key")
	}

	key := must(LoadUnconfirmedKey(data))
	secret := key.identity.String()
	if _, err := ReplaceKey(data); err == nil {
		t.Error("the only copy of the key was replaced")
	}

	for _, code := range []string{"", secret[len(secret)-5:], "BBBBBB"} {
		if err := ConfirmKeyStored(data, code); !errors.Is(err, ErrWrongConfirmationCode) {
			t.Errorf("Confirm(%q) = %v", code, err)
		}
	}

	noErr(t, ConfirmKeyStored(data, " "+strings.ToLower(secret[len(secret)-6:])))
	for name, content := range readTree(t, data) {
		if bytes.Contains(content, []byte(secret[16:40])) {
			t.Errorf("%s still has the key", name)
		}
	}

	_, err := LoadUnconfirmedKey(data)
	if !errors.Is(err, ErrKeyNotOnServer) ||
		must(EnsureKey(data)) ||
		must(loadKey(data)).signerPublicKeyHex() != key.serverKey().signerPublicKeyHex() {
		t.Errorf("after Confirm: %v, or the key has changed", err)
	}

	printed := regexp.MustCompile(`(?s)<pre>(.*?)</pre>`).FindStringSubmatch(string(must(key.Sheet("R", "").HTML())))[1]
	if typed, err := ParseKey(strings.ReplaceAll(strings.ToLower(printed), "0", "o")); err != nil || typed.identity.String() != secret {
		t.Errorf("the key as printed does not parse: %v", err)
	}

	path := filepath.Join(data, StateDir, serverKeyFileName)
	writeTestFile(t, path, strings.Replace(string(must(os.ReadFile(path))), `"age1`, `"age2`, 1))
	if _, err := EnsureKey(data); err == nil {
		t.Error("a corrupt server key is accepted")
	}
	if must(ReplaceKey(data)).identity.String() == secret || !IsKeyUnconfirmed(data) {
		t.Error("ReplaceKey made no new, unconfirmed key")
	}
}
