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

	"phonghop/server/internal/backup"
	"phonghop/server/internal/office"
	"phonghop/server/internal/pki"
	"phonghop/shared/protocol"
)

const (
	isGood    = protocol.CheckGood
	isWarning = protocol.CheckWarning
	isBad     = protocol.CheckBad
	isUnknown = protocol.CheckUnknown
)

var (
	today = time.Date(2026, 11, 24, 1, 30, 0, 0, time.UTC)
	lan   = pki.LocalAddr{Addr: netip.MustParseAddr("192.168.1.10")}
	aside = pki.LocalAddr{Addr: netip.MustParseAddr("172.17.0.1"), Virtual: true}
	own   = pki.LocalAddr{Addr: netip.MustParseAddr("169.254.7.9")}
	ours  = answer{at: "127.0.0.1:8443", server: protocol.Health{Room: "room-4tq", Name: "Phòng họp số 1", Program: "phonghop-server 1.0"}}
	equip = office.Capabilities{LibreOffice: true, HEIC: true, Sandbox: true, Faketime: true, Fonts: true}
)

// given is a certificate of an institution for one name.
func given(from, until time.Time) []*x509.Certificate {
	return []*x509.Certificate{{Issuer: pkix.Name{CommonName: "CA Văn phòng"}, DNSNames: []string{"hop.example.vn"}, NotBefore: from, NotAfter: until}}
}

// verdicts are all that the checks can say, each with what leads to it.
func verdicts() []struct {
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
		{port(ours), isGood, "answers"},
		{port(answer{at: "127.0.0.1:8443", waits: true}), isWarning, "waits"},
		{port(answer{at: "127.0.0.1:8443", free: true}), isWarning, "free"},
		{port(answer{at: "127.0.0.1:443", denied: true}), isBad, "denied"},
		{port(answer{at: "127.0.0.1:8443"}), isBad, "taken"},
		{port(answer{at: "8443"}), isBad, "invalid"},
		{version("phonghop-server 1.0", ours), isGood, "same"},
		{version("phonghop-server 1.1", ours), isWarning, "other"},
		{version("phonghop-server 1.1", answer{}), isGood, "same"},

		{network([]pki.LocalAddr{lan, aside}, nil), isGood, "fixed"},
		{network([]pki.LocalAddr{lan}, lent), isGood, "lent"},
		{network([]pki.LocalAddr{own}, lent), isBad, "own"},
		{network([]pki.LocalAddr{aside}, nil), isBad, "none"},
		{network(nil, nil), isBad, "none"},

		{firewall(true, "ufw", "8443"), isGood, "reached"},
		{firewall(false, "", "8443"), isUnknown, "untested"},

		{multicast(true, ours, hears(true)), isGood, "heard"},
		{multicast(true, ours, hears(false)), isWarning, "silent"},
		{multicast(false, ours, hears(false)), isGood, "off"},
		{multicast(true, answer{}, hears(true)), isUnknown, "stopped"},
		{wifi(), isUnknown, "unknown"},

		{space(100<<30, 500<<30, true, true), isGood, "roomy"},
		{space(3<<30, 500<<30, true, true), isWarning, "low"},
		{space(3<<30, 16<<30, true, true), isGood, "roomy"}, // a small disk
		{space(100<<20, 500<<30, true, false), isBad, "full"},
		{space(0, 0, false, true), isUnknown, "unknown"},
		{writing(3*time.Millisecond, nil, true), isGood, "fast"},
		{writing(300*time.Millisecond, nil, true), isWarning, "slow"},
		{writing(0, fs.ErrNotExist, false), isUnknown, "missing"},
		{writing(0, fs.ErrNotExist, true), isBad, "fails"},
		{writing(0, fs.ErrPermission, false), isUnknown, "denied"},
		{writing(0, fs.ErrPermission, true), isBad, "fails"},
		{writing(0, errors.New("input/output error"), true), isBad, "fails"},
		{writing(0, fmt.Errorf("write: %w", fullDisk), true), isBad, "full"},

		{database(found{size: 5 << 20}, 0), isGood, "sound"},
		{database(found{size: 5 << 20}, 2), isBad, "documents"},
		{database(found{size: 5 << 20, doubted: true}, 0), isBad, "damaged"},
		{database(found{lost: true}, 0), isBad, "lost"},
		{database(found{}, 0), isUnknown, "none"},
		{database(found{apart: true}, 0), isUnknown, "apart"},
		{database(found{apart: true, asked: true}, 0), isGood, "served"},
		{database(found{apart: true, asked: true}, 1), isBad, "documents"},
		{database(found{apart: true, asked: true, err: errors.New("refused")}, 0), isBad, "away"},
		{database(found{err: fs.ErrPermission}, 0), isUnknown, "denied"},
		{database(found{err: errors.New("input/output error")}, 0), isBad, "fails"},

		{backups(backupState{folder: "/mnt", last: yesterday, apart: true}), isGood, "apart"},
		{backups(backupState{folder: "/mnt", last: yesterday}), isWarning, "same_disk"},
		{backups(backupState{folder: "/mnt", running: true}), isGood, "soon"},
		{backups(backupState{folder: "/mnt"}), isWarning, "none"},
		{backups(backupState{}), isWarning, "off"},
		{backups(backupState{postgres: true}), isUnknown, "others"},
		{backups(backupState{folder: "/mnt", denied: true}), isUnknown, "hidden"},
		{backups(backupState{folder: "/mnt", last: old, problem: backup.Late, apart: true}), isBad, "late"},
		{backups(backupState{folder: "/mnt", last: old, problem: backup.Missing}), isBad, "missing"},
		{backups(backupState{folder: "/mnt", last: old, problem: backup.Full}), isBad, "full"},
		{backups(backupState{folder: "/mnt", problem: backup.Denied}), isBad, "denied"},
		{backups(backupState{folder: "/mnt", problem: backup.Failed}), isBad, "failed"},
		{backups(backupState{folder: "/mnt", problem: backup.Stalled}), isBad, stuck},
		{recoverySheet(true), isWarning, "unconfirmed"},
		{plainBackups([]string{"/mnt/phonghop-2026-11-20-0100.backup"}), isWarning, "found"},

		{certificate(given(today.Add(-day), today.Add(30*day)), true, nil, nil, today), isGood, "own"},
		{certificate(given(today.Add(-300*day), today.Add(61*day)), false, nil, []string{"hop.example.vn"}, today), isGood, "institution"},
		{certificate(given(today.Add(-300*day), today.Add(30*day)), false, nil, nil, today), isWarning, "ends"},
		{certificate(given(today.Add(-9*day), today.Add(-day)), false, nil, nil, today), isBad, "ended"},
		{certificate(given(today.Add(day), today.Add(90*day)), false, nil, nil, today), isBad, "early"},
		{certificate(given(today.Add(-day), today.Add(90*day)), false, nil, []string{"192.168.1.10"}, today), isWarning, "other_name"},
		{certificate(nil, false, fs.ErrNotExist, nil, today), isUnknown, "none"},
		{certificate(nil, false, fs.ErrPermission, nil, today), isUnknown, "denied"},
		{certificate(nil, false, errors.New("x509: malformed certificate"), nil, today), isBad, "fails"},

		{clock(today, yesterday, true, true), isGood, "set"},
		{clock(today, yesterday, false, true), isWarning, "alone"},
		{clock(today, yesterday, false, false), isUnknown, "unknown"},
		{clock(today, today.Add(time.Hour), true, true), isBad, "back"},
		{clock(time.Unix(0, 0), yesterday, true, true), isBad, "wrong"},

		{files(equip), isGood, "whole"},
		{files(office.Capabilities{Sandbox: true}), isWarning, "none"},
		{files(office.Capabilities{LibreOffice: true}), isWarning, "open"},
		{files(office.Capabilities{LibreOffice: true, Sandbox: true, Faketime: true, Fonts: true}), isWarning, "lacks"},
	}
}

// fullDisk is how the system says so.
var fullDisk = map[bool]error{true: syscall.Errno(112), false: syscall.ENOSPC}[runtime.GOOS == "windows"]

func TestVerdicts(t *testing.T) {
	for _, v := range verdicts() {
		if v.got.State != v.state || v.got.words != v.words {
			t.Errorf("%s: %s, %s; want %s, %s", v.got.ID, v.got.State, v.got.words, v.state, v.words)
		}
	}
}

// Every verdict is said in both languages, with what to do where something is the
// matter, and no words are left over.
func TestEveryVerdictHasItsWords(t *testing.T) {
	said := map[string]bool{}
	all := []Finding{{ID: "office", State: isUnknown, words: stuck}}
	for _, v := range verdicts() {
		all = append(all, v.got)
	}
	for _, id := range []string{"disk", "writing", "database", "backup"} {
		all = append(all, Finding{ID: id, State: isBad, words: stuck})
	}
	for _, f := range all {
		if f.ID == "" {
			continue
		}
		said[f.ID+"."+f.words] = true
		for _, in := range []Language{Vietnamese, English} {
			says, do := in.say(f, ""), in.say(f, ".do")
			if says == "" || do == "" && f.State != isGood && f.words != "none" || strings.Contains(says+do, "{") {
				t.Errorf("%s, %s in %s: %q, %q", f.ID, f.words, in.name, says, do)
			}
		}
	}
	for key := range Vietnamese.table {
		if English.table[key] == "" {
			t.Errorf("no English words for %s", key)
		}
		parts := strings.SplitN(key, ".", 3)
		if of := strings.Join(parts[:min(2, len(parts))], "."); !said[of] && parts[0] != "state" && parts[0] != stuck && parts[0] != "check" && parts[0] != "never" {
			t.Errorf("nothing says %s", key)
		}
	}
	if len(English.table) != len(Vietnamese.table) {
		t.Error("there are English words without Vietnamese ones")
	}
}

// The institution's certificate that was uploaded is replaced where it came from,
// and a damaged one does not count.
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
			if do := in.say(c.certificate(answer{}), ".do"); !strings.Contains(do, "/certificate") {
				t.Errorf("ends %s: %s", ends, do)
			}
		}
	}
	// What the running server shows counts, and not what was uploaded before.
	ended := given(today.AddDate(-1, 0, 0), today.AddDate(0, 0, -1))[0]
	c.Inside = &Inside{Institution: func() (*x509.Certificate, bool) { return ended, true }}
	for _, in := range []Language{Vietnamese, English} {
		if do := in.say(c.certificate(answer{}), ".do"); !strings.Contains(do, "443") {
			t.Errorf("one that is renewed by itself: %s", do)
		}
	}
	c.Inside.Institution = func() (*x509.Certificate, bool) { return nil, true }
	if f := c.certificate(answer{server: ours.server, chain: given(today, today.AddDate(1, 0, 0))}); f.words != "institution" {
		t.Errorf("one that is not shown: %s", f.words)
	}
	c.Inside = nil
	write([]byte("no certificate"))
	if f := c.certificate(answer{server: ours.server, chain: given(today, today.AddDate(1, 0, 0))}); f.words != "institution" {
		t.Errorf("with a damaged file: %s", f.words)
	}
}

// A check that does not end is named as people call it, not as programs do.
func TestStuckChecksHaveNames(t *testing.T) {
	for _, c := range (Config{Data: t.TempDir()}).checks() {
		for _, in := range []Language{Vietnamese, English} {
			if says := in.say(Finding{ID: c.id, State: c.late, words: stuck}, ""); strings.Contains(says, "{") || strings.Contains(says, "“"+c.id+"”") || strings.Contains(says, "“”") {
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
			if do := in.say(firewall(false, firewallTool(root), "9443"), ".do"); !strings.Contains(do, want) {
				t.Errorf("%s: got %q, want %q in it", in.name, do, want)
			}
		}
	}
}
