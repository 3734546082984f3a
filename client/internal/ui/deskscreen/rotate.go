package deskscreen

import (
	"slices"
	"strconv"
	"strings"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// openRotateForm opens the form that rotates all pages of a scanned document, or the listed ones.
func (d *desk) openRotateForm(item meeting.ItemID, doc agenda.DocumentRow) {
	f := newForm(d.screen, "turn", d.id, string(item), string(doc.ID))
	pages := f.addInput(i18n.T("desk.turn_pages"), i18n.T("desk.turn_pages_hint"), "", false, 200)
	pages.validate = func(s string) string {
		if _, ok := parsePageList(s, doc.Pages); !ok {
			return i18n.T("desk.turn_pages_bad", doc.Pages)
		}
		return ""
	}
	ways := []int{270, 90, 180}
	way := newOptionGroup(false, []string{i18n.T("desk.turn_left"), i18n.T("desk.turn_right"), i18n.T("desk.turn_over")}, 1)
	f.extraState = func() any { return way.index() }
	f.save = func() string {
		list, _ := parsePageList(pages.value(), doc.Pages)
		d.rotatePages(f, item, doc, list, ways[max(way.index(), 0)])
		return ""
	}
	f.open(i18n.T("desk.turn"), i18n.T("desk.turn_do"), widget.NewText(doc.Title, widget.StyleHeading), way.object(i18n.T("desk.turn_way")), pages.field,
		widget.NewText(i18n.T("desk.turn_help"), widget.StyleSecondary))
}

// rotatePages asks the server to rotate pages and records an undo step once the new version exists.
func (d *desk) rotatePages(f *form, item meeting.ItemID, doc agenda.DocumentRow, pages []int, degrees int) {
	a := d.screen.actions
	before, _ := a.DocumentOf(d.id, item, doc.ID)
	f.setBusy(true)
	a.RotatePages(d.id, item, doc.ID, pages, degrees, d.screen.lifecycle.Callback(func(code string) {
		f.setBusy(false)
		if code != "" {
			f.showRefusal(code)
			return
		}
		now, _ := a.DocumentOf(d.id, item, doc.ID)
		use := func(v meeting.Version) func() string {
			return func() string { return a.UseVersion(d.id, item, doc.ID, v) }
		}
		d.recordStep(undoStep{description: i18n.T("desk.did_turn", doc.Title), undo: use(before.Latest()), redo: use(now.Latest())})
		if !f.closed {
			f.close()
		}
		d.showResult("")
	}))
}

// parsePageList parses a list such as "1, 3-5" into sorted, distinct page numbers from 1 to last. An empty text
// returns no pages, which means all. ok is false for invalid input.
func parsePageList(s string, last int) (pages []int, ok bool) {
	for _, part := range strings.FieldsFunc(s, func(r rune) bool { return r == ',' || r == ';' || r == ' ' }) {
		from, to, isSpan := strings.Cut(strings.ReplaceAll(part, "–", "-"), "-")
		a, err := strconv.Atoi(from)
		b := a
		if err == nil && isSpan {
			b, err = strconv.Atoi(to)
		}
		if err != nil || a < 1 || b < a || b > last {
			return nil, false
		}
		for n := a; n <= b; n++ {
			pages = append(pages, n)
		}
	}
	slices.Sort(pages)
	return slices.Compact(pages), true
}
