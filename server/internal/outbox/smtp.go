package outbox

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

// SMTP is the office's mail server.
type SMTP struct {
	Host, Port string
	// User and Password sign in, where the server asks for it. They never travel
	// without encryption.
	User, Password string

	Dial  func(ctx context.Context, network, address string) (net.Conn, error) // nil: the system's
	Roots *x509.CertPool                                                       // nil: the system's
}

// implicitTLS is the port at which encryption comes before the first word.
const implicitTLS = "465"

// Times within which the server answers, and within which it has to once the
// room's server ends.
const (
	openWithin  = 30 * time.Second
	sendWithin  = 2 * time.Minute // a letter of some megabytes, on a slow line
	leaveWithin = 3 * time.Second
	// Some servers look for viruses before they say that they have a letter. Who
	// does not wait for that sends it twice; RFC 5321, 4.5.3.2.6, has ten minutes.
	takeWithin = 10 * time.Minute
)

// Open implements Carrier.
func (s *SMTP) Open(ctx context.Context) (Line, error) {
	dial := s.Dial
	if dial == nil {
		dial = new(net.Dialer).DialContext
	}
	short, cancel := context.WithTimeout(ctx, openWithin)
	defer cancel()
	conn, err := dial(short, "tcp", net.JoinHostPort(s.Host, s.Port))
	if err != nil {
		return nil, failed(protocol.MailNoServer, err)
	}
	l := &smtpLine{conn: conn}
	l.unwatch = context.AfterFunc(ctx, func() { _ = conn.SetDeadline(time.Now().Add(leaveWithin)) })
	if err := l.within(ctx, openWithin); err != nil {
		l.Close()
		return nil, err
	}
	if err := s.greet(l); err != nil {
		l.Close()
		return nil, err
	}
	return l, nil
}

// greet begins encryption wherever there is any, and signs in.
func (s *SMTP) greet(l *smtpLine) (err error) {
	conf := &tls.Config{ServerName: s.Host, RootCAs: s.Roots, MinVersion: tls.VersionTLS12}
	conn := l.conn
	if s.Port == implicitTLS {
		conn = tls.Client(conn, conf)
	}
	if l.client, err = smtp.NewClient(conn, s.Host); err != nil {
		return failed(protocol.MailNoServer, err)
	}
	if ok, _ := l.client.Extension("STARTTLS"); ok && s.Port != implicitTLS {
		if err := l.client.StartTLS(conf); err != nil {
			return failed(protocol.MailNoServer, err)
		}
	}
	if s.User == "" {
		return nil
	}
	if _, encrypted := l.client.TLSConnectionState(); !encrypted {
		return &Failure{Code: protocol.MailCertificate, Said: "the mail server offers no encryption: the password is not sent", Again: true, All: true}
	}
	if err := l.client.Auth(signIn{s.User, s.Password}); err != nil {
		return failed(protocol.MailSignIn, err)
	}
	return nil
}

// signIn is AUTH PLAIN, or LOGIN where the server knows nothing better. Only an
// encrypted line comes here.
type signIn struct{ user, password string }

// Start implements smtp.Auth.
func (a signIn) Start(server *smtp.ServerInfo) (string, []byte, error) {
	for _, kind := range server.Auth {
		if strings.EqualFold(kind, "PLAIN") {
			return "PLAIN", []byte("\x00" + a.user + "\x00" + a.password), nil
		}
	}
	return "LOGIN", nil, nil
}

// Next implements smtp.Auth.
func (a signIn) Next(asked []byte, more bool) ([]byte, error) {
	switch {
	case !more:
		return nil, nil
	case strings.HasPrefix(strings.ToLower(string(asked)), "user"):
		return []byte(a.user), nil
	case strings.HasPrefix(strings.ToLower(string(asked)), "pass"):
		return []byte(a.password), nil
	}
	return nil, fmt.Errorf("the mail server asks for %q", asked)
}

type smtpLine struct {
	conn    net.Conn
	client  *smtp.Client
	unwatch func() bool
}

// within bounds what follows; less is left once the context has ended.
func (l *smtpLine) within(ctx context.Context, limit time.Duration) error {
	err := l.conn.SetDeadline(time.Now().Add(limit))
	if ctx.Err() != nil {
		err = l.conn.SetDeadline(time.Now().Add(leaveWithin))
	}
	if err != nil {
		return failed(protocol.MailNoServer, err)
	}
	return nil
}

// Send implements Line.
func (l *smtpLine) Send(ctx context.Context, m Message) error {
	if err := l.within(ctx, sendWithin); err != nil {
		return err
	}
	if err := l.client.Mail(m.From.Address); err != nil {
		return failed(protocol.MailSender, err)
	}
	err := l.client.Rcpt(m.To.Address)
	if err != nil {
		err = refused(err, protocol.MailNoMailbox)
	} else if err = l.data(ctx, m); err != nil {
		err = refused(err, protocol.MailRefused)
	}
	var f *Failure
	if errors.As(err, &f) && !f.All {
		_ = l.client.Reset() // where the line is broken, the next letter finds it out
	}
	return err
}

func (l *smtpLine) data(ctx context.Context, m Message) error {
	w, err := l.client.Data()
	if err != nil {
		return err
	}
	if err := m.Write(w); err != nil {
		return err
	}
	if err := l.within(ctx, takeWithin); err != nil {
		return err
	}
	return w.Close() // the server's answer
}

// Close implements Line.
func (l *smtpLine) Close() {
	l.unwatch()
	if l.client != nil {
		_ = l.client.Quit() // whatever it says: each letter has its answer
	}
	_ = l.conn.Close()
}

// longestSaid is how much of the mail server's words is kept, in runes.
const longestSaid = 300

// failed is trouble with the mail server as a whole.
func failed(code string, err error) *Failure {
	var bad *tls.CertificateVerificationError
	if errors.As(err, &bad) {
		code = protocol.MailCertificate
	}
	var answer *textproto.Error
	switch {
	case code == protocol.MailCertificate:
	case !errors.As(err, &answer):
		code = protocol.MailNoServer
	case answer.Code == 530: // it wants somebody to sign in
		code = protocol.MailSignIn
	case answer.Code < 500:
		code = protocol.MailLater
	}
	return &Failure{Code: code, Said: said(err), Again: true, All: true}
}

// refused is the server's answer to one letter; usual is what one means that
// says no more than no.
func refused(err error, usual string) *Failure {
	var answer *textproto.Error
	if !errors.As(err, &answer) {
		return failed(protocol.MailNoServer, err)
	}
	if answer.Code == 421 { // it hangs up; what it says may name the person, and this failure is everybody's
		return &Failure{Code: protocol.MailLater, Said: "421", Again: true, All: true}
	}
	f := &Failure{Code: usual, Said: said(err), Again: answer.Code < 500}
	status, _, _ := strings.Cut(answer.Msg, " ") // such as 5.1.1, see RFC 3463
	_, detail, _ := strings.Cut(status, ".")
	switch {
	case detail == "2.2":
		f.Code = protocol.MailFull
	case detail == "3.4", detail == "2.3", answer.Code == 552 && usual == protocol.MailRefused:
		f.Code = protocol.MailTooLarge
	case answer.Code == 552:
		f.Code = protocol.MailFull
	case f.Again:
		f.Code = protocol.MailLater
	case strings.HasPrefix(detail, "7."), answer.Code == 554:
		f.Code = protocol.MailRefused
	}
	return f
}

// said are the server's words on one line.
func said(err error) string {
	words := err.Error()
	var answer *textproto.Error
	if errors.As(err, &answer) {
		words = fmt.Sprintf("%d %s", answer.Code, answer.Msg)
	}
	s := []rune(strings.ToValidUTF8(words, "?"))
	out, _ := text.CleanLine(string(s[:min(len(s), longestSaid)]), 0, longestSaid)
	return out
}
