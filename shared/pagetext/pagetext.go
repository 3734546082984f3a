// Package pagetext is the one model of the text on a page: boxes, words, lines, rows and cells, and the tests for page numbers,
// capitals and the ends of sentences. Letterheads, outlines, comparisons, fair copies and the reflowed view are all read with it.
//
// Positions are in points from the page's top left corner. Tolerances are shares of the text's height, so they hold for type of
// any size. The package is pure. The browser client contains it, so it uses no regular expressions.
package pagetext

import "strings"

// Word is a run of characters without a space. Its JSON is part of the protocol.
type Word struct {
	Text string `json:"text"`
	Box  Box    `json:"box"`
}

// Words are words in reading order.
type Words []Word

// Text returns the words joined by spaces.
func (s Words) Text() string {
	texts := make([]string, len(s))
	for i, w := range s {
		texts[i] = w.Text
	}
	return strings.Join(texts, " ")
}

// Box returns the box around all words, or the zero Box if there are none.
func (s Words) Box() Box {
	if len(s) == 0 {
		return Box{}
	}

	box := s[0].Box
	for _, w := range s[1:] {
		box = box.Union(w.Box)
	}

	return box
}

// Line is a run of words on one baseline, as it was extracted. A wide gap ends a line, so a Row may consist of several. Its JSON is
// part of the protocol.
type Line struct {
	Words Words `json:"words"`
	Bold  bool  `json:"bold,omitempty"` // the whole line is bold
	// Italic is true if the whole line is italic. It is not sent to clients.
	Italic bool `json:"-"`
	// CustomEncoding is true if the font uses its own encoding, so the extracted text does not match what is displayed.
	CustomEncoding bool `json:"custom_encoding,omitempty"`
}

// Page is the text of a page, with the page's size in points.
type Page struct {
	Width, Height float64
	Lines         []Line // in the order of the file, which may be any
	IsRecognized  bool   // the words were read from a scan by a machine (OCR), and may be wrong
	IsIncomplete  bool   // the page may have more text
}

// margin is the 20 mm at the top and bottom of a page that Decree 30/2020 keeps free of body text, in points.
const margin = 57

// IsInMargin reports whether the middle of a box is in the top or bottom margin, where headers, footers and page numbers are.
func (p Page) IsInMargin(b Box) bool { return b.Middle() < margin || b.Middle() > p.Height-margin }
