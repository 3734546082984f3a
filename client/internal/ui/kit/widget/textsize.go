package widget

import (
	"sync"

	"fyne.io/fyne/v2"
)

// textSizes caches text measurements. Fyne's own cache is several times slower, and screens measure the same few
// hundred strings on every frame.
var textSizes = struct {
	sync.Mutex
	known map[textKey]fyne.Size
}{known: map[textKey]fyne.Size{}}

type textKey struct {
	text string
	font fontSpec
}

// Cache limits: the number of texts and the length of each in bytes.
const (
	maxCachedTexts     = 20_000
	maxCachedTextBytes = 200
)

// Measure returns the size of text on one line.
func (s Style) Measure(text string) fyne.Size {
	key := textKey{text, s.font()}
	textSizes.Lock()
	size, ok := textSizes.known[key]
	textSizes.Unlock()
	if ok {
		return size
	}
	size = fyne.MeasureText(text, key.font.size, fyne.TextStyle{Bold: s.Bold})
	if len(text) > maxCachedTextBytes {
		return size
	}
	textSizes.Lock()
	defer textSizes.Unlock()
	if len(textSizes.known) >= maxCachedTexts {
		clear(textSizes.known)
	}
	textSizes.known[key] = size
	return size
}
