package main

import (
	"archive/zip"
	"encoding/json"
	"errors"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"phonghop/server/servertest"
)

var releaseToRecord = flag.String("record-release", "", "write the fixtures of this version to testdata/releases")

// The files of a release in testdata/releases. Their keys and PINs protect nothing.
const (
	releaseData      = "data.zip"
	releaseBackup    = "room.backup"
	releaseKey       = "recovery-key.txt"
	releaseRecording = "recording.json"
)

// The data folder and the backup of every release must still open and verify. The server must still know the commands that the
// release's client may have queued, and answer its requests as it did then. A deliberate change of the protocol needs an exception in
// the replay.
func TestReleasesStillWork(t *testing.T) {
	if *releaseToRecord != "" {
		recordRelease(t, filepath.Join("testdata", "releases", *releaseToRecord))
	}

	recordings, _ := filepath.Glob(filepath.Join("testdata", "releases", "*", releaseRecording))
	if len(recordings) == 0 {
		t.Fatal("testdata/releases is empty")
	}

	for _, path := range recordings {
		release := filepath.Dir(path)
		var recorded recording
		noError(t, json.Unmarshal(readFile(t, path), &recorded))

		for name, open := range map[string]func(*testing.T, string) string{"data folder": unpackRelease, "backup": restoreRelease} {
			t.Run(filepath.Base(release)+"/"+name, func(t *testing.T) {
				dir := open(t, release)
				runCLI(t, 0, "verify-log", "--data", dir)
				p := startServer(t, dir)
				_, list := p.signIn(firstSecretaryID, firstPIN).requestPage(t, "GET", "/v1/meetings", "")
				checkTextContains(t, list, "cấp 2 tỷ")
				p.stop()
				if out := runCLI(t, 0, "verify-log", "--data", dir); strings.Contains(out, "list rows of another") {
					t.Errorf("the start did not rebuild the lists: %s", out)
				}

				recorded.replay(t, servertest.OpenSQLite(t, open(t, release), recorded.At))
			})
		}

		t.Run(filepath.Base(release)+"/client", recorded.checkClientReadsIt)
		t.Run(filepath.Base(release)+"/commands", recorded.checkCommandsAreKnown)
	}
}

// recordRelease does not overwrite a folder, because the fixtures of a published release must not change.
func recordRelease(t *testing.T, release string) {
	noError(t, os.Mkdir(release, 0o750))
	dir := newRoomWithAllDataKinds(t, "")
	startServer(t, dir, "--backups", t.TempDir()).stop() // creates the keys
	key := recoveryKeyPattern.FindString(runCLI(t, 0, "backup-key", "show", "--data", dir))
	runCLI(t, 0, "backup", "--data", dir, filepath.Join(release, releaseBackup))
	file, err := os.Create(filepath.Join(release, releaseData)) //nolint:gosec // in testdata
	noError(t, err)
	archive := zip.NewWriter(file)
	noError(t, errors.Join(os.RemoveAll(filepath.Join(dir, "cache")), archive.AddFS(os.DirFS(dir)), archive.Close(), file.Close()))

	at := time.Now().Add(time.Minute)
	encoded, err := json.MarshalIndent(record(t, servertest.OpenSQLite(t, unpackRelease(t, release), at), at), "", "\t")
	noError(t, errors.Join(err, os.WriteFile(filepath.Join(release, releaseRecording), append(encoded, '\n'), 0o600),
		os.WriteFile(filepath.Join(release, releaseKey), []byte(key+"\n"), 0o600)))
}

func unpackRelease(t *testing.T, release string) (dir string) {
	archive, err := zip.OpenReader(filepath.Join(release, releaseData))
	noError(t, err)
	dir = filepath.Join(t.TempDir(), "data")
	noError(t, errors.Join(os.CopyFS(dir, archive), archive.Close()))
	return dir
}

func restoreRelease(t *testing.T, release string) (dir string) {
	dir = filepath.Join(t.TempDir(), "data")
	key := strings.TrimSpace(string(readFile(t, filepath.Join(release, releaseKey))))
	runCLI(t, 0, "restore", "--data", dir, "--recovery-key", key, filepath.Join(release, releaseBackup))
	return dir
}

func readFile(t *testing.T, path string) []byte {
	t.Helper()
	data, err := os.ReadFile(path) //nolint:gosec // in testdata
	noError(t, err)
	return data
}

// stop shuts the server down, as a service manager does.
func (p *process) stop() {
	if err := p.cmd.Process.Signal(syscall.SIGTERM); err != nil {
		p.t.Fatal(err)
	}
	<-p.done
}
