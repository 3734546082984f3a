package deskscreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/assets/lists"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/roster"
)

// defaultEntries returns the built-in entries of a suggestion list.
func defaultEntries(list roster.ListName) []string {
	switch list {
	case roster.ListMeetings:
		return lists.Meetings()
	case roster.ListPlaces:
		return lists.Places()
	case roster.ListPositions:
		return lists.Positions()
	case roster.ListUnits:
		return lists.Units()
	case roster.ListDocuments:
		return lists.Documents()
	case roster.ListRecipients:
		return lists.Recipients()
	}
	return lists.Issuers()
}

// roomEntries returns the entries of a list and whether the room has customised it.
func roomEntries(v admin.PeopleView, list roster.ListName) (entries []string, own bool) {
	if entries, own = v.Lists[list]; own {
		return entries, true
	}
	return defaultEntries(list), false
}

// listEntries returns the entries that fields suggest from the given list.
func (s *Screen) listEntries(list roster.ListName) []string {
	entries, _ := roomEntries(s.actions.People(), list)
	return entries
}

func listTitle(list roster.ListName) string { return i18n.T("lists." + string(list)) }

func listSummary(entries []string, own bool) string {
	if own {
		return joinWithDot(i18n.N("lists.count", len(entries)), i18n.T("lists.own"))
	}
	return joinWithDot(i18n.N("lists.count", len(entries)), i18n.T("lists.default"))
}

// openLists shows the room's suggestion lists.
func (s *Screen) openLists() {
	s.push(func() (any, bool) { v := s.actions.People(); return []any{v.Lists, v.CanEdit}, true }, func() fyne.CanvasObject {
		v := s.actions.People()
		objects := []fyne.CanvasObject{widget.NewText(i18n.T("lists.help"), widget.StyleSecondary)}
		for _, list := range roster.ListNames() {
			objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.List}, Title: listTitle(list), Subtitle: listSummary(roomEntries(v, list)), Chevron: true},
				func() { s.openList(list) }))
		}
		return pane.FormLayout(i18n.T("lists.title"), s.back, nil, objects...)
	})
}

// openList shows the entries of a list. An entry opens for editing and can be moved by its grip or with Alt and the
// arrow keys.
func (s *Screen) openList(list roster.ListName) {
	rows := newSortableList(s.lifecycle, func() *widget.Scroll { return nil })
	rows.onTap = func(entry string) { s.editEntry(list, entry) }
	rows.onMove = func(entry string, to dropTarget) { s.moveEntry(list, entry, to.before, s.roomHistory.showRefusal) }
	s.pushRoomModel(func() (any, bool) {
		v := s.actions.People()
		entries, own := roomEntries(v, list)
		cards := make([]listRow, len(entries))
		for n, e := range entries {
			cards[n] = listRow{treeNode: treeNode{id: e}, card: widget.CardData{Badge: widget.Badge{Text: i18n.Number(n + 1)}, Title: e, Chevron: v.CanEdit, Compact: true}}
		}
		rows.setRows(cards, v.CanEdit && len(entries) > 1, true)
		return []any{len(entries), own, v.CanEdit, s.roomHistory.state()}, true
	}, func() fyne.CanvasObject {
		v := s.actions.People()
		entries, own := roomEntries(v, list)
		objects := []fyne.CanvasObject{widget.NewText(listSummary(entries, own), widget.StyleSecondary)}
		if v.CanEdit {
			buttons := []fyne.CanvasObject{widget.NewButton(i18n.T("lists.add"), widget.Filled, func() { s.addEntries(list) }).WithIcon(icons.Plus)}
			if own {
				buttons = append(buttons, widget.NewButton(i18n.T("lists.back"), widget.Outlined, func() { s.resetList(list) }).WithIcon(icons.List))
			}
			objects = append(objects, widget.Flow(theme.Gap, append(buttons, s.roomHistory.buttons()...)...))
		}
		if len(entries) == 0 {
			objects = append(objects, widget.EmptyState(icons.List, i18n.T("lists.none"), "", nil))
		}
		return pane.FormLayout(listTitle(list), s.back, nil, append(objects, rows)...)
	})
}

// resetList restores the default entries after a confirmation. It can be undone.
func (s *Screen) resetList(list roster.ListName) {
	s.confirm(widget.Confirmation{Title: i18n.T("lists.back_ask", listTitle(list)), Help: i18n.T("lists.back_help"), Yes: i18n.T("lists.back"), No: i18n.T("common.cancel"), Destructive: true}, func() {
		before := slices.Clone(s.listEntries(list))
		reset := func(done func(string)) { s.actions.ResetList(list, done) }
		s.runRoomStep(&roomUndoStep{description: i18n.T("lists.did_back", listTitle(list)), redo: reset,
			undo: func(done func(string)) { s.actions.SetList(list, before, done) }}, s.roomHistory.showRefusal)
	})
}

// runRoomStep runs a step and records it once the server confirms. told receives the refusal code on the main
// goroutine.
func (s *Screen) runRoomStep(step *roomUndoStep, told func(code string)) {
	step.redo(s.lifecycle.Callback(func(code string) {
		if code == "" {
			s.roomHistory.record(step)
		}
		told(code)
		s.Refresh()
	}))
}

// changeList runs an undoable step that transforms a list. Both transforms apply to the current entries, so other
// users' changes are preserved.
func (s *Screen) changeList(list roster.ListName, what string, there, back func(entries []string) []string, told func(code string)) {
	set := func(change func([]string) []string) func(func(string)) {
		return func(done func(string)) { s.actions.SetList(list, change(slices.Clone(s.listEntries(list))), done) }
	}
	s.runRoomStep(&roomUndoStep{description: what, redo: set(there), undo: set(back)}, told)
}

// addEntries opens the form that adds entries to a list, one per line. Semicolons also separate entries, for
// single-line fields.
func (s *Screen) addEntries(list roster.ListName) {
	f := newForm(s, "words", string(list))
	area := input.NewTextArea(i18n.T("lists.add"), i18n.T("lists.add_hint"), 6)
	area.OnSubmitted = func(string) { f.submit() }
	area.OnCancelled = f.leave
	f.textArea, f.extraState = area, func() any { return area.Text() }
	f.save = func() string {
		known := s.listEntries(list)
		var added []string
		for e := range strings.FieldsFuncSeq(area.Text(), func(r rune) bool { return r == '\n' || r == ';' }) {
			if e = strings.TrimSpace(e); e != "" && !slices.Contains(known, e) && !slices.Contains(added, e) {
				added = append(added, e)
			}
		}
		f.setBusy(true)
		s.changeList(list, i18n.N("lists.did_add", len(added)), func(entries []string) []string { return append(entries, added...) },
			func(entries []string) []string {
				return slices.DeleteFunc(entries, func(e string) bool { return slices.Contains(added, e) })
			}, s.closeOnSuccess(f))
		return ""
	}
	f.open(listTitle(list), i18n.T("common.add"), area, widget.NewText(i18n.T("lists.add_help", roster.MaxEntries), widget.StyleSecondary))
}

// closeOnSuccess returns a callback that closes the form on success and shows a refusal otherwise.
func (s *Screen) closeOnSuccess(f *form) func(code string) {
	return func(code string) {
		f.setBusy(false)
		if code != "" {
			f.showRefusal(code)
			return
		}
		f.close()
	}
}

// editEntry opens the autosaving form of an entry, with buttons to move or remove it. The entry is identified by its
// text, because the list may change meanwhile.
func (s *Screen) editEntry(list roster.ListName, entry string) {
	f := newForm(s, "word", string(list), entry)
	line := f.addInput(i18n.T("lists.entry"), "", entry, true, roster.MaxEntry)
	e := &roomEditSession[string]{screen: s, base: entry, describe: func() string { return i18n.T("lists.did_change", line.value()) },
		merge: func(now, from, to string, ifUnchanged bool) string {
			mergeField(&now, from, to, ifUnchanged)
			return now
		}}
	have := entry // the entry's saved text
	e.current = func() (string, bool) { return have, slices.Contains(s.listEntries(list), have) }
	e.set = func(want string, done func(string)) {
		entries := slices.Clone(s.listEntries(list))
		entries[slices.Index(entries, have)] = want
		s.actions.SetList(list, entries, func(code string) {
			s.lifecycle.Post(func() {
				if code == "" {
					have = want
				}
				done(code)
			})
		})
	}
	line.validate = func(text string) string {
		if text != have && slices.Contains(s.listEntries(list), text) {
			return i18n.T("lists.twice")
		}
		return ""
	}
	f.autosaveAsync = func(done func(string)) bool { return e.send(line.valueOr(e.base), done) }
	f.open(listTitle(list), i18n.T("common.done"), line.field, s.entryButtons(list, f, func() string { return have }))
}

// entryButtons returns the buttons that move or remove an entry. They take effect immediately.
func (s *Screen) entryButtons(list roster.ListName, f *form, have func() string) fyne.CanvasObject {
	move := func(to func(at, last int) int) func() {
		return func() {
			rest := slices.Clone(s.listEntries(list))
			at := slices.Index(rest, have())
			if at < 0 {
				f.close() // someone else removed it
				return
			}
			rest = slices.Delete(rest, at, at+1)
			before := ""
			if n := min(max(to(at, len(rest)), 0), len(rest)); n < len(rest) {
				before = rest[n]
			}
			s.moveEntry(list, have(), before, f.showRefusal)
		}
	}
	remove := func() {
		entry := have()
		at := slices.Index(s.listEntries(list), entry)
		if at < 0 {
			f.close()
			return
		}
		s.changeList(list, i18n.T("lists.did_remove", entry), func(entries []string) []string {
			return slices.DeleteFunc(entries, func(e string) bool { return e == entry })
		}, func(entries []string) []string { return slices.Insert(entries, min(at, len(entries)), entry) }, s.closeOnSuccess(f))
	}
	return widget.Flow(theme.Gap, widget.NewButton(i18n.T("lists.up"), widget.Outlined, move(func(at, _ int) int { return at - 1 })).WithIcon(icons.ArrowUp),
		widget.NewButton(i18n.T("lists.down"), widget.Outlined, move(func(at, _ int) int { return at + 1 })).WithIcon(icons.ArrowDown),
		widget.NewButton(i18n.T("lists.first"), widget.Outlined, move(func(int, int) int { return 0 })),
		widget.NewButton(i18n.T("common.remove"), widget.Danger, remove).WithIcon(icons.Trash2))
}

// moveEntry moves an entry before another one, or to the end if before is "".
func (s *Screen) moveEntry(list roster.ListName, entry, before string, told func(code string)) {
	was := ""
	if entries := s.listEntries(list); slices.Contains(entries, entry) {
		if at := slices.Index(entries, entry) + 1; at < len(entries) {
			was = entries[at]
		}
	}
	if was == before {
		return
	}
	put := func(before string) func([]string) []string {
		return func(entries []string) []string {
			at := slices.Index(entries, entry)
			if at < 0 {
				return entries
			}
			entries = slices.Delete(entries, at, at+1)
			if to := slices.Index(entries, before); to >= 0 {
				return slices.Insert(entries, to, entry)
			}
			return append(entries, entry)
		}
	}
	s.changeList(list, i18n.T("lists.did_move", entry), put(before), put(was), told)
}
