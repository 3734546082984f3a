package web

import (
	"bytes"
	"net/http"
	"slices"

	"phonghop/assets/lists"
	"phonghop/server/internal/invite"
	"phonghop/server/internal/outbox"
	"phonghop/server/internal/report"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
	"phonghop/shared/text"
	"phonghop/shared/workday"
)

// contacts tells the room's secretaries how people are reached.
func (s *Server) contacts(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	if !who.person.Admin {
		return 0, nil, errNotAllowed
	}
	all, err := s.Letters.Store.Contacts(r.Context())
	return http.StatusOK, protocol.Contacts{Contacts: all}, err
}

func (s *Server) setContact(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	if !who.person.Admin {
		return 0, nil, errNotAllowed
	}
	body, err := read[roster.Contact](w, r)
	if err != nil {
		return 0, nil, err
	}
	person := roster.PersonID(r.PathValue("person"))
	if _, ok := s.Hall.Lobby().State().People[person]; !ok {
		return 0, nil, errNotFound
	}
	if body, err = body.Normalize(); err != nil {
		return 0, nil, err
	}
	if err := s.ours(r, person); err != nil {
		return 0, nil, err
	}
	return http.StatusOK, body, s.Letters.Store.SetContact(r.Context(), person, body)
}

// paperSession is what a meeting's papers are written from.
func (s *Server) paperSession(state meeting.State) report.MeetingData {
	room := s.Hall.Lobby().State()
	recipients, own := room.Lists[roster.ListRecipients]
	if !own {
		recipients = lists.Recipients()
	}
	return report.MeetingData{Room: room.Name, Issuers: room.Lists[roster.ListIssuers], Recipients: recipients, Meeting: state, Zone: workday.Zone, Translate: s.words.say}
}

// correspondence is a meeting with what those outside the room know of it.
type correspondence struct {
	invite.Invitation
	people   []invite.Status
	letters  []outbox.Delivery
	contacts map[roster.PersonID]roster.Contact
}

// correspondence is for the meeting's secretaries.
func (s *Server) correspondence(r *http.Request, who caller) (c correspondence, err error) {
	id := r.PathValue("meeting")
	state, err := s.seen(r.Context(), who, id)
	if err != nil {
		return c, err
	}
	if !state.People[who.person.ID].Has(meeting.Secretary) {
		return c, errNotAllowed
	}
	if c.letters, err = s.Letters.Deliveries(r.Context(), id); err != nil {
		return c, err
	}
	if c.contacts, err = s.Letters.Store.Contacts(r.Context()); err != nil {
		return c, err
	}
	byHand, err := s.invitationWords(r, state, who)
	if err != nil {
		return c, err
	}
	c.Invitation = invite.Invitation{Data: s.paperSession(state), Edits: byHand, Meeting: id, At: s.Now()}
	if c.people, c.Previous, err = invite.Statuses(state, c.contacts, c.letters); err != nil {
		return c, err
	}
	c.Revision = c.Previous.Next(state.Description, false)
	return c, nil
}

// invitations tells who was invited by mail, and who was not and why.
func (s *Server) invitations(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	c, err := s.correspondence(r, who)
	if err != nil {
		return 0, nil, err
	}
	return http.StatusOK, s.invited(c), nil
}

func (s *Server) invited(c correspondence) protocol.Invitations {
	said := c.Invitation
	if c.Previous.Cancelled { // that is what is to be told, until somebody invites again
		said.Revision = c.Previous
	}
	out := protocol.Invitations{Mail: s.Letters.Enabled(), Withdrawn: c.Previous.Cancelled, Text: said.ShortText(), People: []protocol.Invitee{}}
	for _, p := range c.people {
		if p.NeedsEmail(c.Revision) {
			out.Due++
		}
		line := protocol.Invitee{Person: p.Person, Name: p.Name, Mail: p.Address, Phone: c.contacts[p.Person].Phone,
			State: string(p.Last.State), At: p.Last.At, Code: p.Last.Code, ServerReply: p.Last.ServerReply}
		if p.Last.State != "" {
			line.Outdated = p.LastRevision.Sequence != c.Revision.Sequence && !p.LastRevision.Cancelled
		}
		if p.Last.State == outbox.Sent && p.LastRevision.Cancelled {
			line.State = protocol.EmailWithdrawn
		}
		out.People = append(out.People, line)
	}
	return out
}

// sendInvitations has letters sent. They are kept when it answers, and leave by
// themselves.
func (s *Server) sendInvitations(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	body, err := read[protocol.SendInvitations](w, r)
	if err != nil {
		return 0, nil, err
	}
	done, err := s.writing(r) // also keeps two secretaries from inviting twice
	if err != nil {
		return 0, nil, err
	}
	defer done()
	c, err := s.correspondence(r, who)
	if err != nil {
		return 0, nil, err
	}
	switch phase := c.Data.Meeting.Phase; {
	case !s.Letters.Enabled():
		return 0, nil, trouble(http.StatusConflict, string(meeting.BadState), "mail")
	case phase == meeting.Draft, phase == meeting.Closed:
		return 0, nil, trouble(http.StatusConflict, string(meeting.BadState), string(phase))
	case !text.ValidID(body.ID):
		return 0, nil, invalid("id")
	case slices.ContainsFunc(c.letters, func(l outbox.Delivery) bool { return l.Mailing == body.ID }):
		return http.StatusOK, s.invited(c), nil // the same wish, sent again
	}
	if body.Withdraw {
		c.Revision = c.Previous.Next(c.Data.Meeting.Description, true)
	}
	to, err := c.chosen(body.People)
	if err != nil {
		return 0, nil, err
	}
	if len(to) > 0 {
		m, err := c.Mailing(body.ID, s.Letters.From, to)
		if err != nil {
			return 0, nil, err
		}
		if err := s.Letters.Send(r.Context(), m); err != nil {
			return 0, nil, err
		}
	}
	return s.invitations(w, r, who)
}

// chosen are those who are to be written to: some, or all who do not know yet.
func (c correspondence) chosen(some []roster.PersonID) (to []invite.Status, err error) {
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

// phones is the list by which a meeting's secretaries call people.
func (s *Server) phones(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	c, err := s.correspondence(r, who)
	if err != nil {
		return 0, nil, err
	}
	var out bytes.Buffer
	if err := (report.ContactList{Meeting: c.Data.Meeting, Contacts: c.contacts}).XLSX(&out); err != nil {
		return 0, nil, err
	}
	sendPaper(w, "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", "Danh bạ đại biểu.xlsx", out.Bytes())
	return 0, nil, nil
}

// calendar is the meeting as an entry for calendars, for all who take part.
func (s *Server) calendar(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	id := r.PathValue("meeting")
	state, err := s.meetingOf(r, who, id)
	if err != nil {
		return 0, nil, err
	}
	letters, err := s.Letters.Store.Deliveries(r.Context(), id)
	if err != nil {
		return 0, nil, err
	}
	o := invite.Invitation{Data: s.paperSession(state), Meeting: id, At: s.Now()}
	if _, o.Previous, err = invite.Statuses(state, nil, letters); err != nil {
		return 0, nil, err
	}
	o.Revision = o.Previous.Next(state.Description, false)
	entry, err := o.Calendar()
	if err != nil {
		return 0, nil, err
	}
	if entry == nil {
		return 0, nil, trouble(http.StatusConflict, string(meeting.BadState), "starts")
	}
	sendPaper(w, "text/calendar; charset=utf-8", "Lịch họp.ics", entry)
	return 0, nil, nil
}
