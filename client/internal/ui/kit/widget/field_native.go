//go:build !js

package widget

import "fyne.io/fyne/v2"

// openKeyboard and closeKeyboard do nothing on native platforms, where Fyne handles text input.
func openKeyboard(*textEntry)  {}
func closeKeyboard(*textEntry) {}

// caretOf returns the number of runes before the cursor.
func caretOf(l *textEntry) int { return l.CursorTextOffset() }

// insertInto inserts text at the cursor and moves the cursor after it.
func insertInto(l *textEntry, _ int, text string) {
	l.Entry.TypedShortcut(&fyne.ShortcutPaste{Clipboard: fixedClipboard(text)})
}

// fixedClipboard is a read-only clipboard with constant content.
type fixedClipboard string

func (s fixedClipboard) Content() string { return string(s) }
func (fixedClipboard) SetContent(string) {}
