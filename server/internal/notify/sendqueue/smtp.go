package sendqueue

import (
	"context"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"net/smtp"
	"strings"
	"time"

	"phonghop/shared/protocol"
)

// SMTP describes how to connect to a mail server.
type SMTP struct {
	Host, Port string
	// User and Password are optional credentials. They are never sent unencrypted.
	User, Password string
	// Greeting is the host name to send in EHLO. If it is empty, the machine's own name is looked up.
	Greeting string
	// Certificate is the hexadecimal SHA-256 of a certificate to accept even if Roots did not issue it. It may be empty.
	Certificate string

	Dial  func(ctx context.Context, network, address string) (net.Conn, error) // nil uses the system default
	Roots *x509.CertPool                                                       // nil uses the system default
}

// implicitTLSPort is the port that uses TLS from the start instead of STARTTLS.
const implicitTLSPort = "465"

// These are the timeouts for SMTP operations. After the context is done, an operation in progress has only
// shutdownGracePeriod to finish.
const (
	connectTimeout      = 30 * time.Second
	sendTimeout         = 2 * time.Minute // a few megabytes on a slow link
	shutdownGracePeriod = 3 * time.Second
	// Some mail servers scan a message for viruses before they confirm it. If the client gave up too early, it would
	// retry, and the message would arrive twice. RFC 5321, 4.5.3.2.6, specifies a timeout of ten minutes.
	messageAcceptTimeout = 10 * time.Minute
)

// Open connects and signs in. Its errors, like those of Conn, are of type *SendFailure.
func (s *SMTP) Open(ctx context.Context) (*Conn, error) {
	dial := s.Dial
	if dial == nil {
		dial = new(net.Dialer).DialContext
	}

	dialCtx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()

	conn, err := dial(dialCtx, "tcp", net.JoinHostPort(s.Host, s.Port))
	if err != nil {
		return nil, newServerFailure(protocol.MailNoServer, err)
	}

	c := &Conn{conn: conn}
	c.stopContextWatch = context.AfterFunc(ctx, func() { _ = conn.SetDeadline(time.Now().Add(shutdownGracePeriod)) })
	if err := c.setDeadline(ctx, connectTimeout); err != nil {
		c.Close()
		return nil, err
	}

	if err := s.handshake(ctx, c); err != nil {
		c.Close()
		return nil, err
	}

	return c, nil
}

// handshake greets the server, starts TLS if available, and authenticates.
func (s *SMTP) handshake(ctx context.Context, c *Conn) (err error) {
	conf := &tls.Config{
		ServerName:         s.Host,
		MinVersion:         tls.VersionTLS12,
		InsecureSkipVerify: true, //nolint:gosec // verifyCertificate checks it
		VerifyConnection:   s.verifyCertificate,
	}

	conn := c.conn
	if s.Port == implicitTLSPort {
		conn = tls.Client(conn, conf)
	}
	if c.client, err = smtp.NewClient(conn, s.Host); err != nil {
		return newGreetingFailure(protocol.MailNoServer, err)
	}

	greeting := s.Greeting
	if greeting == "" {
		greeting = ownName(ctx, net.DefaultResolver, conn.LocalAddr())
	}
	if err := c.client.Hello(greeting); err != nil {
		return newGreetingFailure(protocol.MailGreetingRejected, err)
	}

	if ok, _ := c.client.Extension("STARTTLS"); ok && s.Port != implicitTLSPort {
		if err := c.client.StartTLS(conf); err != nil {
			return newServerFailure(protocol.MailNoServer, err)
		}
	}

	if s.User == "" {
		return nil
	}
	if _, encrypted := c.client.TLSConnectionState(); !encrypted {
		return &SendFailure{Code: protocol.MailNoEncryption, Temporary: true, AffectsAll: true}
	}
	if err := c.client.Auth(smtpAuth{s.User, s.Password}); err != nil {
		return newServerFailure(protocol.MailSignInFailed, err)
	}

	return nil
}

// verifyCertificate checks the mail server's certificate. Without a password, STARTTLS accepts any certificate: the
// e-mail would also go to a server that offers no encryption (opportunistic TLS, RFC 7435).
func (s *SMTP) verifyCertificate(state tls.ConnectionState) error {
	chain := state.PeerCertificates
	if (s.User == "" && s.Port != implicitTLSPort) || fingerprint(chain[0]) == s.Certificate {
		return nil
	}

	options := x509.VerifyOptions{DNSName: s.Host, Roots: s.Roots, Intermediates: x509.NewCertPool()}
	for _, c := range chain[1:] {
		options.Intermediates.AddCert(c)
	}

	if _, err := chain[0].Verify(options); err != nil {
		return &tls.CertificateVerificationError{UnverifiedCertificates: chain, Err: err}
	}

	return nil
}

func fingerprint(c *x509.Certificate) string { return fmt.Sprintf("%x", sha256.Sum256(c.Raw)) }

// smtpAuth implements AUTH PLAIN, with LOGIN as a fallback. It is used only over TLS.
type smtpAuth struct{ user, password string }

// Start implements smtp.Auth.
func (a smtpAuth) Start(server *smtp.ServerInfo) (string, []byte, error) {
	for _, mechanism := range server.Auth {
		if strings.EqualFold(mechanism, "PLAIN") {
			return "PLAIN", []byte("\x00" + a.user + "\x00" + a.password), nil
		}
	}
	return "LOGIN", nil, nil
}

// Next implements smtp.Auth.
func (a smtpAuth) Next(challenge []byte, more bool) ([]byte, error) {
	switch {
	case !more:
		return nil, nil
	case strings.HasPrefix(strings.ToLower(string(challenge)), "user"):
		return []byte(a.user), nil
	case strings.HasPrefix(strings.ToLower(string(challenge)), "pass"):
		return []byte(a.password), nil
	}

	return nil, fmt.Errorf("unexpected SMTP auth challenge %q", challenge)
}

// Conn is an open connection to a mail server. It is not safe for concurrent use.
type Conn struct {
	conn             net.Conn
	client           *smtp.Client
	stopContextWatch func() bool
}

// setDeadline sets the connection deadline, shortened to shutdownGracePeriod once ctx is done.
func (c *Conn) setDeadline(ctx context.Context, limit time.Duration) error {
	err := c.conn.SetDeadline(time.Now().Add(limit))
	if ctx.Err() != nil {
		err = c.conn.SetDeadline(time.Now().Add(shutdownGracePeriod))
	}
	if err != nil {
		return newServerFailure(protocol.MailNoServer, err)
	}
	return nil
}

// Send returns nil once the server has accepted the message.
func (c *Conn) Send(ctx context.Context, m Email) error {
	err := c.address(ctx, m.From.Address, m.To.Address)
	if err == nil {
		if err = c.sendData(ctx, m); err != nil {
			err = newMessageFailure(err, protocol.MailRefused, m.To.Address)
		}
	}

	if f := toFailure(err); f != nil && !f.AffectsAll {
		_ = c.client.Reset() // the next e-mail detects a broken connection
	}

	return err
}

// address starts an e-mail by naming its sender and its recipient.
func (c *Conn) address(ctx context.Context, from, to string) error {
	if err := c.setDeadline(ctx, sendTimeout); err != nil {
		return err
	}
	if err := c.client.Mail(from); err != nil {
		return newServerFailure(protocol.MailSenderRejected, err)
	}
	if err := c.client.Rcpt(to); err != nil {
		return newMessageFailure(err, protocol.MailNoMailbox, to)
	}

	return nil
}

func (c *Conn) sendData(ctx context.Context, m Email) error {
	w, err := c.client.Data()
	if err != nil {
		return err
	}
	if err := m.Write(w); err != nil {
		return err
	}
	if err := c.setDeadline(ctx, messageAcceptTimeout); err != nil {
		return err
	}

	return w.Close() // reads the server's reply
}

// Close ends the connection.
func (c *Conn) Close() {
	c.stopContextWatch()
	if c.client != nil {
		_ = c.client.Quit() // every e-mail already has its outcome
	}
	_ = c.conn.Close()
}
