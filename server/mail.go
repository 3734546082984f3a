package main

import (
	"errors"
	"fmt"
	"net"
	"net/mail"
	"os"
	"strings"

	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/notify/webhook"
)

// mailConfig returns the SMTP sender and the From address. The sender is nil if --smtp is not set.
func (c serveCommand) mailConfig() (*sendqueue.SMTP, mail.Address, error) {
	if c.SMTPAddr == "" {
		return nil, mail.Address{}, nil
	}

	from, err := mail.ParseAddress(c.MailFrom)
	if err != nil || !sendqueue.IsAddress(from.Address) {
		return nil, mail.Address{}, fmt.Errorf("--mail-from %q is not an e-mail address such as vanphong@example.vn", c.MailFrom)
	}
	if c.SMTPGreeting != "" && !sendqueue.IsGreeting(c.SMTPGreeting) {
		return nil, mail.Address{}, fmt.Errorf("--smtp-greeting %q is not a full host name such as hop.example.vn", c.SMTPGreeting)
	}

	out := &sendqueue.SMTP{User: c.SMTPUser, Password: c.SMTPPassword, Greeting: c.SMTPGreeting}
	if out.Host, out.Port, err = net.SplitHostPort(c.SMTPAddr); err != nil || out.Host == "" || out.Port == "" {
		return nil, mail.Address{}, fmt.Errorf("--smtp %q is not a host:port such as mail.example.vn:587", c.SMTPAddr)
	}

	if c.PasswordFile != "" {
		password, err := os.ReadFile(c.PasswordFile)
		if err != nil {
			return nil, mail.Address{}, fmt.Errorf("read --smtp-password-file: %w", err)
		}
		out.Password = strings.TrimRight(string(password), "\r\n")
	}

	if (out.User == "") != (out.Password == "") {
		return nil, mail.Address{}, errors.New(
			"--smtp-user and its password go together: set both, or neither if the mail server needs no authentication",
		)
	}

	return out, *from, nil
}

// newReminderWebhook returns the webhook for task reminders, or nil if --hook is not set.
func (c serveCommand) newReminderWebhook() (*webhook.Reminders, error) {
	if c.WebhookURL == "" {
		return nil, nil
	}
	out, err := webhook.NewReminders(c.WebhookURL, c.WebhookSecret)
	if err != nil {
		return nil, fmt.Errorf("--hook: %w", err)
	}
	return out, nil
}
