package sms_test

import (
	"encoding/binary"
	"fmt"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
	"unicode/utf16"

	"phonghop/server/internal/notify/wording"
	"phonghop/shared/protocol"
	"phonghop/test/prereq"
)

const (
	bearerbox = "/usr/sbin/bearerbox"
	smsbox    = "/usr/sbin/smsbox"
	fakeSMSC  = "/usr/lib/kannel/test/fakesmsc"
)

// kannelConf needs the ports for administration, the smsbox, the SMSC and sendsms.
const kannelConf = `group = core
admin-port = %s
admin-password = unused
admin-interface = 127.0.0.1
smsbox-port = %s
smsbox-interface = 127.0.0.1

group = smsc
smsc = fake
port = %s
connect-allow-ip = 127.0.0.1

group = smsbox
bearerbox-host = 127.0.0.1
sendsms-port = %s
sendsms-interface = 127.0.0.1
global-sender = UBND

group = sendsms-user
username = phonghop
password = m4t&kh4u
max-messages = 10
concatenation = true
`

// kannelPath is the example of docs/admin/integrations.md.
const kannelPath = "/cgi-bin/sendsms?username=phonghop&password={secret}&to={to}&text={text}&coding=2&charset=UTF-8"

func freePorts(t *testing.T, n int) (ports []string) {
	for range n {
		l, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = l.Close() }()

		_, port, _ := net.SplitHostPort(l.Addr().String())
		ports = append(ports, port)
	}

	return ports
}

// startKannel starts Debian's Kannel. It returns the URL for sendsms, and a function that reads the log of all its programs.
func startKannel(t *testing.T) (address string, readLog func() string) {
	prereq.SkipInQuickTier(t, "Kannel")
	prereq.RequirePrograms(t, bearerbox, smsbox, fakeSMSC)

	ports := freePorts(t, 4)
	conf := filepath.Join(t.TempDir(), "kannel.conf")
	if err := os.WriteFile(conf, fmt.Appendf(nil, kannelConf, ports[0], ports[1], ports[2], ports[3]), 0o600); err != nil {
		t.Fatal(err)
	}

	log, err := os.Create(conf + ".log")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = log.Close() }()
	readLog = func() string {
		data, _ := os.ReadFile(log.Name())
		return string(data)
	}

	start := func(readyText, program string, args ...string) {
		cmd := exec.CommandContext(t.Context(), program, args...)
		cmd.Stderr = log
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = cmd.Wait() }) // the context kills it
		waitForLog(t, readLog, func(s string) bool { return strings.Contains(s, readyText) })
	}

	start("Start-up done", bearerbox, "-v", "1", conf)
	start("Connected to bearerbox", smsbox, "-v", "1", conf)
	start("Fakesmsc client connected", fakeSMSC, "-H", "127.0.0.1", "-r", ports[2], "-m", "0", "1 2 text unused")
	return "http://127.0.0.1:" + ports[3] + kannelPath, readLog
}

func waitForLog(t *testing.T, readLog func() string, isComplete func(string) bool) {
	t.Helper()
	for start := time.Now(); !isComplete(readLog()); time.Sleep(20 * time.Millisecond) {
		if time.Since(start) > time.Minute {
			t.Fatalf("timeout:\n%s", readLog())
		}
	}
}

var partPattern = regexp.MustCompile(`<UBND 84912345678 udh \S+ data (\S+)>`)

// receivedParts decodes the parts of long messages in UCS-2 that the fake SMSC has logged.
func receivedParts(log string) (parts []string) {
	for _, match := range partPattern.FindAllStringSubmatch(log, -1) {
		data, _ := url.QueryUnescape(match[1])
		units := make([]uint16, len(data)/2)
		_, _ = binary.Decode([]byte(data), binary.BigEndian, units)
		parts = append(parts, string(utf16.Decode(units)))
	}
	return parts
}

func TestWithKannel(t *testing.T) { // [H34c]
	address, readLog := startKannel(t)
	text := wording.Short("Mời họp 08:00 24/11", "Phiên họp thường kỳ tháng 11 của Ủy ban nhân dân “Hải Lam” & các phòng", "Tại tầng 2")

	g := newGateway(t, protocol.SMSSettings{URL: address, Secret: "m4t&kh4u"})
	if err := g.Send(t.Context(), message(text)); err != nil {
		t.Fatal(err)
	}

	waitForLog(t, readLog, func(log string) bool { return strings.Join(receivedParts(log), "") == text })
	if first := receivedParts(readLog())[0]; !strings.HasPrefix(first, "Mời họp 08:00 24/11: Phiên họp thường kỳ tháng 11") {
		t.Errorf("the first part is %q", first)
	}

	badNumber := message(text)
	badNumber.To.Address = "abc"
	if got := describe(g.Send(t.Context(), badNumber)); got != "refused" {
		t.Errorf("with a bad number: %s", got)
	}

	g = newGateway(t, protocol.SMSSettings{URL: address, Secret: "wrong"})
	if got := describe(g.Send(t.Context(), message(text))); got != "sign_in, all wait" {
		t.Errorf("with a wrong password: %s", got)
	}
}
