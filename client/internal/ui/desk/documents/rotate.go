package documents

import (
	"slices"
	"strconv"
	"strings"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// openRotateForm opens the form that rotates all pages of a scanned document, or the listed ones.
func (d *Section) openRotateForm(item meeting.ItemID, doc agenda.DocumentRow) {
	f := form.New(d.host, "turn", d.meeting.ID, string(item), string(doc.ID))
	pages := f.AddInput(i18n.T("desk.turn_pages"), i18n.T("desk.turn_pages_hint"), "", false, 200)
	pages.Validate = func(s string) string {
		if _, ok := parsePageList(s, doc.PageCount); !ok {
			return i18n.T("desk.turn_pages_bad", doc.PageCount)
		}
		return ""
	}

	ways := []int{270, 90, 180}
	way := form.NewOptionGroup(false, []string{i18n.T("desk.turn_left"), i18n.T("desk.turn_right"), i18n.T("desk.turn_over")}, 1)
	f.NonTextControlValues = func() any { return way.SelectedIndex() }
	f.Save = func() error {
		list, _ := parsePageList(pages.Value(), doc.PageCount)
		d.rotatePages(f, item, doc, list, ways[max(way.SelectedIndex(), 0)])
		return nil
	}

	f.Open(
		i18n.T("desk.turn"),
		i18n.T("desk.turn_do"),
		widget.NewText(doc.Title, widget.StyleHeading),
		way.Object(i18n.T("desk.turn_way")),
		pages.Field,
		widget.NewText(i18n.T("desk.turn_help"), widget.StyleSecondary),
	)
}

// rotatePages asks the server to rotate pages and records an undo step once the new version exists.
func (d *Section) rotatePages(f *form.Form, item meeting.ItemID, doc agenda.DocumentRow, pages []int, degrees int) {
	svc := d.env.MeetingAdmin
	before, _ := svc.FindDocument(d.meeting.ID, item, doc.ID)
	f.SetBusy(true)

	svc.RotatePages(d.meeting.ID, item, doc.ID, pages, degrees, d.host.Lifecycle.MainThreadCallback(func(err error) {
		f.SetBusy(false)
		if err != nil {
			f.ShowSaveError(err)
			return
		}

		now, _ := svc.FindDocument(d.meeting.ID, item, doc.ID)
		use := func(v meeting.Version) func() error {
			return func() error { return d.meeting.Submit(desk.NewVersionCommand(item, doc.ID, v)) }
		}
		d.meeting.RecordUndoStep(meetingedit.UndoStep{
			Description: i18n.T("desk.did_turn", doc.Title),
			Undo:        use(before.LatestVersion()),
			Redo:        use(now.LatestVersion()),
		})

		if !f.IsClosed {
			f.Close()
		}

		d.meeting.ShowCommandResult(nil)
	}))
}

// parsePageList parses a list such as "1, 3-5" into sorted, distinct page numbers from 1 to lastPage. An empty text
// returns no pages, which means all. ok is false for invalid input.
func parsePageList(s string, lastPage int) (pages []int, ok bool) {
	for _, part := range strings.FieldsFunc(s, func(r rune) bool { return r == ',' || r == ';' || r == ' ' }) {
		from, to, isSpan := strings.Cut(strings.ReplaceAll(part, "–", "-"), "-")
		a, err := strconv.Atoi(from)

		b := a
		if err == nil && isSpan {
			b, err = strconv.Atoi(to)
		}
		if err != nil || a < 1 || b < a || b > lastPage {
			return nil, false
		}

		for n := a; n <= b; n++ {
			pages = append(pages, n)
		}
	}

	slices.Sort(pages)
	return slices.Compact(pages), true
}
