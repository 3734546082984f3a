package discovery

import (
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"

	"phonghop/test/prereq"
)

// restrictedDeviceID makes a child process unable to list network interfaces.
const restrictedDeviceID = "restricted"

// init forbids netlink sockets in a restricted child process, which has the same effect as Android's SELinux policy.
func init() { //nolint:gochecknoinits // TestMain is shared with other systems
	if os.Getenv("DISCOVERY_TEST_ID") != restrictedDeviceID {
		return
	}

	const load, jumpIfEqual, syscallOffset, firstArgumentOffset = unix.BPF_LD | unix.BPF_W |
		unix.BPF_ABS, unix.BPF_JMP | unix.BPF_JEQ, 0, 16
	filter := []unix.SockFilter{
		{Code: load, K: syscallOffset},
		{Code: jumpIfEqual, K: unix.SYS_SOCKET, Jf: 3},
		{Code: load, K: firstArgumentOffset},
		{Code: jumpIfEqual, K: unix.AF_NETLINK, Jf: 1},
		{Code: unix.BPF_RET, K: unix.SECCOMP_RET_ERRNO | uint32(unix.EACCES)},
		{Code: unix.BPF_RET, K: unix.SECCOMP_RET_ALLOW},
	}

	program := unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
	_, _, errno := unix.Syscall(
		unix.SYS_SECCOMP,
		unix.SECCOMP_SET_MODE_FILTER,
		unix.SECCOMP_FILTER_FLAG_TSYNC,
		uintptr(unsafe.Pointer(&program)),
	)
	if errno != 0 {
		panic(errno)
	}
	if _, err := net.Interfaces(); err == nil {
		panic("the process can still list interfaces")
	}
}

func runInNamespace(ns string, args ...string) (string, error) {
	out, err := exec.Command("ip", append([]string{"netns", "exec", ns}, args...)...).CombinedOutput()
	return string(out), err
}

// waitForOutput repeats a command in a namespace until its output contains all of want.
func waitForOutput(t *testing.T, ns string, command []string, want ...string) {
	t.Helper()
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(100 * time.Millisecond) {
		out, err := runInNamespace(ns, command...)
		complete := true
		for _, w := range want {
			complete = complete && strings.Contains(out, w)
		}

		if complete {
			return
		}
		if time.Now().After(deadline) {
			t.Fatalf("%v: want %q, got %v:\n%s", command, want, err, out)
		}
	}
}

// The device receives no multicast, cannot list its interfaces and has no default route.
func TestRestrictedTabletFindsRooms(t *testing.T) { // [D6]
	a, b := createNamespaces(t)
	prereq.RequirePrograms(t, "nft")
	if out, err := runInNamespace(b, "nft", `add table inet tablet; add chain inet tablet input { type filter hook input priority 0; };
		add rule inet tablet input meta l4proto udp meta pkttype multicast drop`); err != nil {
		t.Fatal(err, out)
	}

	first := startInNamespace(t, a, "room", "room-1", nil)
	second := startInNamespace(t, a, "room", "room-2", nil)
	lines := make(chan []Room, 100)
	device := startInNamespace(t, b, "device", restrictedDeviceID, lines)
	waitForRoomList(t, lines, time.Minute, "both rooms are found", func(r []Room) bool {
		return len(r) == 2 && r[0].Name == testRoomName && r[0].Addr.String() == "10.77.0.1:8443" && r[1].ID == "room-2"
	})
	device.stop(t)
	first.stop(t)
	second.stop(t)
}

func TestDigResolvesRoom(t *testing.T) {
	a, b := createNamespaces(t)
	prereq.RequirePrograms(t, "dig")
	room := startInNamespace(t, a, "room", "room-1", nil)
	dig := func(server, name, recordType string) []string {
		return []string{"dig", "+time=1", "+tries=1", "+noall", "+answer", "+additional", "-p", "5353", "@" + server, name, recordType}
	}
	host := HostName("room-1")
	waitForOutput(t, b, dig("10.77.0.1", host, "A"), "10.77.0.1\n")
	waitForOutput(t, b, dig("fd77::1", host, "AAAA"), "fd77::1\n")
	waitForOutput(t, b, dig("10.77.0.1", serviceDomainName, "PTR"), "0 0 8443 "+host, `"id=room-1"`)
	room.stop(t)
}

// Avahi must resolve the host name with a query of its own, and must list the room.
func TestAvahiResolvesRoom(t *testing.T) {
	a, b := createNamespaces(t)
	prereq.RequirePrograms(t, "avahi-daemon", "avahi-resolve", "avahi-browse", "dbus-daemon", "dbus-run-session", "unshare", "nft")

	// Announcements carry the addresses too, but are longer than a response for the host name.
	if out, err := runInNamespace(b, "nft", `add table inet test; add chain inet test input { type filter hook input priority 0; };
		add rule inet test input udp length > 250 drop`); err != nil {
		t.Fatal(err, out)
	}

	room := startInNamespace(t, a, "room", "room-1", nil)
	config := filepath.Join(t.TempDir(), "avahi.conf")
	if err := os.WriteFile(config, []byte("[publish]\ndisable-publishing=yes\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	// withAvahi runs a shell command with its own D-Bus, Avahi daemon and /run. All of them end with the command.
	withAvahi := func(command string) []string {
		return []string{
			"unshare",
			"--mount",
			"--pid",
			"--fork",
			"sh",
			"-c",
			`mount -t tmpfs none /run && exec dbus-run-session -- sh -c "$0"`,
			`export DBUS_SYSTEM_BUS_ADDRESS=$DBUS_SESSION_BUS_ADDRESS; avahi-daemon -D --no-drop-root --no-chroot --no-rlimits -f ` +
				config + " && " + command,
		}
	}

	host := HostName("room-1")
	waitForOutput(t, b, withAvahi("avahi-resolve -4 --name "+host), host+"\t10.77.0.1\n")
	if out, err := runInNamespace(b, "nft", "delete table inet test"); err != nil {
		t.Fatal(err, out)
	}

	waitForOutput(t, b, withAvahi("avahi-browse --resolve --terminate --parsable "+ServiceType), host+";10.77.0.1;8443;", `"id=room-1"`)
	room.stop(t)
}
