// Package distribution sends issued official documents to their readers by e-mail, and announces them by SMS.
//
// The event that issues a document records that it is to be mailed. [Service] derives one mailing from each such event,
// with an ID that depends only on the version. The mail queue ignores an ID that it has seen, so each reader's e-mail
// is queued exactly once, even if the server crashes between the event and the mailing.
package distribution

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/mail"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/jobs"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/notify/wording"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

const (
	// deliveryPeriod is how long after a document is issued the server tries to send its e-mails.
	deliveryPeriod = 7 * 24 * time.Hour
	retryInterval  = 10 * time.Minute
)

// Service queues the e-mails for issued documents. It has no state, and is safe for concurrent use.
type Service struct {
	Registry *engine.Registry
	Gate     *gate.Gate
	Mail     *sendqueue.Service
}

// Job returns the job that queues the messages of issued documents.
func (s Service) Job() jobs.Job {
	return jobs.Job{Name: "issued-document-mail", Every: retryInterval, Run: s.queueIssued}
}

func (s Service) names() wording.Names { return wording.Names{Gate: s.Gate} }

// CheckAttachments is for sendqueue.Service.BeforeSending. It drops an e-mail with a file that the gate no longer lets out ([A22]).
func (s Service) CheckAttachments(_ context.Context, _ *sendqueue.Message, attachments []sendqueue.Attachment) error {
	for _, file := range attachments {
		if !s.Gate.MayExport(fmt.Sprintf("%x", sha256.Sum256(file.Data))) {
			return sendqueue.ErrOutdated
		}
	}
	return nil
}

// QueueIssued queues the e-mails of recently issued documents that have not been queued yet. It drops the unsent
// e-mails of an invitation if the meeting has since been cancelled or moved. It only logs failures, because a job tries
// again.
func (s Service) QueueIssued(ctx context.Context) {
	if err := s.queueIssued(ctx); err != nil && ctx.Err() == nil && !errors.Is(err, engine.ErrClosed) {
		slog.Error("cannot queue e-mails for an issued document; will retry", "err", err)
	}
}

func (s Service) queueIssued(ctx context.Context) error {
	if !s.Mail.Enabled() {
		return nil
	}

	var errs []error
	for _, issued := range s.Registry.Register().IssuedForMail(s.Registry.Now().Add(-deliveryPeriod)) {
		if err := s.queue(ctx, issued); err != nil {
			errs = append(errs, fmt.Errorf("%s of meeting %s: %w", issued.Type, issued.Meeting, err))
		}
	}

	return errors.Join(errs...)
}

// newMailing returns the empty mailing of a version. The queue replaces a person's unsent e-mail by a newer one with the same
// MeetingID. With one value per document, a correction replaces the old version, and leaves invitations and other documents alone.
// Each change of the scan has a mailing of its own.
func newMailing(meetingID string, ref meeting.OfficialRef, version, scanChanges int) sendqueue.Mailing {
	sum := sha256.Sum256(fmt.Appendf(nil, "%s/%s/%s/%s", meetingID, ref.Type, ref.Item, ref.Key))
	id := fmt.Sprintf("official-%x", sum[:16])
	out := sendqueue.Mailing{MeetingID: id, ID: fmt.Sprint(id, "-", version)}
	if scanChanges > 0 {
		out.ID += fmt.Sprint("-scan-", scanChanges)
	}
	return out
}

// InviteesMailingID returns the ID for the mailing that takes an issued invitation to the invitees, with their calendar entry.
// If it is queued first, its recipients do not also get the announcement of the document.
func InviteesMailingID(meetingID string, version int) string {
	return newMailing(meetingID, meeting.OfficialRef{Type: official.Invitation}, version, 0).ID + "-invitees"
}

// emailStates returns the state of each e-mail that carries a version, as a protocol.Addressee has it.
func (s Service) emailStates(ctx context.Context, meetingID string, v meeting.OfficialVersion) (map[meeting.PersonID]string, error) {
	mailings := []sendqueue.Mailing{newMailing(meetingID, v.Ref, v.Version.Version, len(v.ScanChanges))}
	out := map[meeting.PersonID]string{}
	if v.Ref.Type == official.Invitation && len(v.ScanChanges) == 0 {
		mailings = append(mailings, sendqueue.Mailing{MeetingID: meetingID, ID: InviteesMailingID(meetingID, v.Version.Version)})
	}

	for _, m := range mailings {
		deliveries, err := s.Mail.Store.Deliveries(ctx, m.MeetingID)
		if err != nil {
			return nil, fmt.Errorf("read deliveries: %w", err)
		}
		for _, d := range sendqueue.Primary(deliveries) {
			if d.MailingID == m.ID && d.State != sendqueue.Replaced {
				out[d.Person] = string(d.State)
			}
		}
	}

	return out, nil
}

// Addressees returns the people of meeting.State.OfficialAddressees, with the state of their e-mail.
func (s Service) Addressees(
	ctx context.Context,
	meetingID string,
	state meeting.State,
	v meeting.OfficialVersion,
) (out []protocol.Addressee, err error) {
	contacts, err := s.Mail.Store.Contacts(ctx)
	if err != nil {
		return nil, fmt.Errorf("read contacts: %w", err)
	}

	emails, err := s.emailStates(ctx, meetingID, v)
	if err != nil {
		return nil, err
	}

	for _, p := range state.OfficialAddressees(v, s.Registry.Roster().State(), s.Registry.Now()) {
		hasAddress := s.Mail.AddressOf(p.ID, contacts[p.ID]) != "" || (!s.Mail.Enabled() && contacts[p.ID].Mail != "")
		out = append(out, protocol.Addressee{Name: p.Name, HasAddress: hasAddress, Email: emails[p.ID]})
	}

	return out, nil
}

func (s Service) queue(ctx context.Context, issued engine.IssuedVersion) error {
	out := newMailing(issued.Meeting, issued.OfficialRef, issued.Version, issued.ScanChanges)
	queued, err := s.Mail.Store.Deliveries(ctx, out.MeetingID)
	wasQueued := slices.ContainsFunc(queued, func(d sendqueue.Delivery) bool { return d.MailingID == out.ID })

	unsent := slices.DeleteFunc(queued, func(d sendqueue.Delivery) bool { return d.MailingID != out.ID || d.State != sendqueue.Waiting })
	if err != nil || (wasQueued && len(unsent) == 0) {
		return err
	}

	state, err := s.Registry.Meetings().UnfilteredState(ctx, issued.Meeting)
	if err != nil {
		return err
	}

	version, _ := state.OfficialDocument(issued.OfficialRef).Version(issued.Version)
	v := meeting.OfficialVersion{Ref: issued.OfficialRef, Version: version}
	if v.Ref.Type == official.Invitation && (state.IsCancelled() || state.Rescheduled.At.After(v.AnnouncedAt())) {
		return s.drop(ctx, unsent)
	}
	if wasQueued || len(v.ScanChanges) != issued.ScanChanges { // the request that has changed the scan queues its own
		return nil
	}

	if v.Ref.Type == official.Invitation && len(v.ScanChanges) > 0 {
		if err := s.dropInviteesMailing(ctx, issued); err != nil {
			return err
		}
	}

	out.QueuedAt = s.Mail.Now()
	out.Expires = v.AnnouncedAt().Add(deliveryPeriod)
	if out.Messages, err = s.emails(ctx, issued.Meeting, state, v); err != nil {
		return err
	}

	if len(out.Messages) > 0 && !v.IsScanWithdrawn() && !statesEarlierTime(state, v) {
		file, err := s.Attachment(ctx, state, v)
		if err != nil {
			return err
		}
		if file != nil {
			out.Attachments = []sendqueue.Attachment{*file}
		}
	}

	return s.Mail.Send(ctx, out)
}

// statesEarlierTime reports whether a version is an invitation to a meeting that has been moved since its issue.
func statesEarlierTime(state meeting.State, v meeting.OfficialVersion) bool {
	return v.Ref.Type == official.Invitation && state.Rescheduled.At.After(v.Issued.At)
}

// dropInviteesMailing removes the unsent invitations that carry the version's first scan.
func (s Service) dropInviteesMailing(ctx context.Context, issued engine.IssuedVersion) error {
	all, err := s.Mail.Store.Deliveries(ctx, issued.Meeting)
	if err != nil {
		return err
	}

	id := InviteesMailingID(issued.Meeting, issued.Version)
	return s.drop(ctx, slices.DeleteFunc(all, func(d sendqueue.Delivery) bool { return d.MailingID != id || d.State != sendqueue.Waiting }))
}

// drop removes unsent e-mails from the queue.
func (s Service) drop(ctx context.Context, unsent []sendqueue.Delivery) error {
	for _, d := range unsent {
		d.State = sendqueue.Replaced
		d.At = s.Mail.Now()
		if err := s.Mail.Store.SaveOutcome(ctx, d); err != nil {
			return err
		}
	}
	return nil
}

// Attachment returns the latest file of a version, or nil if it is restricted or too large for e-mail.
func (s Service) Attachment(ctx context.Context, state meeting.State, v meeting.OfficialVersion) (*sendqueue.Attachment, error) {
	if !s.names().MayAttach(state, v) {
		return nil, nil
	}

	file, err := s.Gate.OpenOrdinary(ctx, v.LatestFile().Hash)
	if err != nil {
		return nil, err
	}

	f, err := file.Open(ctx)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // read-only

	data, err := io.ReadAll(f)
	return &sendqueue.Attachment{Name: protocol.OfficialFileName(state, v), MediaType: "application/pdf", Data: data}, err
}

// emails returns an e-mail for each reader who is still on the roster, has an address, and has no e-mail with the version yet.
func (s Service) emails(
	ctx context.Context,
	meetingID string,
	state meeting.State,
	v meeting.OfficialVersion,
) (out []sendqueue.Message, err error) {
	contacts, err := s.Mail.Store.Contacts(ctx)
	if err != nil {
		return nil, fmt.Errorf("read contacts: %w", err)
	}

	queued, err := s.emailStates(ctx, meetingID, v)
	if err != nil {
		return nil, err
	}

	room := s.Registry.Roster().State()
	office := cmp.Or(room.Org.IssuerName(state.Body, v.Issuing.Issuer), room.Name)
	subject := s.announcementSubject(state, v)
	for _, p := range state.OfficialAddressees(v, room, s.Registry.Now()) {
		address := s.Mail.AddressOf(p.ID, contacts[p.ID])
		if address == "" || queued[p.ID] != "" {
			continue
		}

		out = append(out, sendqueue.Message{
			Person:  p.ID,
			To:      mail.Address{Name: p.Name, Address: address},
			Subject: subject,
			Text:    wording.Letter(wording.NameAndPosition(p.Name, p.FullPosition()), s.announcement(state, v), office),
			Short:   wording.Short("Văn bản "+datefmt.DayAndMonth(v.AnnouncedAt().In(workday.VietnamTimeZone)), subject, office),
			Link:    "/documents",
		})
	}

	return out, nil
}

// announcementSubject names a document and its subject, or else its meeting.
func (s Service) announcementSubject(state meeting.State, v meeting.OfficialVersion) string {
	prefix := map[protocol.ScanState]string{
		protocol.ScanReplaced:  "Gửi lại bản đúng: ",
		protocol.ScanWithdrawn: "Thu hồi tệp gửi nhầm: ",
	}[protocol.ScanStateOf(v.Version)]
	if s.names().DocumentSubject(state, v) != "" {
		return prefix + state.OfficialTitleWithSubject(v)
	}
	return prefix + wording.Heading(state.OfficialTitle(v), s.names().Title(state))
}

// announcement states what was issued, what it replaces and where to find it.
func (s Service) announcement(state meeting.State, v meeting.OfficialVersion) string {
	describe := func(version official.Version) string {
		title := state.OfficialTitle(meeting.OfficialVersion{Ref: v.Ref, Version: version})
		if version.Number.Serial > 0 {
			title += " " + datefmt.LongDate(version.Number.Day())
		}
		return title
	}

	lines := []string{describe(v.Version) + " đã được ban hành.", s.names().TitleLine(state)}
	if len(v.ScanChanges) > 0 {
		lines = append(lines, "Tệp đã gửi trước đây của văn bản này không đúng. Đề nghị không sử dụng và xóa tệp đó. Số và ngày không thay đổi.")
	}
	if v.IsScanWithdrawn() {
		return strings.Join(append(lines, "Bản đúng sẽ được gửi sau."), "\n")
	}

	earlier := official.Document{Versions: state.OfficialDocument(v.Ref).Versions[:v.Version.Version]}
	if old, ok := earlier.Predecessor(); ok && old.WasIssued() {
		lines = append(lines, "Văn bản này thay thế "+describe(old)+" đã ban hành trước đây.")
	}
	if statesEarlierTime(state, v) {
		return strings.Join(append(lines, "Lịch họp đã thay đổi sau khi ban hành giấy mời này. Đề nghị theo thông báo lịch mới nhất."), "\n")
	}
	if s.names().MayAttach(state, v) {
		return strings.Join(append(lines, "Văn bản được gửi kèm thư này và có trong ứng dụng Phòng họp không giấy."), "\n")
	}

	return strings.Join(append(lines, "Đề nghị đọc văn bản trong ứng dụng Phòng họp không giấy."), "\n")
}
