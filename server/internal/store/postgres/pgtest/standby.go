//go:build unix

package pgtest

import (
	"context"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
)

// StartStandby starts a streaming standby of s and makes replication synchronous: from then on, a commit on s waits
// until the standby has it.
func (s *Server) StartStandby(t testing.TB) *Server {
	t.Helper()
	standby := &Server{binDir: s.binDir, settings: s.settings}
	if err := standby.createDir(); err != nil {
		t.Fatal(err)
	}

	t.Cleanup(standby.cleanup)
	backup := standby.command("pg_basebackup", "--pgdata", standby.dataDir(), "--host", s.dir, "--username", "postgres",
		"--write-recovery-conf", "--checkpoint", "fast", "--no-sync")
	if out, err := backup.CombinedOutput(); err != nil {
		t.Fatalf("pg_basebackup: %v\n%s", err, out)
	}
	if err := standby.Run(); err != nil {
		t.Fatal(err)
	}

	s.SetConfig(t, "synchronous_standby_names", "*")
	s.WaitUntilTrue(t, `EXISTS (SELECT FROM pg_stat_replication WHERE sync_state = 'sync')`)
	return standby
}

// SetConfig changes a setting of the running server, as ALTER SYSTEM and a reload do.
func (s *Server) SetConfig(t testing.TB, name, value string) {
	t.Helper()
	s.Exec(t, "postgres", `ALTER SYSTEM SET `+name+` = '`+value+`'`)
	s.Exec(t, "postgres", `SELECT pg_reload_conf()`)
	s.WaitUntilTrue(t, `current_setting('`+name+`') = '`+value+`'`)
}

// StopReplication stops the standby s from receiving WAL. Commits on its primary hang.
func (s *Server) StopReplication(t testing.TB) {
	t.Helper()
	s.SetConfig(t, "primary_conninfo", "")
	s.WaitUntilTrue(t, `NOT EXISTS (SELECT FROM pg_stat_wal_receiver)`)
}

// ReplicateFrom makes the standby s receive WAL from primary again.
func (s *Server) ReplicateFrom(t testing.TB, primary *Server) {
	t.Helper()
	s.SetConfig(t, "primary_conninfo", "user=postgres host="+primary.dir)
}

// Promote turns the standby s into a primary that has no standby of its own.
func (s *Server) Promote(t testing.TB) {
	t.Helper()
	s.Exec(t, "postgres", `SELECT pg_promote()`)
}

// IsTrue evaluates a boolean SQL expression as the superuser.
func (s *Server) IsTrue(t testing.TB, condition string) (isTrue bool) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()

	conn, err := pgx.Connect(ctx, s.url("postgres", "postgres"))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = conn.Close(ctx) }() // it only reads

	if err := conn.QueryRow(ctx, `SELECT `+condition).Scan(&isTrue); err != nil {
		t.Fatalf("%s: %v", condition, err)
	}

	return isTrue
}

// WaitUntilTrue waits up to a minute until a boolean SQL expression is true.
func (s *Server) WaitUntilTrue(t testing.TB, condition string) {
	t.Helper()
	for began := time.Now(); !s.IsTrue(t, condition); time.Sleep(50 * time.Millisecond) {
		if time.Since(began) > time.Minute {
			t.Fatalf("still false after a minute: %s", condition)
		}
	}
}

// MultiHostURL returns the database URL address with its hosts replaced by servers, in order.
func MultiHostURL(t testing.TB, address string, servers ...*Server) string {
	t.Helper()
	u, err := url.Parse(address)
	if err != nil {
		t.Fatal(err)
	}

	var hosts []string
	for _, s := range servers {
		hosts = append(hosts, s.dir)
	}

	q := u.Query()
	q.Set("host", strings.Join(hosts, ","))
	q.Set("target_session_attrs", "read-write")
	u.RawQuery = q.Encode()

	return u.String()
}
