package harness

import (
	"context"
	"strings"
)

// SetClipboard puts text on the screen's clipboard, as copying in another program does.
func (s *Screen) SetClipboard(ctx context.Context, text string) error {
	// xclip leaves a child process that serves the text until the clipboard changes or the screen closes.
	cmd := command(ctx, "xclip", "-selection", "clipboard")
	cmd.Env = s.Env()
	cmd.Stdin = strings.NewReader(text)
	return cmd.Run()
}

// Clipboard returns the text on the screen's clipboard.
func (s *Screen) Clipboard(ctx context.Context) (string, error) {
	cmd := command(ctx, "xclip", "-selection", "clipboard", "-out")
	cmd.Env = s.Env()
	text, err := cmd.Output()
	return string(text), err
}
