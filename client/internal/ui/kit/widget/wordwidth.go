package widget

import (
	"sync"

	"fyne.io/fyne/v2"
)

// wordWidthCache caches word widths. Fyne's own cache is several times slower, and a long list measures thousands of
// mostly repeated words.
var wordWidthCache = struct {
	sync.Mutex
	known map[wordWidthCacheKey]float32
}{known: map[wordWidthCacheKey]float32{}}

type wordWidthCacheKey struct {
	word string
	font fontSpec
}

// fontSpec is a resolved font size and weight. Asking the theme for the size for each word would cost as much as the
// cache lookup.
type fontSpec struct {
	size float32
	bold bool
}

func (s Style) font() fontSpec { return fontSpec{s.fontSize(), s.Bold} }

const maxCachedWords = 20_000

// wordWidth returns the cached width of one word.
func (t fontSpec) wordWidth(word string) float32 {
	key := wordWidthCacheKey{word, t}
	wordWidthCache.Lock()
	width, ok := wordWidthCache.known[key]
	wordWidthCache.Unlock()
	if ok {
		return width
	}
	width = fyne.MeasureText(word, t.size, fyne.TextStyle{Bold: t.bold}).Width
	wordWidthCache.Lock()
	defer wordWidthCache.Unlock()
	if len(wordWidthCache.known) >= maxCachedWords {
		clear(wordWidthCache.known)
	}
	wordWidthCache.known[key] = width
	return width
}
