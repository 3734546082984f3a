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

// postgres is a private PostgreSQL instance that the test kills and restarts.
type postgres struct {
	binDir, dir string
	credential  *syscall.Credential // PostgreSQL refuses to run as root

	mu           sync.Mutex
	processGroup int
	exited       chan struct{}
}

// postgresBinDir returns the folder of the newest PostgreSQL's programs.
func postgresBinDir() (string, error) {
	found, err := filepath.Glob("/usr/lib/postgresql/*/bin/initdb")
	if path, missing := exec.LookPath("initdb"); missing == nil {
		path, err = filepath.EvalSymlinks(path) // the other programs are in the same directory
		found = []string{path}
	}

	if err != nil || len(found) == 0 {
		return "", errors.Join(err, errors.New("PostgreSQL is not installed; run packaging/debian-packages.sh database"))
	}

	slices.Sort(found)
	return filepath.Dir(found[len(found)-1]), nil
}

// newPostgres creates and starts a database in a temporary directory. It listens only on a Unix socket.
func newPostgres(ctx context.Context) (*postgres, error) {
	programs, err := postgresBinDir()
	if err != nil {
		return nil, err
	}

	p := &postgres{binDir: programs}
	if p.dir, err = os.MkdirTemp("", "pg"); err != nil { // socket paths must be short
		return nil, err
	}

	if os.Getuid() == 0 {
		if err := p.setSystemUser("postgres"); err != nil {
			return nil, errors.Join(err, os.RemoveAll(p.dir))
		}
	}

	if err := p.initAndStart(ctx); err != nil {
		return nil, errors.Join(err, p.close())
	}

	return p, nil
}

// initAndStart creates the data directory, starts PostgreSQL, and creates the role and the database that the servers use.
func (p *postgres) initAndStart(ctx context.Context) error {
	err := p.run(
		ctx,
		"initdb",
		"--pgdata", filepath.Join(p.dir, "data"),
		"--username", "postgres",
		"--auth", "trust",
		"--no-sync",
		"--encoding", "UTF8",
		"--locale", "C",
	)
	if err != nil {
		return err
	}

	if err := p.start(ctx); err != nil {
		return err
	}

	if _, err := p.query(ctx, "postgres", "CREATE ROLE phonghop LOGIN"); err != nil {
		return err
	}

	_, err = p.query(ctx, "postgres", "CREATE DATABASE city OWNER phonghop")
	return err
}

func (p *postgres) setSystemUser(userName string) error {
	u, err := user.Lookup(userName)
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

	p.credential = &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}
	return os.Chown(p.dir, int(uid), int(gid))
}

func (p *postgres) url() string { return "postgres:///city?user=phonghop&host=" + p.dir }

func (p *postgres) newCommand(ctx context.Context, name string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, filepath.Join(p.binDir, name), args...) //nolint:gosec // PostgreSQL's own programs
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Credential: p.credential}
	cmd.Dir = p.dir
	return cmd
}

func (p *postgres) run(ctx context.Context, name string, args ...string) error {
	if out, err := p.newCommand(ctx, name, args...).CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", name, err, out)
	}
	return nil
}

// query runs a statement as the superuser and returns its output.
func (p *postgres) query(ctx context.Context, database, statement string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	out, err := p.newCommand(ctx, "psql", "-X", "-A", "-t", "-q", "-h", p.dir, "-U", "postgres", "-c", statement, database).Output()
	return strings.TrimSpace(string(out)), err
}

// start starts PostgreSQL and waits until it answers. It retries, because processes of a killed instance may still be
// exiting.
func (p *postgres) start(ctx context.Context) error {
	output, err := os.OpenFile(filepath.Join(p.dir, "postgres.log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer func() { _ = output.Close() }()

	for until := time.Now().Add(time.Minute); time.Now().Before(until); {
		cmd := p.newCommand(context.Background(), "postgres", "-D", filepath.Join(p.dir, "data"), "-k", p.dir,
			"-c", "listen_addresses=", "-c", "max_connections=200", "-c", "fsync=off") // the test kills processes, never the machine
		cmd.Stdout = output
		cmd.Stderr = output

		if err := cmd.Start(); err != nil {
			return err
		}

		ended := make(chan struct{})
		p.mu.Lock()
		p.processGroup = cmd.Process.Pid
		p.exited = ended
		p.mu.Unlock()
		go func() {
			_ = cmd.Wait()
			close(ended)
		}()

		for alive := true; alive && time.Now().Before(until); {
			if _, err = p.query(ctx, "postgres", "SELECT 1"); err == nil || ctx.Err() != nil {
				return err
			}
			select {
			case <-ended:
				alive = false
			case <-time.After(50 * time.Millisecond):
			}
		}
	}

	text, _ := os.ReadFile(output.Name())
	return fmt.Errorf("PostgreSQL does not start: %w\n%s", err, text[max(0, len(text)-2000):])
}

// kill sends SIGKILL to the process group and waits for the exit.
func (p *postgres) kill() {
	p.mu.Lock()
	group := p.processGroup
	ended := p.exited
	p.mu.Unlock()
	if group != 0 {
		_ = syscall.Kill(-group, syscall.SIGKILL) // it may have exited already
		<-ended
	}
}

// close kills the database and removes its files.
func (p *postgres) close() error {
	p.kill()
	var err error
	for range 50 { // its last processes may still be exiting
		if err = os.RemoveAll(p.dir); err == nil {
			return nil
		}
		time.Sleep(20 * time.Millisecond)
	}

	return err
}
