package main

import (
	"fmt"
	"net"
	"net/http"
	"os"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/store/postgres/pgtest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// lastTriedPort is the port that freePortOnBothIPs tried last. The ports are below the range that the system assigns
// automatically. Another test therefore cannot get a chosen port by chance before the server binds it.
var lastTriedPort = 20_000 + os.Getpid()%100*100

// freePortOnBothIPs returns a new port that is free on both 127.0.0.1 and 127.0.0.2.
func freePortOnBothIPs(t *testing.T) string {
	t.Helper()
	var lc net.ListenConfig
	for range 100 {
		lastTriedPort++
		port := strconv.Itoa(lastTriedPort)

		a, err := lc.Listen(t.Context(), "tcp", "127.0.0.1:"+port)
		if err != nil {
			continue
		}

		b, err := lc.Listen(t.Context(), "tcp", "127.0.0.2:"+port)
		_ = a.Close()
		if err == nil {
			_ = b.Close()
			return port
		}
	}

	t.Fatal("no free port")
	return ""
}

// The test kills the node that serves a room while a client is sending commands. The client connects to the second
// node, keeps its session and resends the unanswered command. Each command must be applied exactly once.
func TestCommandsAreAppliedOnceWhenNodeFails(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("each node needs its own loopback address")
	}

	t.Setenv("PHONGHOP_SECRET_KEY", testSecretKey)
	t.Setenv("PHONGHOP_DATABASE", pgtest.Start(t).Database(t))
	port := freePortOnBothIPs(t)
	inner := freePortOnBothIPs(t)

	made, err := serverCommand(
		t, "add-room", "xa_1", "--port", port, "--name", "127.0.0.1", "--room", "Phòng họp số 2", "--secretary",
		firstSecretary, "--pin", firstPIN,
	).CombinedOutput()
	if err != nil {
		t.Fatalf("add-room: %v\n%s", err, made)
	}

	// Both nodes present the same TLS key. The client pins that key on its first connection.
	device := &http.Client{
		Transport: &http.Transport{TLSClientConfig: keypin.ClientConfig(keypin.New(keypin.Fingerprint{})), DisableKeepAlives: true},
		Timeout:   30 * time.Second,
	}

	serve := func(host string) (*process, *apiClient) {
		p := launchServer(t, t.TempDir(), "--cluster", net.JoinHostPort(host, inner), "--listen", host+":0")
		go p.wait()

		at := &apiClient{http: device, url: "https://" + net.JoinHostPort(host, port)}
		for status := 0; status != http.StatusOK; time.Sleep(10 * time.Millisecond) {
			select {
			case <-p.done:
				t.Fatalf("the server at %s exited: %s", host, &p.stderr)
			default:
			}
			status, _ = at.call("GET", "/healthz", nil, nil) // fails until the server is ready
		}

		return p, at
	}

	owner, a := serve("127.0.0.1")
	_, b := serve("127.0.0.2")

	var s protocol.Session
	status, err := a.call(
		"POST",
		"/v1/sessions",
		protocol.SignInRequest{Person: firstSecretaryID, PIN: firstPIN, Device: protocol.Device{ID: "d"}},
		&s,
	)
	if status != http.StatusCreated {
		t.Fatal(status, err)
	}

	a.token, b.token = s.Token, s.Token
	if _, status, err := b.runCommand("create", meeting.Create{Description: meeting.Description{Title: "Họp"}}); status != http.StatusOK {
		t.Fatal(status, err)
	}

	const before, all = 20, 60
	last := uint64(0)
	moved := false
	for n := 0; n < all || !moved; n++ {
		if n == before {
			go owner.kill()
		}

		id := fmt.Sprint("c-", n)
		c := meeting.Describe{Description: meeting.Description{Title: "Họp lần " + id}}

		at := a
		if moved {
			at = b
		}

		answer, status, err := at.runCommand(id, c)
		for ; status != http.StatusOK; answer, status, err = b.runCommand(id, c) {
			if status != 0 && status != http.StatusServiceUnavailable {
				t.Fatalf("%s: %d, %v", id, status, err)
			}
			moved = true
		}

		seq := answer.Positions[0].Seq
		if last != 0 && seq != last+1 {
			t.Fatalf("%s has sequence number %d after %d", id, seq, last)
		}

		last = seq
	}

	var view protocol.MeetingView
	if status, err := b.call("GET", "/v1/meetings/m", nil, &view); status != http.StatusOK || view.Streams[0].Seq != last {
		t.Errorf("the stream is at %d, want the last acknowledged %d (%v)", view.Streams[0].Seq, last, err)
	}

	for room, want := range map[string]string{"xa_1": "lines, unmodified", "xa_2": "no such room", "": "--room"} {
		output, err := serverCommand(t, "verify-log", "--room="+room).CombinedOutput()
		if !strings.Contains(string(output), want) || (err == nil) != (room == "xa_1") {
			t.Errorf("the log of %q: %v\n%s", room, err, output)
		}
	}
}
