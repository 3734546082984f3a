package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"image"
	"image/png"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"time"
)

// poppler runs Poppler's command-line tools, the reference implementation.
type poppler struct{ dir string }

const pageTimeout = 30 * time.Second

// errUnreadable means that a reference program cannot open the file or page.
var errUnreadable = errors.New("the reference program cannot open it")

func (p poppler) extractText(ctx context.Context, file string, page int) (string, error) {
	n := strconv.Itoa(page)
	out, err := p.runTool(ctx, "pdftotext", "-q", "-enc", "UTF-8", "-f", n, "-l", n, file, "-")
	return string(out), err
}

func (p poppler) render(ctx context.Context, file string, page, width int) (image.Image, error) {
	n := strconv.Itoa(page)
	to := filepath.Join(p.dir, "page")

	_, err := p.runTool(ctx, "pdftoppm", "-q", "-png", "-cropbox", "-singlefile", "-f", n, "-l", n,
		"-scale-to-x", strconv.Itoa(width), "-scale-to-y", "-1", file, to)
	if err != nil {
		return nil, err
	}
	defer os.Remove(to + ".png")

	data, err := os.ReadFile(to + ".png") //nolint:gosec // just written by pdftoppm
	if errors.Is(err, os.ErrNotExist) {
		return nil, errUnreadable
	}
	if err != nil {
		return nil, err
	}

	img, err := png.Decode(bytes.NewReader(data))
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errUnreadable, err)
	}

	return img, nil
}

func (p poppler) runTool(ctx context.Context, program string, args ...string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, fileTimeout)
	defer cancel()

	cmd := exec.CommandContext(ctx, program, args...)          //nolint:gosec // a tool for developers
	cmd.Env = append(os.Environ(), "TZ=UTC", "LC_ALL=C.UTF-8") // for the times that pdfsig prints

	out, err := cmd.Output()
	if errors.Is(err, exec.ErrNotFound) {
		return nil, fmt.Errorf("%w (Debian: poppler-utils)", err)
	}
	if err != nil {
		return out, errUnreadable
	}

	return out, nil
}
