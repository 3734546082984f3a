// Package harness runs the sample meeting end to end: a data directory, the real server, and client windows on virtual
// X displays, driven by real key and pointer events. The demo and the window tests use it. Env is the entry point.
package harness

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"phonghop/shared/discovery"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// Person is a sample user, as listed by `phonghop-server demo --json`.
type Person struct {
	ID       string `json:"id"`
	Name     string `json:"name"`
	Position string `json:"position"`
	Role     string `json:"role"`
	PIN      string `json:"pin"`
}

// Env is a test environment: a room with the sample data, its server, and all processes started for it.
type Env struct {
	Dir           string                           // holds all files; the caller removes it after StopAll
	BinDir        string                           // the directory of phonghop-server and phonghop
	StepTimeout   time.Duration                    // limit for one step
	DumpOnTimeout bool                             // on a timeout, send SIGQUIT to all processes and report their output
	Logf          func(format string, args ...any) // prints progress; may be nil

	People []Person // set by CreateSampleData
	API    *Client  // set by StartServer
	Server *Process

	listenAddr    string
	advertiseMDNS bool
	processes     []*Process
}

func (h *Env) logf(format string, args ...any) {
	if h.Logf != nil {
		h.Logf(format, args...)
	}
}

// WindowSpec describes a client window and selects its user. Among the sample users who have Role, sorted by
// precedence, the user is the one at the 0-based position Index.
type WindowSpec struct {
	Name          string // names the window and its screenshots
	Role          string
	Index         int
	Width, Height int // of its virtual screen, if it gets one
	// InputMethod is used to type Vietnamese; "" means none.
	InputMethod InputMethod
	// Mobile runs the client with Fyne's mobile driver, in a window that Window.Resize can change.
	Mobile bool
}

// densityVariable returns the environment variable for the size of the controls. A secretary has a mouse, and all other
// windows stand for tablets.
func (s WindowSpec) densityVariable() string {
	if s.Role == "secretary" && !s.Mobile {
		return "PHONGHOP_DENSITY=mouse"
	}
	return "PHONGHOP_DENSITY=touch"
}

// CreateSampleData creates the sample data directory and sets People. extraArgs holds extra arguments for
// `phonghop-server demo`.
func (h *Env) CreateSampleData(ctx context.Context, extraArgs ...string) error {
	ctx, cancel := context.WithTimeout(ctx, 5*h.StepTimeout)
	defer cancel()

	cmd := command(
		ctx,
		filepath.Join(h.BinDir, "phonghop-server"),
		append([]string{"demo", "--data", h.DataDir(), "--json"}, extraArgs...)...,
	)

	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return fmt.Errorf("create the sample data: %w", err)
	}
	if err := json.Unmarshal(out, &h.People); err != nil {
		return fmt.Errorf("parse the list of sample users: %w", err)
	}

	return nil
}

// DataDir returns the server's data directory.
func (h *Env) DataDir() string { return filepath.Join(h.Dir, "room") }

// PersonFor returns the sample user that spec selects.
func (h *Env) PersonFor(spec WindowSpec) (Person, error) {
	n := spec.Index
	for _, p := range h.People {
		if p.Role == spec.Role {
			if n == 0 {
				return p, nil
			}
			n--
		}
	}

	return Person{}, fmt.Errorf("the sample has no %s number %d", spec.Role, spec.Index+1)
}

// CheckIn records the presence of the sample user that spec selects, and returns a session of that user.
func (h *Env) CheckIn(ctx context.Context, spec WindowSpec, meetingID string) (*Client, error) {
	p, err := h.PersonFor(spec)
	if err != nil {
		return nil, err
	}

	own := h.API.NewSession()
	if err := own.SignIn(ctx, p); err != nil {
		return nil, err
	}

	return own, own.SendCommand(ctx, meetingID, meeting.RecordPresence{As: attendance.Present})
}

// StartServer starts the server and waits until it is healthy. Port 0 selects a free port.
func (h *Env) StartServer(ctx context.Context, listenAddr string, announce bool) error {
	if err := h.chooseAddress(ctx, listenAddr, announce); err != nil {
		return err
	}
	return h.RestartServer(ctx)
}

func (h *Env) chooseAddress(ctx context.Context, listenAddr string, announce bool) error {
	host, port, err := h.freePort(ctx, listenAddr)
	if err != nil {
		return err
	}

	h.listenAddr = net.JoinHostPort(host, port)
	h.advertiseMDNS = announce

	number, err := strconv.ParseUint(port, 10, 16)
	if err != nil {
		return err
	}

	h.API = NewClient(discovery.Address{Host: "127.0.0.1", Port: uint16(number)})
	return nil
}

// RestartServer starts the server at its previous address, e.g. after a kill, and waits until it is healthy.
func (h *Env) RestartServer(ctx context.Context) error {
	if err := h.startServerProcess(); err != nil {
		return err
	}
	return h.waitUntilHealthy(ctx)
}

func (h *Env) startServerProcess(extraArgs ...string) (err error) {
	args := []string{"serve", "--data", h.DataDir(), "--listen", h.listenAddr, "--backups", "-"} // test data needs no backups
	if !h.advertiseMDNS {
		args = append(args, "--no-mdns")
	}
	h.Server, err = h.Start("server", filepath.Join(h.BinDir, "phonghop-server"), append(args, extraArgs...), os.Environ())
	return err
}

func (h *Env) waitUntilHealthy(ctx context.Context) error {
	return h.WaitFor(ctx, "the server is healthy", func(ctx context.Context) (bool, error) {
		return h.API.Call(ctx, http.MethodGet, "/healthz", nil, nil) == nil, nil
	})
}

// freePort returns the host and port of listenAddr if that port is free. Otherwise it returns the host with another
// port that is free.
func (h *Env) freePort(ctx context.Context, listenAddr string) (host, port string, err error) {
	if host, _, err = net.SplitHostPort(listenAddr); err != nil {
		return "", "", err
	}

	var lc net.ListenConfig
	l, err := lc.Listen(ctx, "tcp", listenAddr)
	if err != nil {
		h.logf("%s is taken; using another port", listenAddr)
		if l, err = lc.Listen(ctx, "tcp", net.JoinHostPort(host, "0")); err != nil {
			return "", "", err
		}
	}

	_, port, err = net.SplitHostPort(l.Addr().String())
	return host, port, errors.Join(err, l.Close())
}

// StartClient starts a client that is signed in as the user that spec selects.
func (h *Env) StartClient(spec WindowSpec, env []string) (*Process, error) {
	p, err := h.PersonFor(spec)
	if err != nil {
		return nil, err
	}

	at := h.API.Address
	at.Fingerprint = h.API.keyPin.Fingerprint()

	args := []string{"--server", at.JoinURL(), "--as", p.ID, "--data", filepath.Join(h.Dir, spec.Name)}
	if spec.Role == "projector" {
		args = append(args, "--projector")
	}

	return h.Start(spec.Name, h.clientProgram(spec), args, append(slices.Clone(env), spec.densityVariable(), "PHONGHOP_PIN="+p.PIN))
}

// WaitFor polls a condition until it is true. It returns an error if StepTimeout passes, if the condition returns an
// error, or if a process started by the Env exits.
func (h *Env) WaitFor(ctx context.Context, description string, condition func(context.Context) (bool, error)) error {
	ctx, cancel := context.WithTimeout(ctx, h.StepTimeout)
	defer cancel()

	for {
		ok, err := condition(ctx)
		if err != nil {
			return fmt.Errorf("%s: %w", description, err)
		}
		if ok {
			return nil
		}
		if p := h.FirstExitedProcess(); p != nil {
			return fmt.Errorf("%s: %s exited (%w)\n%s", description, p.Name, p.Err, p.LogTail())
		}

		select {
		case <-ctx.Done():
			return fmt.Errorf("%s: timed out after %v%s", description, h.StepTimeout, h.dumpGoroutines())
		case <-time.After(150 * time.Millisecond):
		}
	}
}
