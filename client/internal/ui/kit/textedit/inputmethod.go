package textedit

import (
	"strings"

	"fyne.io/fyne/v2"
)

// inputContext returns what a browser's input method sees: a line break, and the paragraph up to the cursor. The line break gives
// an on-screen keyboard something to delete at the start of a paragraph, or when there is a selection.
func (d *document) inputContext() string {
	b := d.find(d.cursor.Block)
	if b == nil || d.hasSelection() {
		return "\n"
	}

	from, _ := paragraphAround(b.runes, d.cursor.Offset)
	return "\n" + string(b.runes[from:d.cursor.Offset])
}

// endInSameWord reports whether an input method that has composed one context can go on in another.
func endInSameWord(composed, context string) bool {
	lastWord := func(s string) string { return s[strings.LastIndexAny(s, " \n")+1:] }
	return lastWord(cleanText(composed)) == lastWord(context)
}

// typeDifference applies an input method's change of the context as Backspace and typed runes. A composition is therefore ordinary
// text from its first letter on, and is undone like a typed word.
func (e *Editor) typeDifference(before, after string) {
	old := []rune(before)
	next := []rune(after)
	same, _ := commonEnds(old, next)

	e.act(func() {
		for range old[same:] {
			e.pressKey(fyne.KeyBackspace, 0)
		}

		for _, r := range next[same:] {
			if r == '\n' {
				e.pressKey(fyne.KeyReturn, 0)
			} else {
				e.TypedRune(r)
			}
		}
	})
}
