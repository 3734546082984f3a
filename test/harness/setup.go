package harness

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
)

// StartServerWithSetupPage starts the server on an empty data directory, sends the setup page's form with the given
// fields, and waits until the room is healthy. It returns the HTML of the form.
func (h *Env) StartServerWithSetupPage(ctx context.Context, fields map[string]string) (page string, err error) {
	if err := h.chooseAddress(ctx, "127.0.0.1:0", false); err != nil {
		return "", err
	}
	if err := h.startServerProcess("--first-page"); err != nil {
		return "", err
	}

	err = h.WaitFor(ctx, "the setup page is served", func(ctx context.Context) (bool, error) {
		page, _ = h.requestSetupPage(ctx, http.MethodGet, nil)
		return page != "", nil
	})
	if err != nil {
		return "", err
	}

	form := url.Values{}
	for name, value := range fields {
		form.Set(name, value)
	}

	if _, err := h.requestSetupPage(ctx, http.MethodPost, form); err != nil {
		return "", err
	}

	return page, h.waitUntilHealthy(ctx)
}

func (h *Env) requestSetupPage(ctx context.Context, method string, form url.Values) (string, error) {
	req, err := http.NewRequestWithContext(ctx, method, "http://"+h.listenAddr+"/", strings.NewReader(form.Encode()))
	if err != nil {
		return "", err
	}

	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		return "", err
	}
	defer func() { _ = res.Body.Close() }()

	body, err := io.ReadAll(res.Body)
	if res.StatusCode != http.StatusOK {
		return "", fmt.Errorf("setup page: %s", res.Status)
	}

	return string(body), err
}
