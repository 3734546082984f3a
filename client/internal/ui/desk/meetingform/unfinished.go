package meetingform

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// unfinishedItemsPanel is the part of the form for a blank meeting that offers the unfinished items of the last meeting
// of the same kind, or else of the last meeting. No item is ticked at first, because it may belong to another series.
type unfinishedItemsPanel struct {
	forms     *Forms
	fields    *meetingFields
	held      []agenda.MeetingRow // the meetings that were held, latest first
	source    agenda.MeetingRow   // loaded while its ID is not ""
	chosen    []meeting.ItemID
	component *pane.Component
}

// unfinishedItems is the model of an unfinishedItemsPanel.
type unfinishedItems struct {
	sourceID, sourceTitle string
	items                 []desk.UnfinishedItem
}

func newUnfinishedItemsPanel(mf *Forms, fields *meetingFields, earlier []agenda.MeetingRow) *unfinishedItemsPanel {
	held := slices.DeleteFunc(slices.Clone(earlier), func(m agenda.MeetingRow) bool {
		return m.Phase != meeting.Closed || m.CancellationReason != ""
	})
	p := &unfinishedItemsPanel{forms: mf, fields: fields, held: held, component: pane.NewComponent()}
	previous := fields.kind.Field.OnChanged
	fields.kind.Field.OnChanged = func(text string) {
		previous(text)
		p.refresh()
	}

	return p
}

// refresh loads the meeting that suits the kind in the form, unless an item is already ticked, and updates the panel.
func (p *unfinishedItemsPanel) refresh() {
	if len(p.held) == 0 {
		return
	}

	kind := p.fields.kind.Value()
	sameKind := slices.IndexFunc(p.held, func(m agenda.MeetingRow) bool { return kind != "" && strings.EqualFold(m.Kind, kind) })
	if best := p.held[max(sameKind, 0)]; best.ID != p.source.ID && len(p.chosen) == 0 {
		p.close()
		p.source = best
		p.forms.env.Device.OpenMeeting(best.ID)
	}

	summary, _ := p.forms.env.MeetingAdmin.PreviewCopy(p.source.ID)
	m := unfinishedItems{sourceID: p.source.ID, sourceTitle: p.source.Title, items: summary.Unfinished}
	if p.component.RebuildIfChanged(m, func() fyne.CanvasObject { return p.build(m) }) {
		p.fields.form.Refresh()
	}
}

func (p *unfinishedItemsPanel) build(m unfinishedItems) fyne.CanvasObject {
	if len(m.items) == 0 {
		return nil
	}

	objects := []fyne.CanvasObject{widget.NewText(i18n.T("next.unfinished_of", m.sourceTitle), widget.StyleBody)}
	for _, i := range m.items {
		box := form.NewOptionGroup(true, []string{unfinishedItemLabel(i)})
		box.Set(0, slices.Contains(p.chosen, i.ID))
		box.OnChange = func() {
			p.chosen = slices.DeleteFunc(p.chosen, func(id meeting.ItemID) bool { return id == i.ID })
			if box.Selected[0] {
				p.chosen = append(p.chosen, i.ID)
			}
		}
		objects = append(objects, widget.NewWrappingRow(6, box.Buttons[0]))
	}

	return widget.NewPanel(widget.Column(6, objects...))
}

func unfinishedItemLabel(i desk.UnfinishedItem) string {
	label := i18n.T("next.unfinished", i.Title)
	if i.DocumentCount > 0 {
		label = i18n.JoinWithDots(label, i18n.N("agenda.documents", i.DocumentCount))
	}
	return label
}

// createMeeting creates the meeting with the ticked items. Its results are those of desk.MeetingService.CopyMeeting.
func (p *unfinishedItemsPanel) createMeeting(m desk.MeetingForm) (id string, err error) {
	if len(p.chosen) > 0 {
		return p.forms.env.MeetingAdmin.CopyMeeting(p.source.ID, m, desk.CopyOptions{Unfinished: p.chosen, ItemsOnly: true})
	}
	if id, err = p.forms.env.MeetingAdmin.CreateMeeting(m); err != nil {
		return "", err
	}
	return id, nil
}

// close releases the loaded meeting.
func (p *unfinishedItemsPanel) close() {
	if p.source.ID != "" {
		p.forms.env.Device.LeaveMeeting(p.source.ID)
	}
}
