package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"phonghop/test/harness"
)

// clusterStorage is the temporary PostgreSQL and S3 store of the cluster benchmark.
type clusterStorage struct {
	testEnv         *harness.Env
	postgresBinDir  string   // directory of the PostgreSQL binaries
	postgresDataDir string   // PostgreSQL's data and socket
	runAsUserArgs   []string // command prefix that switches user when running as root
	database        *harness.Process
	env             []string // environment variables that point the servers to PostgreSQL and S3
	versions        map[string]string
	missingTools    []string // what is unavailable, and why
}

// versitygwVersion is the module version of https://github.com/versity/versitygw.
const versitygwVersion = "v1.8.0"

// startStorage starts the S3 store and a database sized for the given number of rooms.
func startStorage(ctx context.Context, env *harness.Env, rooms int) (*clusterStorage, error) {
	e := &clusterStorage{testEnv: env, versions: map[string]string{}}
	files := filepath.Join(env.Dir, "documents") // fallback, shared by all servers

	program, err := e.installS3(ctx)
	if err == nil {
		if files, err = e.startS3(ctx, program); err != nil {
			return e, fmt.Errorf("the S3 store: %w", err)
		}
	} else {
		e.missingTools = append(e.missingTools, fmt.Sprintf("S3; documents are in a shared folder instead: %.300v", err))
	}

	if err := e.startDatabase(ctx, rooms); err != nil {
		return e, fmt.Errorf("PostgreSQL: %w", err)
	}

	e.env = append(os.Environ(), "PHONGHOP_DATABASE=postgres:///city?user=phonghop&host="+e.postgresDataDir, "PHONGHOP_FILES="+files,
		"PHONGHOP_SECRET_KEY=the secret key of a cluster under test",
		"AWS_ACCESS_KEY_ID="+s3AccessKey, "AWS_SECRET_ACCESS_KEY="+testPIN)
	return e, nil
}

const s3AccessKey = "load"

// installS3 installs versitygw unless it is in PATH, and returns its path.
func (e *clusterStorage) installS3(ctx context.Context) (string, error) {
	if program, err := exec.LookPath("versitygw"); err == nil {
		return program, nil
	}

	logf("installing versitygw %s", versitygwVersion)
	install := exec.CommandContext(ctx, "go", "install", "github.com/versity/versitygw/cmd/versitygw@"+versitygwVersion)
	install.Env = append(os.Environ(), "GOBIN="+e.testEnv.Dir, "CGO_ENABLED=0")

	if out, err := install.CombinedOutput(); err != nil {
		return "", fmt.Errorf("%w: %s", err, lastLine(out))
	}

	e.versions["versitygw"] = strings.TrimPrefix(versitygwVersion, "v")
	return filepath.Join(e.testEnv.Dir, "versitygw"), nil
}

// startS3 starts the S3 store and returns the URL for documents.
func (e *clusterStorage) startS3(ctx context.Context, program string) (documentsURL string, err error) {
	folder := filepath.Join(e.testEnv.Dir, "store")
	if err := os.MkdirAll(filepath.Join(folder, "rooms"), 0o700); err != nil {
		return "", err
	}

	port, err := freePorts(ctx, 1, "127.0.0.1")
	if err != nil {
		return "", err
	}

	address := net.JoinHostPort("127.0.0.1", strconv.Itoa(port[0]))
	if _, err := e.testEnv.Start(
		"versitygw",
		program,
		[]string{"--access", s3AccessKey, "--secret", testPIN, "--port", address, "posix", folder},
		os.Environ(),
	); err != nil {
		return "", err
	}

	return "s3://rooms/city?endpoint=http://" + address, e.testEnv.WaitFor(
		ctx,
		"the S3 store is ready",
		func(ctx context.Context) (bool, error) {
			var d net.Dialer
			c, err := d.DialContext(ctx, "tcp", address)
			if err != nil {
				return false, nil //nolint:nilerr // not yet
			}
			return true, c.Close()
		},
	)
}

// startDatabase starts PostgreSQL with its default, durable settings.
func (e *clusterStorage) startDatabase(ctx context.Context, rooms int) (err error) {
	found, _ := filepath.Glob("/usr/lib/postgresql/*/bin/initdb") // the pattern is valid
	if path, err := exec.LookPath("initdb"); err == nil {
		found = append(found, path)
	}
	if len(found) == 0 {
		return errors.New("not installed: run packaging/debian-packages.sh database")
	}

	slices.Sort(found)
	e.postgresBinDir = filepath.Dir(found[len(found)-1])
	if e.postgresDataDir, err = os.MkdirTemp("", "pg"); err != nil { // socket paths must be short
		return err
	}
	if err := e.choosePostgresUser(); err != nil {
		return err
	}

	data := filepath.Join(e.postgresDataDir, "data")
	init := e.postgresCommandLine(
		"initdb", "--pgdata", data, "--username", "postgres", "--auth", "trust", "--encoding", "UTF8", "--locale", "C",
	)
	if out, err := exec.CommandContext(ctx, init[0], init[1:]...).CombinedOutput(); err != nil { //nolint:gosec // PostgreSQL's own program
		return fmt.Errorf("initdb: %w: %s", err, lastLine(out))
	}

	const each, others = 6, 50 // connections per room (also while it moves to another server), and extra ones
	run := e.postgresCommandLine(
		"postgres",
		"-D",
		data,
		"-k",
		e.postgresDataDir,
		"-c",
		"listen_addresses=",
		"-c",
		fmt.Sprint("max_connections=", each*rooms+others),
	)
	if e.database, err = e.testEnv.Start("postgresql", run[0], run[1:], os.Environ()); err != nil {
		return err
	}

	err = e.testEnv.WaitFor(ctx, "PostgreSQL is ready", func(ctx context.Context) (bool, error) {
		version, err := e.query(ctx, "postgres", `SHOW server_version`)
		e.versions["PostgreSQL"], _, _ = strings.Cut(version, " ")
		return err == nil, nil
	})

	for _, text := range []string{`CREATE ROLE phonghop LOGIN`, `CREATE DATABASE city OWNER phonghop TEMPLATE template0`} {
		if err == nil {
			_, err = e.query(ctx, "postgres", text)
		}
	}

	return err
}

// choosePostgresUser selects the operating system user that runs PostgreSQL. This is needed because PostgreSQL refuses
// to run as root.
func (e *clusterStorage) choosePostgresUser() error {
	e.runAsUserArgs = []string{"env", "-C", e.postgresDataDir}
	if os.Getuid() != 0 {
		return nil
	}

	for _, name := range []string{"postgres", "nobody"} {
		u, err := user.Lookup(name)
		if err != nil {
			continue
		}
		e.runAsUserArgs = append(e.runAsUserArgs, "setpriv", "--reuid="+u.Uid, "--regid="+u.Gid, "--clear-groups")
		uid, err := strconv.Atoi(u.Uid)
		gid, wrong := strconv.Atoi(u.Gid)
		return errors.Join(err, wrong, os.Chown(e.postgresDataDir, uid, gid))
	}

	return errors.New("no unprivileged user to run it as")
}

func (e *clusterStorage) postgresCommandLine(program string, args ...string) []string {
	return slices.Concat(e.runAsUserArgs, []string{filepath.Join(e.postgresBinDir, program)}, args)
}

// query runs a statement as the superuser and returns its output, one row per line.
func (e *clusterStorage) query(ctx context.Context, database, text string) (string, error) {
	//nolint:gosec // statements of this program
	out, err := exec.CommandContext(ctx, "psql", "-XAtq", "-h", e.postgresDataDir, "-U", "postgres", "-d", database, "-c", text).
		CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("%s: %w: %s", text, err, lastLine(out))
	}
	return strings.TrimSpace(string(out)), nil
}

// freePorts returns n ports below the ephemeral range that are free on all hosts.
func freePorts(ctx context.Context, n int, hosts ...string) (out []int, err error) {
	for port := 20_000; port < 32_000 && len(out) < n; port++ {
		if err = checkPortFree(ctx, port, hosts); err == nil {
			out = append(out, port)
		}
	}

	if len(out) < n {
		return nil, fmt.Errorf("cannot find %d free ports: %w", n, err)
	}

	return out, nil
}

func checkPortFree(ctx context.Context, port int, hosts []string) error {
	for _, host := range hosts {
		var lc net.ListenConfig
		l, err := lc.Listen(ctx, "tcp", net.JoinHostPort(host, strconv.Itoa(port)))
		if err != nil {
			return err
		}
		if err := l.Close(); err != nil {
			return err
		}
	}

	return nil
}
