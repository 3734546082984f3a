package invitations

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// describeChanges states what has changed, such as "Changed since: time, agenda". It returns "" if none of the changes
// has a name, as with a cancellation.
func describeChanges(changes []string) string {
	var names []string
	for _, c := range changes {
		if key := "emails.changed." + c; i18n.HasTranslation(key) {
			names = append(names, i18n.T(key))
		}
	}

	if len(names) == 0 {
		return ""
	}

	return i18n.T("emails.changed", strings.Join(names, ", "))
}

// describeHeldVersion states what has changed since the version that a person holds, or returns "" if it is current.
func describeHeldVersion(invitee protocol.Invitee) string {
	if !invitee.Outdated {
		return ""
	}
	return cmp.Or(describeChanges(invitee.Changes), i18n.T("emails.old"))
}

// outdatedCopyBanners returns a warning for each text or file that was taken for all invitees and is out of date.
// After a cancellation only the short text can be taken again, so the other forms are omitted once that is current.
func (inv *Pages) outdatedCopyBanners(copies []protocol.InvitationCopy) (out []fyne.CanvasObject) {
	if inv.isCancelled() && slices.ContainsFunc(copies, func(c protocol.InvitationCopy) bool {
		return c.Form == protocol.InvitationAsText && len(c.Changes) == 0
	}) {
		return nil
	}

	for _, c := range copies {
		key := "emails.old_copy." + c.Form
		isIssuedButCancelled := c.Form == protocol.InvitationAsIssued && inv.isCancelled()
		if len(c.Changes) > 0 && i18n.HasTranslation(key) && !isIssuedButCancelled {
			at := c.At.Local()
			message := i18n.Join(" ", i18n.T(key, datefmt.Time(at)+" "+datefmt.Date(at)), describeChanges(c.Changes))
			out = append(out, widget.NewBanner(widget.BannerNotice, message, "", nil))
		}
	}

	return out
}

// textMessageFor returns the short text for one person or, if person is "", for all.
func textMessageFor(status protocol.Invitations, person meeting.PersonID) string {
	for _, p := range status.People {
		if p.Person == person && p.Text != "" {
			return p.Text
		}
	}
	return status.Text
}

// copyTextMessage copies the short text to the clipboard and records that. It copies at once, because browsers allow
// that only during a click, and again if the server has recorded a newer text.
func (inv *Pages) copyTextMessage(person meeting.PersonID) {
	clipboard := fyne.CurrentApp().Clipboard()
	copied := textMessageFor(inv.status.Value, person)
	clipboard.SetContent(copied)
	inv.meeting.ShowUndoNotice(i18n.T("desk.copied"))
	taken := protocol.RecordInvitationCopy{Form: protocol.InvitationAsText, Person: person}
	inv.loadStatus(protocol.AddInvitationCopy.With(taken, inv.meeting.ID), func(found protocol.Invitations) {
		if recorded := textMessageFor(found, person); recorded != copied {
			clipboard.SetContent(recorded)
		}
	})
}

// recordDocumentCopy records that the user took the full invitation.
func (inv *Pages) recordDocumentCopy() {
	inv.loadStatus(protocol.AddInvitationCopy.With(protocol.RecordInvitationCopy{Form: protocol.InvitationAsDocument}, inv.meeting.ID), nil)
}

// meetingDetails changes whenever the status must be fetched again. It includes the connection status, because the server lacks this
// device's edits until it acknowledges them.
type meetingDetails struct {
	connState          session.ConnState
	pendingCommands    int
	form               desk.MeetingForm
	cancellationReason string
	isUnitDraft        bool
	people             []desk.ParticipantRow
	items              []agenda.ItemRow // only the fields that concern the invitees
}

func detailsOf(v desk.MeetingEditorView) *meetingDetails {
	out := &meetingDetails{
		connState:          v.Status.ConnState,
		pendingCommands:    v.Status.PendingCommands,
		form:               v.Form,
		cancellationReason: v.CancellationReason,
		isUnitDraft:        v.IsUnitDraft,
		people:             v.People,
	}

	for _, i := range v.Items {
		out.items = append(out.items, agenda.ItemRow{
			Number:           i.Number,
			Title:            i.Title,
			ReporterName:     i.ReporterName,
			Unit:             i.Unit,
			PlannedTime:      i.PlannedTime,
			State:            i.State,
			Restricted:       i.Restricted,
			Audience:         i.Audience,
			CanReadDocuments: i.CanReadDocuments,
		})
	}

	return out
}

// download saves a file on the device. An empty name means the server's.
func (inv *Pages) download(request protocol.Request[protocol.File], name string) {
	inv.host.Download(request, name, func(err error) {
		inv.reloadStatus() // the server records some downloads
		inv.meeting.ShowCommandResult(err)
	})
}
