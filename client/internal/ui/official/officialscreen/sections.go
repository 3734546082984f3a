package officialscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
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

// documentLink returns a card that opens a document.
func documentLink(env shell.Env, r officialdocs.Row) fyne.CanvasObject {
	return widget.NewCard(documentCard(r), func() { env.Shell.Go(route.OfficialDocument{Meeting: r.Meeting, Ref: r.Ref}) })
}

// MeetingSection lists, for the agenda screen, the documents that are on their way or issued. Of those that were never
// submitted, it shows those that wait for the user, and to a chair the minutes and notices of a meeting that was held.
func MeetingSection(env shell.Env, m agenda.MeetingView) display.Section {
	rows := slices.DeleteFunc(env.Official.Rows(m.ID), func(r officialdocs.Row) bool {
		invites := r.Ref.Type == official.Invitation && m.Phase == meeting.Published && r.Step.NeedsAction()
		isRecord := (r.Ref.Type == official.Minutes || r.Ref.Type == official.Notice) && wasHeld(m)
		return r.State == "" && !r.IsDue && !invites && !isRecord
	})

	offersInvitation := m.Phase == meeting.Published && !m.IsProjector &&
		!slices.ContainsFunc(rows, func(r officialdocs.Row) bool { return r.Ref.Type == official.Invitation })
	return display.Section{Model: rows, Draw: func() (out []fyne.CanvasObject) {
		for _, r := range rows {
			out = append(out, documentLink(env, r))
		}

		if offersInvitation { // many offices send it without issuing it here
			data := widget.CardData{
				Badge:    widget.Badge{Icon: icons.Download},
				Title:    i18n.T("official.kind.invitation"),
				Subtitle: i18n.T("issuing.download"),
			}
			out = append(out, widget.NewCard(data, func() {
				env.Shell.Download(protocol.GetOfficialDraft.At(m.ID, protocol.DraftInvitation+".pdf"), "")
			}))
		}

		return out
	}}
}

// wasHeld reports whether a meeting's first sitting has begun.
func wasHeld(m agenda.MeetingView) bool {
	return m.Phase != meeting.Draft && m.Phase != meeting.Published && m.CancellationReason == ""
}

type consultationModel struct {
	rows   []officialdocs.Row
	canAdd bool
}

// ConsultationSection shows the documents of a consultation that the user has something to do with, or can read.
func ConsultationSection(env shell.Env, id string) display.Section {
	rows := slices.DeleteFunc(env.Official.Rows(id), func(r officialdocs.Row) bool { return r.State == "" && !r.Step.NeedsAction() })
	m := consultationModel{rows: rows, canAdd: len(rows) > 0 && env.Agenda.Meeting(id).IsSecretary}
	return display.Section{Model: m, Draw: func() (out []fyne.CanvasObject) {
		for _, r := range m.rows {
			out = append(out, documentLink(env, r))
		}
		if m.canAdd {
			out = append(out, linkCard(icons.Plus, "issuing.add", "issuing.add_what", func() { addOwnText(env, id) }))
		}
		return out
	}}
}
