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
	"phonghop/server/internal/document/convert/office"
	"phonghop/server/internal/ops/backup"
	"phonghop/shared/protocol"
)

const (
	isGood    = protocol.CheckGood
	isWarning = protocol.CheckWarning
	isBad     = protocol.CheckBad
	isUnknown = protocol.CheckUnknown
)

var (
	today         = time.Date(2026, 11, 24, 1, 30, 0, 0, time.UTC)
	lan           = pki.LocalAddr{Addr: netip.MustParseAddr("192.168.1.10")}
	aside         = pki.LocalAddr{Addr: netip.MustParseAddr("172.17.0.1"), Virtual: true}
	own           = pki.LocalAddr{Addr: netip.MustParseAddr("169.254.7.9")}
	ours          = portProbe{addr: "127.0.0.1:8443", server: protocol.Health{Room: "room-4tq", Name: "Phòng họp số 1", Program: "phonghop-server 1.0"}}
	allConverters = office.Capabilities{LibreOffice: true, HEIC: true, Sandbox: true, Faketime: true, Fonts: true}
)

// institutionCert returns an institution's certificate for one host name.
func institutionCert(from, until time.Time) []*x509.Certificate {
	return []*x509.Certificate{{Issuer: pkix.Name{CommonName: "CA Văn phòng"}, DNSNames: []string{"hop.example.vn"}, NotBefore: from, NotAfter: until}}
}

// findingCases lists every possible finding with inputs that produce it.
func findingCases() []struct {
	got   Finding
	state string
	words string
} {
	yesterday, old := today.Add(-20*time.Hour), today.Add(-50*time.Hour)
	lent := func(netip.Addr) bool { return true }
	hears := func(heard bool) func(string) bool {
		return func(room string) bool { return heard && room == ours.server.Room }
	}
	const day = 24 * time.Hour
	return []struct {
		got   Finding
		state string
		words string
	}{
		{checkPort(ours), isGood, "answers"},
		{checkPort(portProbe{addr: "127.0.0.1:8443", awaitingSetup: true}), isWarning, "waits"},
		{checkPort(portProbe{addr: "127.0.0.1:8443", free: true}), isWarning, "free"},
		{checkPort(portProbe{addr: "127.0.0.1:443", denied: true}), isBad, "denied"},
		{checkPort(portProbe{addr: "127.0.0.1:8443"}), isBad, "taken"},
		{checkPort(portProbe{addr: "8443"}), isBad, "invalid"},
		{checkVersion("phonghop-server 1.0", ours), isGood, "same"},
		{checkVersion("phonghop-server 1.1", ours), isWarning, "other"},
		{checkVersion("phonghop-server 1.1", portProbe{}), isGood, "same"},

		{checkNetwork([]pki.LocalAddr{lan, aside}, nil), isGood, "fixed"},
		{checkNetwork([]pki.LocalAddr{lan}, lent), isGood, "lent"},
		{checkNetwork([]pki.LocalAddr{own}, lent), isBad, "own"},
		{checkNetwork([]pki.LocalAddr{aside}, nil), isBad, "none"},
		{checkNetwork(nil, nil), isBad, "none"},

		{checkFirewall(true, "ufw", "8443"), isGood, "reached"},
		{checkFirewall(false, "", "8443"), isUnknown, "untested"},

		{checkMulticast(true, ours, hears(true)), isGood, "heard"},
		{checkMulticast(true, ours, hears(false)), isWarning, "silent"},
		{checkMulticast(false, ours, hears(false)), isGood, "off"},
		{checkMulticast(true, portProbe{}, hears(true)), isUnknown, "stopped"},
		{checkWiFi(), isUnknown, "unknown"},

		{checkDiskSpace(100<<30, 500<<30, true, true), isGood, "roomy"},
		{checkDiskSpace(3<<30, 500<<30, true, true), isWarning, "low"},
		{checkDiskSpace(3<<30, 16<<30, true, true), isGood, "roomy"}, // a small disk
		{checkDiskSpace(100<<20, 500<<30, true, false), isBad, "full"},
		{checkDiskSpace(0, 0, false, true), isUnknown, "unknown"},
		{checkWriteLatency(3*time.Millisecond, nil, true), isGood, "fast"},
		{checkWriteLatency(300*time.Millisecond, nil, true), isWarning, "slow"},
		{checkWriteLatency(0, fs.ErrNotExist, false), isUnknown, "missing"},
		{checkWriteLatency(0, fs.ErrNotExist, true), isBad, "fails"},
		{checkWriteLatency(0, fs.ErrPermission, false), isUnknown, "denied"},
		{checkWriteLatency(0, fs.ErrPermission, true), isBad, "fails"},
		{checkWriteLatency(0, errors.New("input/output error"), true), isBad, "fails"},
		{checkWriteLatency(0, fmt.Errorf("write: %w", fullDisk), true), isBad, "full"},

		{checkDatabase(dbState{size: 5 << 20}, 0), isGood, "sound"},
		{checkDatabase(dbState{size: 5 << 20}, 2), isBad, "documents"},
		{checkDatabase(dbState{size: 5 << 20, corrupt: true}, 0), isBad, "damaged"},
		{checkDatabase(dbState{missing: true}, 0), isBad, "lost"},
		{checkDatabase(dbState{}, 0), isUnknown, "none"},
		{checkDatabase(dbState{postgres: true}, 0), isUnknown, "apart"},
		{checkDatabase(dbState{postgres: true, pinged: true}, 0), isGood, "served"},
		{checkDatabase(dbState{postgres: true, pinged: true}, 1), isBad, "documents"},
		{checkDatabase(dbState{postgres: true, pinged: true, err: errors.New("refused")}, 0), isBad, "away"},
		{checkDatabase(dbState{err: fs.ErrPermission}, 0), isUnknown, "denied"},
		{checkDatabase(dbState{err: errors.New("input/output error")}, 0), isBad, "fails"},

		{checkBackups(backupState{folder: "/mnt", last: yesterday, separateDisk: true}), isGood, "apart"},
		{checkBackups(backupState{folder: "/mnt", last: yesterday}), isWarning, "same_disk"},
		{checkBackups(backupState{folder: "/mnt", running: true}), isGood, "soon"},
		{checkBackups(backupState{folder: "/mnt"}), isWarning, "none"},
		{checkBackups(backupState{}), isWarning, "off"},
		{checkBackups(backupState{postgres: true}), isUnknown, "others"},
		{checkBackups(backupState{folder: "/mnt", denied: true}), isUnknown, "hidden"},
		{checkBackups(backupState{folder: "/mnt", last: old, problem: backup.Late, separateDisk: true}), isBad, "late"},
		{checkBackups(backupState{folder: "/mnt", last: old, problem: backup.Missing}), isBad, "missing"},
		{checkBackups(backupState{folder: "/mnt", last: old, problem: backup.Full}), isBad, "full"},
		{checkBackups(backupState{folder: "/mnt", problem: backup.Denied}), isBad, "denied"},
		{checkBackups(backupState{folder: "/mnt", problem: backup.Failed}), isBad, "failed"},
		{checkBackups(backupState{folder: "/mnt", problem: backup.Stalled}), isBad, keyStuck},
		{checkRecoverySheet(true), isWarning, "unconfirmed"},
		{checkUnencryptedBackups([]string{"/mnt/phonghop-2026-11-20-0100.backup"}), isWarning, "found"},

		{checkCertificate(institutionCert(today.Add(-day), today.Add(30*day)), true, nil, nil, today), isGood, "own"},
		{checkCertificate(institutionCert(today.Add(-300*day), today.Add(61*day)), false, nil, []string{"hop.example.vn"}, today), isGood, "institution"},
		{checkCertificate(institutionCert(today.Add(-300*day), today.Add(30*day)), false, nil, nil, today), isWarning, "ends"},
		{checkCertificate(institutionCert(today.Add(-9*day), today.Add(-day)), false, nil, nil, today), isBad, "ended"},
		{checkCertificate(institutionCert(today.Add(day), today.Add(90*day)), false, nil, nil, today), isBad, "early"},
		{checkCertificate(institutionCert(today.Add(-day), today.Add(90*day)), false, nil, []string{"192.168.1.10"}, today), isWarning, "other_name"},
		{checkCertificate(nil, false, fs.ErrNotExist, nil, today), isUnknown, "none"},
		{checkCertificate(nil, false, fs.ErrPermission, nil, today), isUnknown, "denied"},
		{checkCertificate(nil, false, errors.New("x509: malformed certificate"), nil, today), isBad, "fails"},

		{checkClock(today, yesterday, true, true), isGood, "set"},
		{checkClock(today, yesterday, false, true), isWarning, "alone"},
		{checkClock(today, yesterday, false, false), isUnknown, "unknown"},
		{checkClock(today, today.Add(time.Hour), true, true), isBad, "back"},
		{checkClock(time.Unix(0, 0), yesterday, true, true), isBad, "wrong"},

		{checkConverters(allConverters), isGood, "whole"},
		{checkConverters(office.Capabilities{Sandbox: true}), isWarning, "none"},
		{checkConverters(office.Capabilities{LibreOffice: true}), isWarning, "open"},
		{checkConverters(office.Capabilities{LibreOffice: true, Sandbox: true, Faketime: true, Fonts: true}), isWarning, "lacks"},
	}
}

// fullDisk is the OS error for a full disk.
var fullDisk = map[bool]error{true: syscall.Errno(112), false: syscall.ENOSPC}[runtime.GOOS == "windows"]

func TestFindings(t *testing.T) {
	for _, v := range findingCases() {
		if v.got.State != v.state || v.got.key != v.words {
			t.Errorf("%s: %s, %s; want %s, %s", v.got.ID, v.got.State, v.got.key, v.state, v.words)
		}
	}
}

// Every finding has text in both languages, every problem has a fix, and no message is unused.
func TestEveryFindingIsTranslated(t *testing.T) {
	said := map[string]bool{}
	all := []Finding{{ID: "office", State: isUnknown, key: keyStuck}}
	for _, v := range findingCases() {
		all = append(all, v.got)
	}
	for _, id := range []string{"disk", "writing", "database", "backup"} {
		all = append(all, Finding{ID: id, State: isBad, key: keyStuck})
	}
	for _, f := range all {
		if f.ID == "" {
			continue
		}
		said[f.ID+"."+f.key] = true
		for _, in := range []Language{Vietnamese, English} {
			says, do := in.translate(f, ""), in.translate(f, ".do")
			if says == "" || do == "" && f.State != isGood && f.key != "none" || strings.Contains(says+do, "{") {
				t.Errorf("%s, %s in %s: %q, %q", f.ID, f.key, in.name, says, do)
			}
		}
	}
	for key := range Vietnamese.table {
		if English.table[key] == "" {
			t.Errorf("no English words for %s", key)
		}
		parts := strings.SplitN(key, ".", 3)
		if of := strings.Join(parts[:min(2, len(parts))], "."); !said[of] && parts[0] != "state" && parts[0] != keyStuck && parts[0] != "check" && parts[0] != "never" {
			t.Errorf("nothing says %s", key)
		}
	}
	if len(English.table) != len(Vietnamese.table) {
		t.Error("there are English words without Vietnamese ones")
	}
}

// The advice for an uploaded certificate is to upload a new one. A corrupt file is ignored.
func TestAnUploadedCertificateIsUploadedAgain(t *testing.T) {
	c := Config{Data: t.TempDir(), Now: func() time.Time { return today }}
	file := filepath.Join(c.Data, "tls", pki.InstitutionFile)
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
		one := &x509.Certificate{SerialNumber: big.NewInt(1), NotBefore: today.AddDate(-1, 0, 0), NotAfter: ends, DNSNames: []string{"hop.example.vn"}}
		der, err := x509.CreateCertificate(rand.Reader, one, one, key.Public(), key)
		if err != nil {
			t.Fatal(err)
		}
		write(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}))
		for _, in := range []Language{Vietnamese, English} {
			if do := in.translate(c.checkCertificate(portProbe{}), ".do"); !strings.Contains(do, "/certificate") {
				t.Errorf("ends %s: %s", ends, do)
			}
		}
	}
	// The running server's certificate takes precedence over the uploaded file.
	ended := institutionCert(today.AddDate(-1, 0, 0), today.AddDate(0, 0, -1))[0]
	c.Live = &LiveState{Institution: func() (*x509.Certificate, bool) { return ended, true }}
	for _, in := range []Language{Vietnamese, English} {
		if do := in.translate(c.checkCertificate(portProbe{}), ".do"); !strings.Contains(do, "443") {
			t.Errorf("one that is renewed by itself: %s", do)
		}
	}
	c.Live.Institution = func() (*x509.Certificate, bool) { return nil, true }
	if f := c.checkCertificate(portProbe{server: ours.server, chain: institutionCert(today, today.AddDate(1, 0, 0))}); f.key != "institution" {
		t.Errorf("one that is not shown: %s", f.key)
	}
	c.Live = nil
	write([]byte("no certificate"))
	if f := c.checkCertificate(portProbe{server: ours.server, chain: institutionCert(today, today.AddDate(1, 0, 0))}); f.key != "institution" {
		t.Errorf("with a damaged file: %s", f.key)
	}
}

// A stuck check is shown with its display name, not its ID.
func TestStuckChecksHaveNames(t *testing.T) {
	for _, c := range (Config{Data: t.TempDir()}).checks() {
		for _, in := range []Language{Vietnamese, English} {
			if says := in.translate(Finding{ID: c.id, State: c.timeoutState, key: keyStuck}, ""); strings.Contains(says, "{") || strings.Contains(says, "“"+c.id+"”") || strings.Contains(says, "“”") {
				t.Error(says)
			}
		}
	}
}

func TestFirewallCommandFitsTheMachine(t *testing.T) {
	const ufw, nft = "etc/ufw/ufw.conf", "etc/nftables.conf"
	for want, root := range map[string]fstest.MapFS{
		"sudo ufw allow 9443/tcp": {ufw: {Data: []byte("ENABLED=yes\n")}, nft: {}},
		"--add-port=9443/tcp":     {"run/firewalld": {}, nft: {}},
		"tcp dport 9443 accept":   {ufw: {Data: []byte("# ENABLED=yes\nENABLED=no\n")}, nft: {}},
		"9443":                    {},
	} {
		for _, in := range []Language{Vietnamese, English} {
			if do := in.translate(checkFirewall(false, firewallTool(root), "9443"), ".do"); !strings.Contains(do, want) {
				t.Errorf("%s: got %q, want %q in it", in.name, do, want)
			}
		}
	}
}
