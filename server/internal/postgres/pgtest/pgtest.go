//go:build unix

// Package pgtest gives tests a real PostgreSQL of their own: started in a folder
// of its own, reached by a socket there, and gone with the test.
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
)

// role is who asks in tests: nobody with special rights.
const role = "phonghop"

// Server is a PostgreSQL of a test.
type Server struct {
	programs, folder string
	settings         []string
	as               *syscall.Credential
	group            int           // of its processes
	ended            chan struct{} // closed when it has
	databases        atomic.Int32
}

// find returns the folder of PostgreSQL's programs, "" where there is none.
func find() string {
	if path, err := exec.LookPath("initdb"); err == nil {
		if path, err = filepath.EvalSymlinks(path); err == nil { // the others lie beside it
			return filepath.Dir(path)
		}
	}
	found, _ := filepath.Glob("/usr/lib/postgresql/*/bin/initdb") // the pattern is right
	if len(found) == 0 {
		return ""
	}
	slices.Sort(found)
	return filepath.Dir(found[len(found)-1])
}

var errNone = errors.New("PostgreSQL is not installed here: packaging/debian-packages.sh database")

// Start starts a server for a test that does something to it, with settings of its
// own like "fsync=on". Where PostgreSQL is not installed, the test is skipped.
func Start(t testing.TB, settings ...string) *Server {
	t.Helper()
	s, err := start(settings...)
	if errors.Is(err, errNone) {
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.end)
	return s
}

// shared is the server of all tests that do nothing to it.
var shared = sync.OnceValues(func() (*Server, error) {
	s, err := start()
	began.Store(s)
	return s, err
})

var began atomic.Pointer[Server]

// Main runs the tests of a package that call Database.
func Main(m *testing.M) (code int) {
	defer func() {
		if s := began.Load(); s != nil {
			s.end()
		}
	}()
	return m.Run()
}

// Database makes an empty database on a server that the package's tests share,
// and returns its URL. Where PostgreSQL is not installed, the test is skipped.
func Database(t testing.TB) string {
	t.Helper()
	s, err := shared()
	if errors.Is(err, errNone) {
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
	return s.Database(t)
}

// quick is right where only processes die: what was written is the system's.
const quick = "fsync=off"

func start(settings ...string) (*Server, error) {
	s := &Server{programs: find(), settings: append([]string{quick}, settings...)}
	if s.programs == "" {
		return nil, errNone
	}
	err := s.create()
	if err == nil {
		err = s.Run()
	}
	if err == nil {
		err = s.do("postgres", `CREATE ROLE `+role+` LOGIN`)
	}
	if err != nil {
		s.end()
		return nil, err
	}
	return s, nil
}

func (s *Server) end() {
	s.Kill()
	_ = os.RemoveAll(s.folder) // what stays is in the system's temporary folder
}

// makeFolder creates the server's folder. Under root it belongs to another user,
// because PostgreSQL does not run as root.
func (s *Server) makeFolder() (err error) {
	if s.folder, err = os.MkdirTemp("", "pg"); err != nil { // a socket path must be short
		return err
	}
	if os.Getuid() == 0 {
		return s.borrow("postgres", "nobody")
	}
	return nil
}

func (s *Server) create() error {
	if err := s.makeFolder(); err != nil {
		return err
	}
	init := s.command("initdb", "--pgdata", s.data(), "--username", "postgres", "--auth", "trust", "--no-sync", "--encoding", "UTF8",
		"--locale", "C", "--locale-provider", "icu", "--icu-locale", "vi")
	if out, err := init.CombinedOutput(); err != nil {
		return fmt.Errorf("initdb: %w\n%s", err, out)
	}
	return nil
}

func (s *Server) borrow(names ...string) error {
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
		s.as = &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}
		return os.Chown(s.folder, int(uid), int(gid))
	}
	return errors.New("there is no user under whom PostgreSQL could run")
}

func (s *Server) data() string { return filepath.Join(s.folder, "data") }

func (s *Server) command(name string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(context.Background(), filepath.Join(s.programs, name), args...) //nolint:gosec // PostgreSQL's own programs
	cmd.SysProcAttr, cmd.Dir = &syscall.SysProcAttr{Setpgid: true, Credential: s.as}, s.folder
	return cmd
}

// Run starts the server, anew after Kill, and waits until it answers.
func (s *Server) Run() error {
	said, ended := &bytes.Buffer{}, make(chan struct{})
	args := []string{"-D", s.data(), "-k", s.folder, "-c", "listen_addresses=", "-c", "max_connections=40"}
	for _, setting := range s.settings {
		args = append(args, "-c", setting)
	}
	cmd := s.command("postgres", args...)
	cmd.Stdout, cmd.Stderr = said, said
	if err := cmd.Start(); err != nil {
		return err
	}
	s.group, s.ended = cmd.Process.Pid, ended
	go func() { _ = cmd.Wait(); close(ended) }() // what it said tells more
	for {
		err := s.do("postgres", "SELECT")
		if err == nil {
			return nil
		}
		select {
		case <-ended:
			return fmt.Errorf("PostgreSQL ended: %s", said)
		case <-time.After(20 * time.Millisecond):
		}
	}
}

// Kill ends the server and all its processes without a word, as a power cut does
// but for what the system still writes, and returns when it is gone.
func (s *Server) Kill() {
	if s.group != 0 {
		_ = syscall.Kill(-s.group, syscall.SIGKILL) // it may have ended
		<-s.ended
	}
}

func (s *Server) url(user, database string) string {
	query := url.Values{"host": {s.folder}, "user": {user}}
	for _, setting := range s.settings {
		if port, ok := strings.CutPrefix(setting, "port="); ok {
			query.Set("port", port)
		}
	}
	u := url.URL{Scheme: "postgres", Path: "/" + database, RawQuery: query.Encode()}
	return u.String()
}

func (s *Server) do(database, text string) error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	conn, err := pgx.Connect(ctx, s.url("postgres", database))
	if err != nil {
		return err
	}
	_, err = conn.Exec(ctx, text)
	return errors.Join(err, conn.Close(ctx))
}

// Do runs statements as the database's administrator does.
func (s *Server) Do(t testing.TB, database, text string) {
	t.Helper()
	if err := s.do(database, text); err != nil {
		t.Fatalf("%s: %v", text, err)
	}
}

// Alter runs statements in the database at a URL as its administrator does.
func (s *Server) Alter(t testing.TB, address, text string) {
	t.Helper()
	u, err := url.Parse(address)
	if err != nil {
		t.Fatal(err)
	}
	s.Do(t, strings.TrimPrefix(u.Path, "/"), text)
}

// Kept goes through the files in which the server keeps its databases, and through its
// journal, as they are on the disk.
func (s *Server) Kept(t testing.TB, look func(name string, content []byte)) {
	t.Helper()
	s.Do(t, "postgres", `CHECKPOINT`)
	err := filepath.WalkDir(s.data(), func(path string, e fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrNotExist) || err == nil && !e.Type().IsRegular() {
			return nil
		}
		var content []byte
		if err == nil {
			content, err = os.ReadFile(path)
		}
		if err == nil {
			look(strings.TrimPrefix(path, s.data()), content)
		} else if errors.Is(err, fs.ErrNotExist) { // it was removed just now
			err = nil
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

// Database makes an empty database, and returns its URL.
func (s *Server) Database(t testing.TB) string {
	t.Helper()
	name := fmt.Sprintf("room%d", s.databases.Add(1))
	s.Do(t, "postgres", `CREATE DATABASE `+name+` OWNER `+role)
	return s.url(role, name)
}

// Restored makes a database of what pg_dump gives of another, as an administrator
// brings a backup back, and returns its URL.
func (s *Server) Restored(t testing.TB, from string) string {
	t.Helper()
	to := s.Database(t)
	dump, load := s.command("pg_dump", "--format", "custom", from), s.command("pg_restore", "--exit-on-error", "--no-owner", "--dbname", to)
	var err error
	if load.Stdin, err = dump.StdoutPipe(); err != nil {
		t.Fatal(err)
	}
	var dumped, loaded bytes.Buffer
	dump.Stderr, load.Stderr = &dumped, &loaded
	if err := errors.Join(dump.Start(), load.Run(), dump.Wait()); err != nil {
		t.Fatalf("%v: %s%s", err, &dumped, &loaded)
	}
	return to
}
