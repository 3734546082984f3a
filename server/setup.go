package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"phonghop/server/internal/app"
)

type setupCommand struct {
	ServerURL     string `name:"at" help:"URL of the server that is waiting for setup." default:"http://127.0.0.1:8443" placeholder:"URL"`
	RoomName      string `name:"room" help:"The room's name. Missing values are asked for in the terminal." placeholder:"NAME" env:"PHONGHOP_ROOM"`
	SecretaryName string `name:"secretary" help:"The full name of the first secretary." placeholder:"NAME" env:"PHONGHOP_SECRETARY"`
	PIN           string `name:"pin" help:"The secretary's PIN. Prefer the environment variable." placeholder:"PIN" env:"PHONGHOP_PIN"`
}

// setupTimeout limits each request to the setup page. It is long because the server can be slow to hash and save the
// PIN.
const setupTimeout = time.Minute

var errNotAwaitingSetup = errors.New(
	"no server is waiting for setup at this address: either the room exists already, or the service is not running",
)

// Run submits the setup form for an administrator who has only a terminal.
func (c setupCommand) Run(ctx context.Context, out io.Writer) error {
	if status, _, err := c.send(ctx, http.MethodGet, nil); err != nil || status != http.StatusOK {
		return errors.Join(fmt.Errorf("%s: %w", c.ServerURL, errNotAwaitingSetup), err)
	}

	first, err := promptFirstStart(app.RoomSetup{RoomName: c.RoomName, SecretaryName: c.SecretaryName, PIN: c.PIN}, out)
	if err != nil {
		return err
	}

	status, answer, err := c.send(ctx, http.MethodPost, url.Values{
		"room": {first.RoomName}, "secretary": {first.SecretaryName}, "pin": {first.PIN}, "again": {first.PIN},
	})
	if err != nil {
		return err
	}
	if status != http.StatusOK {
		return errors.New(strings.TrimSpace(answer))
	}

	_, err = io.WriteString(out, answer)
	return err
}

// send sends a request to the setup page and returns its plain-text response.
func (c setupCommand) send(ctx context.Context, method string, form url.Values) (status int, answer string, err error) {
	ctx, cancel := context.WithTimeout(ctx, setupTimeout)
	defer cancel()

	req, err := http.NewRequestWithContext(ctx, method, strings.TrimSuffix(c.ServerURL, "/")+"/", strings.NewReader(form.Encode()))
	if err != nil {
		return 0, "", err
	}

	req.Header.Set("Accept", "text/plain")
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")

	// Do not follow redirects: a server that is already set up redirects to HTTPS.
	client := http.Client{
		Transport:     &http.Transport{},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	defer client.CloseIdleConnections()

	resp, err := client.Do(req)
	if err != nil {
		return 0, "", err
	}
	defer func() { _ = resp.Body.Close() }()

	body, err := io.ReadAll(io.LimitReader(resp.Body, 64<<10))
	return resp.StatusCode, string(body), err
}
