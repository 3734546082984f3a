// Package smtptest is a small mail server for tests.
package smtptest

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/base64"
	"fmt"
	"io"
	"net"
	"net/mail"
	"net/textproto"
	"strings"
	"sync"
	"testing"
)

// Server is a fake SMTP server. Set its fields before use, or through Set.
type Server struct {
	// RcptReplies maps an address to its RCPT reply, such as "550 5.1.1 unknown". Other addresses are accepted.
	RcptReplies map[string]string
	// RefusesConnections makes the server refuse connections. NeverResponds makes the server accept connections but
	// never reply.
	RefusesConnections, NeverResponds bool
	// TLS enables STARTTLS, or TLS from the start if ImplicitTLS is set.
	TLS         *tls.Config
	ImplicitTLS bool
	// If User is set, clients must authenticate. If OffersOnlyAuthLogin is set, AUTH LOGIN is the only mechanism that
	// the server offers.
	User, Password      string
	OffersOnlyAuthLogin bool
	// OnMessage is called with the recipient's address after a message arrives and before the server replies. If it
	// returns false, the server closes the connection without replying.
	OnMessage func(to string) bool

	mu               sync.Mutex
	messages         []Message
	sawPlaintextAuth bool
}

// Message is a received e-mail.
type Message struct {
	To     string
	ID     string
	Header mail.Header
	Body   []byte
}

// Set changes the settings of a server that may be in use.
func (s *Server) Set(change func(*Server)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	change(s)
}

// Messages returns the received e-mails in order.
func (s *Server) Messages() []Message {
	s.mu.Lock()
	defer s.mu.Unlock()
	return append([]Message(nil), s.messages...)
}

// SawPlaintextAuth reports whether a client authenticated without TLS.
func (s *Server) SawPlaintextAuth() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.sawPlaintextAuth
}

// Dial connects through an in-memory pipe.
func (s *Server) Dial(context.Context, string, string) (net.Conn, error) {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.RefusesConnections {
		return nil, &net.OpError{Op: "dial", Net: "tcp", Err: fmt.Errorf("connection refused")}
	}

	clientEnd, serverEnd := net.Pipe()
	if s.NeverResponds {
		return clientEnd, nil
	}

	go s.serve(serverEnd)
	return clientEnd, nil
}

// Listen serves on a loopback port until the test ends, and returns host:port.
func (s *Server) Listen(t testing.TB) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0") //nolint:noctx // test listener
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() { _ = l.Close() })
	go func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			go s.serve(c)
		}
	}()

	return l.Addr().String()
}

// session is the state of one connection.
type session struct {
	*Server
	conn          net.Conn
	text          *textproto.Conn
	encrypted     bool
	authenticated bool
	recipient     string
}

func (s *Server) serve(conn net.Conn) {
	if s.ImplicitTLS {
		conn = tls.Server(conn, s.TLS)
	}

	t := &session{Server: s, conn: conn, text: textproto.NewConn(conn), encrypted: s.ImplicitTLS}
	defer func() { _ = t.conn.Close() }()

	t.reply("220 mail.test ESMTP")
	for {
		line, err := t.text.ReadLine()
		if err != nil || !t.handleCommand(line) {
			return
		}
	}
}

func (t *session) reply(line string) { _ = t.text.PrintfLine("%s", line) }

// handleCommand answers one command. It returns false to close the connection.
func (t *session) handleCommand(line string) bool {
	verb, rest, _ := strings.Cut(line, " ")
	switch strings.ToUpper(verb) {
	case "EHLO":
		if !strings.ContainsAny(rest, ".[") { // as strict servers do
			t.reply("504 5.5.2 Helo command rejected: need fully-qualified hostname")
			break
		}
		t.handleEHLO()
	case "STARTTLS":
		t.reply("220 go ahead")
		t.conn = tls.Server(t.conn, t.TLS)
		t.encrypted = true
		t.text = textproto.NewConn(t.conn)
	case "AUTH":
		t.handleAuth(rest)
	case "MAIL":
		switch {
		case t.User != "" && !t.authenticated:
			t.reply("530 5.7.0 Authentication required")
		case t.recipient != "":
			t.reply("503 5.5.1 nested MAIL command")
		default:
			t.reply("250 ok")
			t.recipient = "?"
		}
	case "RCPT":
		to := strings.Trim(strings.TrimPrefix(rest, "TO:"), "<>")
		t.mu.Lock()
		reply := t.RcptReplies[to]
		t.mu.Unlock()
		if reply == "" {
			t.recipient = to
			reply = "250 ok"
		}
		t.reply(reply)
	case "DATA":
		return t.handleData()
	case "RSET":
		t.recipient = ""
		t.reply("250 ok")
	case "QUIT":
		t.reply("221 bye")
		return false
	default:
		t.reply("502 5.5.2 unknown command")
	}

	return true
}

func (t *session) handleEHLO() {
	t.reply("250-mail.test")
	if t.TLS != nil && !t.encrypted {
		t.reply("250-STARTTLS")
	}
	if t.User != "" {
		t.reply(map[bool]string{true: "250-AUTH LOGIN", false: "250-AUTH LOGIN PLAIN"}[t.OffersOnlyAuthLogin])
	}
	t.reply("250 8BITMIME")
}

func (t *session) handleAuth(rest string) {
	t.mu.Lock()
	t.sawPlaintextAuth = t.sawPlaintextAuth || !t.encrypted
	t.mu.Unlock()
	mechanism, initialResponse, _ := strings.Cut(rest, " ")

	credentials := decodeBase64(initialResponse)
	if mechanism == "LOGIN" {
		for _, prompt := range []string{"Username:", "Password:"} {
			t.reply("334 " + base64.StdEncoding.EncodeToString([]byte(prompt)))
			reply, _ := t.text.ReadLine()
			credentials += "\x00" + decodeBase64(reply)
		}
	}

	t.authenticated = credentials == "\x00"+t.User+"\x00"+t.Password
	t.reply(map[bool]string{true: "235 2.7.0 welcome", false: "535 5.7.8 wrong name or password"}[t.authenticated])
}

func decodeBase64(s string) string {
	out, _ := base64.StdEncoding.DecodeString(s)
	return string(out)
}

func (t *session) handleData() bool {
	t.reply("354 go ahead")
	raw, err := t.text.ReadDotBytes()
	if err != nil {
		return false
	}

	m, err := mail.ReadMessage(bytes.NewReader(raw))
	if err != nil {
		t.reply("554 5.6.0 malformed message")
		return true
	}

	body, _ := io.ReadAll(m.Body)
	t.mu.Lock()
	t.messages = append(t.messages, Message{
		To:     t.recipient,
		ID:     m.Header.Get("Message-ID"),
		Header: m.Header,
		Body:   body,
	})

	onMessage := t.OnMessage
	t.mu.Unlock()
	if onMessage != nil && !onMessage(t.recipient) {
		return false
	}

	t.recipient = ""
	t.reply("250 2.0.0 taken")
	return true
}
