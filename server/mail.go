package main

import (
	"errors"
	"fmt"
	"net"
	"net/mail"
	"os"
	"strings"

	"phonghop/server/internal/outbox"
	"phonghop/server/internal/reminding"
	"phonghop/shared/roster"
)

// mail is the office's mail server, and from whom letters are. The carrier is
// nil where none is named.
func (c serveCommand) mail() (outbox.Transport, mail.Address, error) {
	if c.SMTP == "" {
		return nil, mail.Address{}, nil
	}
	from, err := mail.ParseAddress(c.MailFrom)
	if err == nil {
		_, err = roster.Contact{Mail: from.Address}.Normalize()
	}
	if err != nil {
		return nil, mail.Address{}, fmt.Errorf("--mail-from %q is no mail address, such as vanphong@example.vn", c.MailFrom)
	}
	out := &outbox.SMTP{User: c.SMTPUser, Password: c.SMTPPassword}
	if out.Host, out.Port, err = net.SplitHostPort(c.SMTP); err != nil || out.Host == "" || out.Port == "" {
		return nil, mail.Address{}, fmt.Errorf("--smtp %q is no host:port, such as mail.example.vn:587", c.SMTP)
	}
	if c.PasswordFile != "" {
		password, err := os.ReadFile(c.PasswordFile)
		if err != nil {
			return nil, mail.Address{}, fmt.Errorf("the password of the mail server: %w", err)
		}
		out.Password = strings.TrimRight(string(password), "\r\n")
	}
	if (out.User == "") != (out.Password == "") {
		return nil, mail.Address{}, errors.New("--smtp-user and his password go together: give both, or none where the mail server asks for none")
	}
	return out, *from, nil
}

// hook is the institution's messaging service, nil where none is named.
func (c serveCommand) hook() (*reminding.Webhook, error) {
	if c.Hook == "" {
		return nil, nil
	}
	out, err := reminding.NewWebhook(c.Hook, c.HookSecret)
	if err != nil {
		return nil, fmt.Errorf("--hook: %w", err)
	}
	return out, nil
}
