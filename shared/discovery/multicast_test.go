//go:build !js

package discovery

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"net/netip"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/dns/dnsmessage"

	"phonghop/shared/keypin"
	"phonghop/test/prereq"
)

const testRoomName = "Phòng họp số 3. Ủy ban"

// The tests re-run this binary inside network namespaces, either as a room or as a device that searches for rooms.
func TestMain(m *testing.M) {
	switch os.Getenv("DISCOVERY_TEST_ROLE") {
	case "room":
		runRoomProcess()
	case "device":
		runDeviceProcess()
	default:
		os.Exit(m.Run())
	}
}

// runRoomProcess advertises a room until its standard input is closed.
func runRoomProcess() {
	ctx, cancel := context.WithCancel(context.Background())
	go func() {
		_, _ = os.Stdin.Read(make([]byte, 1))
		cancel()
	}()
	id := os.Getenv("DISCOVERY_TEST_ID")

	s := Service{ID: id, Name: testRoomName, Version: 1, Fingerprint: keypin.Fingerprint{9}, Port: 8443, Path: "/"}
	if err := Advertise(ctx, s, func(err error) { os.Stderr.WriteString(err.Error() + "\n") }); err != nil {
		os.Stderr.WriteString(err.Error())
		os.Exit(1)
	}
}

// runDeviceProcess prints the room list as one JSON line per change until its standard input is closed.
func runDeviceProcess() {
	b := Browse(context.Background(), Options{
		Probe:         func(context.Context, Room, netip.AddrPort) error { return errors.New("no server there") },
		QueryInterval: 2 * time.Second,
		ExpireAfter:   5 * time.Second,
	})

	end := make(chan struct{})
	go func() {
		_, _ = os.Stdin.Read(make([]byte, 1))
		close(end)
	}()

	out := json.NewEncoder(os.Stdout)
	for {
		select {
		case <-b.Updates():
			_ = out.Encode(b.Rooms())
		case <-end:
			b.Stop()
			if left := leakedGoroutines(5 * time.Second); left != "" {
				os.Stderr.WriteString(left)
				os.Exit(1)
			}
			return
		}
	}
}

// leakedGoroutines waits for zeroconf's goroutines to end, and returns the stacks if they do not.
func leakedGoroutines(timeout time.Duration) string {
	for begin := time.Now(); ; time.Sleep(20 * time.Millisecond) {
		buf := make([]byte, 1<<20)
		stacks := string(buf[:runtime.Stack(buf, true)])
		if !strings.Contains(stacks, "zeroconf") && !strings.Contains(stacks, "readMessages") {
			return ""
		}
		if time.Since(begin) > timeout {
			return stacks
		}
	}
}

// createNamespaces creates two connected network namespaces and removes them after the test.
func createNamespaces(t *testing.T) (a, b string) {
	t.Helper()
	prereq.SkipInQuickTier(t, "root")
	prereq.RequirePrograms(t, "ip")
	suffix := rand.Text()[:8]
	a, b = "phA"+suffix, "phB"+suffix

	run := func(args ...string) error {
		out, err := exec.Command("ip", args...).CombinedOutput()
		if err != nil {
			t.Logf("ip %v: %v %s", args, err, out)
		}
		return err
	}

	t.Cleanup(func() {
		_ = run("netns", "del", a)
		_ = run("netns", "del", b)
	})

	for _, args := range [][]string{
		{"netns", "add", a}, {"netns", "add", b},
		{"link", "add", "ph0", "netns", a, "type", "veth", "peer", "name", "ph0", "netns", b},
		{"-n", a, "addr", "add", "10.77.0.1/24", "dev", "ph0"}, {"-n", b, "addr", "add", "10.77.0.2/24", "dev", "ph0"},
		{"-n", a, "addr", "add", "fd77::1/64", "dev", "ph0", "nodad"}, {"-n", b, "addr", "add", "fd77::2/64", "dev", "ph0", "nodad"},
		{"-n", a, "link", "set", "ph0", "up"}, {"-n", b, "link", "set", "ph0", "up"},
	} {
		prereq.SkipOrFailIfMissing(t, run(args...)) // fails without root
	}

	return a, b
}

type childProcess struct {
	*exec.Cmd
	stdin  interface{ Close() error }
	stderr *strings.Builder
}

// startInNamespace runs this binary in a namespace and sends its output to lines.
func startInNamespace(t *testing.T, ns, role, id string, lines chan<- []Room) childProcess {
	t.Helper()
	cmd := exec.Command("ip", "netns", "exec", ns, os.Args[0])
	cmd.Env = append(os.Environ(), "DISCOVERY_TEST_ROLE="+role, "DISCOVERY_TEST_ID="+id)

	in, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}

	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}

	p := childProcess{cmd, in, &strings.Builder{}}
	cmd.Stderr = p.stderr
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() { _ = cmd.Process.Kill() })
	go func() {
		dec := json.NewDecoder(out)
		for {
			var rooms []Room
			if dec.Decode(&rooms) != nil {
				return
			}
			lines <- rooms
		}
	}()

	return p
}

func (p childProcess) stop(t *testing.T) {
	t.Helper()
	p.stdin.Close()
	if err := p.Wait(); err != nil {
		t.Errorf("%v: %s", err, p.stderr)
	}
}

func waitForRoomList(
	t *testing.T,
	lines <-chan []Room,
	timeout time.Duration,
	description string,
	condition func([]Room) bool,
) time.Duration {
	t.Helper()
	begin := time.Now()
	var last []Room
	for deadline := time.After(timeout); ; {
		select {
		case last = <-lines:
			if condition(last) {
				return time.Since(begin)
			}
		case <-deadline:
			t.Fatalf("not after %v: %s; the list is %+v", timeout, description, last)
		}
	}
}

func TestAcrossTwoNetworkNamespaces(t *testing.T) {
	a, b := createNamespaces(t)
	lines := make(chan []Room, 100)
	room := startInNamespace(t, a, "room", "room-1", nil)
	time.Sleep(3 * time.Second) // its initial announcements are over, so it must be queried
	device := startInNamespace(t, b, "device", "", lines)
	took := waitForRoomList(t, lines, 2*time.Second, "the room is found", func(r []Room) bool { return len(r) == 1 })
	t.Logf("found after %v", took)

	// A second room with the same name on the same host is discovered automatically and listed separately.
	second := startInNamespace(t, a, "room", "room-2", nil)
	var both []Room
	took = waitForRoomList(t, lines, 10*time.Second, "both rooms", func(r []Room) bool {
		both = r
		return len(r) == 2
	})
	t.Logf("second room after %v", took)

	for i, r := range both {
		if r.Name != testRoomName || r.ID != []string{"room-1", "room-2"}[i] || r.Port != 8443 || r.Fingerprint != (keypin.Fingerprint{9}) {
			t.Errorf("%+v", r)
		}
		if want := netip.MustParseAddrPort("10.77.0.1:8443"); r.Addr != want {
			t.Errorf("address %v, want %v", r.Addr, want)
		}
		if len(r.Addrs) < 2 || r.Addrs[1] != netip.MustParseAddrPort("[fd77::1]:8443") {
			t.Errorf("no IPv6 among %v", r.Addrs)
		}
	}

	_ = room.Process.Kill() // without a goodbye packet
	took = waitForRoomList(t, lines, 10*time.Second, "the first leaves", func(r []Room) bool { return len(r) == 1 && r[0].ID == "room-2" })
	t.Logf("gone after %v, with 5 s set", took)
	second.stop(t)
	waitForRoomList(t, lines, 10*time.Second, "the second leaves", func(r []Room) bool { return len(r) == 0 })
	device.stop(t)
	_ = room.Wait() // it was killed
}

func TestStopLeavesNoGoroutine(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error)
	go func() { done <- Advertise(ctx, testService("local-1", "Phòng thử"), func(error) {}) }()
	b := Browse(t.Context(), Options{
		Probe:         func(context.Context, Room, netip.AddrPort) error { return nil },
		QueryInterval: 200 * time.Millisecond,
	})
	time.Sleep(time.Second)
	b.Stop()
	cancel()
	if err := <-done; err != nil {
		t.Error(err)
	}

	if left := leakedGoroutines(6 * time.Second); left != "" {
		t.Errorf("left behind:\n%s", left)
	}
}

func TestAdvertiseRejectsInvalidService(t *testing.T) {
	s := testService("", "x")
	if err := Advertise(t.Context(), s, func(error) {}); err == nil {
		t.Error("a room without id is announced")
	}
}

func TestEncodeDNSQuery(t *testing.T) {
	b, err := encodeDNSQuery()
	if err != nil {
		t.Fatal(err)
	}

	var m dnsmessage.Message
	if err := m.Unpack(b); err != nil || len(m.Questions) != 1 {
		t.Fatalf("%+v, %v", m, err)
	}
	if q := m.Questions[0]; q.Name.String() != "_phonghop._tcp.local." || q.Type != dnsmessage.TypePTR || q.Class != 0x8001 || m.Response {
		t.Errorf("%+v", m)
	}
}

// Two machines cloned from one image have the same host name, but their rooms must announce different mDNS host names.
func TestHostNameIsUniquePerRoom(t *testing.T) {
	a, b := HostName("room_A-1"), HostName("room_A-2")
	if a == b || a != HostName("room_A-1") || !regexp.MustCompile(`^phonghop-[0-9a-f]{10}\.local$`).MatchString(a) {
		t.Errorf("%s and %s", a, b)
	}
}
