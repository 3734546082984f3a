// Package distribution sends issued official documents to their readers by e-mail. It also asks members by e-mail
// for their written opinions, leaders for approvals and signatures, and invited units for the names of their attendees.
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
	"phonghop/server/internal/notify/mailqueue"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/protocol"
)

const (
	// deliveryPeriod is how long after a document is submitted, approved or issued the server tries to send its e-mails.
	deliveryPeriod = 7 * 24 * time.Hour
	// maxAttachmentBytes keeps a message, after base64 encoding, below the usual limits of mail servers.
	maxAttachmentBytes = 10 << 20
	retryInterval      = 10 * time.Minute
)

// Service queues the e-mails for issued documents. It has no state, and is safe for concurrent use.
type Service struct {
	Registry *engine.Registry
	Gate     *gate.Gate
	Mail     *mailqueue.Service
}

// Jobs returns the jobs that queue the e-mails of issued documents and of requests.
func (s Service) Jobs() []jobs.Job {
	return []jobs.Job{
		{Name: "issued-document-mail", Every: retryInterval, Run: s.queueIssued},
		{Name: "request-mail", Every: requestCheckInterval, Run: s.queueRequests},
	}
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
func newMailing(meetingID string, ref meeting.OfficialRef, version, scanChanges int) mailqueue.Mailing {
	sum := sha256.Sum256(fmt.Appendf(nil, "%s/%s/%s/%s", meetingID, ref.Type, ref.Item, ref.Key))
	id := fmt.Sprintf("official-%x", sum[:16])
	out := mailqueue.Mailing{MeetingID: id, ID: fmt.Sprint(id, "-", version)}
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
	mailings := []mailqueue.Mailing{newMailing(meetingID, v.Ref, v.Version.Version, len(v.ScanChanges))}
	out := map[meeting.PersonID]string{}
	if v.Ref.Type == official.Invitation && len(v.ScanChanges) == 0 {
		mailings = append(mailings, mailqueue.Mailing{MeetingID: meetingID, ID: InviteesMailingID(meetingID, v.Version.Version)})
	}

	for _, m := range mailings {
		deliveries, err := s.Mail.Store.Deliveries(ctx, m.MeetingID)
		if err != nil {
			return nil, fmt.Errorf("read deliveries: %w", err)
		}
		for _, d := range deliveries {
			if d.MailingID == m.ID && d.State != mailqueue.Replaced {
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
		out = append(out, protocol.Addressee{Name: p.Name, HasAddress: contacts[p.ID].Mail != "", Email: emails[p.ID]})
	}

	return out, nil
}

func (s Service) queue(ctx context.Context, issued engine.IssuedVersion) error {
	out := newMailing(issued.Meeting, issued.OfficialRef, issued.Version, issued.ScanChanges)
	queued, err := s.Mail.Store.Deliveries(ctx, out.MeetingID)
	wasQueued := slices.ContainsFunc(queued, func(d mailqueue.Delivery) bool { return d.MailingID == out.ID })

	unsent := slices.DeleteFunc(queued, func(d mailqueue.Delivery) bool { return d.MailingID != out.ID || d.State != mailqueue.Waiting })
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
	if out.Emails, err = s.emails(ctx, issued.Meeting, state, v); err != nil {
		return err
	}

	if len(out.Emails) > 0 && !v.IsScanWithdrawn() && !statesEarlierTime(state, v) {
		file, err := s.Attachment(ctx, state, v)
		if err != nil {
			return err
		}
		if file != nil {
			out.Attachments = []mailqueue.Attachment{*file}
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
	return s.drop(ctx, slices.DeleteFunc(all, func(d mailqueue.Delivery) bool { return d.MailingID != id || d.State != mailqueue.Waiting }))
}

// drop removes unsent e-mails from the queue.
func (s Service) drop(ctx context.Context, unsent []mailqueue.Delivery) error {
	for _, d := range unsent {
		d.State = mailqueue.Replaced
		d.At = s.Mail.Now()
		if err := s.Mail.Store.SaveOutcome(ctx, d); err != nil {
			return err
		}
	}
	return nil
}

// isAttached is false for a document about a restricted item and for a confidential file, because e-mail passes through
// external servers.
func (s Service) isAttached(state meeting.State, v meeting.OfficialVersion) bool {
	file := v.LatestFile()
	return state.RestrictedItemOf(v.Ref) == "" && file.Bytes <= maxAttachmentBytes && s.Gate.MayExport(file.Hash)
}

// Attachment returns the latest file of a version, or nil if it is restricted or too large for e-mail.
func (s Service) Attachment(ctx context.Context, state meeting.State, v meeting.OfficialVersion) (*mailqueue.Attachment, error) {
	if !s.isAttached(state, v) {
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
	return &mailqueue.Attachment{Name: protocol.OfficialFileName(state, v), MediaType: "application/pdf", Data: data}, err
}

// emails returns an e-mail for each reader who is still on the roster, has an address, and has no e-mail with the version yet.
func (s Service) emails(
	ctx context.Context,
	meetingID string,
	state meeting.State,
	v meeting.OfficialVersion,
) (out []mailqueue.Email, err error) {
	contacts, err := s.Mail.Store.Contacts(ctx)
	if err != nil {
		return nil, fmt.Errorf("read contacts: %w", err)
	}

	queued, err := s.emailStates(ctx, meetingID, v)
	if err != nil {
		return nil, err
	}

	room := s.Registry.Roster().State()
	for _, p := range state.OfficialAddressees(v, room, s.Registry.Now()) {
		if address := contacts[p.ID].Mail; address != "" && queued[p.ID] == "" {
			greeting := "Kính gửi: " + strings.TrimSuffix(p.Name+", "+p.FullPosition(), ", ")
			out = append(out, mailqueue.Email{
				Person:  p.ID,
				To:      mail.Address{Name: p.Name, Address: address},
				Subject: s.announcementSubject(state, v),
				Text: greeting + "\n\n" + s.announcement(state, v) + "\n\n" +
					cmp.Or(room.Org.IssuerName(state.Body, v.Issuing.Issuer), room.Name),
			})
		}
	}

	return out, nil
}

// today returns the day against which terms and accounts end. A clock that may be ahead ends none.
func (s Service) today() org.Date { return org.DateOf(s.Registry.Clock().Earliest()) }

// documentSubject returns the subject of a document for an e-mail. It is withheld, as "", if the file or the meeting's title
// is, or if it may quote a confidential draft.
func (s Service) documentSubject(state meeting.State, v meeting.OfficialVersion) string {
	if !s.isAttached(state, v) || s.title(state) == "" || s.isOfConfidentialDraft(state, v.Ref) {
		return ""
	}
	return state.OfficialSubject(v.Ref, v.Version)
}

// isOfConfidentialDraft reports whether ref is a resolution or a vote protocol of a matter with a confidential draft,
// whether or not that draft was adopted.
func (s Service) isOfConfidentialDraft(state meeting.State, ref meeting.OfficialRef) bool {
	item, id, _ := ref.Vote()
	content := state.Contents[item]
	vote, exists := content.FindVote(id)
	return exists && slices.ContainsFunc(content.MatterOf(vote).Votes, func(v meeting.Voting) bool {
		draft, _ := content.Document(v.Plan.About.Document)
		version, _ := draft.Version(v.TextVersion)
		return !s.Gate.MayExport(version.Hash)
	})
}

// announcementSubject names a document and its subject, or else its meeting.
func (s Service) announcementSubject(state meeting.State, v meeting.OfficialVersion) string {
	prefix := map[protocol.ScanState]string{
		protocol.ScanReplaced:  "Gửi lại bản đúng: ",
		protocol.ScanWithdrawn: "Thu hồi tệp gửi nhầm: ",
	}[protocol.ScanStateOf(v.Version)]
	if s.documentSubject(state, v) != "" {
		return prefix + state.OfficialTitleWithSubject(v)
	}
	return prefix + s.subject(state.OfficialTitle(v), state)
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

	lines := []string{describe(v.Version) + " đã được ban hành.", s.titleLine(state)}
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
	if s.isAttached(state, v) {
		return strings.Join(append(lines, "Văn bản được gửi kèm thư này và có trong ứng dụng Phòng họp không giấy."), "\n")
	}

	return strings.Join(append(lines, "Đề nghị đọc văn bản trong ứng dụng Phòng họp không giấy."), "\n")
}
