package widget

import (
	"sync"

	"fyne.io/fyne/v2"
)

// wordWidths caches word widths. Fyne's own cache is several times slower, and a long list measures thousands of
// mostly repeated words.
var wordWidths = struct {
	sync.Mutex
	known map[wordKey]float32
}{known: map[wordKey]float32{}}

type wordKey struct {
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
	key := wordKey{word, t}
	wordWidths.Lock()
	width, ok := wordWidths.known[key]
	wordWidths.Unlock()
	if ok {
		return width
	}
	width = fyne.MeasureText(word, t.size, fyne.TextStyle{Bold: t.bold}).Width
	wordWidths.Lock()
	defer wordWidths.Unlock()
	if len(wordWidths.known) >= maxCachedWords {
		clear(wordWidths.known)
	}
	wordWidths.known[key] = width
	return width
}
