package pki

import (
	"errors"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"
)

func TestParseNames(t *testing.T) {
	n, err := parseNames([]string{"B.local.", "b.local", "PHONG_HOP", "10.0.0.2", "::ffff:10.0.0.1", "fe80::1%eth0", "10.0.0.1"})
	if err != nil {
		t.Fatal(err)
	}
	if want := []string{"b.local", "localhost", "phong_hop"}; !slices.Equal(n.hosts, want) {
		t.Errorf("hosts %v, want %v", n.hosts, want)
	}

	var addrs []string
	for _, ip := range n.addrs {
		addrs = append(addrs, ip.String())
	}

	if want := []string{"10.0.0.1", "10.0.0.2", "127.0.0.1", "::1", "fe80::1"}; !slices.Equal(addrs, want) {
		t.Errorf("addresses %v, want %v", addrs, want)
	}

	for _, bad := range []string{
		"", ".", "a..b", "phòng-họp", "a b", "-a", "a-", "*.local", "a:1", "https://a", "10.0.0.0/8", "a\x00",
		strings.Repeat("a", 64), strings.Repeat("a.", 127) + "a", strings.Repeat("é", 1_000_000),
	} {
		if _, err := parseNames([]string{bad}); !errors.Is(err, ErrInvalidName) {
			t.Errorf("%.40q: %v, want ErrInvalidName", bad, err)
		} else if len(err.Error()) > 1000 {
			t.Errorf("%.40q: the error is %d bytes long", bad, len(err.Error()))
		}
	}

	many := make([]string, maxCertificateNames+1)
	for i := range many {
		many[i] = "h" + strconv.Itoa(i)
	}

	if _, err := parseNames(many); !errors.Is(err, ErrInvalidName) {
		t.Errorf("%d names: %v", len(many), err)
	}
	if _, err := parseNames(many[1:]); err != nil {
		t.Errorf("%d names: %v", maxCertificateNames, err)
	}
}

func FuzzParseNames(f *testing.F) {
	f.Add("room.local")
	f.Add("192.168.1.10")
	f.Add("fe80::1%eth0")
	dir := f.TempDir()

	f.Fuzz(func(t *testing.T, s string) {
		if _, err := parseNames([]string{s}); err != nil {
			return
		}
		// Every name that parseNames accepts can be written to a certificate and read back unchanged.
		a := openTestAuthority(t, dir, today, s)
		if !a.names.matches(a.serverKeyPair.cert) {
			t.Errorf("%q became %v %v", s, a.serverKeyPair.cert.DNSNames, a.serverKeyPair.cert.IPAddresses)
		}
	})
}

func TestNamesOfThisMachine(t *testing.T) {
	list, err := LocalNames("hop.ubnd.gov.vn", "10.9.8.7")
	if err != nil {
		t.Fatal(err)
	}
	if len(list) < 2 || list[0] != "hop.ubnd.gov.vn" || list[1] != "10.9.8.7" {
		t.Errorf("what was asked for is missing: %v", list)
	}
	if _, err := parseNames(list); err != nil {
		t.Errorf("Open refuses %v: %v", list, err)
	}

	addrs, err := Addresses()
	if err != nil {
		t.Fatal(err)
	}

	for _, ip := range addrs {
		if ip.IsLoopback() || ip.Zone() != "" || !slices.Contains(list, ip.String()) {
			t.Errorf("address %v of %v", ip, list)
		}
	}
}

func TestOrderOfAddresses(t *testing.T) {
	list := []string{"192.168.1.2", "8.8.8.8", "169.254.1.1", "fd00::1", "2001:db8::1"}
	for i, a := range list[1:] {
		if addressDisplayOrder(netip.MustParseAddr(list[i])) >= addressDisplayOrder(netip.MustParseAddr(a)) {
			t.Errorf("%s is not shown before %s", list[i], a)
		}
	}

	for s, want := range map[string]bool{
		"192.168.1.2": true, "169.254.1.1": true, "2001:db8::1": true,
		"127.0.0.1": false, "::1": false, "fe80::1": false, "0.0.0.0": false, "224.0.0.1": false, "ff02::1": false,
	} {
		if isReachableByOtherDevices(netip.MustParseAddr(s)) != want {
			t.Errorf("isReachable(%s) != %v", s, want)
		}
	}
}

func TestContainersAndVPNsComeLast(t *testing.T) {
	at := func(s string, virtual, isDefaultRoute bool) LocalAddr {
		return LocalAddr{netip.MustParseAddr(s), virtual, isDefaultRoute}
	}
	for name, test := range map[string]struct {
		all  []LocalAddr
		want string
	}{
		"Docker":      {[]LocalAddr{at("172.17.0.1", true, false), at("192.168.1.10", false, true)}, "192.168.1.10"},
		"a VPN":       {[]LocalAddr{at("10.8.0.6", true, true), at("192.168.1.10", false, false)}, "192.168.1.10"},
		"two cards":   {[]LocalAddr{at("10.0.0.5", false, false), at("192.168.1.10", false, true)}, "192.168.1.10"},
		"a container": {[]LocalAddr{at("172.17.0.2", true, true), at("172.18.0.2", true, false)}, "172.17.0.2"},
		"only IPv6":   {[]LocalAddr{at("172.17.0.1", true, false), at("fd00::5", false, false)}, "fd00::5"},
	} {
		if got := sortAddrs(test.all); got[0].String() != test.want || got[0].IsVirtual {
			t.Errorf("%s: %v first, want %s", name, got[0], test.want)
		}
	}
}

func TestIsBackedByNetworkCard(t *testing.T) {
	file := &fstest.MapFile{}
	sys := fstest.MapFS{
		"eth0/device/vendor": file, "eth0/address": file,
		"docker0/lower_veth1": file, "veth1/address": file, "wg0/address": file,
		"vmbr0/lower_eth0": file, "vmbr0/lower_veth1": file, "bond0.5/lower_bond0": file, "bond0/lower_eth0": file,
		"loop/lower_loop": file,
	}

	for name, want := range map[string]bool{
		"eth0": true, "vmbr0": true, "bond0.5": true, "docker0": false, "veth1": false, "wg0": false, "loop": false, "none": false,
	} {
		if isBackedByNetworkCard(sys, name, 4) != want {
			t.Errorf("isBackedByNetworkCard(%s) != %v", name, want)
		}
	}

	for name, want := range map[string]bool{
		"Ethernet": false, "Wi-Fi": false, "en0": false, "vEthernet (WSL)": true, "VMware Network Adapter VMnet8": true,
		"utun3": true, "Tailscale": true, "bridge100": true, "bridge0": false,
	} {
		if virtualInterfaceNamePattern.MatchString(name) != want {
			t.Errorf("%s: virtual != %v", name, want)
		}
	}
}
