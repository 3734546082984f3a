package render

import (
	"sync"

	"fyne.io/fyne/v2"
)

// Font is a resolved font size, in canvas units, and weight.
type Font struct {
	Size float32
	Bold bool
}

type measuredText struct {
	text string
	font Font
}

// textSizes caches text measurements. Fyne's own cache is several times slower, and a long list measures thousands of
// mostly repeated words.
var textSizes = struct {
	sync.Mutex
	known map[measuredText]fyne.Size
}{known: map[measuredText]fyne.Size{}}

// Cache limits: the number of texts and the length of each in bytes.
const maxCachedTexts, maxCachedTextBytes = 40_000, 200

// Measure returns the size of text on one line. It is safe for concurrent use.
func (f Font) Measure(text string) fyne.Size {
	key := measuredText{text, f}
	textSizes.Lock()
	size, ok := textSizes.known[key]
	textSizes.Unlock()

	if ok {
		return size
	}

	size = fyne.MeasureText(text, f.Size, fyne.TextStyle{Bold: f.Bold})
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
