package roomadmin

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func suggestionListTitle(list roster.ListName) string { return i18n.T("lists." + string(list)) }

func suggestionListSummary(v admin.PeopleView, list roster.ListName) string {
	origin := i18n.T("lists.default")
	if isListCustomised(v, list) {
		origin = i18n.T("lists.own")
	}
	return i18n.JoinWithDots(i18n.N("lists.count", len(v.SuggestionEntries(list))), origin)
}

// isListCustomised reports whether the room has replaced the built-in entries of a list.
func isListCustomised(v admin.PeopleView, list roster.ListName) bool {
	_, ok := v.SuggestionLists[list]
	return ok
}

// SuggestionLists returns the table of the room's lists of values that form fields offer as suggestions.
func (rp *Pages) SuggestionLists() *section.View {
	return rp.withHistory(section.NewTable(func() any { return rp.roster().SuggestionLists }, func() section.Listing {
		l := section.Listing{
			Notes: []fyne.CanvasObject{section.Note(i18n.T("lists.help"))},
			Columns: []table.Column{
				section.Column("lists.title", 170, 0),
				section.Column("schedule.state", 220, 0),
				section.Column("lists.entry", 200, 1),
			},
		}

		l.Columns[2].WideOnly = true
		v := rp.roster()
		for _, list := range roster.ListNames() {
			first := v.SuggestionEntries(list)
			l.Rows = append(l.Rows, table.Row{ID: string(list), Cells: []table.Cell{{Text: suggestionListTitle(list)},
				{Text: suggestionListSummary(v, list)}, {Text: strings.Join(first[:min(len(first), 6)], "; ")}}})
		}

		return l
	}, func(id string) { rp.openSuggestionList(roster.ListName(id)) }))
}

// suggestionListModel is what stands above the entries, which are updated in place.
type suggestionListModel struct {
	summary                        string
	isEmpty, isCustomised, canEdit bool
	history                        undoButtons
}

// openSuggestionList shows the entries of a suggestion list. Tapping an entry opens it for editing. The user can move
// an entry by dragging its handle or by pressing Alt and an arrow key.
func (rp *Pages) openSuggestionList(list roster.ListName) {
	rows := sortable.NewList(rp.host.Lifecycle)
	rows.OnTap = func(entry string) { rp.editSuggestion(list, entry) }
	rows.OnMove = func(entry string, to sortable.DropTarget) {
		rp.moveSuggestion(list, entry, to.BeforeID, rp.history.showRefusal)
	}

	pushPanel(rp, func() (suggestionListModel, bool) {
		v := rp.roster()
		entries := v.SuggestionEntries(list)
		cards := make([]sortable.Row, len(entries))
		for n, e := range entries {
			cards[n] = sortable.Row{ID: e, Card: widget.CardData{
				Badge:       widget.Badge{Text: i18n.FormatNumber(n + 1)},
				Title:       e,
				ShowChevron: v.CanEditLists,
				Compact:     true,
			}}
		}

		rows.SetRows(cards, v.CanEditLists && len(entries) > 1, true)
		return suggestionListModel{
			summary:      suggestionListSummary(v, list),
			isEmpty:      len(entries) == 0,
			isCustomised: isListCustomised(v, list),
			canEdit:      v.CanEditLists,
			history:      rp.history.buttonsModel(),
		}, true
	}, func(m suggestionListModel) fyne.CanvasObject {
		objects := []fyne.CanvasObject{widget.NewText(m.summary, widget.StyleSecondary)}
		if m.canEdit {
			buttons := []fyne.CanvasObject{
				widget.NewButton(i18n.T("lists.add"), widget.ButtonFilled, func() { rp.openAddSuggestionsForm(list) }).WithIcon(icons.Plus),
			}
			if m.isCustomised {
				buttons = append(buttons,
					widget.NewButton(i18n.T("lists.back"), widget.ButtonTinted, func() { rp.resetSuggestionList(list) }).
						WithIcon(icons.List),
				)
			}
			buttons = append(buttons, rp.history.buttons(m.history)...)
			objects = append(objects, widget.NewWrappingRow(theme.Gap, buttons...))
		}

		if m.isEmpty {
			objects = append(objects, widget.EmptyState(icons.List, i18n.T("lists.none"), "", nil))
		}

		return pane.FormLayout(suggestionListTitle(list), rp.host.Back, nil, append(objects, rows)...)
	})
}

// resetSuggestionList restores the default entries after a confirmation. It can be undone.
func (rp *Pages) resetSuggestionList(list roster.ListName) {
	rp.host.Confirm(widget.Confirmation{
		Title:       i18n.T("lists.back_ask", suggestionListTitle(list)),
		HelpText:    i18n.T("lists.back_help"),
		YesLabel:    i18n.T("lists.back"),
		Destructive: true,
	}, func() {
		before := slices.Clone(rp.roster().SuggestionEntries(list))
		reset := func(done func(error)) { rp.setList(list, protocol.SuggestionList{Defaults: true}, done) }
		rp.runUndoableStep(&undoStep{
			description: i18n.T("lists.did_back", suggestionListTitle(list)),
			redo:        reset,
			undo:        func(done func(error)) { rp.setList(list, protocol.SuggestionList{Entries: before}, done) },
		}, rp.history.showRefusal)
	})
}

// runUndoableStep performs a change and adds it to the undo history once the server confirms it. onResult receives the
// error on the main goroutine.
func (rp *Pages) runUndoableStep(step *undoStep, onResult func(error)) {
	step.redo(rp.host.Lifecycle.MainThreadCallback(func(err error) {
		if err == nil {
			rp.history.record(step)
		}
		onResult(err)
		rp.host.Refresh()
	}))
}

// changeSuggestionList changes a suggestion list as an undoable step. One function makes the change and another
// reverts it. Each function is applied to the list's entries at the time when it runs, so changes by other users are
// kept.
func (rp *Pages) changeSuggestionList(
	list roster.ListName,
	description string,
	apply, revert func(entries []string) []string,
	onResult func(error),
) {
	set := func(change func([]string) []string) func(func(error)) {
		return func(done func(error)) {
			entries := slices.Clone(rp.roster().SuggestionEntries(list))
			rp.setList(list, protocol.SuggestionList{Entries: change(entries)}, done)
		}
	}
	rp.runUndoableStep(&undoStep{description: description, redo: set(apply), undo: set(revert)}, onResult)
}

// openAddSuggestionsForm opens the form that adds entries to a list, one entry per line. Semicolons also separate
// entries, because a single-line field cannot contain line breaks.
func (rp *Pages) openAddSuggestionsForm(list roster.ListName) {
	f := form.New(rp.host, "words", string(list))
	area := input.NewTextArea(i18n.T("lists.add"), i18n.T("lists.add_hint"), 6)
	area.OnSubmitted = func(string) { f.Submit() }
	area.OnCancelled = f.CloseAfterConfirmingUnsavedInput
	f.TextArea = area
	f.NonTextControlValues = func() any { return area.Text() }

	f.Save = func() error {
		known := rp.roster().SuggestionEntries(list)
		var added []string
		for e := range strings.FieldsFuncSeq(area.Text(), func(r rune) bool { return r == '\n' || r == ';' }) {
			e = strings.TrimSpace(e)
			if e != "" && !slices.Contains(known, e) && !slices.Contains(added, e) {
				added = append(added, e)
			}
		}

		f.SetBusy(true)
		rp.changeSuggestionList(
			list,
			i18n.N("lists.did_add", len(added)),
			func(entries []string) []string { return append(entries, added...) },
			func(entries []string) []string {
				return slices.DeleteFunc(entries, func(e string) bool { return slices.Contains(added, e) })
			},
			rp.closeFormOnSuccess(f),
		)

		return nil
	}

	f.Open(
		suggestionListTitle(list),
		i18n.T("common.add"),
		area,
		widget.NewText(i18n.T("lists.add_help", roster.MaxEntries), widget.StyleSecondary),
	)
}

// closeFormOnSuccess returns a callback that closes the form on success and shows a refusal otherwise.
func (rp *Pages) closeFormOnSuccess(f *form.Form) func(err error) {
	return func(err error) {
		f.SetBusy(false)
		if err != nil {
			f.ShowSaveError(err)
			return
		}
		f.Close()
	}
}

// editSuggestion opens the autosaving form of a list entry, with buttons to move or remove the entry. The entry is
// identified by its text and not by its index, because the list may change while the form is open.
func (rp *Pages) editSuggestion(list roster.ListName, entry string) {
	f := form.New(rp.host, "word", string(list), entry)
	line := f.AddInput(i18n.T("lists.entry"), "", entry, true, roster.MaxEntry)
	e := &formEditTracker[string]{
		pages:    rp,
		base:     entry,
		describe: func() string { return i18n.T("lists.did_change", line.Value()) },
		merge: func(now, from, to string, ifUnchanged bool) string {
			form.MergeField(&now, from, to, ifUnchanged)
			return now
		},
	}

	have := entry // the entry's saved text
	e.current = func() (string, bool) { return have, slices.Contains(rp.roster().SuggestionEntries(list), have) }
	e.set = func(want string, done func(error)) {
		entries := slices.Clone(rp.roster().SuggestionEntries(list))
		entries[slices.Index(entries, have)] = want
		rp.setList(list, protocol.SuggestionList{Entries: entries}, func(err error) {
			if err == nil {
				have = want
			}
			done(err)
		})
	}

	line.Validate = func(text string) string {
		if text != have && slices.Contains(rp.roster().SuggestionEntries(list), text) {
			return i18n.T("lists.twice")
		}
		return ""
	}

	f.AutosaveAsync = func(done func(error)) bool { return e.sendChanges(line.ValueOr(e.base), done) }
	f.Open(
		suggestionListTitle(list),
		i18n.T("common.done"),
		line.Field,
		rp.moveAndRemoveSuggestionButtons(list, f, func() string { return have }),
	)
}

// moveAndRemoveSuggestionButtons returns the buttons that move or remove an entry. They take effect immediately.
func (rp *Pages) moveAndRemoveSuggestionButtons(list roster.ListName, f *form.Form, savedText func() string) fyne.CanvasObject {
	move := func(to func(at, last int) int) func() {
		return func() {
			rest := slices.Clone(rp.roster().SuggestionEntries(list))
			at := slices.Index(rest, savedText())
			if at < 0 {
				f.Close() // someone else removed it
				return
			}

			rest = slices.Delete(rest, at, at+1)
			before := ""
			if n := min(max(to(at, len(rest)), 0), len(rest)); n < len(rest) {
				before = rest[n]
			}

			rp.moveSuggestion(list, savedText(), before, f.ShowSaveError)
		}
	}

	remove := func() {
		entry := savedText()
		at := slices.Index(rp.roster().SuggestionEntries(list), entry)
		if at < 0 {
			f.Close()
			return
		}
		rp.changeSuggestionList(list, i18n.T("lists.did_remove", entry), func(entries []string) []string {
			return slices.DeleteFunc(entries, func(e string) bool { return e == entry })
		}, func(entries []string) []string { return slices.Insert(entries, min(at, len(entries)), entry) }, rp.closeFormOnSuccess(f))
	}

	return widget.NewWrappingRow(
		theme.Gap,
		widget.NewButton(i18n.T("lists.up"), widget.ButtonTinted, move(func(at, _ int) int { return at - 1 })).WithIcon(icons.ArrowUp),
		widget.NewButton(i18n.T("lists.down"), widget.ButtonTinted, move(func(at, _ int) int { return at + 1 })).WithIcon(icons.ArrowDown),
		widget.NewButton(i18n.T("lists.first"), widget.ButtonTinted, move(func(int, int) int { return 0 })),
		widget.NewButton(i18n.T("common.remove"), widget.ButtonDestructive, remove).WithIcon(icons.Trash2),
	)
}

// moveSuggestion moves an entry before another one, or to the end if before is "".
func (rp *Pages) moveSuggestion(list roster.ListName, entry, before string, onResult func(error)) {
	was := ""
	if entries := rp.roster().SuggestionEntries(list); slices.Contains(entries, entry) {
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

	rp.changeSuggestionList(list, i18n.T("lists.did_move", entry), put(before), put(was), onResult)
}

func (rp *Pages) setList(name roster.ListName, list protocol.SuggestionList, done func(error)) {
	rp.host.Send(protocol.SetSuggestionList.With(list, string(name)).Call, done)
}
