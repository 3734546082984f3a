package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
)

// postgres is a database of the play's own, which is killed and comes back.
type postgres struct {
	programs, folder string
	as               *syscall.Credential // it does not run as root

	mu    sync.Mutex
	group int
	ended chan struct{}
}

// postgresPrograms returns the folder of the newest PostgreSQL's programs.
func postgresPrograms() (string, error) {
	found, err := filepath.Glob("/usr/lib/postgresql/*/bin/initdb")
	if path, missing := exec.LookPath("initdb"); missing == nil {
		path, err = filepath.EvalSymlinks(path) // the others lie beside it
		found = []string{path}
	}
	if err != nil || len(found) == 0 {
		return "", errors.Join(err, errors.New("PostgreSQL is not installed here: packaging/debian-packages.sh database"))
	}
	slices.Sort(found)
	return filepath.Dir(found[len(found)-1]), nil
}

// newPostgres makes a database in a folder, which nobody reaches from elsewhere.
func newPostgres(ctx context.Context) (*postgres, error) {
	programs, err := postgresPrograms()
	if err != nil {
		return nil, err
	}
	p := &postgres{programs: programs}
	if p.folder, err = os.MkdirTemp("", "pg"); err != nil { // the path of a socket is to be short
		return nil, err
	}
	if os.Getuid() == 0 {
		if err := p.borrow("postgres"); err != nil {
			return nil, errors.Join(err, os.RemoveAll(p.folder))
		}
	}
	err = p.do(ctx, "initdb", "--pgdata", filepath.Join(p.folder, "data"), "--username", "postgres", "--auth", "trust", "--no-sync", "--encoding", "UTF8", "--locale", "C")
	if err == nil {
		err = p.start(ctx)
	}
	if err == nil {
		_, err = p.ask(ctx, "postgres", "CREATE ROLE phonghop LOGIN")
	}
	if err == nil {
		_, err = p.ask(ctx, "postgres", "CREATE DATABASE city OWNER phonghop")
	}
	if err != nil {
		return nil, errors.Join(err, p.end())
	}
	return p, nil
}

func (p *postgres) borrow(name string) error {
	u, err := user.Lookup(name)
	if err != nil {
		return err
	}
	uid, err := strconv.ParseUint(u.Uid, 10, 32)
	if err != nil {
		return err
	}
	gid, err := strconv.ParseUint(u.Gid, 10, 32)
	if err != nil {
		return err
	}
	p.as = &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}
	return os.Chown(p.folder, int(uid), int(gid))
}

func (p *postgres) url() string { return "postgres:///city?user=phonghop&host=" + p.folder }

func (p *postgres) command(ctx context.Context, name string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, filepath.Join(p.programs, name), args...) //nolint:gosec // PostgreSQL's own programs
	cmd.SysProcAttr, cmd.Dir = &syscall.SysProcAttr{Setpgid: true, Credential: p.as}, p.folder
	return cmd
}

func (p *postgres) do(ctx context.Context, name string, args ...string) error {
	if out, err := p.command(ctx, name, args...).CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", name, err, out)
	}
	return nil
}

// ask has the administrator run a statement, and returns its answer.
func (p *postgres) ask(ctx context.Context, database, text string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	out, err := p.command(ctx, "psql", "-X", "-A", "-t", "-q", "-h", p.folder, "-U", "postgres", "-c", text, database).Output()
	return strings.TrimSpace(string(out)), err
}

// start starts the server, and waits until it answers. What is left of one that was
// killed may have to end first.
func (p *postgres) start(ctx context.Context) error {
	said, err := os.OpenFile(filepath.Join(p.folder, "said"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer func() { _ = said.Close() }()
	for until := time.Now().Add(time.Minute); time.Now().Before(until); {
		cmd := p.command(context.Background(), "postgres", "-D", filepath.Join(p.folder, "data"), "-k", p.folder,
			"-c", "listen_addresses=", "-c", "max_connections=200", "-c", "fsync=off") // only processes die
		cmd.Stdout, cmd.Stderr = said, said
		if err := cmd.Start(); err != nil {
			return err
		}
		ended := make(chan struct{})
		p.mu.Lock()
		p.group, p.ended = cmd.Process.Pid, ended
		p.mu.Unlock()
		go func() { _ = cmd.Wait(); close(ended) }()
		for alive := true; alive && time.Now().Before(until); {
			if _, err = p.ask(ctx, "postgres", "SELECT 1"); err == nil || ctx.Err() != nil {
				return err
			}
			select {
			case <-ended:
				alive = false
			case <-time.After(50 * time.Millisecond):
			}
		}
	}
	text, _ := os.ReadFile(said.Name())
	return fmt.Errorf("PostgreSQL does not start: %w\n%s", err, text[max(0, len(text)-2000):])
}

// kill ends it without a word.
func (p *postgres) kill() {
	p.mu.Lock()
	group, ended := p.group, p.ended
	p.mu.Unlock()
	if group != 0 {
		_ = syscall.Kill(-group, syscall.SIGKILL) // it may have ended
		<-ended
	}
}

// end leaves nothing.
func (p *postgres) end() error {
	p.kill()
	var err error
	for range 50 { // its last processes end by themselves
		if err = os.RemoveAll(p.folder); err == nil {
			return nil
		}
		time.Sleep(20 * time.Millisecond)
	}
	return err
}
