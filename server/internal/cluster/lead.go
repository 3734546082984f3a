package cluster

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"syscall"
	"time"

	"github.com/pires/go-proxyproto"
)

// A connection that came to the wrong server is led on as it is, encrypted from the
// device to the room's owner. Before its first byte stands whose it is (the PROXY
// protocol, version 2), with the room's name and a proof that a server says so.

// leadWithin is how long another server may take to answer.
const leadWithin = time.Second

// ofRoom is the type of what is added to the header; the first of those for own use.
const ofRoom = proxyproto.PP2_TYPE_MIN_CUSTOM

// errStranger is of one who came to the servers' own port.
var errStranger = errors.New("not one of the servers")

// proof says who a connection is of, and to which room.
func proof(secret, room string, of net.Addr) []byte {
	sum := hmac.New(sha256.New, []byte(secret))
	_, _ = fmt.Fprintf(sum, "%s %s", of, room) // a hash takes everything
	return append(sum.Sum(nil), room...)
}

// dialServer reaches another server.
func dialServer(ctx context.Context, to string) (net.Conn, error) {
	var d net.Dialer
	return d.DialContext(ctx, "tcp", to)
}

// nobodyThere says of an error of dialing that the machine answers, and no server runs on it.
func nobodyThere(err error) bool { return errors.Is(err, syscall.ECONNREFUSED) }

// introduce tells another server whom it is led, and to which room. Where that fails,
// the connection there is closed, and nothing was read of the device.
func introduce(secret string, device, there net.Conn, room string) error {
	h := proxyproto.HeaderProxyFromAddrs(2, device.RemoteAddr(), device.LocalAddr())
	err := h.SetTLVs([]proxyproto.TLV{{Type: ofRoom, Value: proof(secret, room, device.RemoteAddr())}})
	if err == nil {
		_, err = h.WriteTo(there)
	}
	if err != nil {
		return errors.Join(err, there.Close())
	}
	return nil
}

// join passes on what both say, until both have ended.
func join(a, b net.Conn) {
	var both sync.WaitGroup
	pass := func(to, from net.Conn) {
		if _, err := io.Copy(to, from); err != nil { // one is broken: so is the other
			_, _ = a.Close(), b.Close()
			return
		}
		if half, ok := to.(interface{ CloseWrite() error }); ok {
			_ = half.CloseWrite() // it may have gone
		} else {
			_ = to.Close()
		}
	}
	both.Go(func() { pass(a, b) })
	both.Go(func() { pass(b, a) })
	both.Wait()
	_, _ = a.Close(), b.Close()
}

// led reads whose a connection is that another server has led here, and to which
// room.
func led(secret string, raw net.Conn) (c net.Conn, room string, err error) {
	if secret == "" { // this server does not know yet how it would recognise the others
		return nil, "", errStranger
	}
	p := proxyproto.NewConn(raw, proxyproto.WithPolicy(proxyproto.REQUIRE), proxyproto.SetReadHeaderTimeout(leadWithin))
	h := p.ProxyHeader()
	if h == nil {
		return nil, "", errStranger
	}
	all, err := h.TLVs()
	if err != nil {
		return nil, "", err
	}
	for _, v := range all {
		if v.Type != ofRoom || len(v.Value) <= sha256.Size {
			continue
		}
		room = string(v.Value[sha256.Size:])
		if hmac.Equal(v.Value, proof(secret, room, h.SourceAddr)) {
			return p, room, nil
		}
	}
	return nil, "", errStranger
}
