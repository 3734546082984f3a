//go:build unix

package main

import (
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"strings"
	"testing"

	"phonghop/server/internal/app"
	"phonghop/server/internal/cluster"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/postgres/pgtest"
)

const postgresReplaceSQL = "convert_to(replace(convert_from(%s, 'UTF8'), '%s', '%s'), 'UTF8')"

// checkTamperingIsDetected runs each tampering SQL statement on a fresh copy of a database, and checks that verify-log
// reports the change.
func checkTamperingIsDetected(t *testing.T, server *pgtest.Server, original, schema string, cases []tamperingTestCase, args ...string) {
	t.Helper()
	args = append(args, "--seen", verifyAndReturnHeadHash(t, append(args, "--database", original)...))
	u, err := url.Parse(original)
	noError(t, err)
	template := strings.TrimPrefix(u.Path, "/")
	u.Path = "/tampered"

	for _, c := range cases {
		t.Run(c.sql, func(t *testing.T) {
			server.Exec(t, "postgres", "DROP DATABASE IF EXISTS tampered WITH (FORCE)")
			server.Exec(t, "postgres", fmt.Sprintf("CREATE DATABASE tampered TEMPLATE %s OWNER %s", template, u.Query().Get("user")))
			server.ExecInDatabaseAtURL(t, u.String(), "SET search_path = "+schema+"; "+c.sql)
			wantVerifyLogMismatch(t, c.want, append(args, "--database", u.String())...)
		})
	}
}

func TestVerifyLogFindsTamperingInPostgreSQL(t *testing.T) {
	server := pgtest.Start(t, "fsync=off")
	database := server.Database(t)
	dir := newRoomWithAllDataKinds(t, database)
	checkTamperingIsDetected(t, server, database, "public", append(tamperingTestCases(postgresReplaceSQL),
		tamperingTestCase{"UPDATE entry SET file = NULL", "wrong file"},
		tamperingTestCase{"UPDATE entry SET file = 'x' WHERE id = 2", "wrong file"},
		tamperingTestCase{"UPDATE task SET people = '{other}' WHERE id = 't1'", `task list: "t1"`},
	), "--data", dir)

	t.Run("the start rebuilds lists of another version", func(t *testing.T) {
		server.ExecInDatabaseAtURL(t, database, "UPDATE meeting_summary SET body = '{}'; UPDATE task SET body = '{}', people = '{}'")
		f := &verifyLogFixture{t: t}
		f.open(app.RoomStorageLocation{Dir: dir, DatabaseURL: database})
		noError(t, f.Close())
		verifyAndReturnHeadHash(t, "--data", dir, "--database", database)
	})

	t.Run("a setting cannot redirect the check of the files", func(t *testing.T) {
		server.ExecInDatabaseAtURL(t, database, "UPDATE setting SET value = 'the database' WHERE name = 'document_store'")
		verifyAndReturnHeadHash(t, "--data", dir, "--database", database)
	})
	if code, out := verifyLog("--database", database); code != 0 || strings.Count(out, "not checked") != 2 {
		t.Errorf("without the data folder, files and ballots must be reported as unchecked: exit %d: %s", code, out)
	}
}

// The test room is created in SQLite and then moved to PostgreSQL, so this test also shows that the stored hashes stay
// valid after the move.
func TestVerifyLogFindsTamperingInAClusterRoom(t *testing.T) {
	server := pgtest.Start(t, "fsync=off")
	database := server.Database(t)
	registry, err := postgres.OpenRegistry(t.Context(), database)
	noError(t, err)
	at, err := app.RoomStorageLocation{Dir: t.TempDir(), DatabaseURL: database, Registry: registry}.ForRoom("a", nil)
	noError(t, errors.Join(err, registry.PrepareRoom(t.Context(), cluster.Room{Name: "a", Port: 9001})))
	noError(t, app.MoveToPostgres(t.Context(), newRoomWithAllDataKinds(t, ""), at, slog.New(slog.DiscardHandler)))
	f := &verifyLogFixture{t: t}
	f.open(at)
	_, err = f.Registry.Meetings().View(t.Context(), firstSecretaryID, "m") // closing then stores its snapshots
	noError(t, errors.Join(err, f.Close()))
	registry.Close()

	checkTamperingIsDetected(t, server, database, postgres.RoomSchemaName("a"), []tamperingTestCase{
		tamperingTestCases(postgresReplaceSQL)[0],
		{"UPDATE kv_file SET title = 'x'", `"kv/template/minutes" differs`},
		{"UPDATE ballot_box SET ballots = set_byte(ballots, 40, get_byte(ballots, 40) # 1)", `ballots of "m/i/secret"`},
		{"UPDATE blob_chunk SET data = set_byte(data, 0, 0)", "does not have that hash"},
		{"UPDATE blob_chunk SET start = 1", "does not have that hash"},
		{"UPDATE blob SET size_bytes = 1", "does not have that hash"},
		{"DELETE FROM blob", "is missing"},
		{"DELETE FROM blob; DELETE FROM setting WHERE name = 'document_store'", "give --files"},
		{"UPDATE phonghop.meeting_index SET people = '{other}'", "meeting list of the cluster"},
		{"UPDATE phonghop.meeting_index SET body = '{}'", "meeting list of the cluster"},
	}, "--room", "a")
}
