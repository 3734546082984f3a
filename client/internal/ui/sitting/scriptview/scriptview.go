// Package scriptview shows and edits the chair's private script for an agenda item. The chair's console and the
// secretary's meeting editor both use its Panel.
package scriptview

import (
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// maxPreviewRunes limits the script in the panel. A page shows all of it.
const maxPreviewRunes = 600

// Panel shows the start of one item's script, with buttons to read and edit it. Use it only on the main goroutine.
type Panel struct {
	service   *chair.Service
	commands  device.Submitter
	drafts    pane.DraftStore
	stack     *pane.Stack
	component *pane.Component
}

// NewPanel creates an empty panel.
func NewPanel(env shell.Env) *Panel {
	return &Panel{
		service:   env.Chair,
		commands:  env.Device,
		drafts:    env.Drafts,
		stack:     env.Shell.Host.Stack,
		component: pane.NewComponent(),
	}
}

// Object returns the panel's canvas object.
func (p *Panel) Object() fyne.CanvasObject { return p.component.Object() }

// Close does nothing; the panel holds no resources.
func (p *Panel) Close() {}

type panelModel struct {
	script  string
	canEdit bool

	// The panel's buttons open the editor for this item.
	meetingID     string
	item          meeting.ItemID
	number, title string
}

// Refresh shows the script of an item and reports whether anything was rebuilt.
func (p *Panel) Refresh(meetingID string, item agenda.ItemRow) bool {
	m := panelModel{meetingID: meetingID, item: item.ID, number: item.Number, title: item.Title}
	m.script, m.canEdit = p.service.Script(meetingID, item.ID)
	return p.component.RebuildIfChanged(m, func() fyne.CanvasObject {
		onSaved := func() { p.Refresh(meetingID, item) }
		if !m.canEdit {
			return p.Build(meetingID, item, onSaved)
		}

		text := widget.CardData{Title: display.Truncate(m.script, maxPreviewRunes)}
		if m.script == "" {
			text.Title = i18n.T("script.write")
			text.Badge.Icon = icons.Pencil
		}

		return widget.Column(
			4,
			widget.NewText(i18n.T("script.title"), widget.StyleCardTitle),
			widget.NewCard(text, func() { p.openEditor(meetingID, item, onSaved) }),
		)
	})
}

// Build returns a new view of an item's script, or nil if there is none and the user cannot write one. onSaved is
// called after the user has changed the script.
func (p *Panel) Build(meetingID string, item agenda.ItemRow, onSaved func()) fyne.CanvasObject {
	script, canEdit := p.service.Script(meetingID, item.ID)
	edit := func() { p.openEditor(meetingID, item, onSaved) }
	switch {
	case script == "" && !canEdit:
		return nil
	case script == "":
		return widget.NewWrappingRow(0, widget.NewButton(i18n.T("script.write"), widget.ButtonPlain, edit).WithIcon(icons.Pencil))
	}

	var buttons []fyne.CanvasObject
	if utf8.RuneCountInString(script) > maxPreviewRunes {
		buttons = append(buttons,
			widget.NewButton(i18n.T("script.read"), widget.ButtonTinted, func() { p.OpenWholeText(meetingID, item) }).
				WithIcon(icons.BookOpen),
		)
	}

	if canEdit {
		buttons = append(buttons, widget.NewButton(i18n.T("script.edit"), widget.ButtonPlain, edit).WithIcon(icons.Pencil))
	}

	heading := widget.Row(
		8,
		1,
		widget.NewIcon(icons.Lock, theme.SecondaryTextColor, 20),
		widget.NewText(i18n.T("script.title"), widget.StyleStrong.Colored(theme.SecondaryTextColor)),
	)

	return widget.NewPanel(widget.Column(
		8,
		heading,
		pane.Paragraphs(display.Truncate(script, maxPreviewRunes), widget.StyleBody),
		widget.NewWrappingRow(theme.Gap, buttons...),
	))
}

func itemHeading(item agenda.ItemRow) fyne.CanvasObject {
	return widget.NewText(i18n.T("desk.item_line", item.Number, item.Title), widget.StyleStrong.Colored(theme.SecondaryTextColor))
}

func (p *Panel) closePage() { p.stack.Back() }

// OpenWholeText shows the script in type that is large enough to read aloud from.
func (p *Panel) OpenWholeText(meetingID string, item agenda.ItemRow) {
	var script string
	p.stack.Push(&pane.Page{
		Load: func() (any, bool) {
			script, _ = p.service.Script(meetingID, item.ID)
			return script, script != ""
		},
		Build: func() fyne.CanvasObject {
			return pane.FormLayout(
				i18n.T("script.title"),
				p.closePage,
				nil,
				itemHeading(item),
				pane.Paragraphs(script, widget.StyleBody.Scaled(1.25)),
			)
		},
	})
}

// openEditor opens the form for the script. Text that is not saved stays on the device as a draft.
func (p *Panel) openEditor(meetingID string, item agenda.ItemRow, onSaved func()) {
	script, _ := p.service.Script(meetingID, item.ID)
	field := input.NewTextArea(i18n.T("script.title"), i18n.T("script.hint"), 12)
	field.SetHelp(i18n.T("script.help"))
	draft := pane.NewDraft(p.drafts, "script/"+meetingID+"/"+string(item.ID), field)
	draft.Prefill(script)

	save := func() {
		set := meeting.SetScript{Item: item.ID, Text: field.Text(), Replaces: draft.Base()}
		if n := utf8.RuneCountInString(field.Text()); n > meeting.MaxScript {
			field.SetError(i18n.T("script.too_long", meeting.MaxScript, n))
		} else if err := p.commands.Submit(meetingID, set); err != nil {
			field.SetError(i18n.ErrorMessage(err))
		} else {
			draft.Discard()
			p.closePage()
			onSaved()
		}
	}

	footer := widget.DialogButtons(widget.NewCancelButton(func() {
		draft.Discard()
		p.closePage()
	}),
		widget.NewButton(i18n.T("common.save"), widget.ButtonFilled, save))

	page := pane.FormLayout(i18n.T("script.title"), p.closePage, footer, itemHeading(item), field)
	p.stack.Push(&pane.Page{Object: page, Focus: field.Focusable(), IsPanel: true})
}
