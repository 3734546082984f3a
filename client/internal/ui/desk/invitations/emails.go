package invitations

import (
	"reflect"
	"slices"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// These intervals set how often the status of queued e-mails is fetched. One applies while the tab is shown, and
// the other while only the meeting editor is open.
const (
	pollInterval           = 2 * time.Second
	BackgroundPollInterval = 30 * time.Second
)

// isAvailable reports whether the user can send invitations or a cancellation.
func (inv *Pages) isAvailable() bool {
	v := inv.meeting.View
	mayInvite := v.CanEdit && v.Phase != meeting.Draft
	mayAnnounceCancellation := v.IsSecretary && inv.isCancelled()
	return v.Exists && (mayInvite || mayAnnounceCancellation)
}

func (inv *Pages) isCancelled() bool { return inv.meeting.View.CancellationReason != "" }

// Update continues a sending that waited for the server, and keeps the status current once the meeting is published. Call it
// after the meeting's view was reloaded.
func (inv *Pages) Update() {
	inv.isShown = false
	if v := inv.meeting.View; inv.mailsAfterPublishing && v.Status.PendingCommands == 0 && v.Status.ConnState == session.ConnLive {
		inv.mailsAfterPublishing = false
		if v.Phase != meeting.Draft { // it is a draft again if the server refused
			inv.meetingDetailsAtLastRequest = detailsOf(v)
			inv.sendDueEmails()
		}
	}

	if !inv.isAvailable() {
		return
	}

	if row := inv.document(); row.State == official.Issued && row.Version != inv.issuedVersion {
		inv.issuedVersion = row.Version
		inv.meetingDetailsAtLastRequest = nil
		// its e-mails are queued after the event
		time.AfterFunc(pollInterval, func() { inv.host.Lifecycle.RunOnMainThread(inv.reloadStatus) })
	}

	inv.reloadIfChanged()
}

// reloadIfChanged fetches the status again if the meeting changed in a way that concerns the invitees.
func (inv *Pages) reloadIfChanged() {
	v := inv.meeting.View
	if v.Status.PendingCommands > 0 { // the server does not know this device's changes yet
		return
	}
	if about := detailsOf(v); !reflect.DeepEqual(about, inv.meetingDetailsAtLastRequest) {
		inv.meetingDetailsAtLastRequest = about
		inv.reloadStatus()
	}
}

// loadStatus sends a request whose reply is the delivery status of the e-mails. onReply may be nil.
func (inv *Pages) loadStatus(request protocol.Request[protocol.Invitations], onReply func(protocol.Invitations)) {
	inv.status.Load(inv.host, request, func(found protocol.Invitations, err error) {
		if err != nil {
			return
		}
		if !inv.status.Value.Mail {
			inv.status.Value.Due = 0
		}
		inv.schedulePoll(inv.status.Revision)
		if onReply != nil {
			onReply(found)
		}
	})
}

func (inv *Pages) reloadStatus() { inv.loadStatus(protocol.ListInvitations.At(inv.meeting.ID), nil) }

// schedulePoll schedules the next request for the e-mail delivery status. Polling continues only while the editor is
// open and some e-mails are still queued, or due, because another device may send those.
func (inv *Pages) schedulePoll(revision int) {
	if inv.countEmails("waiting") == 0 && inv.status.Value.Due == 0 {
		return
	}

	after := BackgroundPollInterval
	if inv.isShown && inv.countEmails("waiting") > 0 {
		after = pollInterval
	}

	time.AfterFunc(after, func() {
		inv.host.Lifecycle.RunOnMainThread(func() {
			if revision == inv.status.Revision {
				inv.reloadStatus()
			}
		})
	})
}

// stateLabel returns the heading of a person's delivery state.
func (inv *Pages) stateLabel(p protocol.Invitee) string {
	state := inv.deliveryState(p)
	switch {
	case inv.isCancelled() && state == "old":
		return i18n.T("emails.cancel_unknown")
	case inv.isCancelled() && state == protocol.EmailWithdrawn:
		return i18n.T("emails.cancel_sent")
	case state == protocol.EmailSent && p.Channel == protocol.BySMS:
		return i18n.T("emails.kind.texted")
	}
	return i18n.T("emails.kind." + state)
}

func (inv *Pages) countEmails(kind string) (n int) {
	for _, p := range inv.status.Value.People {
		if inv.deliveryState(p) == kind {
			n++
		}
	}
	return n
}

// describeOutages says why the office's mail server or its SMS gateway takes no messages. It has at most one text for each.
func (inv *Pages) describeOutages() (out []string) {
	isDescribed := map[protocol.Channel]bool{}
	for _, p := range inv.status.Value.People {
		if p.State != protocol.EmailWaiting || !isMailServerError(p.Code) || isDescribed[p.Channel] {
			continue
		}

		isDescribed[p.Channel] = true
		out = append(out, deliveryDetails(p))
	}

	return slices.Compact(out) // a restore holds both channels
}

// deliveryState returns the last part of the translation key of a person's state.
func (inv *Pages) deliveryState(invitee protocol.Invitee) string {
	canSend := inv.status.Value.Mail
	switch {
	case invitee.State == protocol.EmailRefused:
		return invitee.State
	case invitee.Outdated:
		return "old"
	case invitee.State != "":
		return invitee.State
	case invitee.Copy != "" && (!canSend || invitee.Mail == ""):
		return "copied"
	case canSend && invitee.Mail == "":
		return "missing"
	}

	return "due"
}
