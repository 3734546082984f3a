package confidential

import (
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"phonghop/shared/protocol"
	"phonghop/test/prereq"
)

// inNamespaceVariable is set for the copy of the test program that has its own network and resolv.conf.
const inNamespaceVariable = "PHONGHOP_TEST_IN_NAMESPACE"

func TestCheckHostNetwork(t *testing.T) { // [A26]
	if os.Getenv(inNamespaceVariable) == "" {
		rerunInNamespace(t)
		return
	}

	ip := func(commands string) {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), "ip", "-batch", "-")
		cmd.Stdin = strings.NewReader(strings.ReplaceAll(commands, "; ", "\n") + "\n")
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("ip %s: %v\n%s", commands, err, out)
		}
	}

	check := func(name string, want ...string) {
		t.Helper()
		if got := CheckHostNetwork(t.Context()); !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", name, got, want)
		}
	}

	ip("link set lo up; link add lan type veth peer name other; link set lan up; link set other up; address add 192.168.7.2/24 dev lan; address add fd00::2/64 dev lan nodad")
	for _, name := range []string{"lan", "other"} { // the kernel reports the link a moment later
		for i, err := net.InterfaceByName(name); err == nil && i.Flags&net.FlagRunning == 0; i, err = net.InterfaceByName(name) {
			runtime.Gosched()
		}
	}

	check("one private network")
	for change, want := range map[string]string{
		"route add default via 192.168.7.1":          protocol.LANDefaultRoute,
		"route add 128.0.0.0/1 via 192.168.7.1":      protocol.LANDefaultRoute, // as VPN clients do
		"route add ::/0 dev lan":                     protocol.LANDefaultRoute,
		"address add 10.8.0.2/24 dev other":          protocol.LANInterfaces,
		"address add 203.0.113.2/24 dev lan":         protocol.LANPublicAddress,
		"address add 2001:db8:1::2/64 dev lan nodad": protocol.LANPublicAddress,
	} {
		ip(change)
		check(change, want)
		ip(strings.Replace(change, " add ", " del ", 1))
	}

	var answer atomic.Value
	answer.Store([]byte{192, 168, 7, 1})
	serveDNS(t, &answer)
	check("a name server that answers with a local address")
	answer.Store([]byte{198, 41, 0, 4})
	check("a name server that resolves public names", protocol.LANNameServer)
}

func rerunInNamespace(t *testing.T) {
	t.Helper()
	prereq.RequirePrograms(t, "unshare", "ip", "mount")

	conf := filepath.Join(t.TempDir(), "resolv.conf")
	if err := os.WriteFile(conf, []byte("nameserver 127.0.0.1\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	inNamespace := func(args ...string) *exec.Cmd {
		return exec.CommandContext(
			t.Context(),
			"unshare",
			append([]string{
				"--map-root-user", "--net", "--mount", "sh", "-c", `mount --bind "$0" /etc/resolv.conf && exec "$@"`,
				conf,
			}, args...)...,
		)
	}

	prereq.SkipOrFailIfMissing(t, inNamespace("ip", "link", "add", "type", "veth").Run())
	cmd := inNamespace(os.Args[0], "-test.run=^"+t.Name()+"$", "-test.timeout=2m")
	cmd.Env = append(os.Environ(), inNamespaceVariable+"=1", "GODEBUG=netdns=go") // the C library may ask a service of the host
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}

// serveDNS answers each query for an IPv4 address on 127.0.0.1 with the four bytes in address.
func serveDNS(t *testing.T, address *atomic.Value) {
	t.Helper()
	conn, err := new(net.ListenConfig).ListenPacket(t.Context(), "udp", "127.0.0.1:53")
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() { _ = conn.Close() })
	go func() {
		const headerBytes = 12
		for query := make([]byte, 512); ; {
			_, from, err := conn.ReadFrom(query)
			if err != nil {
				return
			}

			question := query[headerBytes : headerBytes+slices.Index(query[headerBytes:], 0)+5] // name, type and class
			reply := slices.Concat(query[:2], []byte{0x81, 0x80, 0, 1, 0, 0, 0, 0, 0, 0}, question)
			if isTypeA := question[len(question)-3] == 1; isTypeA {
				reply[7] = 1 // the number of answers
				reply = slices.Concat(reply, []byte{0xC0, headerBytes, 0, 1, 0, 1, 0, 0, 0, 0, 0, 4}, address.Load().([]byte))
			}

			_, _ = conn.WriteTo(reply, from)
		}
	}()
}
