// Package reanchor places the marks that were made on one version of a document in another, so that they stay with their words (SPEC
// [W10]). It works from a [Map], which the comparison of the two versions gives. A mark that may not lie on the words that were meant
// gets a [Warning], and one whose passage is gone is not placed. The package has no clock, randomness or I/O.
package reanchor

import (
	"phonghop/shared/domain/ink"
	"phonghop/shared/pagetext"
)

// Map says where the words of an old version are in a new one. It has their boxes, in page points, but not their text. It is sent as
// JSON. The zero Map maps nothing.
type Map struct {
	// Pages has, for each old page, the number of the new page with most of its words, or 0.
	Pages []int `json:"pages"`
	// Unchanged lists the old pages, ascending, that are the same as their new page. They have no Runs.
	Unchanged []int `json:"unchanged,omitempty"`
	// Runs has the words of the other old pages in reading order, without page numbers and repeated headings.
	Runs  []Run  `json:"runs,omitempty"`
	Edits []Edit `json:"edits,omitempty"`
	// Sizes and TargetSizes have the width and height of each page of the old and the new version.
	Sizes       [][2]float64 `json:"sizes,omitempty"`
	TargetSizes [][2]float64 `json:"target_sizes,omitempty"`
	// Provisional means that scanned pages are still being recognised, so a later map may cover more.
	Provisional bool `json:"provisional,omitempty"`
}

// Line is a part of one line of text.
type Line struct {
	Page int          `json:"page"` // 1-based
	Box  pagetext.Box `json:"box"`
}

// Run is adjacent words of an old line that have the same fate. It has either a Target or an Edit. A run without width stands for words
// that were inserted into a paragraph.
type Run struct {
	Line
	// Paragraph is the same for the runs of one paragraph, or of one row of a table.
	Paragraph int `json:"paragraph"`
	// Target is where the same words are now. Each word has the same share of its width as before, to within a point.
	Target Line `json:"target,omitzero"`
	// Edit is the number, from 1, of the element of Map.Edits that has replaced the words.
	Edit int `json:"edit,omitempty"`
	// IsDoubtful means that another passage fits about as well, that a value is in another column, or that a scan is illegible there.
	IsDoubtful bool `json:"is_doubtful,omitempty"`
}

// Edit is new words that have taken the place of the runs that refer to it. No run refers to a new paragraph.
type Edit struct {
	New  []Line   `json:"new,omitempty"` // empty if words were only removed
	Kind EditKind `json:"kind,omitempty"`
}

// EditKind says whether an edit changes the meaning.
type EditKind string

// The kinds of edits.
const (
	OtherWords  EditKind = ""
	SameWords   EditKind = "same"   // they are split or recognised differently
	OtherNumber EditKind = "number" // of an article, a point or a row
)

// MapPage returns the new page with most of the words of an old page, or 0.
func (m Map) MapPage(page int) int {
	if page < 1 || page > len(m.Pages) {
		return 0
	}
	return m.Pages[page-1]
}

// TargetPaper returns the largest paper of a page of the new version, or the zero Paper.
func (m Map) TargetPaper(page int) ink.Paper {
	paper, _ := paperOf(m.TargetSizes, page)
	return paper
}

// NearestPage returns the new page at which a reader of an old page should continue: that of the last page up to it that MapPage
// finds, or else 1.
func (m Map) NearestPage(page int) int {
	for p := min(page, len(m.Pages)); p > 0; p-- {
		if to := m.MapPage(p); to > 0 {
			return to
		}
	}
	return 1
}

func boundingBox(points []ink.Point) ink.Box {
	b := ink.EmptyBox()
	for _, p := range points {
		b = b.Union(ink.Box{MinX: p.X, MinY: p.Y, MaxX: p.X, MaxY: p.Y})
	}
	return b
}
