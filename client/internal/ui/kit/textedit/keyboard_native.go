//go:build !js

package textedit

import (
	"runtime"
	"strings"

	"phonghop/client/internal/ui/kit/input"
)

// OpenKeyboard does nothing on native platforms, where Fyne handles text input.
func (*Editor) OpenKeyboard() {}

// CloseKeyboard does nothing on native platforms.
func (*Editor) CloseKeyboard() {}

func (*Editor) syncKeyboard() {}

func canReadClipboard() bool { return true }

func readClipboard(use func(string)) { use(input.ClipboardText()) }

// clipboardForm returns text with the line breaks of the system, which GLFW does not convert.
func clipboardForm(text string) string {
	if runtime.GOOS == "windows" {
		return strings.ReplaceAll(text, "\n", "\r\n")
	}
	return text
}
