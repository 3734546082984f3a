package main

import (
	"net/mail"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestMailConfig(t *testing.T) {
	if sender, _, err := (serveCommand{}).mailConfig(); sender != nil || err != nil {
		t.Errorf("without settings: %v, %v", sender, err)
	}

	file := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(file, []byte("mật khẩu \r\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	c := serveCommand{SMTPAddr: "mail.hailam.vn:587", MailFrom: "Văn phòng <vp@hailam.vn>", SMTPUser: "vp", PasswordFile: file}
	s, from, err := c.mailConfig()
	if err != nil {
		t.Fatal(err)
	}

	if s.Host != "mail.hailam.vn" ||
		s.Port != "587" ||
		s.User != "vp" ||
		s.Password != "mật khẩu " ||
		from != (mail.Address{Name: "Văn phòng", Address: "vp@hailam.vn"}) {
		t.Errorf("%+v, %v", s, from)
	}

	for _, wrong := range []struct {
		c    serveCommand
		want string
	}{
		{serveCommand{SMTPAddr: "mail.hailam.vn", MailFrom: "vp@hailam.vn"}, "host:port"},
		{serveCommand{SMTPAddr: "mail.hailam.vn:25", MailFrom: "vp@hailam.vn", SMTPGreeting: "localhost"}, "--smtp-greeting"},
		{serveCommand{SMTPAddr: ":25", MailFrom: "vp@hailam.vn"}, "host:port"},
		{serveCommand{SMTPAddr: "mail.hailam.vn:25", MailFrom: "Văn phòng"}, "--mail-from"},
		{serveCommand{SMTPAddr: "mail.hailam.vn:25", MailFrom: "vp@localhost"}, "--mail-from"},
		{serveCommand{SMTPAddr: "mail.hailam.vn:587", MailFrom: "vp@hailam.vn", SMTPUser: "vp"}, "go together"},
		{serveCommand{SMTPAddr: "mail.hailam.vn:587", MailFrom: "vp@hailam.vn", SMTPPassword: "1"}, "go together"},
	} {
		if _, _, err := wrong.c.mailConfig(); err == nil || !strings.Contains(err.Error(), wrong.want) {
			t.Errorf("%+v: %v", wrong.c, err)
		}
	}
}
