package browser

import (
	"bufio"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/gorilla/websocket"

	"phonghop/test/prereq"
)

// firefox drives a Firefox tab over WebDriver BiDi, which Firefox implements itself.
type firefox struct {
	ws        *websocket.Conn
	tabID     string
	onConsole func(string)

	mu               sync.Mutex
	lastID           int
	responseChanByID map[int]chan bidiMessage
	closeErr         error
	fingersDown      int
}

// bidiMessage is a response or an event from Firefox.
type bidiMessage struct {
	ID      int             `json:"id"`
	Type    string          `json:"type"`
	Method  string          `json:"method"`
	Error   string          `json:"error"`
	Message string          `json:"message"`
	Result  json.RawMessage `json:"result"`
	Params  json.RawMessage `json:"params"`
}

// firefoxSettings emulate a tablet and disable background activity.
const firefoxSettings = `user_pref("dom.w3c_touch_events.enabled", 1);
user_pref("webgl.force-enabled", true);
user_pref("intl.accept_languages", "vi");
user_pref("browser.shell.checkDefaultBrowser", false);
user_pref("app.normandy.enabled", false);
user_pref("datareporting.policy.dataSubmissionEnabled", false);
user_pref("toolkit.telemetry.server", "");
user_pref("network.captive-portal-service.enabled", false);
user_pref("network.connectivity-service.enabled", false);
`

// newFirefoxTab opens Firefox and emulates device d. It installs the server's CA certificate in Firefox as the help
// page describes.
func newFirefoxTab(t testing.TB, srv *testServer, d device) *browserTab {
	t.Helper()
	profile := t.TempDir()
	if err := os.WriteFile(filepath.Join(profile, "user.js"), []byte(firefoxSettings), 0o600); err != nil {
		t.Fatal(err)
	}

	addCAToNSS(t, profile, srv.fetchBody("/authority.pem"))
	program, err := exec.LookPath("firefox-esr")
	if err != nil {
		program, err = exec.LookPath("firefox")
	}

	prereq.SkipOrFailIfMissing(t, err)
	startProcess(t, startXvfb(t, d), program, "--no-remote", "--profile", profile, "--remote-debugging-port=0", "about:blank")

	b := &browserTab{t: t, device: d}
	f := &firefox{responseChanByID: map[int]chan bidiMessage{}, onConsole: b.logConsole}
	b.driver = f

	b.waitFor("Firefox accepts WebDriver connections", func() bool {
		var at struct {
			Port int `json:"ws_port"`
		}

		data, err := os.ReadFile(filepath.Join(profile, "WebDriverBiDiServer.json"))
		if err != nil || json.Unmarshal(data, &at) != nil {
			return false
		}

		ws, resp, err := websocket.DefaultDialer.DialContext(t.Context(), "ws://127.0.0.1:"+strconv.Itoa(at.Port)+"/session", nil)
		if err != nil {
			return false
		}

		_ = resp.Body.Close()
		f.ws = ws
		return true
	})

	ended := make(chan struct{})
	go func() {
		defer close(ended)
		f.readLoop()
	}()
	t.Cleanup(func() {
		_ = f.ws.Close()
		<-ended
	})
	ctx, cancel := context.WithTimeout(t.Context(), waitTimeout)
	defer cancel()

	if err := f.startSession(ctx, d); err != nil {
		t.Fatal(err)
	}

	return b
}

// startXvfb starts a virtual display, which Firefox needs for WebGL, and returns its environment.
func startXvfb(t testing.TB, d device) []string {
	t.Helper()
	number, writeEnd, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}

	cmd := exec.CommandContext(
		t.Context(),
		"Xvfb",
		"-displayfd",
		"3",
		"-nolisten",
		"tcp",
		"-screen",
		"0",
		fmt.Sprintf("%dx%dx24", d.width+200, d.height+200),
	)

	cmd.ExtraFiles = []*os.File{writeEnd}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	})
	_ = writeEnd.Close()

	output, err := bufio.NewReader(number).ReadString('\n')
	if err != nil {
		t.Fatalf("Xvfb: %v", err)
	}

	_ = number.Close()
	return append(os.Environ(), "DISPLAY=:"+strings.TrimSpace(output), "WAYLAND_DISPLAY=", "MOZ_ENABLE_WAYLAND=0")
}

// startProcess starts a program that is killed when the test ends.
func startProcess(t testing.TB, env []string, program string, arguments ...string) {
	t.Helper()
	cmd := exec.Command(program, arguments...)
	cmd.Env = env
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // to kill its child processes too
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() {
		_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGTERM)
		stop := time.AfterFunc(20*time.Second, func() { _ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) })
		_ = cmd.Wait()
		stop.Stop()
	})
}

// addCAToNSS installs a CA certificate in the NSS database in a directory.
func addCAToNSS(t testing.TB, dir string, caCert []byte) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "phonghop.crt")
	if err := os.WriteFile(file, caCert, 0o600); err != nil {
		t.Fatal(err)
	}

	for _, args := range [][]string{
		{"-d", "sql:" + dir, "-N", "--empty-password"},
		{"-d", "sql:" + dir, "-A", "-t", "C,,", "-n", "phonghop", "-i", file},
	} {
		if out, err := exec.Command("certutil", args...).CombinedOutput(); err != nil {
			t.Fatalf("certutil %v: %v\n%s", args, err, out)
		}
	}
}

func (f *firefox) startSession(ctx context.Context, d device) error {
	if _, err := f.call(ctx, "session.new", map[string]any{"capabilities": map[string]any{}}); err != nil {
		return err
	}

	data, err := f.call(ctx, "browsingContext.getTree", map[string]any{})
	if err != nil {
		return err
	}

	var tree struct{ Contexts []struct{ Context string } }
	if err := json.Unmarshal(data, &tree); err != nil || len(tree.Contexts) == 0 {
		return errors.Join(fmt.Errorf("no tab in %s", data), err)
	}

	f.tabID = tree.Contexts[0].Context
	if _, err := f.call(ctx, "session.subscribe", map[string]any{"events": []string{"log.entryAdded"}}); err != nil {
		return err
	}

	_, err = f.call(ctx, "browsingContext.setViewport", map[string]any{
		"context": f.tabID, "viewport": map[string]any{"width": d.width, "height": d.height}, "devicePixelRatio": d.scale,
	})
	return err
}

// readLoop delivers responses to their callers until the connection closes.
func (f *firefox) readLoop() {
	for {
		var a bidiMessage
		err := f.ws.ReadJSON(&a)
		f.mu.Lock()

		if err != nil {
			f.closeErr = err
			for _, to := range f.responseChanByID {
				close(to)
			}
			f.responseChanByID = nil
			f.mu.Unlock()
			return
		}

		to := f.responseChanByID[a.ID]
		delete(f.responseChanByID, a.ID)
		f.mu.Unlock()

		switch {
		case a.Type == "event":
			var entry struct{ Type, Level, Text string }
			if json.Unmarshal(a.Params, &entry) == nil {
				kind := entry.Level
				// Firefox reports a failed or interrupted WebSocket like an uncaught exception.
				isSocketError := strings.Contains(entry.Text, "connection to") && strings.Contains(entry.Text, " wss://")
				if entry.Type == "javascript" && entry.Level == "error" && !isSocketError {
					kind = "exception"
				}
				f.onConsole(kind + ": " + entry.Text)
			}
		case to != nil:
			to <- a
		}
	}
}

func (f *firefox) call(ctx context.Context, method string, params any) (json.RawMessage, error) {
	to := make(chan bidiMessage, 1)
	f.mu.Lock()
	if f.closeErr != nil {
		defer f.mu.Unlock()
		return nil, fmt.Errorf("%s: the connection to Firefox is closed: %w", method, f.closeErr)
	}

	f.lastID++
	f.responseChanByID[f.lastID] = to
	err := f.ws.WriteJSON(map[string]any{"id": f.lastID, "method": method, "params": params})
	f.mu.Unlock()
	if err != nil {
		return nil, err
	}

	select {
	case a, ok := <-to:
		switch {
		case !ok:
			return nil, fmt.Errorf("%s: Firefox closed the connection", method)
		case a.Type == "error":
			return nil, fmt.Errorf("%s: %s: %s", method, a.Error, a.Message)
		}
		return a.Result, nil
	case <-ctx.Done():
		return nil, fmt.Errorf("%s: %w", method, ctx.Err())
	}
}

func (f *firefox) navigate(ctx context.Context, url string) error {
	_, err := f.call(ctx, "browsingContext.navigate", map[string]any{"context": f.tabID, "url": url, "wait": "complete"})
	return err
}

func (f *firefox) evaluate(ctx context.Context, expression string) (json.RawMessage, error) {
	data, err := f.call(ctx, "script.evaluate", map[string]any{
		"expression": "JSON.stringify((" + expression + "))", "target": map[string]any{"context": f.tabID}, "awaitPromise": false,
	})
	if err != nil {
		return nil, err
	}

	var out struct {
		Type             string
		Result           struct{ Value string }
		ExceptionDetails struct{ Text string }
	}
	if err := json.Unmarshal(data, &out); err != nil || out.Type != "success" {
		return nil, errors.Join(errors.New(out.ExceptionDetails.Text), err)
	}

	return json.RawMessage(out.Result.Value), nil
}

func (f *firefox) screenshot(ctx context.Context) ([]byte, error) {
	data, err := f.call(ctx, "browsingContext.captureScreenshot", map[string]any{"context": f.tabID})
	if err != nil {
		return nil, err
	}

	var shot struct{ Data string }
	if err := json.Unmarshal(data, &shot); err != nil {
		return nil, err
	}

	return base64.StdEncoding.DecodeString(shot.Data)
}

// touch sends the actions of all fingers in one WebDriver step, so that the fingers move and lift at the same time.
func (f *firefox) touch(ctx context.Context, kind input.DispatchTouchEventType, at []point) error {
	if kind == input.DispatchTouchEventTypeTouchEnd {
		at = make([]point, f.fingersDown)
	}
	f.fingersDown = len(at)
	return f.performActions(ctx, fingerActions(kind, at))
}

func (f *firefox) pressKeys(ctx context.Context, keys string) error {
	return f.performActions(ctx, keyActions(keys))
}

func (f *firefox) typeText(ctx context.Context, text string) error { return f.pressKeys(ctx, text) }

func (f *firefox) performActions(ctx context.Context, actions []any) error {
	_, err := f.call(ctx, "input.performActions", map[string]any{"context": f.tabID, "actions": actions})
	return err
}

func (f *firefox) performGesture(ctx context.Context, steps []map[string]any) error {
	return f.performActions(ctx, []any{touchInputSource(0, steps)})
}
