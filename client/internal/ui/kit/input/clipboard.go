//go:build !js

package input

import "fyne.io/fyne/v2"

// CopyText copies text to the clipboard.
func CopyText(text string) { fyne.CurrentApp().Clipboard().SetContent(text) }

// ClipboardText returns the text on the clipboard.
func ClipboardText() string { return fyne.CurrentApp().Clipboard().Content() }
