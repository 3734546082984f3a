package cluster

import (
	"errors"
	"io"
	"net"
	"testing"
)

// tcpPair returns both ends of a loopback TCP connection.
func tcpPair(t *testing.T) (near, far *net.TCPConn) {
	t.Helper()
	var lc net.ListenConfig

	l, err := lc.Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = l.Close() }()

	c, err := dialTCP(t.Context(), l.Addr().String())
	if err != nil {
		t.Fatal(err)
	}

	d, err := l.Accept()
	if err != nil {
		t.Fatal(err)
	}

	near, far = c.(*net.TCPConn), d.(*net.TCPConn) //nolint:forcetypeassert // dialed as TCP
	t.Cleanup(func() {
		_ = near.Close()
		_ = far.Close()
	})

	return near, far
}

// A forwarded connection keeps the client's address and supports half-close.
func TestForwardedConnection(t *testing.T) {
	client, accepted := tcpPair(t)
	out, in := tcpPair(t)
	if err := writeProxyHeader("secret", accepted, out, "xa_1"); err != nil {
		t.Fatal(err)
	}

	go copyBothWays(accepted, out)
	if _, err := client.Write([]byte("question")); err != nil {
		t.Fatal(err)
	}
	if err := client.CloseWrite(); err != nil {
		t.Fatal(err)
	}

	c, room, err := readProxyHeader("secret", in)
	if err != nil || room != "xa_1" || c.RemoteAddr().String() != client.LocalAddr().String() {
		t.Fatalf("%v came to %q: %v", c, room, err)
	}
	if data, err := io.ReadAll(c); err != nil || string(data) != "question" {
		t.Errorf("the server reads %q, %v", data, err)
	}
	if _, err := c.Write([]byte("answer")); err != nil {
		t.Error(err)
	}
	if err := c.Close(); err != nil {
		t.Error(err)
	}

	if data, err := io.ReadAll(client); err != nil || string(data) != "answer" {
		t.Errorf("the client reads %q, %v", data, err)
	}
}

func TestPeerPortRejectsOutsiders(t *testing.T) {
	connect := func(sentSecret, localSecret string) error {
		out, in := tcpPair(t)
		if sentSecret == "" {
			if _, err := out.Write([]byte("\x16\x03\x01 a ClientHello")); err != nil {
				t.Fatal(err)
			}
		} else if err := writeProxyHeader(sentSecret, out, out, "xa_1"); err != nil {
			t.Fatal(err)
		}
		_, _, err := readProxyHeader(localSecret, in)
		return err
	}
	if err := connect("secret", "secret"); err != nil {
		t.Errorf("a peer: %v", err)
	}

	for _, sentSecret := range []string{"", "guessed"} {
		if err := connect(sentSecret, "secret"); !errors.Is(err, errNotPeer) {
			t.Errorf("an outsider with %q: %v", sentSecret, err)
		}
	}

	if err := connect("", ""); !errors.Is(err, errNotPeer) {
		t.Errorf("before the first heartbeat: %v", err)
	}
}
