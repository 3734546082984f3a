// Package pdfjoin joins PDF files into one, with bookmarks and page labels, without holding more than one of them in
// memory.
//
// [WriteFragment] copies the pages of one file as numbered PDF objects. It parses untrusted input, so call it only in a
// worker process. A [Writer] puts such fragments one after the other and adds the page tree. It parses nothing.
package pdfjoin

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf16"
)

// Numbers of the objects that a Writer writes last.
const (
	catalogObject = iota + 1
	pageTreeObject
	infoObject
	firstFreeObject
)

// Section is a run of pages of the joined file. Its pages are the objects from FirstPage on.
type Section struct {
	FirstPage, Pages int
	// LabelPrefix precedes the page number that viewers show, which starts at 1 in each section.
	LabelPrefix string
}

// Bookmark is an outline entry. Level 0 is the top, and an entry is put at most one level below the previous one.
type Bookmark struct {
	Title string
	Level int
	Page  int // the page's object number
}

// Writer writes a joined file as a stream. It is not safe for concurrent use.
type Writer struct {
	out                  *bufio.Writer // keeps the first error
	size                 int64
	offsets              []int64 // by object number
	layers, hiddenLayers []int
}

// NewWriter starts a file. It writes nothing to w before the first call of Add.
func NewWriter(w io.Writer) *Writer {
	j := &Writer{out: bufio.NewWriter(w), offsets: make([]int64, firstFreeObject)}
	j.printf("%%PDF-1.7\n%%\xe2\xe3\xcf\xd3\n")
	return j
}

// NextObject returns the Part.FirstObject of the next fragment.
func (j *Writer) NextObject() int { return len(j.offsets) }

// Add appends a fragment and returns its pages. The order of the calls need not be the order of the pages.
func (j *Writer) Add(f Fragment, objects io.Reader) (Section, error) {
	if f.Pages < 1 || f.Pages > len(f.Offsets) {
		return Section{}, errors.New("pdfjoin: invalid fragment")
	}

	section := Section{FirstPage: j.NextObject(), Pages: f.Pages}
	for _, offset := range f.Offsets {
		j.offsets = append(j.offsets, j.size+offset)
	}

	j.layers = append(j.layers, f.Layers...)
	j.hiddenLayers = append(j.hiddenLayers, f.HiddenLayers...)
	n, err := io.Copy(j.out, objects)
	j.size += n

	return section, err
}

// Finish ends the file. sections lists the pages in reading order.
func (j *Writer) Finish(title string, sections []Section, bookmarks []Bookmark) error {
	var pages []int
	var labels strings.Builder
	for _, s := range sections {
		fmt.Fprintf(&labels, "%d<</S/D/P%s>>", len(pages), textString(s.LabelPrefix))
		for n := range s.Pages {
			pages = append(pages, s.FirstPage+n)
		}
	}

	layers := ""
	if len(j.layers) > 0 {
		layers = fmt.Sprintf("/OCProperties<</OCGs%s/D<</OFF%s>>>>", references(j.layers), references(j.hiddenLayers))
	}

	outline := j.writeOutline(bookmarks)
	j.writeObject(
		catalogObject,
		"<</Type/Catalog/Lang(vi-VN)/Pages %d 0 R/Outlines %d 0 R/PageMode/UseOutlines/PageLabels<</Nums[%s]>>%s>>",
		pageTreeObject,
		outline,
		&labels,
		layers,
	)

	j.writeObject(pageTreeObject, "<</Type/Pages/Count %d/Kids%s>>", len(pages), references(pages))
	j.writeObject(infoObject, "<</Producer(phonghop)/Title%s>>", textString(title))
	start := j.size
	j.printf("xref\n0 %d\n0000000000 65535 f \n", len(j.offsets))

	for _, offset := range j.offsets[1:] {
		j.printf("%010d 00000 n \n", offset)
	}

	j.printf("trailer\n<</Size %d/Root %d 0 R/Info %d 0 R>>\nstartxref\n%d\n%%%%EOF\n", len(j.offsets), catalogObject, infoObject, start)
	return j.out.Flush()
}

// writeOutline writes the bookmarks and returns the number of the outline's root. Only the top level is shown at first.
func (j *Writer) writeOutline(bookmarks []Bookmark) (root int) {
	root = j.NextObject()
	// Node 0 is the root, and node n is bookmark n-1.
	entries := make([]string, len(bookmarks)+1)
	children := make([][]int, len(bookmarks)+1)
	entries[0] = "/Type/Outlines"

	path := []int{0}
	for i, b := range bookmarks {
		path = path[:min(len(path), max(b.Level, 0)+1)]
		node := i + 1
		parent := path[len(path)-1]
		entries[node] = fmt.Sprintf("/Title%s/Parent %d 0 R/Dest[%d 0 R/Fit]", textString(b.Title), root+parent, b.Page)
		if siblings := children[parent]; len(siblings) > 0 {
			previous := siblings[len(siblings)-1]
			entries[previous] += fmt.Sprintf("/Next %d 0 R", root+node)
			entries[node] += fmt.Sprintf("/Prev %d 0 R", root+previous)
		}
		children[parent] = append(children[parent], node)
		path = append(path, node)
	}

	j.offsets = append(j.offsets, make([]int64, len(entries))...)
	for node, entry := range entries {
		if count := len(children[node]); count > 0 {
			entry += fmt.Sprintf("/First %d 0 R/Last %d 0 R", root+children[node][0], root+children[node][count-1])
			if node > 0 {
				count = -count // closed
			}
			entry += fmt.Sprintf("/Count %d", count)
		}
		j.writeObject(root+node, "<<%s>>", entry)
	}

	return root
}

func (j *Writer) writeObject(number int, format string, args ...any) {
	j.offsets[number] = j.size
	j.printf("%d 0 obj\n%s\nendobj\n", number, fmt.Sprintf(format, args...))
}

func (j *Writer) printf(format string, args ...any) {
	n, _ := fmt.Fprintf(j.out, format, args...) // Flush reports the error
	j.size += int64(n)
}

func references(objects []int) string {
	out := []byte{'['}
	for _, number := range objects {
		out = fmt.Appendf(out, "%d 0 R\n", number)
	}
	return string(out) + "]"
}

// textString encodes s as a PDF string in UTF-16.
func textString(s string) string {
	out := []byte("<FEFF")
	for _, unit := range utf16.Encode([]rune(s)) {
		out = fmt.Appendf(out, "%04X", unit)
	}
	return string(out) + ">"
}
