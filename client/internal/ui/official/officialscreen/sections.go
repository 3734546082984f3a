package officialscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// documentCard returns the card data of a document: its name, state and next step.
func documentCard(r officialdocs.Row) widget.CardData {
	return widget.CardData{
		Badge:       widget.Badge{Icon: icons.FileText},
		Title:       display.OfficialName(r),
		Subtitle:    stepText(r),
		Chips:       []*widget.Chip{stateChip(r)},
		ShowChevron: true,
	}
}

// MeetingSection lists, for the agenda screen, the documents that are on their way or issued. Of those that were never
// submitted, it shows those that wait for the user, and to a chair the minutes and notices of a meeting that was held.
func (a *Area) MeetingSection(m agenda.MeetingView) display.Section {
	rows := slices.DeleteFunc(a.Official.Rows(m.ID), func(r officialdocs.Row) bool {
		invites := r.Ref.Type == official.Invitation && m.Phase == meeting.Published && r.Step.NeedsAction()
		isRecord := (r.Ref.Type == official.Minutes || r.Ref.Type == official.Notice) && wasHeld(m)
		return r.State == "" && !r.IsDue && !invites && !isRecord
	})

	offersInvitation := m.Phase == meeting.Published && !m.IsProjector && a.Shell.Options.SaveFile != nil &&
		!slices.ContainsFunc(rows, func(r officialdocs.Row) bool { return r.Ref.Type == official.Invitation })
	return display.Section{Model: rows, Draw: func() (out []fyne.CanvasObject) {
		for _, r := range rows {
			out = append(out, widget.NewCard(documentCard(r), func() { a.OpenOfficial(r.Meeting, r.Ref, 0) }))
		}

		if offersInvitation { // many offices send it without issuing it here
			data := widget.CardData{
				Badge:    widget.Badge{Icon: icons.Download},
				Title:    i18n.T("official.kind.invitation"),
				Subtitle: i18n.T("issuing.download"),
			}
			out = append(out, widget.NewCard(data, func() {
				a.Shell.Download(protocol.GetOfficialDraft.At(m.ID, protocol.DraftInvitation+".pdf"), "")
			}))
		}

		return out
	}}
}

// wasHeld reports whether a meeting's first sitting has begun.
func wasHeld(m agenda.MeetingView) bool {
	return m.Phase != meeting.Draft && m.Phase != meeting.Published && m.CancellationReason == ""
}

// ConsultationSection shows the documents of a consultation that the user has something to do with, or can read.
func (a *Area) ConsultationSection(id string) display.Section {
	rows := slices.DeleteFunc(a.Official.Rows(id), func(r officialdocs.Row) bool { return r.State == "" && !r.Step.NeedsAction() })
	canAdd := len(rows) > 0 && a.Agenda.Meeting(id).IsSecretary && a.Shell.Options.PickFiles != nil
	return display.Section{Model: []any{rows, canAdd}, Draw: func() (out []fyne.CanvasObject) {
		for _, r := range rows {
			out = append(out, widget.NewCard(documentCard(r), func() { a.OpenOfficial(r.Meeting, r.Ref, 0) }))
		}
		if canAdd {
			out = append(out, linkCard(icons.Plus, "issuing.add", "issuing.add_what", func() { a.addOwnText(id) }))
		}
		return out
	}}
}
