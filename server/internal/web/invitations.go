package web

import (
	"bytes"
	"net/http"
	"slices"

	"phonghop/assets/lists"
	"phonghop/server/internal/docgen/report"
	"phonghop/server/internal/notify/invite"
	"phonghop/server/internal/notify/mailqueue"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// contacts returns everyone's contact details to administrators.
func (s *Server) contacts(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	if !who.person.Admin {
		return 0, nil, errNotAllowed
	}
	all, err := s.Mail.Store.Contacts(r.Context())
	return http.StatusOK, protocol.Contacts{Contacts: all}, err
}

func (s *Server) setContact(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	if !who.person.Admin {
		return 0, nil, errNotAllowed
	}
	body, err := readJSON[roster.Contact](w, r)
	if err != nil {
		return 0, nil, err
	}
	person := roster.PersonID(r.PathValue("person"))
	if _, ok := s.Registry.Roster().State().People[person]; !ok {
		return 0, nil, errNotFound
	}
	if body, err = body.Normalize(); err != nil {
		return 0, nil, err
	}
	if err := s.requireHomeRoom(r, person); err != nil {
		return 0, nil, err
	}
	return http.StatusOK, body, s.Mail.Store.SetContact(r.Context(), person, body)
}

// reportSession returns the input for a meeting's generated documents.
func (s *Server) reportSession(state meeting.State) report.MeetingData {
	room := s.Registry.Roster().State()
	recipients, own := room.Lists[roster.ListRecipients]
	if !own {
		recipients = lists.Recipients()
	}
	return report.MeetingData{Room: room.Name, Issuers: room.Lists[roster.ListIssuers], Recipients: recipients, Meeting: state, Zone: workday.Zone, Translate: s.translator.formatVietnamese}
}

// invitationState is a meeting with the invitation emails sent for it so far.
type invitationState struct {
	invite.Invitation
	people   []invite.Status
	emails   []mailqueue.Delivery
	contacts map[roster.PersonID]roster.Contact
}

// loadInvitationState loads the invitation state. The caller must be a secretary of the meeting.
func (s *Server) loadInvitationState(r *http.Request, who caller) (c invitationState, err error) {
	id := r.PathValue("meeting")
	state, err := s.visibleMeeting(r.Context(), who, id)
	if err != nil {
		return c, err
	}
	if !state.People[who.person.ID].Has(meeting.Secretary) {
		return c, errNotAllowed
	}
	if c.emails, err = s.Mail.Deliveries(r.Context(), id); err != nil {
		return c, err
	}
	if c.contacts, err = s.Mail.Store.Contacts(r.Context()); err != nil {
		return c, err
	}
	edits, err := s.invitationEdits(r, state, who)
	if err != nil {
		return c, err
	}
	c.Invitation = invite.Invitation{Data: s.reportSession(state), Edits: edits, Meeting: id, At: s.Now()}
	if c.people, c.Previous, err = invite.Statuses(state, c.contacts, c.emails); err != nil {
		return c, err
	}
	c.Revision = c.Previous.Next(state.Description, false)
	return c, nil
}

// invitations reports who was invited by email, and why others were not.
func (s *Server) invitations(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	c, err := s.loadInvitationState(r, who)
	if err != nil {
		return 0, nil, err
	}
	return http.StatusOK, s.invitationStatus(c), nil
}

func (s *Server) invitationStatus(c invitationState) protocol.Invitations {
	said := c.Invitation
	if c.Previous.Cancelled { // show the cancellation until new invitations are sent
		said.Revision = c.Previous
	}
	out := protocol.Invitations{Mail: s.Mail.Enabled(), Withdrawn: c.Previous.Cancelled, Text: said.ShortText(), People: []protocol.Invitee{}}
	for _, p := range c.people {
		if p.NeedsEmail(c.Revision) {
			out.Due++
		}
		line := protocol.Invitee{Person: p.Person, Name: p.Name, Mail: p.Address, Phone: c.contacts[p.Person].Phone,
			State: string(p.Last.State), At: p.Last.At, Code: p.Last.Code, ServerReply: p.Last.ServerReply}
		if p.Last.State != "" {
			line.Outdated = p.LastRevision.Sequence != c.Revision.Sequence && !p.LastRevision.Cancelled
		}
		if p.Last.State == mailqueue.Sent && p.LastRevision.Cancelled {
			line.State = protocol.EmailWithdrawn
		}
		out.People = append(out.People, line)
	}
	return out
}

// sendInvitations queues invitation emails. They are durable when it responds, and are sent in the background.
func (s *Server) sendInvitations(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	body, err := readJSON[protocol.SendInvitations](w, r)
	if err != nil {
		return 0, nil, err
	}
	done, err := s.acquireDocSlot(r) // also prevents two secretaries from sending duplicate invitations
	if err != nil {
		return 0, nil, err
	}
	defer done()
	c, err := s.loadInvitationState(r, who)
	if err != nil {
		return 0, nil, err
	}
	switch phase := c.Data.Meeting.Phase; {
	case !s.Mail.Enabled():
		return 0, nil, newProblem(http.StatusConflict, string(meeting.BadState), "mail")
	case phase == meeting.Draft, phase == meeting.Closed:
		return 0, nil, newProblem(http.StatusConflict, string(meeting.BadState), string(phase))
	case !text.ValidID(body.ID):
		return 0, nil, invalid("id")
	case slices.ContainsFunc(c.emails, func(l mailqueue.Delivery) bool { return l.Mailing == body.ID }):
		return http.StatusOK, s.invitationStatus(c), nil // a retry of the same request
	}
	if body.Withdraw {
		c.Revision = c.Previous.Next(c.Data.Meeting.Description, true)
	}
	to, err := c.recipients(body.People)
	if err != nil {
		return 0, nil, err
	}
	if len(to) > 0 {
		m, err := c.Mailing(body.ID, s.Mail.From, to)
		if err != nil {
			return 0, nil, err
		}
		if err := s.Mail.Send(r.Context(), m); err != nil {
			return 0, nil, err
		}
	}
	return s.invitations(w, r, who)
}

// recipients returns the people in some, or, if some is empty, everyone who lacks the current invitation.
func (c invitationState) recipients(some []roster.PersonID) (to []invite.Status, err error) {
	for _, p := range c.people {
		if len(some) == 0 && p.NeedsEmail(c.Revision) || slices.Contains(some, p.Person) && p.AddressFor(c.Revision) != "" {
			to = append(to, p)
		}
	}
	for _, id := range some {
		if !slices.ContainsFunc(to, func(p invite.Status) bool { return p.Person == id }) {
			return nil, invalid("people")
		}
	}
	return to, nil
}

// phoneList sends the participants' phone list to the meeting's secretaries.
func (s *Server) phoneList(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	c, err := s.loadInvitationState(r, who)
	if err != nil {
		return 0, nil, err
	}
	var out bytes.Buffer
	if err := (report.ContactList{Meeting: c.Data.Meeting, Contacts: c.contacts}).XLSX(&out); err != nil {
		return 0, nil, err
	}
	sendDownload(w, "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", "Danh bạ đại biểu.xlsx", out.Bytes())
	return 0, nil, nil
}

// calendar sends the meeting as an iCalendar file to its participants.
func (s *Server) calendar(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	id := r.PathValue("meeting")
	state, err := s.meetingOf(r, who, id)
	if err != nil {
		return 0, nil, err
	}
	letters, err := s.Mail.Store.Deliveries(r.Context(), id)
	if err != nil {
		return 0, nil, err
	}
	o := invite.Invitation{Data: s.reportSession(state), Meeting: id, At: s.Now()}
	if _, o.Previous, err = invite.Statuses(state, nil, letters); err != nil {
		return 0, nil, err
	}
	o.Revision = o.Previous.Next(state.Description, false)
	entry, err := o.Calendar()
	if err != nil {
		return 0, nil, err
	}
	if entry == nil {
		return 0, nil, newProblem(http.StatusConflict, string(meeting.BadState), "starts")
	}
	sendDownload(w, "text/calendar; charset=utf-8", "Lịch họp.ics", entry)
	return 0, nil, nil
}
