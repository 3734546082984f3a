package postgres_test

import (
	"errors"
	"net"
	"net/url"
	"strconv"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/postgres/pgtest"
)

// dropAllPackets makes the kernel drop every packet for conn, as after a power cut.
func dropAllPackets(t *testing.T, conn net.Conn) {
	t.Helper()
	raw, err := conn.(*net.TCPConn).SyscallConn()
	if err != nil {
		t.Fatal(err)
	}

	dropAll := unix.SockFprog{Len: 1, Filter: &unix.SockFilter{Code: unix.BPF_RET | unix.BPF_K}}
	controlErr := raw.Control(func(fd uintptr) {
		err = unix.SetsockoptSockFprog(int(fd), unix.SOL_SOCKET, unix.SO_ATTACH_FILTER, &dropAll)
	})
	if err = errors.Join(controlErr, err); err != nil {
		t.Skipf("socket filters are not available: %v", err)
	}
}

// A connection must fail when the host stops responding, both while the client waits for an answer and while sent data
// is unacknowledged. With default TCP settings, the failure would take minutes.
func TestConnectionFailsWhenHostStopsResponding(t *testing.T) {
	for name, sent := range map[string]string{"waiting": "", "sending": "commit"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			listener, err := (&net.ListenConfig{KeepAlive: -1}).Listen(t.Context(), "tcp", "127.0.0.1:0")
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = listener.Close() }()

			conn, err := postgres.Dial(t.Context(), "postgres://127.0.0.1/room?connect_timeout=1", listener.Addr().String())
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = conn.Close() }()

			host, err := listener.Accept()
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = host.Close() }()

			dropAllPackets(t, host)
			began := time.Now()

			_, err = conn.Write([]byte(sent))
			if err = errors.Join(err, conn.SetReadDeadline(began.Add(30*time.Second))); err != nil {
				t.Fatal(err)
			}
			if _, err := conn.Read(make([]byte, 1)); !errors.Is(err, unix.ETIMEDOUT) {
				t.Errorf("read: %v, want ETIMEDOUT", err)
			}

			t.Logf("failed after %v", time.Since(began))
		})
	}
}

// The test connects over TCP with host names. It checks that the primary is found, and that the session has the
// timeouts that make PostgreSQL disconnect an unreachable node.
func TestServerSideTimeouts(t *testing.T) {
	listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	port := strconv.Itoa(listener.Addr().(*net.TCPAddr).Port)
	_ = listener.Close()

	u, err := url.Parse(pgtest.Start(t, "listen_addresses=127.0.0.1", "port="+port).Database(t))
	if err != nil {
		t.Fatal(err)
	}

	db := openAt(t, "postgres://phonghop@127.0.0.1:1,localhost:"+port+u.Path)
	for name, want := range map[string]string{"tcp_user_timeout": "10000", "tcp_keepalives_idle": "4"} {
		if got, err := db.ShowSetting(t.Context(), name); got != want || err != nil {
			t.Errorf("%s is %q, %v, want %s", name, got, err, want)
		}
	}
}
