package widget

import (
	"sync"

	"fyne.io/fyne/v2"
)

// textSizeCache caches text measurements. Fyne's own cache is several times slower, and screens measure the same few
// hundred strings on every frame.
var textSizeCache = struct {
	sync.Mutex
	known map[textSizeCacheKey]fyne.Size
}{known: map[textSizeCacheKey]fyne.Size{}}

type textSizeCacheKey struct {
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
	key := textSizeCacheKey{text, s.font()}
	textSizeCache.Lock()
	size, ok := textSizeCache.known[key]
	textSizeCache.Unlock()
	if ok {
		return size
	}
	size = fyne.MeasureText(text, key.font.size, fyne.TextStyle{Bold: s.Bold})
	if len(text) > maxCachedTextBytes {
		return size
	}
	textSizeCache.Lock()
	defer textSizeCache.Unlock()
	if len(textSizeCache.known) >= maxCachedTexts {
		clear(textSizeCache.known)
	}
	textSizeCache.known[key] = size
	return size
}
