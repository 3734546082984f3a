package distribution

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"net/mail"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/notify/mailqueue"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// requestCheckInterval is the longest delay before the e-mails of a request are queued.
const requestCheckInterval = time.Minute

// request asks people to take a step. E-mail passes through external servers, so it has no questions and no documents.
type request struct {
	requestID
	people        []roster.PersonID
	subject, text string
	expires       time.Time
	body          org.BodyID // the body whose name ends the e-mail; "" selects the default issuing body
}

// formOfAddress returns "đồng chí " if the meeting uses that form. The other forms depend on the person, so it returns "".
func formOfAddress(state meeting.State) string {
	if cmp.Or(state.Address, meeting.Comrade) == meeting.Comrade {
		return "đồng chí "
	}
	return ""
}

// requestID identifies a request. It is the metadata of the request's e-mails.
type requestID struct {
	// RequestOf is the ID of the meeting or consultation whose state causes the request. If it is empty, the e-mails
	// are not checked again before they are sent.
	RequestOf string `json:"request_of,omitempty"`
	// A person gets one e-mail for each Occasion of a Topic. It replaces their unsent e-mail of an earlier occasion.
	Topic    string `json:"topic"`
	Occasion int64  `json:"occasion"`
}

// queueRequests queues e-mails to those who must approve or answer a consultation, comment on, approve or sign an
// official document, or name the attendees of an invited unit. Each person gets one e-mail per occasion, also across
// restarts.
func (s Service) queueRequests(ctx context.Context) error {
	if !s.Mail.Enabled() {
		return nil
	}

	var errs []error
	for _, invitation := range s.Registry.Catalog().OpenUnitInvitations() {
		if err := s.queueUnitInvitation(ctx, invitation); err != nil {
			errs = append(errs, fmt.Errorf("an invited unit of meeting %s: %w", invitation.Meeting.ID, err))
		}
	}

	for _, id := range s.Registry.Catalog().AwaitingAction(s.Registry.Now().Add(-deliveryPeriod)) {
		requests, err := s.requestsOf(ctx, id)
		for _, r := range requests {
			err = errors.Join(err, s.sendOnce(ctx, r))
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("waiting steps of meeting %s: %w", id, err))
		}
	}

	return errors.Join(errs...)
}

// requestsOf returns the current requests of a meeting or consultation.
func (s Service) requestsOf(ctx context.Context, id string) ([]request, error) {
	state, err := s.Registry.Meetings().UnfilteredState(ctx, id)
	if err != nil {
		return nil, err
	}

	room := s.Registry.Roster().State()
	now := s.Registry.Clock().Earliest() // so that a wrong clock sends no reminder

	all := append(s.consultationRequests(state, room, now), s.officialRequests(state, now)...)
	for i := range all {
		all[i].RequestOf = id
		all[i].body = state.Body
	}

	return slices.DeleteFunc(all, func(r request) bool { return len(r.people) == 0 || !now.Before(r.expires) }), nil
}

// IsCurrent is the check for mailqueue.Service.CheckBeforeSending. It rejects an e-mail with a file that the gate no longer lets
// out ([A22]). It rejects the e-mail of a request unless the same e-mail would be queued now. If only its text or address is outdated,
// queueRequests then queues a new one.
func (s Service) IsCurrent(ctx context.Context, queued mailqueue.Email, attachments []mailqueue.Attachment) (bool, error) {
	for _, file := range attachments {
		if !s.Gate.MayExport(fmt.Sprintf("%x", sha256.Sum256(file.Data))) {
			return false, nil
		}
	}

	id := parseRequestID(queued.Metadata)
	if id.RequestOf == "" {
		return true, nil
	}

	requests, err := s.requestsOf(ctx, id.RequestOf)
	at := slices.IndexFunc(requests, func(r request) bool { return r.requestID == id })
	if at < 0 {
		return false, err
	}

	emails, err := s.requestEmails(ctx, requests[at])
	return slices.ContainsFunc(emails, func(e mailqueue.Email) bool {
		return e.Person == queued.Person && e.To == queued.To && e.Text == queued.Text
	}), err
}

func parseRequestID(metadata []byte) (id requestID) {
	_ = json.Unmarshal(metadata, &id) // other e-mails have other metadata, or none
	return id
}

// sendOnce queues the e-mails of a request for those people who have not had one.
func (s Service) sendOnce(ctx context.Context, r request) error {
	sum := sha256.Sum256([]byte(r.RequestOf + "/" + r.Topic))
	out := mailqueue.Mailing{MeetingID: fmt.Sprintf("request-%x", sum[:16]), QueuedAt: s.Mail.Now(), Expires: r.expires}

	earlier, err := s.Mail.Store.Deliveries(ctx, out.MeetingID)
	if err != nil {
		return err
	}

	out.ID = fmt.Sprint(out.MeetingID, "-", r.Occasion, "-", len(earlier))
	for _, d := range earlier {
		if d.State != mailqueue.Replaced && parseRequestID(d.Metadata) == r.requestID {
			r.people = slices.DeleteFunc(r.people, func(who roster.PersonID) bool { return who == d.Person })
		}
	}

	if out.Emails, err = s.requestEmails(ctx, r); err != nil || len(out.Emails) == 0 {
		return err
	}

	return s.Mail.Send(ctx, out)
}

// requestEmails returns an e-mail for each person of a request who has an address and can sign in.
func (s Service) requestEmails(ctx context.Context, r request) (out []mailqueue.Email, err error) {
	contacts, err := s.Mail.Store.Contacts(ctx)
	if err != nil {
		return nil, fmt.Errorf("read contacts: %w", err)
	}

	metadata, err := json.Marshal(r.requestID)
	if err != nil {
		return nil, err
	}

	room := s.Registry.Roster().State()
	for _, who := range r.people {
		p := room.People[who]
		address := contacts[who].Mail
		if standing := room.StandingOn(who, s.today()); address != "" && standing.MaySignIn() && !standing.HasLeft {
			greeting := "Kính gửi: " + strings.TrimSuffix(p.Name+", "+p.FullPosition(), ", ")
			out = append(out, mailqueue.Email{
				Person:   who,
				To:       mail.Address{Name: p.Name, Address: address},
				Metadata: metadata,
				Subject:  r.subject,
				Text:     greeting + "\n\n" + r.text + "\n\n" + cmp.Or(room.Org.IssuerName(r.body, ""), room.Name),
			})
		}
	}

	return out, nil
}
