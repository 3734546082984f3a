package textedit

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// model is a document whose caller sets the blocks again after every change.
type model struct {
	*document
	stored []Block
}

// newModel returns blocks with the IDs "0", "1" and so on, and the cursor at the end of the first.
func newModel(texts ...string) *model {
	m := &model{document: newDocument()}
	for i, text := range texts {
		m.stored = append(m.stored, Block{ID: fmt.Sprint(i), Text: text})
	}

	m.onChanged = m.store
	m.setBlocks(m.stored)
	m.moveTo(m.blocks[0].end(), false)
	return m
}

func (m *model) store(id, text string) {
	m.stored[slices.IndexFunc(m.stored, func(b Block) bool { return b.ID == id })].Text = text
	m.setBlocks(m.stored)
}

func (m *model) String() string {
	var texts []string
	for _, b := range m.stored {
		texts = append(texts, b.Text)
	}
	return strings.Join(texts, "|")
}

// typeKeys types runes, of which "\b" is Backspace.
func (m *model) typeKeys(keys string) {
	for _, r := range keys {
		if r == '\b' {
			m.erase(-1, false)
		} else {
			m.typeRune(r)
		}
	}
}

func TestCleanText(t *testing.T) {
	for text, want := range map[string]string{
		"a\r\nb\rc\vd\u2028e\u2029f":       "a\nb\nc\nd\ne\nf",
		"a\tb\u00A0c\u202Fd":               "a b c d",
		"\uFEFFa\u00ADb\u200Bc\u200Dd\x00": "abcd",
		"\uF0B7\tmột\r\n\uF0A7 hai":        "- một\n- hai",
		"Vie\u0323\u0302t":                 "Việt",
		"e\u200B\u0302":                    "ê",
		"Covid\u201119 😀":                  "Covid-19 ",
	} {
		expect(t, fmt.Sprintf("%q", text), cleanText(text), want)
	}
}

func TestTypingIsUndoneByWords(t *testing.T) {
	for _, c := range []struct {
		name, start, keys string
		want              []string // after typing, and after each undo
	}{
		{"plain", "", "xin chào", []string{"xin chào", "xin ", ""}},
		{"UniKey", "", "tie\bêng\b\b\bếng Vie\bêt\b\bệt", []string{"tiếng Việt", "tiếng ", ""}},
		{"a whole word is typed again", "", "xin d\bđi", []string{"xin đi", "xin ", ""}},
		{"an invisible rune first", "", "ca\u202F\b\bá to\u200C\b\bô", []string{"cá tô", "cá ", ""}},
		{"an existing word", "ban", "\b\bạn", []string{"bạn", "ban"}},
		{"combining marks", "", "Vie\u0302\u0323t", []string{"Việt", ""}},
		{"a mark is replaced", "", "ca\u0301\b\b" + "a\u0300", []string{"cà", ""}},
		{"a run of Backspace", "", "một hai\b\b\b\b\b", []string{"mộ", "một hai", "một ", ""}},
		{"paragraphs", "", "a\nb", []string{"a\nb", "a\n", ""}},
	} {
		m := newModel(c.start)
		m.typeKeys(c.keys)
		for _, want := range c.want {
			expect(t, c.name, m.String(), want)
			m.undo()
		}
	}
}

func TestUndoKeepsRemoteText(t *testing.T) {
	for _, c := range []struct{ name, start, keys, remote, undone string }{
		{"before and after", "a ", "mine", "x a mine y", "x a  y"},
		{"the same first letter", "", "abc", "ax abc", "ax "},
		{"my word is replaced", "", "abc", "axc", "axc"},
		{"my deletion", "một hai", "\b\b\b", "không một ", "không một hai"},
		{"spaces between new words", "", "a   ", "x y z", "x y z"},
	} {
		m := newModel(c.start)
		m.typeKeys(c.keys)
		m.store("0", c.remote)
		m.undo()
		expect(t, c.name, m.String(), c.undone)

		m.redo()
		expect(t, c.name+", redone", m.String(), c.remote)
	}
}

func TestTheCursorFollowsItsWord(t *testing.T) {
	m := newModel("một hai ba", "bốn", "năm")
	m.selectRange(Position{"0", 4}, Position{"0", 7})
	m.store("0", "không, một hai ba rưỡi")
	expect(t, "selection", m.selectedText(), "hai")

	m.moveTo(Position{"2", 1}, false)
	m.setBlocks(m.stored[:2])
	expect(t, "after its block has gone", m.cursor, Position{"1", 3})

	m.setBlocks(nil)
	m.typeKeys("x")
	expect(t, "on an empty page", m.cursor, Position{})
}

func TestDeletingAcrossBlocks(t *testing.T) {
	m := newModel("một", "hai", "ba", "bốn")
	m.stored[2].IsReadOnly = true
	m.setBlocks(m.stored)

	remove := func() {
		m.stored = slices.Delete(m.stored, 1, 2)
		m.setBlocks(m.stored)
	}
	restore := func() {
		m.stored = slices.Insert(m.stored, 1, Block{ID: "1"})
		m.setBlocks(m.stored)
	}
	m.onEmptied = func(blocks []string) {
		expect(t, "emptied", strings.Join(blocks, " "), "1")
		remove()
		m.record(restore, remove)
	}

	m.selectRange(Position{"3", 1}, Position{"0", 1})
	m.typeKeys("\b")
	expect(t, "deleted", m.String(), "m|ba|ốn")

	m.undo()
	expect(t, "undone", m.String(), "một|hai|ba|bốn")
	expect(t, "selection", m.selectedText(), "ột\nhai\nba\nb")

	m.redo()
	expect(t, "redone", m.String(), "m|ba|ốn")
}

func TestMaxRunes(t *testing.T) {
	m := newModel("ab")
	refused := 0
	m.onTooLong = func(string) { refused++ }
	m.stored[0].MaxRunes = 3
	m.setBlocks(m.stored)

	m.typeKeys("cd")
	m.insert("xy")
	expect(t, "text", m.String(), "abc")

	m.typeKeys("\b")
	m.store("0", "ab.")
	m.undo()
	expect(t, "after undo", m.String(), "ab.")
	expect(t, "refusals", refused, 3)
}

var sampleText = rapid.StringOfN(rapid.RuneFrom([]rune("abêđ  ,\n")), 0, 12, -1)

func TestDiffGivesTheNewText(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		before := []rune(sampleText.Draw(t, "before"))
		after := sampleText.Draw(t, "after")
		for _, h := range slices.Backward(diff(before, []rune(after))) {
			before = slices.Replace(before, h.from, h.to, h.text...)
		}
		if string(before) != after {
			t.Fatalf("got %q", string(before))
		}
	})
}

func randomPosition(t *rapid.T, m *model) Position {
	b := m.blocks[rapid.IntRange(0, len(m.blocks)-1).Draw(t, "block")]
	return b.at(rapid.IntRange(0, len(b.runes)).Draw(t, "offset"))
}

func editRandomly(t *rapid.T, m *model) {
	switch rapid.IntRange(0, 6).Draw(t, "edit") {
	case 0:
		m.selectRange(randomPosition(t, m), randomPosition(t, m))
	case 1:
		m.insert(sampleText.Draw(t, "pasted"))
	case 2:
		m.erase(rapid.SampledFrom([]int{-1, 1}).Draw(t, "direction"), rapid.Bool().Draw(t, "by word"))
	case 3:
		m.undo()
	case 4:
		m.redo()
	default:
		m.typeKeys(rapid.StringOfN(rapid.RuneFrom([]rune("ae \b\n\u0302")), 1, 6, -1).Draw(t, "keys"))
	}

	if m.clamp(m.cursor) != m.cursor || m.clamp(m.anchor) != m.anchor {
		t.Fatalf("the selection %v, %v is outside %q", m.anchor, m.cursor, m)
	}
}

func TestUndoAndRedoRestoreEverything(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := newModel(sampleText.Draw(t, "0"), sampleText.Draw(t, "1"), sampleText.Draw(t, "2"))
		start := m.String()
		for range rapid.IntRange(1, 30).Draw(t, "edits") {
			editRandomly(t, m)
		}

		for len(m.history.undone) > 0 {
			m.redo()
		}

		end := m.String()
		for len(m.history.done) > 0 {
			m.undo()
		}
		if m.String() != start {
			t.Fatalf("undone: %q, want %q", m, start)
		}

		for len(m.history.undone) > 0 {
			m.redo()
		}
		if m.String() != end {
			t.Fatalf("redone: %q, want %q", m, end)
		}
	})
}

// Only the other secretary writes digits.
func TestRemoteTextSurvivesUndo(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := newModel(sampleText.Draw(t, "0"), sampleText.Draw(t, "1"))
		written := 0
		for range rapid.IntRange(1, 30).Draw(t, "edits") {
			editRandomly(t, m)
			if rapid.Bool().Draw(t, "remote") {
				at := randomPosition(t, m)
				text := m.find(at.Block).runes
				m.store(at.Block, string(text[:at.Offset])+fmt.Sprintf(" %03d ", written)+string(text[at.Offset:]))
				written++
			}
		}

		countDigits := func() int {
			return len(slices.DeleteFunc([]rune(m.String()), func(r rune) bool { return r < '0' || r > '9' }))
		}
		for len(m.history.done) > 0 {
			m.undo()
		}
		if countDigits() < 3*written {
			t.Fatalf("%q has lost some of %d numbers", m, written)
		}
	})
}
