package harness

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// InputMethod is an input method for typing Vietnamese with Telex.
type InputMethod string

// The input methods of Linux desktops.
const (
	IBus  InputMethod = "ibus"
	Fcitx InputMethod = "fcitx"
)

// CheckInputMethodTools checks that the programs needed for input methods are installed. The error names a missing
// program.
func CheckInputMethodTools() error {
	for _, tool := range []string{"dbus-daemon", "xprop", "ibus-daemon", "fcitx5"} {
		if _, err := exec.LookPath(tool); err != nil {
			return fmt.Errorf("%s is missing; run packaging/debian-packages.sh typing", tool)
		}
	}
	return nil
}

// dbusConfig configures a private session bus without service activation.
const dbusConfig = `<!DOCTYPE busconfig PUBLIC "-//freedesktop//DTD D-Bus Bus Configuration 1.0//EN" "http://www.freedesktop.org/standards/dbus/1.0/busconfig.dtd">
<busconfig>
  <type>session</type>
  <listen>unix:path=%s</listen>
  <auth>EXTERNAL</auth>
  <policy context="default"><allow send_destination="*" eavesdrop="true"/><allow eavesdrop="true"/><allow own="*"/></policy>
</busconfig>
`

// fcitxProfile makes UniKey the default of fcitx5.
const fcitxProfile = `[Groups/0]
Name=Default
Default Layout=us
DefaultIM=unikey

[Groups/0/Items/0]
Name=unikey

[GroupOrder]
0=Default
`

// startInputMethod starts an input method with private settings on a screen. It returns the environment variables for
// the programs that use the input method. Call it before starting those programs.
func (h *Env) startInputMethod(ctx context.Context, sc *Screen, k InputMethod) ([]string, error) {
	client := append(sc.Env(), "XMODIFIERS=@im="+string(k), "LC_ALL=C.UTF-8")
	env, err := h.startSessionBus(ctx, sc.Spec.Name, client)
	if err != nil {
		return nil, err
	}

	program := "ibus-daemon"
	args := []string{"--xim", "--panel=disable", "--config=disable"}
	if k == Fcitx {
		program = "fcitx5"
		args = []string{"--disable=wayland,waylandim,notifications,notificationitem,kimpanel"}
	}

	if _, err := h.Start("input method of "+sc.Spec.Name, program, args, env); err != nil {
		return nil, err
	}

	output := func(ctx context.Context, program string, args ...string) string {
		cmd := command(ctx, program, args...)
		cmd.Env = env
		out, _ := cmd.Output() // the caller polls
		return strings.TrimSpace(string(out))
	}

	return client, h.WaitFor(ctx, string(k)+" is ready", func(ctx context.Context) (bool, error) {
		if !strings.Contains(output(ctx, "xprop", "-root", "XIM_SERVERS"), "@server="+string(k)) {
			return false, nil
		}
		if k == Fcitx {
			return true, nil
		}
		output(ctx, "ibus", "engine", "Unikey")
		return output(ctx, "ibus", "engine") == "Unikey", nil
	})
}

// wakeFcitx sends Fcitx an X event by setting a property of the root window. fcitx5 5.0.21 sometimes answers a program's
// XOpenIM only when its next X event arrives, and a virtual screen without windows produces none.
func wakeFcitx(ctx context.Context, sc *Screen) error {
	cmd := command(ctx, "xprop", "-root", "-format", "PHONGHOP_WAKE", "8s", "-set", "PHONGHOP_WAKE", "1")
	cmd.Env = sc.Env()
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("wake Fcitx: %w %s", err, out)
	}
	return nil
}

// startSessionBus creates a private home directory and starts a D-Bus session for the input method. It returns env
// extended with the variables for that directory and that session.
func (h *Env) startSessionBus(ctx context.Context, name string, env []string) ([]string, error) {
	home := filepath.Join(h.Dir, name+".home")
	bus := filepath.Join(home, "bus")
	for name, text := range map[string]string{"bus.conf": fmt.Sprintf(dbusConfig, bus), "fcitx5/profile": fcitxProfile} {
		file := filepath.Join(home, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, []byte(text), 0o600)); err != nil {
			return nil, err
		}
	}

	env = append(slices.Clone(env), "HOME="+home, "XDG_CONFIG_HOME="+home, "XDG_CACHE_HOME="+home, "XDG_RUNTIME_DIR="+home,
		"DBUS_SESSION_BUS_ADDRESS=unix:path="+bus, "GSETTINGS_BACKEND=memory", "NO_AT_BRIDGE=1")

	_, err := h.Start("D-Bus of "+name, "dbus-daemon", []string{"--nofork", "--config-file", filepath.Join(home, "bus.conf")}, env)
	if err != nil {
		return nil, err
	}

	return env, h.WaitFor(ctx, "D-Bus is ready", func(context.Context) (bool, error) {
		_, err := os.Stat(bus)
		if errors.Is(err, fs.ErrNotExist) {
			return false, nil
		}
		return err == nil, err
	})
}
