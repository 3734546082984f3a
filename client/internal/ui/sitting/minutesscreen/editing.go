//go:build !no_desk

package minutesscreen

import (
	"slices"
	"strings"
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/textedit"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

func (v *tab) newEditor() *textedit.Editor {
	e := textedit.New(i18n.T("desk.tab_proceedings"))
	e.MarginWidth = marginWidth
	e.OnChanged = v.onChanged
	e.OnCursorMoved = v.onCursorMoved
	e.OnKey = v.onKey
	e.OnBackspaceAtStart = v.onBackspaceAtStart
	e.OnMenu = v.menuAt
	e.OnTooLong = func(string) { v.Shell.ShowToast(i18n.T("proceedings.too_long")) }
	e.OnFocusLost = v.settleTasks
	e.OnEmptied = func(blocks []string) {
		for _, id := range blocks {
			v.removeTurn(secretariat.NoteID(id))
		}
	}
	return e
}

func (v *tab) turns() (out []minutes.Turn) {
	for _, e := range v.page.Entries {
		if e.Turn != nil {
			out = append(out, *e.Turn)
		}
	}
	return out
}

func (v *tab) turnAtCursor() (minutes.Turn, bool) {
	return v.page.Turn(secretariat.NoteID(v.editor.Cursor().Block))
}

// indexOf returns the index of a turn in the page's entries, or -1.
func (v *tab) indexOf(id secretariat.NoteID) int {
	return slices.IndexFunc(v.page.Entries, func(e minutes.Entry) bool { return e.Turn != nil && e.Turn.ID == id })
}

func (v *tab) endOf(block string) textedit.Position {
	return textedit.Position{Block: block, Offset: utf8.RuneCountInString(v.shownText[block])}
}

// moveCursorTo puts the cursor at the end of a block, and gives the editor the focus. A block without text is only scrolled to.
func (v *tab) moveCursorTo(block string) {
	if strings.HasPrefix(block, voteBlock("")) {
		v.editor.Reveal(block)
		return
	}

	v.editor.SetCursor(v.endOf(block))
	v.editor.Focus()
}

func (v *tab) goToConclusion() { v.moveCursorTo(conclusionBlock) }

func (v *tab) onChanged(block, typed string) {
	seen := v.shownText[block]
	v.shownText[block] = typed
	if turn, ok := v.page.Turn(secretariat.NoteID(block)); ok {
		v.Minutes.TypeTurn(v.meetingID, v.page.Item.ID, turn, seen, typed)
	} else if block == conclusionBlock {
		v.Minutes.TypeConclusion(v.meetingID, v.page.Item.ID, seen, typed, "")
	}

	v.mention.wasTyped = strings.Count(typed, "@") > strings.Count(seen, "@")
	v.reload()
}

func (v *tab) onCursorMoved(to textedit.Position) {
	from := v.cursor
	v.cursor = to
	v.updateMention()

	if from.Block == conclusionBlock && v.paragraphAt(from) != v.paragraphAt(to) {
		v.settleTasks()
	}

	if start, end := v.editor.Selection(); from.Block != to.Block && start == end {
		if len(v.turns()) > 1 {
			v.Minutes.DropEmptyTurns(v.meetingID, secretariat.NoteID(to.Block))
		}
		v.reload()
	}
}

// paragraphAt returns a position whose offset is the number of the paragraph.
func (v *tab) paragraphAt(p textedit.Position) textedit.Position {
	runes := []rune(v.shownText[p.Block])
	p.Offset = strings.Count(string(runes[:min(p.Offset, len(runes))]), "\n")
	return p
}

func (v *tab) settleTasks() {
	if text, ok := v.shownText[conclusionBlock]; ok {
		v.tasks.Settle(v.page.Item.ID, text)
	}
}

func (v *tab) onKey(key fyne.KeyName, modifiers fyne.KeyModifier) bool {
	if modifiers == 0 {
		return v.onMentionKey(key)
	}

	cursor := v.editor.Cursor()
	id := secretariat.NoteID(cursor.Block)
	isControl := modifiers == fyne.KeyModifierShortcutDefault
	isAlt := modifiers == fyne.KeyModifierAlt
	switch {
	case isControl && key == fyne.KeyReturn:
		v.goToConclusion()
	case isControl && key == fyne.KeyG && cursor.Block == conclusionBlock:
		v.tasks.Assign(v.page.Item.ID, v.shownText[conclusionBlock], cursor.Offset)
	case isControl && key == fyne.KeyM:
		v.showMenu(slices.Concat(v.menuAt(cursor), v.itemMenu()))
	case isAlt && key == fyne.KeyUp:
		v.moveTurn(id, -1)
	case isAlt && key == fyne.KeyDown:
		v.moveTurn(id, 1)
	default:
		return false
	}

	return true
}

// onBackspaceAtStart removes an empty turn.
func (v *tab) onBackspaceAtStart(block string) bool {
	turns := v.turns()
	at := slices.IndexFunc(turns, func(t minutes.Turn) bool { return string(t.ID) == block })
	if at < 0 || v.shownText[block] != "" || !v.page.CanWrite {
		return false
	}

	v.removeTurn(turns[at].ID)
	if at > 0 {
		v.moveCursorTo(string(turns[at-1].ID))
	}
	return true
}

func (v *tab) menuAt(p textedit.Position) []widget.MenuItem {
	if p.Block == conclusionBlock {
		return v.tasks.MenuItems(v.page.Item.ID, v.shownText[conclusionBlock], p.Offset)
	}
	return v.turnMenu(secretariat.NoteID(p.Block))
}

func (v *tab) turnMenu(id secretariat.NoteID) (out []widget.MenuItem) {
	if v.indexOf(id) < 0 || !v.page.CanWrite {
		return nil
	}

	add := func(icon icons.Name, key string, run func()) {
		out = append(out, widget.MenuItem{Icon: icon, Label: i18n.T(key), Run: run})
	}
	anchor := v.heading.Object() // the turn's own header may be out of view

	add(icons.User, "proceedings.change_speaker", func() {
		v.speakerPicker(func(who meeting.PersonID) { v.setSpeaker(id, who) }).ShowBelow(anchor)
	})
	add(icons.Clock, "proceedings.change_time", func() { v.askForTimeOfTurn(id) })
	add(icons.ArrowUp, "proceedings.move_up", func() { v.moveTurn(id, -1) })
	add(icons.ArrowDown, "proceedings.move_down", func() { v.moveTurn(id, 1) })
	add(icons.List, "proceedings.move_to_item", func() {
		v.itemPicker(func(item meeting.ItemID) { v.moveTurnToItem(id, item) }).ShowBelow(anchor)
	})
	add(icons.Trash2, "proceedings.remove_turn", func() {
		editor := v.editor
		v.removeTurn(id)
		v.Shell.ShowToastWithAction(i18n.T("proceedings.removed"), i18n.T("common.undo"), func() {
			if editor == v.editor {
				editor.Undo()
			}
		})
	})
	return out
}

// chooseSpeaker handles a click on a name. It names the speaker of the turn at the cursor if that has none, or no text yet. Otherwise
// it begins that person's turn.
func (v *tab) chooseSpeaker(who meeting.PersonID) {
	v.search.SetText("")
	v.reload() // the person may be new

	turns := v.turns()
	turn, isInTurn := v.turnAtCursor()
	switch {
	case !v.page.CanWrite:
	case v.page.IsLive() && turns[len(turns)-1].IsProposed && turns[len(turns)-1].Speaker == who && (turn.Speaker != "" || turn.Text == ""):
		v.moveCursorTo(string(turns[len(turns)-1].ID))
	case isInTurn && (turn.Speaker == "" || (turn.Text == "" && !turn.IsProposed)):
		v.setSpeaker(turn.ID, who)
	case len(turns) == 1 && turns[0].Speaker == "" && turns[0].Text == "":
		v.setSpeaker(turns[0].ID, who)
	default:
		v.addTurn(who, v.page.IsLive(), "")
	}
}

// addTurn begins a turn after the one at the cursor, or else as the last one.
func (v *tab) addTurn(who meeting.PersonID, isLast bool, text string) {
	index := len(v.page.Entries)
	if current, ok := v.turnAtCursor(); ok && !isLast {
		index = v.indexOf(current.ID) + 1
	}

	turn := minutes.NewTurn(v.page.PlacementAt(index, v.Minutes.Now(v.meetingID)))
	turn.Speaker = who
	turn.Text = text

	v.putTurn(turn)
	v.editor.Record(func() { v.deleteTurn(turn.ID) }, func() { v.putTurn(turn) })
}

func (v *tab) putTurn(turn minutes.Turn) {
	v.Minutes.PutTurn(v.meetingID, v.page.Item.ID, turn)
	v.reload()
	v.moveCursorTo(string(turn.ID))
}

// deleteTurn returns the turn that it has deleted, if any.
func (v *tab) deleteTurn(id secretariat.NoteID) (minutes.Turn, bool) {
	turn, ok := v.page.Turn(id)
	if !ok {
		return turn, false
	}

	err := v.Minutes.RemoveTurn(v.meetingID, v.page.Item.ID, turn)
	v.reload()
	v.Shell.ShowCommandResult(err)
	return turn, err == nil
}

// removeTurn is deleteTurn with a step in the history.
func (v *tab) removeTurn(id secretariat.NoteID) {
	if turn, ok := v.deleteTurn(id); ok {
		v.editor.Record(func() { v.putTurn(turn) }, func() { v.deleteTurn(id) })
	}
}

func (v *tab) setSpeaker(id secretariat.NoteID, who meeting.PersonID) {
	v.reload() // the person may be new
	turn, _ := v.page.Turn(id)
	p := turn.Placement
	p.Speaker = who
	if turn.Speaker == "" && turn.Text == "" { // it was waiting on an empty page
		p.At = v.page.PlacementAt(len(v.page.Entries), v.Minutes.Now(v.meetingID)).At
		p.IsTimeUnknown = !v.page.IsLive()
	}

	v.placeTurn(id, v.page.Item.ID, p)
}

// moveTurn moves a turn past the entry before it (step -1) or after it (step 1).
func (v *tab) moveTurn(id secretariat.NoteID, step int) {
	at := v.indexOf(id)
	if at < 0 || at+step < 0 || at+step >= len(v.page.Entries) || v.page.Entries[at+step].At.IsZero() {
		return
	}

	others := v.page
	others.Entries = slices.Delete(slices.Clone(others.Entries), at, at+1)
	p := others.PlacementAt(at+step, v.Minutes.Now(v.meetingID))
	p.Speaker = v.page.Entries[at].Turn.Speaker
	p.IsTimeUnknown = true
	if !v.page.Entries[at].IsTimeUnknown {
		v.Shell.ShowToast(i18n.T("proceedings.time_dropped"))
	}
	v.placeTurn(id, v.page.Item.ID, p)
}

func (v *tab) moveTurnToItem(id secretariat.NoteID, item meeting.ItemID) {
	turn, ok := v.page.Turn(id)
	if !ok || item == v.page.Item.ID {
		return
	}

	move := func() {
		v.placeTurn(id, item, turn.Placement)
		if v.indexOf(id) < 0 {
			v.Shell.ShowToastWithAction(i18n.T("proceedings.moved"), i18n.T("common.open"), func() { v.selectItem(item) })
		}
	}
	if !v.page.Item.IsRestricted {
		move()
		return
	}

	v.Shell.Confirm(widget.Confirmation{
		Title:    i18n.T("proceedings.leave_restricted"),
		HelpText: i18n.T("proceedings.leave_restricted_help"),
		YesLabel: i18n.T("proceedings.move"),
	}, move)
}

// placeTurn gives a turn of this page to a speaker, a time and an item, as a step in the history.
func (v *tab) placeTurn(id secretariat.NoteID, to meeting.ItemID, p meeting.Placement) {
	before, ok := v.page.Turn(id)
	here := v.page.Item.ID
	place := func(from, to meeting.ItemID, p meeting.Placement) bool {
		turn, ok := v.Minutes.Page(v.meetingID, from).Turn(id)
		if !ok {
			return false
		}

		err := v.Minutes.PlaceTurn(v.meetingID, from, turn, to, p)
		v.reload()
		v.Shell.ShowCommandResult(err)
		if v.editor.Cursor().Block != string(id) {
			v.moveCursorTo(string(id))
		}
		v.editor.Focus()
		return err == nil
	}

	if ok && place(here, to, p) {
		v.editor.Record(func() { place(to, here, before.Placement) }, func() { place(here, to, p) })
	}
}
