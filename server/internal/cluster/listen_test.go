package cluster

import (
	"bytes"
	"crypto/tls"
	"io"
	"net"
	"testing"
	"time"
)

func (s *simCluster) roomByHost(node int, host string) string {
	return s.connectPort(node, sharedPort).sendLine("GET / HTTP/1.1\r\nHost: " + host + "\r\n\r\nroom")
}

func TestRouteByHostName(t *testing.T) {
	runClusterSimulation(t, 3, func(t *testing.T, s *simCluster) {
		s.editRegistry(func(v *RegistrySnapshot) {
			v.Rooms[0].Host = "a.example"
			v.Rooms[0].Port = 0
			v.Rooms[1].Host = "b.example"
		})

		s.startOwnerAndPeer()
		for host, want := range map[string]string{
			"a.example": "r0/a.example", "B.Example.:8443": "r1/b.example", "c.example": "unknown", "10.0.0.1": "unknown",
		} {
			for node := 1; node <= 2; node++ {
				if got := s.roomByHost(node, host); got != want {
					t.Errorf("%s at node %d: %q, want %q", host, node, got, want)
				}
			}
		}

		if got := s.connect(2, 1).sendLine("room"); got != "r1/b.example" {
			t.Errorf("the dedicated port leads to %q", got)
		}

		s.editRegistry(func(v *RegistrySnapshot) { v.Rooms[1].Host, v.Rooms[2].Host = "", "b.example" })
		time.Sleep(5 * time.Second)
		if got := s.roomByHost(2, "b.example"); got != "r2/b.example" {
			t.Errorf("after the name has moved, it leads to %q", got)
		}
	})
}

// A room's dedicated port may equal the shared port, on which rooms are selected by host name. This happens in
// installations from before host name routing, where a room may use the default port of --listen. Both kinds of room
// must stay reachable.
func TestDedicatedPortEqualsSharedPort(t *testing.T) {
	runClusterSimulation(t, 2, func(t *testing.T, s *simCluster) {
		s.editRegistry(func(v *RegistrySnapshot) {
			v.Rooms[0].Port = sharedPort
			v.Rooms[1].Host = "b.example"
		})
		s.startOwnerAndPeer()
		if a, b := s.roomByHost(2, "10.0.0.2"), s.roomByHost(2, "b.example"); a != "r0/" || b != "r1/b.example" {
			t.Errorf("%q and %q", a, b)
		}
	})
}

// oneByteAtATimeWriter is a connection that sends its data one byte at a time. It also records the bytes that it has
// sent.
type oneByteAtATimeWriter struct {
	net.Conn
	sent bytes.Buffer
}

func (w *oneByteAtATimeWriter) Write(p []byte) (int, error) {
	for i := range p {
		if _, err := w.Conn.Write(p[i : i+1]); err != nil {
			return i, err
		}
		w.sent.WriteByte(p[i])
	}
	return len(p), w.Close()
}

func TestPeekFragmentedClientHello(t *testing.T) {
	near, far := net.Pipe()
	client := &oneByteAtATimeWriter{Conn: near}
	done := make(chan error)
	go func() {
		done <- tls.Client(client, &tls.Config{ServerName: "a.example", MinVersion: tls.VersionTLS12}).HandshakeContext(t.Context())
	}()
	c, host, ok := peekHostName(far)
	<-done

	replayed, _ := io.ReadAll(c) // the comparison catches an error
	if !ok || host != "a.example" || !bytes.Equal(replayed, client.sent.Bytes()) {
		t.Errorf("host %q, ok %t, replayed %d of %d bytes", host, ok, len(replayed), client.sent.Len())
	}
}

func TestSharedPortDropsSilentClients(t *testing.T) {
	runClusterSimulation(t, 1, func(t *testing.T, s *simCluster) {
		s.editRegistry(func(v *RegistrySnapshot) { v.Rooms[0].Host = "a.example" })
		s.startOwnerAndPeer()
		connected := time.Now()
		if _, err := io.ReadAll(s.connectPort(1, sharedPort)); err != nil || time.Since(connected) > proxyHeaderTimeout {
			t.Errorf("closed after %s: %v", time.Since(connected), err)
		}
	})
}
