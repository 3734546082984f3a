//go:build unix

// Package pgtest starts real PostgreSQL servers for tests. Each runs in a temporary directory, listens on a Unix
// socket there, and is removed afterwards.
package pgtest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"phonghop/test/prereq"
)

// testUser is the unprivileged database user for tests.
const testUser = "phonghop"

// Server is a PostgreSQL server started for a test.
type Server struct {
	binDir, dir    string
	settings       []string
	runAs          *syscall.Credential
	processGroupID int
	exited         chan struct{} // closed when the server has exited
	databaseCount  atomic.Int32
}

// findBinDir returns the directory of the PostgreSQL binaries, or "".
func findBinDir() string {
	if path, err := exec.LookPath("initdb"); err == nil {
		if path, err = filepath.EvalSymlinks(path); err == nil { // the other binaries are next to it
			return filepath.Dir(path)
		}
	}

	found, _ := filepath.Glob("/usr/lib/postgresql/*/bin/initdb") // the pattern is valid
	if len(found) == 0 {
		return ""
	}

	slices.Sort(found)
	return filepath.Dir(found[len(found)-1])
}

func requirePostgreSQL(t testing.TB) {
	t.Helper()
	prereq.SkipInQuickTier(t, "PostgreSQL")
	prereq.RequirePrograms(t, filepath.Join(findBinDir(), "initdb"))
}

// Start starts a dedicated server with extra settings such as "fsync=on". It may skip the test: see package prereq.
func Start(t testing.TB, settings ...string) *Server {
	t.Helper()
	requirePostgreSQL(t)
	s, err := start(settings...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.cleanup)
	return s
}

// sharedServer is the server for tests that need no dedicated one.
var sharedServer = sync.OnceValues(func() (*Server, error) {
	s, err := start()
	sharedServerIfStarted.Store(s)
	return s, err
})

var sharedServerIfStarted atomic.Pointer[Server]

// Main runs the tests of a package that call Database.
func Main(m *testing.M) (code int) {
	defer func() {
		if s := sharedServerIfStarted.Load(); s != nil {
			s.cleanup()
		}
	}()
	return m.Run()
}

// Database creates an empty database on the package's shared server and returns its URL. It may skip the test: see
// package prereq.
func Database(t testing.TB) string {
	t.Helper()
	requirePostgreSQL(t)
	s, err := sharedServer()
	if err != nil {
		t.Fatal(err)
	}
	return s.Database(t)
}

// disableFsyncSetting disables fsync in PostgreSQL. That is safe because tests kill only processes, not the OS.
const disableFsyncSetting = "fsync=off"

func start(settings ...string) (*Server, error) {
	s := &Server{binDir: findBinDir(), settings: append([]string{disableFsyncSetting}, settings...)}
	if err := s.createAndRun(); err != nil {
		s.cleanup()
		return nil, err
	}

	return s, nil
}

func (s *Server) createAndRun() error {
	if err := s.create(); err != nil {
		return err
	}
	if err := s.Run(); err != nil {
		return err
	}
	return s.exec("postgres", `CREATE ROLE `+testUser+` LOGIN`)
}

func (s *Server) cleanup() {
	s.Kill()
	_ = os.RemoveAll(s.dir) // leftovers are in the temp directory
}

// createDir creates the PostgreSQL server's directory. If the tests run as root, it gives the directory to a non-root
// user, because PostgreSQL refuses to run as root.
func (s *Server) createDir() (err error) {
	if s.dir, err = os.MkdirTemp("", "pg"); err != nil { // a socket path must be short
		return err
	}
	if os.Getuid() == 0 {
		return s.runAsUser("postgres", "nobody")
	}
	return nil
}

func (s *Server) create() error {
	if err := s.createDir(); err != nil {
		return err
	}

	init := s.command("initdb", "--pgdata", s.dataDir(), "--username", "postgres", "--auth", "trust", "--no-sync", "--encoding", "UTF8",
		"--locale", "C", "--locale-provider", "icu", "--icu-locale", "vi")
	if out, err := init.CombinedOutput(); err != nil {
		return fmt.Errorf("initdb: %w\n%s", err, out)
	}

	return nil
}

func (s *Server) runAsUser(names ...string) error {
	for _, name := range names {
		u, err := user.Lookup(name)
		if err != nil {
			continue
		}

		uid, err := strconv.ParseUint(u.Uid, 10, 32)
		if err != nil {
			return err
		}

		gid, err := strconv.ParseUint(u.Gid, 10, 32)
		if err != nil {
			return err
		}

		s.runAs = &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}
		return os.Chown(s.dir, int(uid), int(gid))
	}

	return errors.New("no user account is available to run PostgreSQL")
}

func (s *Server) dataDir() string { return filepath.Join(s.dir, "data") }

func (s *Server) command(name string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(context.Background(), filepath.Join(s.binDir, name), args...) //nolint:gosec // PostgreSQL's own programs
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Credential: s.runAs}
	cmd.Dir = s.dir
	return cmd
}

// Run starts the server, or restarts it after Kill, and waits until it accepts connections.
func (s *Server) Run() error {
	output := &bytes.Buffer{}
	exited := make(chan struct{})

	args := []string{"-D", s.dataDir(), "-k", s.dir, "-c", "listen_addresses=", "-c", "max_connections=40"}
	for _, setting := range s.settings {
		args = append(args, "-c", setting)
	}

	cmd := s.command("postgres", args...)
	cmd.Stdout = output
	cmd.Stderr = output
	if err := cmd.Start(); err != nil {
		return err
	}

	s.processGroupID = cmd.Process.Pid
	s.exited = exited
	go func() {
		_ = cmd.Wait()
		close(exited)
	}() // the output is more informative

	for {
		err := s.exec("postgres", "SELECT")
		if err == nil {
			return nil
		}
		select {
		case <-exited:
			return fmt.Errorf("PostgreSQL ended: %s", output)
		case <-time.After(20 * time.Millisecond):
		}
	}
}

// Kill sends SIGKILL to all of the server's processes and waits for the server to exit.
func (s *Server) Kill() {
	if s.processGroupID != 0 {
		_ = syscall.Kill(-s.processGroupID, syscall.SIGKILL) // it may have ended
		<-s.exited
	}
}

func (s *Server) url(user, database string) string {
	query := url.Values{"host": {s.dir}, "user": {user}}
	for _, setting := range s.settings {
		if port, ok := strings.CutPrefix(setting, "port="); ok {
			query.Set("port", port)
		}
	}
	u := url.URL{Scheme: "postgres", Path: "/" + database, RawQuery: query.Encode()}
	return u.String()
}

func (s *Server) exec(database, statements string) error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	conn, err := pgx.Connect(ctx, s.url("postgres", database))
	if err != nil {
		return err
	}
	_, err = conn.Exec(ctx, statements)
	return errors.Join(err, conn.Close(ctx))
}

// Exec runs statements as the superuser.
func (s *Server) Exec(t testing.TB, database, statements string) {
	t.Helper()
	if err := s.exec(database, statements); err != nil {
		t.Fatalf("%s: %v", statements, err)
	}
}

// ExecInDatabaseAtURL runs statements as the superuser in the database at a URL.
func (s *Server) ExecInDatabaseAtURL(t testing.TB, address, statements string) {
	t.Helper()
	u, err := url.Parse(address)
	if err != nil {
		t.Fatal(err)
	}
	s.Exec(t, strings.TrimPrefix(u.Path, "/"), statements)
}

// WalkDataFiles runs a checkpoint and calls visit with every file of the data directory, including the WAL.
func (s *Server) WalkDataFiles(t testing.TB, visit func(name string, content []byte)) {
	t.Helper()
	s.Exec(t, "postgres", `CHECKPOINT`)

	err := filepath.WalkDir(s.dataDir(), func(path string, e fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrNotExist) || (err == nil && !e.Type().IsRegular()) {
			return nil
		}

		if err != nil {
			return err
		}

		content, err := os.ReadFile(path)
		if errors.Is(err, fs.ErrNotExist) { // it was removed just now
			return nil
		}
		if err != nil {
			return err
		}

		visit(strings.TrimPrefix(path, s.dataDir()), content)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

// Database creates an empty database and returns its URL.
func (s *Server) Database(t testing.TB) string {
	t.Helper()
	name := fmt.Sprintf("room%d", s.databaseCount.Add(1))
	s.Exec(t, "postgres", `CREATE DATABASE `+name+` OWNER `+testUser)
	return s.url(testUser, name)
}

// DumpAndRestore copies a database with pg_dump and pg_restore, and returns the URL of the copy.
func (s *Server) DumpAndRestore(t testing.TB, from string) string {
	t.Helper()
	to := s.Database(t)
	dump := s.command("pg_dump", "--format", "custom", from)
	restore := s.command("pg_restore", "--exit-on-error", "--no-owner", "--dbname", to)

	var err error
	if restore.Stdin, err = dump.StdoutPipe(); err != nil {
		t.Fatal(err)
	}

	var dumpOutput, restoreOutput bytes.Buffer
	dump.Stderr = &dumpOutput
	restore.Stderr = &restoreOutput

	if err := errors.Join(dump.Start(), restore.Run(), dump.Wait()); err != nil {
		t.Fatalf("%v: %s%s", err, &dumpOutput, &restoreOutput)
	}

	return to
}
