package app

import (
	"bufio"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/time/rate"

	"phonghop/server/internal/auth/pki"
	"phonghop/server/internal/web"
	"phonghop/server/internal/web/api"
	"phonghop/shared/domain/roster"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// Cluster holds the options of a room that runs on a cluster node.
type Cluster struct {
	Lease         web.Lease
	IsMisdirected func(*http.Request) bool // see web.Config
	SharedPort    uint16                   // the port of all rooms that have a host name, or 0
	Host          string                   // this room's host name, or ""
	HostOnly      bool                     // the room has no dedicated port
}

func (c Cluster) hosts() []string {
	if c.Host == "" {
		return nil
	}
	return []string{c.Host}
}

// clusterDirectoryForAPI returns the api.Directory through which the API looks up the other rooms of the cluster. It
// returns nil on a single server.
func (s *Server) clusterDirectoryForAPI() api.Directory {
	if s.dataDir.directory == nil {
		return nil
	}
	return directoryWithFullRoomLinks{s.dataDir.directory, s.options}
}

// directoryWithFullRoomLinks wraps an api.Directory. It fills in missing parts of the network address in links to
// other rooms.
type directoryWithFullRoomLinks struct {
	api.Directory
	options Options
}

// RemoteMeetings implements api.Directory.
func (d directoryWithFullRoomLinks) RemoteMeetings(person roster.PersonID) []protocol.OtherRoomMeeting {
	meetings := d.Directory.RemoteMeetings(person)
	for i := range meetings {
		switch to := &meetings[i].Room; {
		case to.Host != "":
			to.HostPort = d.options.Cluster.SharedPort
		case d.options.Cluster.Host != "" && len(d.options.HostNames) > 0:
			// The other room's certificate does not cover this room's host name.
			to.Host = d.options.HostNames[0]
			to.HostPort = to.Port
		}
	}

	return meetings
}

const unknownHostText = `Không có phòng họp nào ở địa chỉ này. Hãy mở đúng tên miền của phòng họp (không dùng địa chỉ IP), quét mã QR của phòng, hoặc hỏi thư ký.

There is no meeting room at this address. Open the room's host name (not an IP address), scan its QR code, or ask the secretary.
`

// NewUnknownHostHandler returns the handler for cluster.Config.ServeUnknownHost. The handler answers HTTP and HTTPS
// with status 404 and an explanation, and logs at most one warning a minute. It uses the certificate given in the
// options. Without one, it uses a separate certificate that it keeps in the data folder.
func NewUnknownHostHandler(dataDir string, options Options) (func(c net.Conn, host string), error) {
	var identity TLSIdentity
	var err error
	if options.CertFile != "" {
		identity, err = pki.LoadFileCertificate(options.CertFile, options.KeyFile)
	} else {
		identity, err = pki.Open(filepath.Join(dataDir, "tls-unknown-host"), time.Now(), options.HostNames)
	}

	if err != nil {
		return nil, fmt.Errorf("load the certificate for unknown host names: %w", err)
	}

	config := identity.TLSConfig(time.Now)
	// Do not send this certificate to a native client: the client would pin the wrong key, or stop permanently with
	// "the key has changed". The client gets the TLS alert unrecognized_name instead, and tries again later.
	config.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		if slices.Contains(hello.SupportedProtos, keypin.ALPNProtocol) {
			return &tls.Config{MinVersion: tls.VersionTLS12}, nil
		}
		return nil, nil //nolint:nilnil // keeps the configuration
	}

	warn := rate.Sometimes{Interval: time.Minute}
	return func(c net.Conn, host string) {
		warn.Do(func() {
			options.Log.Warn("no room has the requested host name; correct the address, or assign the name with phonghop-server set-host",
				"host", fmt.Sprintf("%.253s", host))
		})
		answerUnknownHost(c, config)
	}, nil
}

// answerUnknownHost answers a request for a host name that belongs to no room. It ignores errors, because they mean
// that the client has disconnected.
func answerUnknownHost(c net.Conn, config *tls.Config) {
	_ = c.SetDeadline(time.Now().Add(10 * time.Second))
	in := bufio.NewReader(c)
	if first, err := in.Peek(1); err == nil && first[0] < 'A' { // not an HTTP method
		c = tls.Server(bufferedConn{c, in}, config)
		in = bufio.NewReader(c)
	}
	defer func() { _ = c.Close() }()

	if _, err := http.ReadRequest(bufio.NewReader(io.LimitReader(in, maxPlainRequestBytes))); err != nil {
		return
	}

	resp := http.Response{
		StatusCode:    http.StatusNotFound,
		ProtoMajor:    1,
		ProtoMinor:    1,
		Close:         true,
		Header:        http.Header{"Content-Type": {"text/plain; charset=utf-8"}, "Cache-Control": {"no-store"}},
		Body:          io.NopCloser(strings.NewReader(unknownHostText)),
		ContentLength: int64(len(unknownHostText)),
	}

	_ = resp.Write(c)
}

type bufferedConn struct {
	net.Conn
	reader *bufio.Reader
}

// Read implements net.Conn.
func (c bufferedConn) Read(p []byte) (int, error) { return c.reader.Read(p) }
