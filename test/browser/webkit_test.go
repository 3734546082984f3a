package browser

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/chromedp/cdproto/input"

	"phonghop/test/prereq"
)

// webkit drives WebKitGTK's MiniBrowser over WebDriver. It uses a mouse, because the driver does not support touch.
type webkit struct {
	sessionURL string // URL of the WebDriver session
}

func (w *webkit) call(ctx context.Context, method, path string, reqBody, respBody any) error {
	var body io.Reader
	if reqBody != nil {
		data, err := json.Marshal(reqBody)
		if err != nil {
			return err
		}
		body = bytes.NewReader(data)
	}

	req, err := http.NewRequestWithContext(ctx, method, w.sessionURL+path, body)
	if err != nil {
		return err
	}

	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer func() { _ = resp.Body.Close() }()

	data, err := io.ReadAll(resp.Body)
	if err != nil {
		return err
	}
	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("%s %s: %s", method, path, data)
	}

	return json.Unmarshal(data, &struct{ Value any }{respBody})
}

// miniBrowserPath returns the path of WebKitGTK's browser or skips the test.
func miniBrowserPath(t testing.TB) string {
	t.Helper()
	for _, pattern := range []string{
		"/usr/lib/*/webkit2gtk-4.1/MiniBrowser",
		"/usr/lib/*/webkit*gtk-*/MiniBrowser",
		"/usr/libexec/webkit*gtk-*/MiniBrowser",
	} {
		if found, err := filepath.Glob(pattern); err == nil && len(found) > 0 {
			return found[0]
		}
	}

	prereq.SkipOrFailIfMissing(t, errors.New("MiniBrowser is not installed: run packaging/debian-packages.sh browser"))
	return ""
}

// newWebKitTab opens WebKitGTK's browser on its own virtual display.
func newWebKitTab(t testing.TB, d device) *browserTab {
	t.Helper()
	program := miniBrowserPath(t)
	driver, err := exec.LookPath("WebKitWebDriver")
	prereq.SkipOrFailIfMissing(t, err)

	free, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	port := free.Addr().(*net.TCPAddr).Port
	_ = free.Close()
	startProcess(t, startXvfb(t, d), driver, "--port="+strconv.Itoa(port))
	w := &webkit{sessionURL: "http://127.0.0.1:" + strconv.Itoa(port)}
	b := &browserTab{t: t, driver: w, device: d}
	b.waitFor("WebKitGTK accepts WebDriver connections", func() bool {
		var ready struct{ Ready bool }
		return w.call(t.Context(), "GET", "/status", nil, &ready) == nil
	})
	var made struct{ SessionID string }

	b.runDriver("open a window", func(ctx context.Context) error {
		return w.call(ctx, "POST", "/session", map[string]any{"capabilities": map[string]any{"alwaysMatch": map[string]any{
			"acceptInsecureCerts": true,
			"webkitgtk:browserOptions": map[string]any{
				"binary": program,
				"args":   []string{"--automation", "--geometry=" + fmt.Sprintf("%dx%d", d.width, d.height)},
			},
		}}}, &made)
	})

	w.sessionURL += "/session/" + made.SessionID
	t.Cleanup(func() { _ = w.call(context.WithoutCancel(t.Context()), "DELETE", "", nil, nil) })
	return b
}

func (w *webkit) navigate(ctx context.Context, url string) error {
	return w.call(ctx, "POST", "/url", map[string]any{"url": url}, nil)
}

func (w *webkit) evaluate(ctx context.Context, expression string) (json.RawMessage, error) {
	var out string
	err := w.call(
		ctx,
		"POST",
		"/execute/sync",
		map[string]any{"script": "return JSON.stringify((" + expression + "))", "args": []any{}},
		&out,
	)

	return json.RawMessage(out), err
}

func (w *webkit) screenshot(ctx context.Context) ([]byte, error) {
	var data string
	if err := w.call(ctx, "GET", "/screenshot", nil, &data); err != nil {
		return nil, err
	}
	return base64.StdEncoding.DecodeString(data)
}

// touch emulates the first finger with the mouse.
func (w *webkit) touch(ctx context.Context, kind input.DispatchTouchEventType, at []point) error {
	if len(at) == 0 {
		at = make([]point, 1)
	}
	return w.performGesture(ctx, pointerSteps(kind, at[0]))
}

func (w *webkit) performGesture(ctx context.Context, steps []map[string]any) error {
	return w.performActions(ctx, []any{
		inputSource("pointer", "mouse", map[string]any{"parameters": map[string]any{"pointerType": "mouse"}}, steps...),
	})
}

func (w *webkit) pressKeys(ctx context.Context, keys string) error {
	return w.performActions(ctx, keyActions(keys))
}

func (w *webkit) typeText(ctx context.Context, text string) error { return w.pressKeys(ctx, text) }

func (w *webkit) performActions(ctx context.Context, actions []any) error {
	return w.call(ctx, "POST", "/actions", map[string]any{"actions": actions}, nil)
}
