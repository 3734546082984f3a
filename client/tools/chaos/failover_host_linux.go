package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"time"
)

const (
	testProcessIP = "10.77.0.100" // the test process's address on the bridge that joins the hosts
	roomPort      = "9001"
	hostDisksDir  = "/run/hosts" // the hosts' disks, in the sandbox's own /run
)

// runCommand runs a program until it exits. The error includes the program's output.
func runCommand(ctx context.Context, args ...string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, 3*time.Minute)
	defer cancel()

	cmd := exec.CommandContext(ctx, args[0], args[1:]...) //nolint:gosec // the test's own commands
	cmd.WaitDelay = time.Second

	out, err := cmd.CombinedOutput()
	if err != nil {
		return string(out), fmt.Errorf("%s: %w: %s", strings.Join(args, " "), err, out)
	}

	return strings.TrimSpace(string(out)), nil
}

// runShell runs a script that ends at its first error; args are $1 and so on.
func runShell(ctx context.Context, script string, args ...string) error {
	_, err := runCommand(ctx, append([]string{"sh", "-ec", script, "sh"}, args...)...)
	return err
}

// prepareSandbox creates the virtual network for the simulated hosts. This network has no route to any outside network.
func prepareSandbox(ctx context.Context, logDir string) error {
	// The log folder may be under /run, and the sandbox is about to mount an empty file system there.
	if strings.HasPrefix(logDir, "/run/") {
		return errors.New("set TMPDIR to a folder outside /run")
	}
	if err := syscall.Mount("proc", "/proc", "proc", 0, ""); err != nil {
		return fmt.Errorf("mount /proc: %w", err)
	}

	return runShell(ctx, `mount -t tmpfs -o mode=755,size=8g tmpfs /run
		mkdir -m 755 /run/postgresql "$2"
		ip link set lo up
		ip link add name lan address 02:00:00:00:00:64 type bridge
		ip address add "$1/24" dev lan
		ip link set lan up`, testProcessIP, hostDisksDir)
}

// testHost is a simulated machine. It has its own network, processes, /etc and data folders,
// so the installation scripts run unchanged and use their real paths.
type testHost struct {
	name, address   string
	rootDir, logDir string
	database        *postgres // reached by its Unix socket, whatever happens to the network
	server          *server
	reachable       atomic.Bool // the host is running and not isolated

	init          *exec.Cmd // nil while the host is off
	removeLatency func(context.Context) error
}

func newTestHost(ctx context.Context, name, address, logDir string) (*testHost, error) {
	programs, err := postgresBinDir()
	if err != nil {
		return nil, err
	}

	h := &testHost{name: name, address: address, rootDir: filepath.Join(hostDisksDir, name), logDir: logDir}
	h.database = &postgres{binDir: programs, dir: filepath.Join(h.rootDir, "run")}
	h.server = &server{
		binaryPath: filepath.Join(h.rootDir, "phonghop-server"),
		dir:        logDir,
		name:       name + "-server",
		dataDir:    filepath.Join(h.rootDir, "phonghop"),
		address:    net.JoinHostPort(address, roomPort),
	}

	err = runShell(ctx, `umask 022; mkdir "$3"; cd "$3"
		cp -a /etc etc
		rm -rf etc/postgresql/* etc/phonghop etc/phonghop-ha etc/patroni/config.yml
		install -d -o postgres -g postgres postgresql run
		install -d -o etcd -m 700 etcd
		install -d -g postgres -m 1775 "$4/$1-postgresql"
		ip netns add "$1"
		ip link add name "$1" type veth peer name eth0 netns "$1"
		ip link set dev "$1" master lan up
		ip -n "$1" address add "$2/24" dev eth0
		ip -n "$1" link set eth0 up
		ip -n "$1" link set lo up`, name, address, h.rootDir, logDir)
	if err != nil {
		return nil, err
	}

	return h, h.database.setSystemUser("postgres")
}

// boot starts the host without any service.
func (h *testHost) boot(ctx context.Context, program string) error {
	const script = `mount -t proc proc /proc
		mount -t tmpfs tmpfs /dev/shm
		rm -rf "$1"/run/* "$1"/run/.s.*
		mount --bind "$1/run" /run/postgresql
		mount --bind "$1/postgresql" /var/lib/postgresql
		mount --bind "$1/etcd" /var/lib/etcd
		mount --bind "$2" /var/log/postgresql
		mount --bind "$1/etc" /etc
		echo ready
		sleep infinity & wait`

	//nolint:gosec // the test's own
	cmd := exec.CommandContext(
		context.WithoutCancel(ctx),
		"nsenter",
		"--net=/run/netns/"+h.name,
		"sh",
		"-ec",
		script,
		"init",
		h.rootDir,
		filepath.Join(h.logDir, h.name+"-postgresql"),
	)

	cmd.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWPID | syscall.CLONE_NEWIPC | syscall.CLONE_NEWNS}
	cmd.Stderr = os.Stderr

	out, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}

	h.init = cmd
	if _, err := out.Read(make([]byte, 16)); err != nil {
		return fmt.Errorf("boot %s: %w", h.name, err)
	}

	// The server process stays in the test's PID namespace, so that the test can pause the process and wait for its
	// exit.
	wrapper := fmt.Sprintf(`#!/bin/sh
		exec nsenter -t %d -n -m unshare --mount-proc sh -ec 'set -a; . /etc/phonghop/server.env; exec "$@"' sh '%s' "$@"
		`, cmd.Process.Pid, program)
	h.reachable.Store(true)

	return os.WriteFile(h.server.binaryPath, []byte(wrapper), 0o700) //nolint:gosec // a script
}

// commandLineOnHost returns the command line that runs a program on the host.
func (h *testHost) commandLineOnHost(args ...string) []string {
	return append([]string{
		"nsenter",
		"-t",
		strconv.Itoa(h.init.Process.Pid),
		"-n",
		"-m",
		"-p",
		"-i",
		"env",
		"-i",
		"LANG=C.UTF-8",
		"PATH=/usr/sbin:/usr/bin:/sbin:/bin",
	}, args...)
}

// runHAScript runs a script of packaging/ha on the host.
func (h *testHost) runHAScript(ctx context.Context, script string, args ...string) (string, error) {
	path, err := filepath.Abs(filepath.Join("packaging", "ha", script))
	if err != nil {
		return "", err
	}
	return runCommand(ctx, h.commandLineOnHost(append([]string{path}, args...)...)...)
}

// startPatroni starts etcd and Patroni on the host in the same way as Debian's etcd.service and patroni.service.
func (h *testHost) startPatroni(ctx context.Context) error {
	const script = `(set -a; . /etc/default/etcd; exec setpriv --reuid etcd --regid etcd --init-groups etcd) >>"$1-etcd.log" 2>&1 &
		HOME=/var/lib/postgresql setpriv --reuid postgres --regid postgres --init-groups patroni /etc/patroni/config.yml >>"$1-patroni.log" 2>&1 &`
	_, err := runCommand(ctx, h.commandLineOnHost("sh", "-ec", script, "sh", filepath.Join(h.logDir, h.name))...)
	return err
}

// kill ends all processes of the host at once. The host's network stays up, so its peers see connection resets.
func (h *testHost) kill() {
	h.reachable.Store(false)
	if h.init != nil {
		_ = h.init.Process.Kill()
		h.server.kill()
		_ = h.init.Wait() // the error only reports the kill signal
		h.init = nil
	}
}

// powerOff simulates a power cut: it ends all processes without notifying the other hosts.
func (h *testHost) powerOff(ctx context.Context) error {
	err := h.setFirewallRules(ctx, "drop", "drop")
	h.kill()
	return err
}

// isolate cuts the host off from the other hosts. Devices still reach it.
func (h *testHost) isolate(ctx context.Context) error {
	h.reachable.Store(false)
	return h.setFirewallRules(ctx, "iif eth0 ip saddr != "+testProcessIP+" drop", "oif eth0 ip daddr != "+testProcessIP+" drop")
}

// setFirewallRules replaces the host's nftables rules for incoming and outgoing packets.
func (h *testHost) setFirewallRules(ctx context.Context, inputRules, outputRules string) error {
	rules := fmt.Sprintf(`flush ruleset
		table inet faults {
			chain incoming { type filter hook input priority 0; %s
			}
			chain outgoing { type filter hook output priority 0; %s
			}
		}`, inputRules, outputRules)
	return runShell(ctx, `echo "$2" | nsenter --net="/run/netns/$1" nft -f -`, h.name, rules)
}

// addLatency delays each packet from and to the host by 30 to 50 ms. It uses VDE's wirefilter, because not every
// kernel has netem.
func (h *testHost) addLatency(ctx context.Context) error {
	folder, err := os.MkdirTemp(hostDisksDir, "vde")
	if err != nil {
		return err
	}

	err = runShell(ctx, `ip link add name slow type bridge
		ip tuntap add dev near mode tap
		ip tuntap add dev far mode tap
		ip link set dev near master slow up
		ip link set dev far master lan up
		ip link set dev slow up
		vde_switch --daemon --hub --tap near --sock "$2/hub" --pidfile "$2/hub.pid" </dev/null >"$2/log" 2>&1
		until [ -S "$2/hub/ctl" ]; do sleep 0.1; done
		setsid -f sh -c 'echo $$ >"$1/wire.pid"; sleep infinity | wirefilter -v "$1/hub:tap://far" -d 40+10' sh "$2" </dev/null >>"$2/log" 2>&1
		until ip link show dev far | grep -q LOWER_UP; do sleep 0.1; done
		ip link set dev "$1" master slow`, h.name, folder)
	if err != nil {
		return err
	}

	h.removeLatency = func(ctx context.Context) error {
		return runShell(ctx, `ip link set dev "$1" master lan
			kill -9 "$(cat "$2/hub.pid")" "-$(cat "$2/wire.pid")"
			for link in near far slow; do ip link delete dev $link; done`, h.name, folder)
	}

	began := time.Now()
	conn, err := (&net.Dialer{Timeout: time.Minute}).DialContext(ctx, "tcp", h.server.address)
	if err != nil {
		return err
	}
	if took := time.Since(began); took < 50*time.Millisecond {
		err = fmt.Errorf("the link is not delayed: a round trip took %s", took)
	}

	return errors.Join(err, conn.Close())
}

// restoreNetwork undoes setFirewallRules, isolate and addLatency.
func (h *testHost) restoreNetwork(ctx context.Context) error {
	err := h.setFirewallRules(ctx, "", "")
	if h.removeLatency != nil {
		err = errors.Join(err, h.removeLatency(ctx))
		h.removeLatency = nil
	}
	h.reachable.Store(h.init != nil)
	return err
}
