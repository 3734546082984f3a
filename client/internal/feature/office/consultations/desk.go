package consultations

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// DefaultWorkdays is the time to answer that a new draft proposes.
const DefaultWorkdays = 3

// offerPeriod is how long after its end a result is offered for an agenda.
const offerPeriod = 120 * 24 * time.Hour

// Desk provides the secretary's actions. It is safe for concurrent use.
type Desk struct{ *Service }

// Draft is the editable content of a consultation.
type Draft struct {
	meeting.PlanConsultation
	// Body is the standing body whose members are asked, or empty. It can be set only for a new draft.
	Body org.BodyID
	// Leader approves the sending and the summary. Chairman is the member whose answer breaks a tie, or empty.
	Leader, Chairman meeting.PersonID
}

// Draft returns the content of a consultation, or the defaults if id is "".
func (d Desk) Draft(id string) Draft {
	s := d.device.SessionView().Meetings[id]
	out := Draft{
		Body: s.Body,
		PlanConsultation: meeting.PlanConsultation{
			Title:    s.Title,
			Note:     s.Consultation.Note,
			Workdays: cmp.Or(s.Consultation.Workdays, DefaultWorkdays),
		},
	}

	if s.Exists() {
		out.Replaces = meeting.DigestOfConsultation(s)
	}

	for _, v := range s.ConsultationQuestions() {
		out.Questions = append(out.Questions, v.Plan.Question)
		out.Rule = v.Plan.Poll.Rule
	}

	for _, who := range slices.Sorted(maps.Keys(s.People)) {
		if s.People[who].HasRole(meeting.Chair) {
			out.Leader = who
		}
		if s.People[who].Chairman {
			out.Chairman = who
		}
	}

	return out
}

// Bodies lists the standing bodies that can be asked.
func (d Desk) Bodies() []org.Body {
	return slices.DeleteFunc(d.device.SessionView().Roster.Org.SortedBodies(), func(b org.Body) bool { return b.Dissolved })
}

// Rules lists the rules that a consultation of a body can use besides the default: the body's own, and the non-binding
// one.
func (d Desk) Rules(body org.BodyID) (out []poll.Rule) {
	for _, r := range d.device.SessionView().Roster.SortedRulesFor(body) {
		out = append(out, poll.RuleFromRoster(r))
	}
	advisory, _ := poll.BuiltinRule(poll.RuleSetStrawPoll)
	return append(out, advisory)
}

// Save replaces the content of a draft, or creates one if id is "". It returns the draft's ID, also if it fails after
// creating it. A new draft of a body keeps the body's Chairman unless f names one. The Chairman is the
// default leader.
func (d Desk) Save(id string, f Draft) (string, error) {
	if id == "" {
		id = uuid.NewString()
		err := d.device.Submit(id, meeting.Create{
			Description: meeting.Description{Title: f.Title, Purpose: meeting.ForOpinions, Body: f.Body},
		})
		if err != nil {
			return "", err
		}
		d.device.OpenMeeting(id)
		f.Chairman = cmp.Or(f.Chairman, d.Draft(id).Chairman)
		f.Leader = cmp.Or(f.Leader, f.Chairman)
	}

	if err := d.device.Submit(id, f.PlanConsultation); err != nil {
		return id, err
	}

	return id, d.changePeople(id, []meeting.PersonID{f.Leader, f.Chairman}, func(p meeting.Participant) meeting.Participant {
		p.Roles = slices.DeleteFunc(slices.Clone(p.Roles), func(r meeting.Role) bool { return r == meeting.Chair })
		p.Chairman = p.Person == f.Chairman
		if p.Chairman {
			p.Member = true
		}
		if p.Person == f.Leader {
			p = p.WithRole(meeting.Chair)
		}
		return p
	})
}

// CreateForItem creates a draft that belongs to an agenda item, with the item's documents except confidential ones. It needs the
// server, which chooses the people. done is called once, on any goroutine. The ID is set if the draft exists, also with an error.
func (d Desk) CreateForItem(subject meeting.Subject, done func(id string, err error)) {
	v := d.device.SessionView()
	id := uuid.NewString()
	create := meeting.Create{Description: meeting.Description{Purpose: meeting.ForOpinions}, Subject: subject}

	d.device.RunRequest(func(ctx context.Context, s *session.Server) {
		if err := s.Send(ctx, session.Command(id, create), nil); err != nil {
			done("", err)
			return
		}

		var errs error
		for _, doc := range v.Meetings[subject.Meeting].Contents[subject.Item].Documents {
			if v.FileStatesIn(subject.Meeting)(subject.Item, doc.LatestVersion().Hash).Allows(meeting.FormExact) {
				errs = errors.Join(errs, s.Send(ctx, session.Command(id, doc.AttachCopy(meeting.ConsultationItem, doc.ID)), nil))
			}
		}
		done(id, errs)
	}, func(err error) { done("", err) })
}

// SetMembers sets who is asked in a draft.
func (d Desk) SetMembers(id string, members []meeting.PersonID) error {
	return d.changePeople(id, members, func(p meeting.Participant) meeting.Participant {
		p.Member = slices.Contains(members, p.Person)
		p.Chairman = p.Chairman && p.Member
		return p
	})
}

// UseBodyMembers makes the current members and Chairman of a draft's body those of the draft.
func (d Desk) UseBodyMembers(id string) error {
	v := d.device.SessionView()
	roles := map[meeting.PersonID]org.Role{}
	for _, m := range v.Meetings[id].BodyMembers(v.Roster, v.Now(d.device.Now())) {
		roles[m.Person] = m.Role
	}

	return d.changePeople(id, slices.Collect(maps.Keys(roles)), func(p meeting.Participant) meeting.Participant {
		role, isMember := roles[p.Person]
		p.Member = isMember
		p.Chairman = role == org.Chairman
		return p
	})
}

// changePeople applies change to every participant and to the added people. Someone who is then neither a member nor
// has a role is removed.
func (d Desk) changePeople(id string, added []meeting.PersonID, change func(meeting.Participant) meeting.Participant) error {
	people := d.device.SessionView().Meetings[id].People
	everybody := slices.AppendSeq(slices.Clone(added), maps.Keys(people))
	slices.Sort(everybody)

	var commands []meeting.Command
	for _, who := range slices.Compact(everybody) {
		old := people[who]
		old.Person = who
		p := change(old)
		isUnchanged := p.Member == old.Member && p.Chairman == old.Chairman && slices.Equal(p.Roles, old.Roles)
		if who == "" || isUnchanged {
			continue
		}

		switch {
		case !p.Member && len(p.Roles) == 0:
			commands = slices.Insert(commands, 0, meeting.Command(meeting.RemoveParticipant{Person: who}))
		case p.Chairman: // after the previous Chairman has lost the title
			commands = append(commands, meeting.SetParticipant{Participant: p})
		default:
			commands = slices.Insert(commands, 0, meeting.Command(meeting.SetParticipant{Participant: p}))
		}
	}

	for _, cmd := range commands {
		if err := d.device.Submit(id, cmd); err != nil {
			return err
		}
	}

	return nil
}

// Offers lists the user's finished consultations whose result has yet to be announced at a meeting, for the agenda of
// the given meeting. A result is offered again if its meeting was called off, or its item was removed from this one. A restricted
// result is never offered.
func (d Desk) Offers(meetingID string) (out []Row) {
	v := d.device.SessionView()
	now := v.Now(d.device.Now())
	target := v.Meetings[meetingID]
	for _, m := range v.List.NonMeetings {
		status := m.Consultation
		isCalledOff := slices.ContainsFunc(v.List.Meetings, func(o protocol.MeetingSummary) bool {
			return o.ID == status.ReportedIn && o.Cancelled+o.Discarded != ""
		})
		isOnAgenda := slices.ContainsFunc(target.Agenda, func(item meeting.ItemID) bool {
			return target.ItemDetails(item).Title == announcementTitle(m.Title)
		})
		wasTakenOff := status.ReportedIn == meetingID && !slices.ContainsFunc(target.Agenda, isAnnouncement)
		needsReport := status.ReportedIn == "" || isCalledOff || wasTakenOff

		isOfOtherBody := m.Body != "" && target.Body != "" && m.Body != target.Body
		isRecentlyClosed := status.Stage == string(meeting.StageClosed) && now.Sub(m.Since) < offerPeriod
		isSecretary := slices.Contains(m.Roles, string(meeting.Secretary))
		if needsReport && isRecentlyClosed && isSecretary && !isOfOtherBody && !isOnAgenda && !status.IsRestricted {
			out = append(out, buildRow(m, false, now))
		}
	}

	return out
}

// announcementItemPrefix starts the ID of an agenda item that announces a result.
const announcementItemPrefix = "opinions-"

func isAnnouncement(item meeting.ItemID) bool {
	return strings.HasPrefix(string(item), announcementItemPrefix)
}

func announcementTitle(title string) string {
	return itemTitle("Thông báo kết quả lấy ý kiến bằng văn bản: " + title)
}

// itemTitle shortens a title to the limit.
func itemTitle(title string) string {
	return strings.TrimSpace(text.Truncate(title, meeting.MaxTitle))
}

// NotPassed returns the number of questions of a closed consultation that found no majority.
func (r Row) NotPassed() int {
	if r.IsAdvisory {
		return 0
	}
	return r.Questions - r.Passed
}

// AddToAgenda adds an item that announces the result to a meeting, with the issued summary if there is one. The questions
// that did not pass get an item of their own. It needs the server. done is called once, on any goroutine.
func (d Desk) AddToAgenda(meetingID string, offer Row, done func(error)) {
	item := meeting.ItemID(announcementItemPrefix + uuid.NewString())
	d.device.RunRequest(func(ctx context.Context, s *session.Server) {
		done(d.sendAnnouncement(ctx, s, meetingID, item, offer))
	}, done)
}

// sendAnnouncement sends the commands of AddToAgenda, and stops at the first that fails.
func (d Desk) sendAnnouncement(ctx context.Context, s *session.Server, meetingID string, item meeting.ItemID, offer Row) error {
	add := meeting.AddItem{
		ID:      item,
		Type:    meeting.ItemReport,
		Details: meeting.ItemDetails{Title: announcementTitle(offer.Title)},
	}
	if err := s.Send(ctx, session.Command(meetingID, add), nil); err != nil {
		return err
	}
	if err := s.Send(ctx, session.Command(offer.ID, meeting.ReportConsultation{Meeting: meetingID}), nil); err != nil {
		return err
	}

	if offer.SummaryHash != "" {
		attach := meeting.AttachDocument{
			Item:     item,
			Document: "summary",
			Title:    offer.SummaryTitle,
			Type:     "Báo cáo",
			Hash:     offer.SummaryHash,
			Name:     protocol.FileNameParts{Kind: protocol.DraftOpinions}.Name("pdf"),
		}
		if err := s.Send(ctx, session.Command(meetingID, attach), nil); err != nil {
			return err
		}
	}

	if offer.NotPassed() > 0 {
		return d.referToMeeting(ctx, s, offer.ID, meetingID)
	}

	return nil
}

// referToMeeting adds an item with a vote on each question of a consultation that did not pass, and with its recusals and
// documents.
func (d Desk) referToMeeting(ctx context.Context, s *session.Server, id, meetingID string) error {
	source, err := fetchState(ctx, s, id)
	if err != nil {
		return err
	}

	item := meeting.ItemID(uuid.NewString())
	content := source.Contents[meeting.ConsultationItem]
	details := meeting.ItemDetails{Title: itemTitle("Thảo luận, biểu quyết: " + source.Title)}
	commands := []meeting.Command{meeting.AddItem{ID: item, Type: meeting.ItemDecide, Details: details}}
	commands = append(commands, source.CarryRecusals(meeting.ConsultationItem, item, nil, d.device.SessionView().Roster)...)

	for _, question := range content.Votes {
		if question.Result.Verdict.IsNotAdopted() {
			plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
			plan.Kind = meeting.Approval
			plan.Question = question.Plan.Question
			plan.Poll.Rule = question.Plan.Poll.Rule
			commands = append(commands, meeting.PrepareVote{Item: item, Vote: question.ID, Plan: plan})
		}
	}

	for _, doc := range content.Documents {
		if !doc.AddedAfterClose { // those are the members' answers
			commands = append(commands, doc.AttachCopy(item, doc.ID))
		}
	}

	for _, command := range commands {
		if err := s.Send(ctx, session.Command(meetingID, command), nil); err != nil {
			return err
		}
	}

	return nil
}

// fetchState returns the state of a consultation, which the session need not be subscribed to.
func fetchState(ctx context.Context, s *session.Server, id string) (state meeting.State, err error) {
	view, err := session.Fetch(ctx, s, protocol.GetMeeting.At(id))
	if err != nil {
		return state, err
	}

	for _, stream := range view.Streams {
		name, ok := protocol.ParseStream(stream.Stream)
		if !ok {
			continue
		}
		if state, err = state.Restore(name.Stream, stream.Snapshot); err != nil {
			return state, err
		}
	}

	return state, nil
}
