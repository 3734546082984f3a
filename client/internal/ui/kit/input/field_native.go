//go:build !js

package input

import "fyne.io/fyne/v2"

// OpenKeyboard and CloseKeyboard do nothing on native platforms, where Fyne handles text input.
func (*textEntry) OpenKeyboard()  {}
func (*textEntry) CloseKeyboard() {}

// caretOffsetOf returns the number of runes before the cursor.
func caretOffsetOf(entry *textEntry) int { return entry.CursorTextOffset() }

// insertTextIntoEntry inserts text at the cursor and moves the cursor after it.
func insertTextIntoEntry(entry *textEntry, _ int, text string) {
	entry.Entry.TypedShortcut(&fyne.ShortcutPaste{Clipboard: fixedClipboard(text)})
}

// fixedClipboard is a read-only clipboard with constant content.
type fixedClipboard string

func (s fixedClipboard) Content() string { return string(s) }
func (fixedClipboard) SetContent(string) {}
