package mailqueue

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/smtp"
	"net/textproto"
	"strings"
	"time"

	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// SMTP is a Transport that connects to an SMTP server.
type SMTP struct {
	Host, Port string
	// User and Password are optional credentials. They are never sent unencrypted.
	User, Password string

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

// Open implements Transport.
func (s *SMTP) Open(ctx context.Context) (Conn, error) {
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
	c := &smtpConn{conn: conn}
	c.stopContextWatch = context.AfterFunc(ctx, func() { _ = conn.SetDeadline(time.Now().Add(shutdownGracePeriod)) })
	if err := c.setDeadline(ctx, connectTimeout); err != nil {
		c.Close()
		return nil, err
	}
	if err := s.handshake(c); err != nil {
		c.Close()
		return nil, err
	}
	return c, nil
}

// handshake starts TLS if available, and authenticates.
func (s *SMTP) handshake(c *smtpConn) (err error) {
	conf := &tls.Config{ServerName: s.Host, RootCAs: s.Roots, MinVersion: tls.VersionTLS12}
	conn := c.conn
	if s.Port == implicitTLSPort {
		conn = tls.Client(conn, conf)
	}
	if c.client, err = smtp.NewClient(conn, s.Host); err != nil {
		return newServerFailure(protocol.MailNoServer, err)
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
		return &SendFailure{Code: protocol.MailCertificateUntrusted, ServerReply: "the mail server offers no encryption: the password is not sent", Temporary: true, AffectsAllEmails: true}
	}
	if err := c.client.Auth(smtpAuth{s.User, s.Password}); err != nil {
		return newServerFailure(protocol.MailSignInFailed, err)
	}
	return nil
}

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

type smtpConn struct {
	conn             net.Conn
	client           *smtp.Client
	stopContextWatch func() bool
}

// setDeadline sets the connection deadline, shortened to shutdownGracePeriod once ctx is done.
func (c *smtpConn) setDeadline(ctx context.Context, limit time.Duration) error {
	err := c.conn.SetDeadline(time.Now().Add(limit))
	if ctx.Err() != nil {
		err = c.conn.SetDeadline(time.Now().Add(shutdownGracePeriod))
	}
	if err != nil {
		return newServerFailure(protocol.MailNoServer, err)
	}
	return nil
}

// Send implements Conn.
func (c *smtpConn) Send(ctx context.Context, m Message) error {
	if err := c.setDeadline(ctx, sendTimeout); err != nil {
		return err
	}
	if err := c.client.Mail(m.From.Address); err != nil {
		return newServerFailure(protocol.MailSenderRejected, err)
	}
	err := c.client.Rcpt(m.To.Address)
	if err != nil {
		err = newMessageFailure(err, protocol.MailNoMailbox)
	} else if err = c.sendData(ctx, m); err != nil {
		err = newMessageFailure(err, protocol.MailRefused)
	}
	var f *SendFailure
	if errors.As(err, &f) && !f.AffectsAllEmails {
		_ = c.client.Reset() // the next e-mail detects a broken connection
	}
	return err
}

func (c *smtpConn) sendData(ctx context.Context, m Message) error {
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

// Close implements Conn.
func (c *smtpConn) Close() {
	c.stopContextWatch()
	if c.client != nil {
		_ = c.client.Quit() // every e-mail already has its outcome
	}
	_ = c.conn.Close()
}

// maxReplyRunes limits the stored reply text.
const maxReplyRunes = 300

// newServerFailure classifies an error that affects the mail server as a whole.
func newServerFailure(code string, err error) *SendFailure {
	var certErr *tls.CertificateVerificationError
	if errors.As(err, &certErr) {
		code = protocol.MailCertificateUntrusted
	}
	var reply *textproto.Error
	switch {
	case code == protocol.MailCertificateUntrusted:
	case !errors.As(err, &reply):
		code = protocol.MailNoServer
	case reply.Code == 530: // authentication required
		code = protocol.MailSignInFailed
	case reply.Code < 500:
		code = protocol.MailTryAgainLater
	}
	return &SendFailure{Code: code, ServerReply: replyText(err), Temporary: true, AffectsAllEmails: true}
}

// newMessageFailure classifies the server's rejection of one e-mail. defaultCode applies if the reply gives no
// specific reason.
func newMessageFailure(err error, defaultCode string) *SendFailure {
	var reply *textproto.Error
	if !errors.As(err, &reply) {
		return newServerFailure(protocol.MailNoServer, err)
	}
	if reply.Code == 421 { // the server closes the connection; omit its text, which may name the recipient, because all e-mails show this failure
		return &SendFailure{Code: protocol.MailTryAgainLater, ServerReply: "421", Temporary: true, AffectsAllEmails: true}
	}
	f := &SendFailure{Code: defaultCode, ServerReply: replyText(err), Temporary: reply.Code < 500}
	status, _, _ := strings.Cut(reply.Msg, " ") // such as 5.1.1, see RFC 3463
	_, detail, _ := strings.Cut(status, ".")
	switch {
	case detail == "2.2":
		f.Code = protocol.MailMailboxFull
	case detail == "3.4", detail == "2.3", reply.Code == 552 && defaultCode == protocol.MailRefused:
		f.Code = protocol.MailTooLarge
	case reply.Code == 552:
		f.Code = protocol.MailMailboxFull
	case f.Temporary:
		f.Code = protocol.MailTryAgainLater
	case strings.HasPrefix(detail, "7."), reply.Code == 554:
		f.Code = protocol.MailRefused
	}
	return f
}

// replyText returns the server's reply as one line of limited length.
func replyText(err error) string {
	message := err.Error()
	var reply *textproto.Error
	if errors.As(err, &reply) {
		message = fmt.Sprintf("%d %s", reply.Code, reply.Msg)
	}
	s := []rune(strings.ToValidUTF8(message, "?"))
	out, _ := text.CleanLine(string(s[:min(len(s), maxReplyRunes)]), 0, maxReplyRunes)
	return out
}
