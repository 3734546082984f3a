package ws

import (
	"bytes"
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/gorilla/websocket"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/web/httpx"
)

// countingConn counts the bytes read from a connection.
type countingConn struct {
	net.Conn
	bytesRead *atomic.Int64
}

func (c countingConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	c.bytesRead.Add(int64(n))
	return n, err
}

// Long broadcast messages are compressed for native clients only.
func TestLongMessagesAreCompressedForApps(t *testing.T) { // [M1]
	long := []byte(`{"type":"stream","people":[` + strings.Repeat(`{"name":"Nguyễn Văn An","position":"Phó Giám đốc Sở"},`, 500) + `0]}`)
	short := []byte(`{"type":"event"}`)
	frames := []*engine.Frame{
		engine.NewFrame(long, PrepareMessage(long)),
		engine.NewFrame(short, PrepareMessage(short)),
		engine.NewFrame(long, nil),
	}

	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		ws, err := upgrade(w, r)
		if err != nil {
			t.Error(err)
			return
		}

		c := newConn(ws, httpx.Caller{}, func() int { return 0 })
		for _, f := range frames {
			if err := c.writeFrame(f); err != nil {
				t.Error(err)
			}
		}
	}))
	defer s.Close()

	for name, want := range map[string]struct {
		offersCompression  bool
		origin             string
		maxBytes, minBytes int
	}{
		"an app":                          {true, "", len(long) / 10, 0},
		"old app without compression":     {false, "", len(long) + 500, len(long)},
		"browser that offers compression": {true, s.URL, len(long) + 500, len(long)},
	} {
		var n atomic.Int64
		d := websocket.Dialer{
			EnableCompression: want.offersCompression,
			NetDialContext: func(ctx context.Context, network, addr string) (net.Conn, error) {
				c, err := (&net.Dialer{}).DialContext(ctx, network, addr)
				return countingConn{c, &n}, err
			},
		}

		header := http.Header{}
		if want.origin != "" {
			header.Set("Origin", want.origin)
		}

		ws, resp, err := d.Dial("ws"+strings.TrimPrefix(s.URL, "http"), header)
		if err != nil {
			t.Fatal(name, ": ", err)
		}

		_ = resp.Body.Close()
		for i, msg := range [][]byte{long, short, long} {
			if _, got, err := ws.ReadMessage(); err != nil || !bytes.Equal(got, msg) {
				t.Fatalf("%s: message %d has %d bytes, %v", name, i, len(got), err)
			}
		}

		// The last message is not a broadcast, so it is sent uncompressed.
		if got := int(n.Load()) - len(long); got > want.maxBytes || got < want.minBytes {
			t.Errorf("%s: %d bytes for %d", name, got, len(long))
		}

		_ = ws.Close()
	}
}
