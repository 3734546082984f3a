package doctor

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"math/big"
	"net/netip"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"testing/fstest"
	"time"

	"phonghop/server/internal/auth/pki"
	"phonghop/server/internal/files/convert/office"
	"phonghop/server/internal/files/ocr"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/ops/backup"
	"phonghop/shared/protocol"
)

const (
	stateGood    = protocol.HealthCheckGood
	stateWarning = protocol.HealthCheckWarning
	stateBad     = protocol.HealthCheckBad
	stateUnknown = protocol.HealthCheckUnknown
)

var (
	today         = time.Date(2026, 11, 24, 1, 30, 0, 0, time.UTC)
	lanAddr       = pki.LocalAddr{Addr: netip.MustParseAddr("192.168.1.10")}
	virtualAddr   = pki.LocalAddr{Addr: netip.MustParseAddr("172.17.0.1"), IsVirtual: true}
	linkLocalAddr = pki.LocalAddr{Addr: netip.MustParseAddr("169.254.7.9")}
	roomProbe     = portProbeResult{
		addr:   "127.0.0.1:8443",
		server: protocol.Health{Room: "room-4tq", Name: "Phòng họp số 1", Program: "phonghop-server 1.0"},
	}
	allOCRTools   = ocr.Capabilities{Tesseract: true, HasVietnamese: true, HasSandbox: true}
	allConverters = office.Capabilities{LibreOffice: true, HasHEICDecoder: true, HasSandbox: true, HasFaketime: true, HasCarlitoFont: true}
)

// institutionCert returns an institution's certificate for one host name.
func institutionCert(from, until time.Time) []*x509.Certificate {
	return []*x509.Certificate{
		{Issuer: pkix.Name{CommonName: "CA Văn phòng"}, DNSNames: []string{"hop.example.vn"}, NotBefore: from, NotAfter: until},
	}
}

func failedMail(code string) Finding {
	return mailFinding("mail.example.vn", &sendqueue.SendFailure{Code: code, ServerReply: "554 no"})
}

// findingCases lists every possible finding with inputs that produce it.
func findingCases() []struct {
	got   Finding
	state string
	key   string
} {
	yesterday := today.Add(-20 * time.Hour)
	old := today.Add(-50 * time.Hour)
	isDHCP := func(netip.Addr) bool { return true }
	discovers := func(heard bool) func(string) bool {
		return func(room string) bool { return heard && room == roomProbe.server.Room }
	}
	const day = 24 * time.Hour

	return []struct {
		got   Finding
		state string
		key   string
	}{
		{checkPort(roomProbe), stateGood, "answers"},
		{checkEncryption(encryptionOn), stateGood, "on"},
		{checkEncryption(encryptionOff), stateWarning, "off"},
		{checkEncryption(encryptionUnknown), stateUnknown, "unknown"},
		{checkPort(portProbeResult{addr: "127.0.0.1:8443", awaitingSetup: true}), stateWarning, "waits"},
		{checkPort(portProbeResult{addr: "127.0.0.1:8443", isFree: true}), stateWarning, "free"},
		{checkPort(portProbeResult{addr: "127.0.0.1:443", bindDenied: true}), stateBad, "denied"},
		{checkPort(portProbeResult{addr: "127.0.0.1:8443"}), stateBad, "taken"},
		{checkPort(portProbeResult{addr: "8443"}), stateBad, "invalid"},
		{checkVersion("phonghop-server 1.0", roomProbe), stateGood, "same"},
		{checkVersion("phonghop-server 1.1", roomProbe), stateWarning, "other"},
		{checkVersion("phonghop-server 1.1", portProbeResult{}), stateGood, "same"},

		{checkNetwork([]pki.LocalAddr{lanAddr, virtualAddr}, nil), stateGood, "fixed"},
		{checkNetwork([]pki.LocalAddr{lanAddr}, isDHCP), stateGood, "lent"},
		{checkNetwork([]pki.LocalAddr{linkLocalAddr}, isDHCP), stateBad, "own"},
		{checkNetwork([]pki.LocalAddr{virtualAddr}, nil), stateBad, "none"},
		{checkNetwork(nil, nil), stateBad, "none"},

		{checkFirewall(true, "ufw", "8443"), stateGood, "reached"},
		{checkFirewall(false, "", "8443"), stateUnknown, "untested"},

		{checkMulticast(true, roomProbe, discovers(true)), stateGood, "heard"},
		{checkMulticast(true, roomProbe, discovers(false)), stateWarning, "silent"},
		{checkMulticast(false, roomProbe, discovers(false)), stateGood, "off"},
		{checkMulticast(true, portProbeResult{}, discovers(true)), stateUnknown, "stopped"},
		{checkWiFi(), stateUnknown, "unknown"},

		{checkDiskSpace(100<<30, 500<<30, true, true), stateGood, "roomy"},
		{checkDiskSpace(3<<30, 500<<30, true, true), stateWarning, "low"},
		{checkDiskSpace(3<<30, 16<<30, true, true), stateGood, "roomy"}, // a small disk
		{checkDiskSpace(100<<20, 500<<30, true, false), stateBad, "full"},
		{checkDiskSpace(0, 0, false, true), stateUnknown, "unknown"},
		{checkWriteLatency(3*time.Millisecond, nil, true), stateGood, "fast"},
		{checkWriteLatency(300*time.Millisecond, nil, true), stateWarning, "slow"},
		{checkWriteLatency(0, fs.ErrNotExist, false), stateUnknown, "missing"},
		{checkWriteLatency(0, fs.ErrNotExist, true), stateBad, "fails"},
		{checkWriteLatency(0, fs.ErrPermission, false), stateUnknown, "denied"},
		{checkWriteLatency(0, fs.ErrPermission, true), stateBad, "fails"},
		{checkWriteLatency(0, errors.New("input/output error"), true), stateBad, "fails"},
		{checkWriteLatency(0, fmt.Errorf("write: %w", errDiskFull), true), stateBad, "full"},

		{checkDatabase(dbState{sizeBytes: 5 << 20}, 0), stateGood, "sound"},
		{checkDatabase(dbState{sizeBytes: 5 << 20}, 2), stateBad, "documents"},
		{checkDatabase(dbState{sizeBytes: 5 << 20, corrupt: true}, 0), stateBad, "damaged"},
		{checkDatabase(dbState{missing: true}, 0), stateBad, "lost"},
		{checkDatabase(dbState{}, 0), stateUnknown, "none"},
		{checkDatabase(dbState{usesPostgres: true}, 0), stateUnknown, "apart"},
		{checkDatabase(dbState{usesPostgres: true, wasPinged: true}, 0), stateGood, "served"},
		{checkDatabase(dbState{usesPostgres: true, wasPinged: true}, 1), stateBad, "documents"},
		{checkDatabase(dbState{usesPostgres: true, wasPinged: true, err: errors.New("refused")}, 0), stateBad, "away"},
		{checkDatabase(dbState{err: fs.ErrPermission}, 0), stateUnknown, "denied"},
		{checkDatabase(dbState{err: errors.New("input/output error")}, 0), stateBad, "fails"},

		{checkBackups(backupState{folder: "/mnt", lastBackup: yesterday, onSeparateDisk: true}), stateGood, "apart"},
		{checkBackups(backupState{folder: "/mnt", lastBackup: yesterday}), stateWarning, "same_disk"},
		{checkBackups(backupState{folder: "/mnt", serverRunning: true}), stateGood, "soon"},
		{checkBackups(backupState{folder: "/mnt"}), stateWarning, "none"},
		{checkBackups(backupState{}), stateWarning, "off"},
		{checkBackups(backupState{usesPostgres: true}), stateUnknown, "others"},
		{checkBackups(backupState{usesPostgres: true, serverRunning: true}), stateWarning, "postgres_none"},
		{
			checkBackups(backupState{usesPostgres: true, serverRunning: true, lastBackup: old, problem: backup.ProblemLate}),
			stateWarning,
			"postgres_late",
		},
		{checkBackups(backupState{usesPostgres: true, serverRunning: true, lastBackup: yesterday}), stateGood, "postgres"},
		{checkBackups(backupState{folder: "/mnt", accessDenied: true}), stateUnknown, "hidden"},
		{checkBackups(backupState{folder: "/mnt", lastBackup: old, problem: backup.ProblemLate, onSeparateDisk: true}), stateBad, "late"},
		{checkBackups(backupState{folder: "/mnt", lastBackup: old, problem: backup.ProblemFolderMissing}), stateBad, "missing"},
		{checkBackups(backupState{folder: "/mnt", lastBackup: old, problem: backup.ProblemDiskFull}), stateBad, "full"},
		{checkBackups(backupState{folder: "/mnt", problem: backup.ProblemAccessDenied}), stateBad, "denied"},
		{checkBackups(backupState{folder: "/mnt", problem: backup.ProblemFailed}), stateBad, "failed"},
		{checkBackups(backupState{folder: "/mnt", problem: backup.ProblemStalled}), stateBad, messageKeyCheckStuck},
		{checkRecoverySheet(true), stateWarning, "unconfirmed"},

		{checkCertificate(institutionCert(today.Add(-day), today.Add(30*day)), true, nil, nil, today), stateGood, "own"},
		{
			checkCertificate(institutionCert(today.Add(-300*day), today.Add(61*day)), false, nil, []string{"hop.example.vn"}, today),
			stateGood,
			"institution",
		},
		{checkCertificate(institutionCert(today.Add(-300*day), today.Add(30*day)), false, nil, nil, today), stateWarning, "ends"},
		{checkCertificate(institutionCert(today.Add(-9*day), today.Add(-day)), false, nil, nil, today), stateBad, "ended"},
		{checkCertificate(institutionCert(today.Add(day), today.Add(90*day)), false, nil, nil, today), stateBad, "early"},
		{
			checkCertificate(institutionCert(today.Add(-day), today.Add(90*day)), false, nil, []string{"192.168.1.10"}, today),
			stateWarning,
			"other_name",
		},
		{checkCertificate(nil, false, fs.ErrNotExist, nil, today), stateUnknown, "none"},
		{checkCertificate(nil, false, fs.ErrPermission, nil, today), stateUnknown, "denied"},
		{checkCertificate(nil, false, errors.New("x509: malformed certificate"), nil, today), stateBad, "fails"},

		{checkClock(today, yesterday, true, true), stateGood, "set"},
		{checkClock(today, yesterday, false, true), stateWarning, "alone"},
		{checkClock(today, yesterday, false, false), stateUnknown, "unknown"},
		{checkClock(today, today.Add(time.Hour), true, true), stateBad, "back"},
		{checkClock(time.Unix(0, 0), yesterday, true, true), stateBad, "wrong"},

		{mailFinding("", nil), stateGood, "none"},
		{mailFinding("mail.example.vn", nil), stateGood, "works"},
		{failedMail(protocol.MailNoServer), stateWarning, "no_server"},
		{failedMail(protocol.MailSignInFailed), stateWarning, "sign_in"},
		{failedMail(protocol.MailSenderRejected), stateWarning, "sender"},
		{failedMail(protocol.MailCertificateUntrusted), stateWarning, "certificate"},
		{failedMail(protocol.MailNoEncryption), stateWarning, "no_encryption"},
		{failedMail(protocol.MailGreetingRejected), stateWarning, "greeting"},
		{failedMail(protocol.MailNotPermitted), stateWarning, "not_permitted"},
		{failedMail(protocol.MailNoMailbox), stateWarning, "refused"},

		{checkConverters(allConverters), stateGood, "whole"},
		{checkConverters(office.Capabilities{HasSandbox: true}), stateWarning, "none"},
		{checkConverters(office.Capabilities{LibreOffice: true, LacksSandbox: true}), protocol.HealthCheckBad, "blocked"},
		{checkOCR(ocr.Capabilities{Tesseract: true, LacksSandbox: true}), protocol.HealthCheckBad, "blocked"},
		{checkConverters(office.Capabilities{LibreOffice: true}), stateWarning, "open"},
		{
			checkConverters(office.Capabilities{LibreOffice: true, HasSandbox: true, HasFaketime: true, HasCarlitoFont: true}),
			stateWarning,
			"lacks",
		},

		{checkOCR(allOCRTools), stateGood, "ready"},
		{checkOCR(ocr.Capabilities{}), stateWarning, "missing"},
		{checkOCR(ocr.Capabilities{Tesseract: true, HasSandbox: true}), stateWarning, "no_vietnamese"},
		{checkOCR(ocr.Capabilities{Tesseract: true, HasVietnamese: true}), stateWarning, "no_sandbox"},

		{jobsFinding([]protocol.JobStatus{{Name: "mail"}}), stateGood, "work"},
		{jobsFinding([]protocol.JobStatus{{Name: "mail"}, {Name: "erasure", Error: "disk full"}}), stateWarning, "failed"},
	}
}

// errDiskFull is the OS error for a full disk.
var errDiskFull = map[bool]error{true: syscall.Errno(112), false: syscall.ENOSPC}[runtime.GOOS == "windows"]

func TestFindings(t *testing.T) {
	for _, v := range findingCases() {
		if v.got.State != v.state || v.got.messageKey != v.key {
			t.Errorf("%s: %s, %s; want %s, %s", v.got.CheckID, v.got.State, v.got.messageKey, v.state, v.key)
		}
	}
}

// Every finding has text in both languages, every problem has a fix, and no message is unused.
func TestEveryFindingIsTranslated(t *testing.T) {
	usedKeys := map[string]bool{}
	all := []Finding{{CheckID: "office", State: stateUnknown, messageKey: messageKeyCheckStuck}}
	for _, v := range findingCases() {
		all = append(all, v.got)
	}

	for _, id := range []string{"disk", "writing", "database", "backup"} {
		all = append(all, Finding{CheckID: id, State: stateBad, messageKey: messageKeyCheckStuck})
	}

	for _, f := range all {
		if f.CheckID == "" {
			continue
		}

		usedKeys[f.CheckID+"."+f.messageKey] = true
		for _, lang := range []Language{Vietnamese, English} {
			summary := lang.translate(f, "")
			advice := lang.translate(f, ".do")
			if summary == "" || (advice == "" && f.State != stateGood && f.messageKey != "none") || strings.Contains(summary+advice, "{") {
				t.Errorf("%s, %s in %s: %q, %q", f.CheckID, f.messageKey, lang.name, summary, advice)
			}
		}
	}

	for key := range Vietnamese.messages {
		if English.messages[key] == "" {
			t.Errorf("no English message for %s", key)
		}
		parts := strings.SplitN(key, ".", 3)
		findingKey := strings.Join(parts[:min(2, len(parts))], ".")
		if !usedKeys[findingKey] && parts[0] != "state" && parts[0] != messageKeyCheckStuck && parts[0] != "check" && parts[0] != "never" {
			t.Errorf("no finding uses the message %s", key)
		}
	}

	if len(English.messages) != len(Vietnamese.messages) {
		t.Error("some English messages have no Vietnamese version")
	}
}

// The advice for an uploaded certificate is to upload a new one. A corrupt file is ignored.
func TestCertificateAdviceDependsOnSource(t *testing.T) {
	c := Config{DataDir: t.TempDir(), Now: func() time.Time { return today }}
	file := filepath.Join(c.DataDir, "tls", pki.InstitutionCertFile)
	write := func(text []byte) {
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, text, 0o600)); err != nil {
			t.Fatal(err)
		}
	}

	for _, ends := range []time.Time{today.Add(9 * 24 * time.Hour), today.Add(-time.Hour)} {
		key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
		if err != nil {
			t.Fatal(err)
		}

		cert := &x509.Certificate{
			SerialNumber: big.NewInt(1),
			NotBefore:    today.AddDate(-1, 0, 0),
			NotAfter:     ends,
			DNSNames:     []string{"hop.example.vn"},
		}

		der, err := x509.CreateCertificate(rand.Reader, cert, cert, key.Public(), key)
		if err != nil {
			t.Fatal(err)
		}

		write(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}))
		for _, lang := range []Language{Vietnamese, English} {
			if advice := lang.translate(c.checkCertificate(portProbeResult{}), ".do"); !strings.Contains(advice, "/certificate") {
				t.Errorf("ends %s: %s", ends, advice)
			}
		}
	}

	// The running server's certificate takes precedence over the uploaded file.
	expired := institutionCert(today.AddDate(-1, 0, 0), today.AddDate(0, 0, -1))[0]
	c.Live = &RunningServerState{InstitutionCert: func() (*x509.Certificate, bool) { return expired, true }}
	for _, lang := range []Language{Vietnamese, English} {
		if advice := lang.translate(c.checkCertificate(portProbeResult{}), ".do"); !strings.Contains(advice, "443") {
			t.Errorf("advice for an automatically renewed certificate = %s", advice)
		}
	}

	c.Live.InstitutionCert = func() (*x509.Certificate, bool) { return nil, true }
	f := c.checkCertificate(portProbeResult{server: roomProbe.server, certChain: institutionCert(today, today.AddDate(1, 0, 0))})
	if f.messageKey != "institution" {
		t.Errorf("finding when the uploaded certificate is not served = %s", f.messageKey)
	}

	c.Live = nil
	write([]byte("no certificate"))
	if f := c.checkCertificate(portProbeResult{
		server:    roomProbe.server,
		certChain: institutionCert(today, today.AddDate(1, 0, 0)),
	}); f.messageKey != "institution" {
		t.Errorf("with a damaged file: %s", f.messageKey)
	}
}

// A stuck check is shown with its display name, not its ID.
func TestTimedOutChecksHaveNames(t *testing.T) {
	for _, c := range (Config{DataDir: t.TempDir()}).checks() {
		for _, lang := range []Language{Vietnamese, English} {
			summary := lang.translate(Finding{CheckID: c.id, State: c.stateToReportOnTimeout, messageKey: messageKeyCheckStuck}, "")
			if strings.Contains(summary, "{") || strings.Contains(summary, "“"+c.id+"”") || strings.Contains(summary, "“”") {
				t.Error(summary)
			}
		}
	}
}

func TestFirewallAdviceMatchesTool(t *testing.T) {
	const ufw, nft = "etc/ufw/ufw.conf", "etc/nftables.conf"
	for want, root := range map[string]fstest.MapFS{
		"sudo ufw allow 9443/tcp": {ufw: {Data: []byte("ENABLED=yes\n")}, nft: {}},
		"--add-port=9443/tcp":     {"run/firewalld": {}, nft: {}},
		"tcp dport 9443 accept":   {ufw: {Data: []byte("# ENABLED=yes\nENABLED=no\n")}, nft: {}},
		"9443":                    {},
	} {
		for _, lang := range []Language{Vietnamese, English} {
			if advice := lang.translate(checkFirewall(false, detectFirewallTool(root), "9443"), ".do"); !strings.Contains(advice, want) {
				t.Errorf("%s: got %q, want %q in it", lang.name, advice, want)
			}
		}
	}
}
