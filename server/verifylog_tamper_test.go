package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/app"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/blob/s3/s3test"
	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/store/sqlite/ballots"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
)

func verifyLog(args ...string) (code int, output string) {
	var out bytes.Buffer
	code = run(append([]string{"verify-log"}, args...), &out, &out)
	return code, out.String()
}

// verifyAndReturnHeadHash runs verify-log and fails unless all data is checked and matches. It returns the hash of the
// last entry in the meetings' log.
func verifyAndReturnHeadHash(t *testing.T, args ...string) string {
	t.Helper()
	code, out := verifyLog(args...)
	if code != 0 || strings.Contains(out, "not checked") {
		t.Fatalf("unmodified data: exit %d: %s", code, out)
	}
	return regexp.MustCompile(`head ([0-9a-f]{64})`).FindStringSubmatch(out)[1]
}

func wantVerifyLogMismatch(t *testing.T, want string, args ...string) {
	t.Helper()
	if code, out := verifyLog(args...); code != 1 || !strings.Contains(out, want) {
		t.Errorf("exit %d, want 1 and %q in:\n%s", code, want, out)
	}
}

// tamperingTestCase is an SQL statement that alters stored data, and the text that verify-log must print after that
// change.
type tamperingTestCase struct{ sql, want string }

// tamperingTestCases returns test cases whose SQL works in both SQLite and PostgreSQL. The replace argument is a
// format string for an SQL expression that replaces text in a blob column. Its operands are the column, the old text
// and the new text.
func tamperingTestCases(replace string) []tamperingTestCase {
	edit := func(table, column, old, with string) string {
		return fmt.Sprintf("UPDATE %s SET %s = "+replace, table, column, column, old, with)
	}
	nine := func(table, column string) string { return edit(table, column, "2 tỷ", "9 tỷ") }
	stream := func(name string) string { return "(SELECT id FROM stream WHERE name = '" + name + "')" }
	snapshot := func(name, old, with string) tamperingTestCase {
		return tamperingTestCase{edit("snapshot", "state", old, with) + " WHERE stream = " + stream(name), `snapshot of "` + name + `"`}
	}

	return []tamperingTestCase{
		snapshot("meeting/m", "2 tỷ", "9 tỷ"),
		snapshot("meeting/m", `"serial":7`, `"serial":8`),
		{edit("meeting_summary", "body", `"serial":7`, `"serial":8`), `meeting list: "m"`},
		snapshot("item/m/i", "2 tỷ", "9 tỷ"),
		snapshot("item/m/i", `"verdict":"failed"`, `"verdict":"passed"`),
		snapshot("item/m/i", `{"details"`, `garbage`),
		snapshot("sealed/m/i", `"verdict":"failed"`, `"verdict":"passed"`),
		snapshot("ink/m/i/d", "2 tỷ", "9 tỷ"),
		snapshot("secretariat/m/i", "2099", "2098"),
		snapshot("inbox/m/"+firstSecretaryID, "2 tỷ", "9 tỷ"),
		snapshot("tasks/"+firstSecretaryID, "2 tỷ", "9 tỷ"),
		{"UPDATE snapshot SET seq = seq + 5 WHERE stream = " + stream("item/m/i"), "the log has no event"},
		{"UPDATE snapshot SET seq = 1 WHERE stream = " + stream("item/m/i"), `snapshot of "item/m/i"`},
		{
			"INSERT INTO snapshot SELECT " + stream("task/t1") +
				", 1, reducer_version, state FROM snapshot WHERE stream = " + stream("tasks/"+firstSecretaryID),
			`snapshot of "task/t1"`,
		},
		{
			fmt.Sprintf("INSERT INTO snapshot SELECT %s, 1, %d, state FROM snapshot WHERE stream = %s",
				stream("room"), engine.NewEventReplayer("room").ReducerVersion(), stream("meeting/m")),
			`snapshot of "room"`,
		},
		{nine("note_snapshot", "state"), "snapshot of the private notes"},
		{nine("meeting_summary", "body"), `meeting list: "m"`},
		{edit("meeting_summary", "body", "row_version", "old_version"), `meeting list: "m": the row is of another program version`},
		{edit("task", "body", "row_version", "old_version"), `task list: "t1": the row is of another program version`},
		{"UPDATE meeting_summary SET changed_at = 1", `meeting list: "m"`},
		{"DELETE FROM meeting_summary", `meeting list: "m" is missing`},
		{"INSERT INTO meeting_summary SELECT 'fake', changed_at, body FROM meeting_summary", `"fake" is not in the log`},
		{nine("task", "body") + " WHERE id = 't1'", `task list: "t1"`},
		{"UPDATE task SET due_date = '2030-01-01' WHERE id = 't1'", `task list: "t1"`},
		{
			"INSERT INTO task SELECT 'fake', root_task, assigner, meeting, due_date, finished, changed_at, people, body FROM task WHERE id = 't1'",
			`"fake" is not in the log`,
		},
		{nine("kv_file", "data") + " WHERE name LIKE 'passages/%'", `"kv/passages/m/minutes/" differs`},
		{nine("kv_file", "data") + " WHERE name LIKE 'template/%'", `"kv/template/minutes" differs`},
		{"UPDATE kv_file SET by = 'other'", `"kv/passages/m/minutes/" differs`},
		{"DELETE FROM kv_file", `"kv/passages/m/minutes/" is missing`},
		{"UPDATE kv_file SET name = 'template/dropped' WHERE name LIKE 'calendar/%'", `"kv/template/dropped" is not in the log`},
		{"UPDATE kv_file SET name = 'statistics/forged' WHERE name LIKE 'calendar/%'", `"kv/statistics/forged" is not in the log`},
		{nine("document", "info"), `record "document/`},
		{"UPDATE document SET hash = (SELECT hash FROM original_file)", `record "document/`},
		{"UPDATE original_file SET hash = (SELECT hash FROM document)", `record "original/`},
		{"DELETE FROM original_file", `record "original/`},
		{"UPDATE page SET encoded_text = (SELECT encoded_text FROM page WHERE number = 2)", `record "page/`},
		{"UPDATE entry SET hash = body", "was MODIFIED"},
		{"DELETE FROM entry WHERE stream = " + stream("records/changes"), "was MODIFIED"},
	}
}

const sqliteReplaceSQL = "CAST(replace(CAST(%s AS TEXT), '%s', '%s') AS BLOB)"

func TestVerifyLogFindsTamperingInSQLite(t *testing.T) {
	original := newRoomWithAllDataKinds(t, "")
	head := verifyAndReturnHeadHash(t, "--data", original)
	for _, c := range append(tamperingTestCases(sqliteReplaceSQL),
		tamperingTestCase{"DELETE FROM task_person WHERE task = 't1'", "wrong people"},
		tamperingTestCase{"UPDATE task_person SET person = 'other' WHERE task = 't1'", "wrong people"},
		tamperingTestCase{"INSERT INTO snapshot_chunk SELECT stream, reducer_version, seq, 0, x'7b' FROM snapshot", "cannot be decoded"},
		tamperingTestCase{"DROP TABLE kv_file", "no such table"},
		// Without the primary key, the table can have a duplicate row, and the server reads the first of the two.
		tamperingTestCase{
			`CREATE TABLE twins AS SELECT name, title, by, at, x'39' AS data FROM kv_file UNION ALL SELECT name, title, by, at, data FROM kv_file;
			DROP TABLE kv_file; ALTER TABLE twins RENAME TO kv_file`,
			`"kv/template/minutes" differs`,
		},
	) {
		t.Run(c.sql, func(t *testing.T) {
			dir := copyFolder(t, original)
			sqlitetest.Alter(t, dir, c.sql)
			wantVerifyLogMismatch(t, c.want, "--data", dir, "--seen", head)
		})
	}

	t.Run("snapshots that are old, absent or differently encoded are no mismatch", func(t *testing.T) {
		dir := copyFolder(t, original)
		for _, statement := range []string{
			"UPDATE snapshot SET state = CAST(' ' || CAST(state AS TEXT) AS BLOB)",
			fmt.Sprintf("UPDATE snapshot SET reducer_version = reducer_version - 1, state = x'00' WHERE reducer_version = %d",
				meeting.ReducerVersion),
			fmt.Sprintf("UPDATE note_snapshot SET reducer_version = %d, state = x'00'", notes.ReducerVersion-1),
			"DELETE FROM snapshot; DELETE FROM note_snapshot",
		} {
			sqlitetest.Alter(t, dir, statement)
			code, out := verifyLog("--data", dir, "--seen", head)
			if code != 0 || strings.Contains(out, "another program version") != strings.Contains(statement, "reducer_version") {
				t.Errorf("%s: exit %d: %s", statement, code, out)
			}
		}
	})

	t.Run("lists of another version are never served, and are checked again after the start", func(t *testing.T) {
		dir := copyFolder(t, original)
		const outdated = `CAST('{"row_version":"0","title":["cấp 9 tỷ"]}' AS BLOB)`
		sqlitetest.Alter(t, dir, "UPDATE meeting_summary SET body = "+outdated+"; UPDATE task SET body = "+outdated)
		if code, out := verifyLog("--data", dir); code != 0 || !strings.Contains(out, "list rows of another program version") {
			t.Errorf("before the start: exit %d: %s", code, out)
		}

		hidden := copyFolder(t, dir)
		sqlitetest.Alter(t, hidden, "UPDATE task SET finished = 1")
		wantVerifyLogMismatch(t, `task list: "t1"`, "--data", hidden)

		incomplete := copyFolder(t, dir)
		sqlitetest.Alter(t, incomplete, "UPDATE meeting_summary SET meeting = 'fake'")
		wantVerifyLogMismatch(t, `"m" is missing`, "--data", incomplete)
		wantVerifyLogMismatch(t, `"fake" is not in the log`, "--data", incomplete)

		f := &verifyLogFixture{t: t}
		f.open(app.RoomStorageLocation{Dir: dir})
		defer func() { noError(t, f.Close()) }()
		if got := verifyAndReturnHeadHash(t, "--data", dir); got != head {
			t.Error("the rebuild changed the log")
		}
		if got := f.Registry.Catalog().Meetings(firstSecretaryID); len(got) != 1 || !strings.Contains(got[0].Title, "2 tỷ") {
			t.Errorf("meetings after the start: %+v", got)
		}

		sqlitetest.Alter(t, dir, "UPDATE task SET body = CAST(replace(CAST(body AS TEXT), 'row_version', 'old_version') AS BLOB)")
		if _, err := f.Registry.Tasks().ListOpen(t.Context()); !errors.Is(err, engine.ErrOutdatedRow) {
			t.Errorf("rows that were changed while the server runs: %v", err)
		}
	})

	for name, damage := range map[string]string{
		"an event": "UPDATE entry SET body = " + fmt.Sprintf(sqliteReplaceSQL, "body", "2 tỷ", "9 tỷ"),
		"a row":    "UPDATE task SET root_task = 'other'",
	} {
		t.Run("an upgrade keeps the lists that it cannot rebuild after damage to "+name, func(t *testing.T) {
			dir := copyFolder(t, original)
			outdated := fmt.Sprintf(sqliteReplaceSQL, "body", "row_version", "old_version")
			sqlitetest.Alter(t, dir, "UPDATE meeting_summary SET body = "+outdated+"; UPDATE task SET body = "+outdated+"; "+damage)

			f := &verifyLogFixture{t: t}
			f.open(app.RoomStorageLocation{Dir: dir})
			defer func() { noError(t, f.Close()) }()
			if got := f.Registry.Catalog().Meetings(firstSecretaryID); len(got) != 1 || !strings.Contains(got[0].Title, "2 tỷ") {
				t.Errorf("meetings: %+v", got)
			}
			if open, err := f.Registry.Tasks().ListOpen(t.Context()); err != nil || len(open) == 0 {
				t.Errorf("%d tasks, %v", len(open), err)
			}
			if code, out := verifyLog("--data", dir); code != 1 {
				t.Errorf("exit %d: %s", code, out)
			}
		})
	}

	t.Run("ballots", func(t *testing.T) {
		dir := copyFolder(t, original)
		sqlitetest.AlterFile(t, filepath.Join(dir, ballots.FileName), "UPDATE slot SET ballots = zeroblob(length(ballots))")
		wantVerifyLogMismatch(t, `ballots of "m/i/secret"`, "--data", dir)
	})

	t.Run("files", func(t *testing.T) {
		dir := copyFolder(t, original)
		files, err := filepath.Glob(filepath.Join(dir, "documents", "??", "*"))
		noError(t, errors.Join(err, os.WriteFile(files[0], []byte("cấp 9 tỷ"), 0o600), os.Remove(files[1])))
		wantVerifyLogMismatch(t, filepath.Base(files[0])+`" does not have that hash`, "--data", dir)
		wantVerifyLogMismatch(t, filepath.Base(files[1])+`" is missing`, "--data", dir)
		noError(t, os.WriteFile(filepath.Join(dir, "documents-in-s3"), nil, 0o600))
		wantVerifyLogMismatch(t, "give --files", "--data", dir)
	})

	t.Run("neither a restart nor a later edit hides tampering", func(t *testing.T) {
		dir := copyFolder(t, original)
		sqlitetest.Alter(t, dir, "UPDATE kv_file SET title = 'x'")
		f := &verifyLogFixture{t: t}
		f.open(app.RoomStorageLocation{Dir: dir})
		noError(t, errors.Join(f.KV.Put(t.Context(), kvstore.File{Name: editedPassagesKey, At: time.Now()}), f.Close()))
		wantVerifyLogMismatch(t, `"kv/template/minutes" differs`, "--data", dir)
		wantVerifyLogMismatch(t, `"kv/passages/m/minutes/" was changed outside the server`, "--data", dir)
	})
}

func TestVerifyLogChecksABackup(t *testing.T) {
	dir := newRoomWithAllDataKinds(t, "")
	backUp := func() []string {
		var out bytes.Buffer
		file := filepath.Join(t.TempDir(), "room.backup")
		if code := run([]string{"backup", "--data", dir, file}, &out, &out); code != 0 {
			t.Fatal(&out)
		}
		return []string{"--recovery-key", filepath.Join(dir, "backup-key", "recovery-key.txt"), file}
	}

	head := verifyAndReturnHeadHash(t, backUp()...)
	sqlitetest.Alter(t, dir, tamperingTestCases(sqliteReplaceSQL)[0].sql)
	wantVerifyLogMismatch(t, `snapshot of "meeting/m"`, append(backUp(), "--seen", head)...)
}

func TestVerifyLogChecksFilesInABucket(t *testing.T) {
	dir := newRoomWithAllDataKinds(t, "")
	bucket := s3test.New(t)
	wantVerifyLogMismatch(t, "is missing", "--data", dir, "--files", bucket.Address)
	files, err := filepath.Glob(filepath.Join(dir, "documents", "??", "*"))
	noError(t, err)

	object := func(path string) string { return filepath.Base(path)[:2] + "/" + filepath.Base(path) }
	for _, path := range files {
		content, err := os.ReadFile(path)
		noError(t, err)
		bucket.Corrupt(object(path), string(content))
	}

	verifyAndReturnHeadHash(t, "--data", dir, "--files", bucket.Address)
	bucket.Corrupt(object(files[0]), "cấp 9 tỷ")
	wantVerifyLogMismatch(t, "does not have that hash", "--data", dir, "--files", bucket.Address)
}
