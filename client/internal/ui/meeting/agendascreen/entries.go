package agendascreen

import (
	"time"

	"fyne.io/fyne/v2"
	"github.com/google/uuid"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/entryfields"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/secretariat/entry"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// entriesPollInterval is how often the open page reads the entries again. The meeting list does not change with them during a
// sitting, or while earlier ones are unread.
const entriesPollInterval = 15 * time.Second

var _ = shell.Handle(func(env shell.Env, to route.Entries) {
	login := env.Device.CurrentLogin()
	v := &entriesPage{Env: env, id: to.Meeting, scroll: pane.NewScroll()}
	v.wasMeetingShown = login != nil && login.IsMeetingDisplayed(to.Meeting)
	env.Device.OpenMeeting(to.Meeting)
	env.Shell.Push(v)
	v.facts.Load(env.Shell.Host, protocol.ListEntries.At(to.Meeting), nil)
})

// entriesPage lists what the secretaries have entered for the user in a meeting or a poll. The user's device has no copy of the
// entries, so the page reads them from the server, and sends its commands directly.
type entriesPage struct {
	pane.BaseView
	shell.Env
	id              string
	wasMeetingShown bool
	facts           pane.Remote[protocol.Entries]
	polledAt        time.Time
	model           entriesModel
	scroll          *widget.Scroll
}

type entriesModel struct {
	agenda.EntriesView
	revision int
}

func (v *entriesPage) Title() string { return i18n.T("entry.mine") }

func (v *entriesPage) Close() {
	if !v.wasMeetingShown {
		v.Device.LeaveMeeting(v.id)
	}
}

func (v *entriesPage) Model() any {
	changedAt := v.model.ChangedAt
	v.model = entriesModel{agenda.CurrentContext(v.Device, v.id).Entries(v.facts.Value.Facts, i18n.T), v.facts.Revision}

	isStale := clock.IsPollDue(&v.polledAt, entriesPollInterval) || !changedAt.Equal(v.model.ChangedAt)
	if isStale && v.facts.IsLoaded && !v.facts.IsPending() && v.facts.Err == nil {
		v.facts.Reload()
	}
	return v.model
}

func (v *entriesPage) Draw() fyne.CanvasObject {
	h := widget.PageHeader{Title: v.Title()}
	objects := append(v.facts.Status(), widget.NewText(v.model.Title, widget.StyleStrong))
	for _, row := range v.model.Rows {
		objects = append(objects, v.buildFact(row))
	}

	if len(v.model.Rows) > 0 {
		h.Actions = []fyne.CanvasObject{widget.NewButton(i18n.T("entry.read"), widget.ButtonFilled, v.markRead)}
	} else if v.facts.IsLoaded && len(v.facts.Value.Facts) == 0 {
		objects = append(objects, widget.NewText(i18n.T("entry.none"), widget.StyleBody))
	}

	return v.Shell.ActionPage(h, pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...))
}

func (v *entriesPage) buildFact(row agenda.EntryRow) fyne.CanvasObject {
	column := widget.Column(6, widget.NewText(row.Title, widget.StyleStrong))
	add := func(text string, style widget.Style) {
		if text != "" {
			column.Add(pane.Paragraphs(text, style))
		}
	}

	add(row.Value, widget.StyleBody)
	add(entryfields.Describe(row.Entry.Entry, row.ByName), widget.StyleSecondary)
	for _, o := range row.Objections {
		add(i18n.T("entry.your_objection", display.FormatDateTime(o.At), o.Text), widget.StyleBody)
		if o.Answer == "" {
			add(i18n.T("entry.not_answered"), widget.StyleSecondary)
		} else {
			add(i18n.T("entry.answer", o.Answer), widget.StyleBody)
		}
	}

	buttons := widget.NewWrappingRow(8)
	if row.Scan.Hash != "" {
		buttons.Add(widget.NewButton(i18n.T("entry.open_scan"), widget.ButtonTinted, func() { v.openScan(row.Scan) }))
	}
	if row.CanObject {
		buttons.Add(widget.NewButton(i18n.T("entry.object"), widget.ButtonTinted, func() { v.askForObjection(row) }))
	}

	column.Add(buttons)
	return widget.NewPanel(column)
}

func (v *entriesPage) openScan(scan entry.Scan) {
	ref := session.DocumentRef{Meeting: v.id, Item: official.RouteItem, Hash: scan.Hash}
	v.Reader.AdmitEntryScan(ref)
	v.Shell.Go(route.File{Title: scan.Name, Ref: ref})
}

func (v *entriesPage) askForObjection(row agenda.EntryRow) {
	field := input.NewTextArea(i18n.T("entry.objection"), "", 3)
	draft := pane.NewDraft(v.Drafts, i18n.Join("/", "objection", v.id, string(row.Item), string(row.Fact), row.Subject), field)
	submit := func() bool {
		words, ok := text.CleanParagraphs(field.Text(), 1, secretariat.MaxObjectionText)
		if !ok {
			field.SetError(i18n.T("entry.objection_length", secretariat.MaxObjectionText))
			return false
		}

		objection := meeting.ObjectToEntry{ID: uuid.NewString(), Item: row.Item, Fact: row.Fact, Subject: row.Subject, Text: words}
		v.send(objection, func() {
			draft.Discard()
			v.facts.Reload()
		})
		return true
	}

	v.Shell.ShowForm(shell.FormDialog{
		Title:       row.Title,
		SubmitLabel: i18n.T("common.send"),
		Objects:     []fyne.CanvasObject{field},
		Submit:      submit,
	})
}

func (v *entriesPage) markRead() {
	var until time.Time
	for _, row := range v.model.Rows {
		if row.ChangedAt.After(until) {
			until = row.ChangedAt
		}
	}

	v.send(meeting.ReadEntries{Until: until}, func() {
		if v.Shell.TopView() == pane.View(v) {
			v.Shell.Pop()
		}
	})
}

func (v *entriesPage) send(c meeting.Command, onSuccess func()) {
	body, _ := meeting.EncodeCommand(c) // cannot fail for a declared command
	request := protocol.CommandRequest{Client: "entries", Command: uuid.NewString(), Body: body}
	v.Shell.Host.Send(protocol.ExecuteCommand.With(request, v.id).Call, func(err error) {
		if err != nil {
			v.Shell.ShowErrorToast(err)
		} else {
			onSuccess()
		}
	})
}
