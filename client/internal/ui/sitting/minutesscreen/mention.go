//go:build !no_desk

package minutesscreen

import (
	"slices"
	"strings"
	"unicode"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/textedit"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

const (
	maxMentionRunes   = 60
	maxMentionOptions = 7
)

// mention is the list that opens when the user types "@" at the start of a word. It offers names, and the page's other actions.
type mention struct {
	wasTyped bool              // the latest edit has added an "@"
	start    textedit.Position // of the "@"; zero while the list is closed
	options  []mentionOption
	selected int
}

// mentionOption has either a person or an action.
type mentionOption struct {
	label  string
	person meeting.PersonID
	run    func()
}

// updateMention opens, filters or closes the list after the cursor has moved.
func (v *tab) updateMention() {
	m := &v.mention
	cursor := v.editor.Cursor()
	runes := []rune(v.shownText[cursor.Block])
	before := runes[:min(cursor.Offset, len(runes))]

	if at := strings.LastIndex(string(before), "@"); m.wasTyped && at >= 0 {
		offset := len([]rune(string(before)[:at]))
		if offset == 0 || unicode.IsSpace(before[offset-1]) { // not an e-mail address
			m.start = textedit.Position{Block: cursor.Block, Offset: offset}
		}
	}
	m.wasTyped = false

	if m.start.Block == "" {
		return
	}

	typed := before[min(m.start.Offset, len(before)):]
	if cursor.Block != m.start.Block || len(typed) == 0 || typed[0] != '@' || len(typed) > maxMentionRunes || slices.Contains(typed, '\n') {
		v.closeMention()
		return
	}

	m.options = v.mentionOptions(strings.TrimSpace(string(typed[1:])))
	m.selected = 0
	v.showMention()
}

func (v *tab) closeMention() {
	v.mention = mention{}
	v.editor.SetPopup(nil)
}

func (v *tab) mentionOptions(query string) (out []mentionOption) {
	people := slices.Clone(v.findPeople(query))
	slices.SortStableFunc(people, func(a, b minutes.Person) int { return givenNameRank(a, query) - givenNameRank(b, query) })
	for _, p := range people {
		out = append(out, mentionOption{label: i18n.JoinWithDots(p.Name, p.Position), person: p.ID})
	}

	var actions []mentionOption
	if v.page.Item.ID != "" {
		actions = append(actions,
			mentionOption{label: i18n.T("conclusion.title"), run: v.goToConclusion},
			mentionOption{label: i18n.T("proceedings.vote"), run: v.recordVote},
		)
	}
	for _, item := range v.page.Items[:len(v.page.Items)-1] {
		actions = append(actions, mentionOption{label: i18n.T("agenda.item", item.Number), run: func() { v.selectItem(item.ID) }})
	}

	out = append(out, text.FilterByName(actions, query, func(o mentionOption) string { return o.label })...)
	add := func() { v.askForSpeaker(query, v.chooseSpeaker) }
	other := mentionOption{label: i18n.T("proceedings.other_person"), run: add}
	return append(out[:min(len(out), maxMentionOptions)], other)
}

// givenNameRank is 0 if the query is the last word of a name, by which people are called, and otherwise 1.
func givenNameRank(p minutes.Person, query string) int {
	if strings.HasSuffix(text.FoldedForm(p.Name), " "+text.FoldedForm(query)) {
		return 0
	}
	return 1
}

func (v *tab) showMention() {
	list := widget.Column(0)
	for i, o := range v.mention.options {
		row := widget.NewTextButton(o.label, widget.Style{MaxLines: 1}, func() { v.pickMention(o) })
		list.Add(row.AsRow(i == v.mention.selected, nil))
	}
	v.editor.SetPopup(widget.NewTightPanel(list))
}

func (v *tab) onMentionKey(key fyne.KeyName) bool {
	m := &v.mention
	if m.start.Block == "" {
		return false
	}

	switch key {
	case fyne.KeyDown:
		m.selected = (m.selected + 1) % len(m.options)
		v.showMention()
	case fyne.KeyUp:
		m.selected = (m.selected + len(m.options) - 1) % len(m.options)
		v.showMention()
	case fyne.KeyReturn, fyne.KeyTab:
		v.pickMention(m.options[m.selected])
	case fyne.KeyEscape:
		v.closeMention()
	default:
		return false
	}

	return true
}

// pickMention removes what was typed from the "@" on. A name at the start of a turn names its speaker. A name inside a turn begins a
// new one with the rest of the text, so that a pasted notebook can be divided.
func (v *tab) pickMention(o mentionOption) {
	start := v.mention.start
	cursor := v.editor.Cursor()
	turn, isInTurn := v.turnAtCursor()
	v.closeMention()

	runes := []rune(v.shownText[start.Block])
	rest := strings.TrimSpace(string(runes[cursor.Offset:]))
	isAtStart := start.Offset == 0
	for start.Offset > 0 && unicode.IsSpace(runes[start.Offset-1]) && (rest == "" || (isInTurn && o.run == nil)) {
		start.Offset--
	}

	if o.run != nil {
		v.editor.Replace(start, cursor, "")
		o.run()
		return
	}

	v.editor.Group(func() {
		switch {
		case isInTurn && isAtStart:
			v.editor.Replace(start, cursor, "")
			v.setSpeaker(turn.ID, o.person)
		case isInTurn && rest != "":
			v.editor.Replace(start, v.endOf(start.Block), "")
			v.addTurn(o.person, false, rest)
		default:
			v.editor.Replace(start, cursor, "")
			v.addTurn(o.person, false, "")
		}
	})
}
