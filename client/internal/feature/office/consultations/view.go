package consultations

import (
	"cmp"
	"slices"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/secretariat/entry"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Row is a consultation in the register.
type Row struct {
	IsUnsent bool // the server has not acknowledged the user's answer
	protocol.ConsultationStatus
	ID, Title      string
	Sent, Deadline time.Time // zero until it is sent
	// NeedsAction is true if it waits for the user's answer, approval or correction.
	NeedsAction bool
	// IsEditable is true if it is a draft, and the user is its secretary.
	IsEditable  bool
	IsSecretary bool
}

// Register is the list of the user's consultations: first those that wait for the user, then the latest.
type Register struct {
	Status    agenda.Status
	Rows      []Row
	CanCreate bool
}

// BuildRegister returns the register. It uses the meeting list, so the consultations need not be subscribed.
func BuildRegister(v session.View, now time.Time) Register {
	out := Register{Status: agenda.SyncStatusOf(v), CanCreate: v.Me.IsSecretary()}
	for _, m := range v.List.NonMeetings {
		if m.Purpose == string(meeting.ForOpinions) && m.Discarded == "" {
			out.Rows = append(out.Rows, buildOwnRow(v, m, now))
		}
	}

	rank := func(r Row) int { return slices.Index([]bool{r.NeedsAction, r.Sent.IsZero(), true}, true) }
	slices.SortStableFunc(out.Rows, func(a, b Row) int { return cmp.Compare(rank(a), rank(b)) })
	return out
}

// buildOwnRow is buildRow with what this device knows of the user's answer.
func buildOwnRow(v session.View, m protocol.MeetingSummary, now time.Time) Row {
	row := buildRow(m, v.Meetings[m.ID].HasAnswered(v.Me.ID), now)
	isOwn := func(a meeting.AnswerConsultation) bool { return a.Person == "" }
	row.IsUnsent = len(v.Outbox) > 0 && agenda.HasUnsent(agenda.NewMeetingContext(v, m.ID, now), isOwn)
	return row
}

// buildRow builds the row of a list entry. answeredHere is true if the device has an answer that the list may lack.
func buildRow(m protocol.MeetingSummary, answeredHere bool, now time.Time) Row {
	r := Row{ConsultationStatus: m.Consultation, ID: m.ID, Title: m.Title, Sent: m.Starts, Deadline: m.Ends}
	r.IsSecretary = slices.Contains(m.Roles, string(meeting.Secretary))
	if answeredHere {
		r.Answer = protocol.AnswerGiven
	}

	switch meeting.ConsultationStage(r.Stage) {
	case meeting.StageDraft:
		r.IsEditable = r.IsSecretary
	case meeting.StageReturned:
		r.IsEditable = r.IsSecretary
		r.NeedsAction = r.IsEditable
	case meeting.StageSubmitted:
		r.NeedsAction = slices.Contains(m.Roles, string(meeting.Chair))
	case meeting.StageOpen:
		r.NeedsAction = r.Answer == protocol.AnswerAwaited && now.Before(m.Ends)
	}

	return r
}

// Question is one question of a consultation.
type Question struct {
	Text string
	// Result and Opinions are set once the answers are counted. Opinions lists each member's choice, by precedence.
	Result   poll.Result
	Opinions []Opinion
}

// Opinion is a member's counted answer to one question.
type Opinion struct {
	Name string
	poll.Ballot
	// IsEntered is true if a secretary entered it from paper.
	IsEntered bool
}

// Member is a member who is asked.
type Member struct {
	device.PersonRow
	// HasLeft is true if the member was removed from the consultation or the roster after the sending.
	HasAnswered, HasLeft bool
	// CanRejoin is true if the member has left the consultation, but is still on the roster.
	CanRejoin bool
	// RecusalReason is set, until the sending, for a member who will not be asked.
	RecusalReason string
	// Answer and LateAnswer are set only for secretaries.
	Answer, LateAnswer secretariat.Answer
	// IsEntered is true if a secretary entered the answer that counts. Scans, which only secretaries get, are those of the papers.
	IsEntered bool
	Scans     []entry.Scan
	// PaperDate and LatePaperDate are the dates of the papers from which Answer and LateAnswer were entered, or zero.
	PaperDate, LatePaperDate time.Time
	// CanEnterAnswer is true if the user may enter or correct the member's answer on paper.
	CanEnterAnswer bool
}

// View is the view model of one consultation. Only Status and UnavailableErrorCode are set until Loaded is true.
type View struct {
	Status               agenda.Status
	UnavailableErrorCode string
	Loaded               bool

	meeting.Consultation
	Title, CancelReason, ApproverName string
	// SenderName is that of the secretary, if she has entered the approval.
	SenderName string
	Stage      meeting.ConsultationStage
	// MeetingTitle and ItemNumber name the Subject. The title is "" if the user cannot see that meeting, and the number until it is loaded.
	MeetingTitle, ItemNumber string
	IsRestricted             bool
	// Deadline is, before the sending, the deadline that an approval would set now.
	Deadline, Reminded time.Time
	// CanRemind is true for a secretary, and for the leader who approved it.
	CanRemind bool
	Rule      poll.Rule
	Questions []Question
	// Documents were sent with the request. AnswerDocuments are the members' files, published at the end.
	Documents, AnswerDocuments []agenda.DocumentRow
	Members                    []Member // by precedence
	// RecusedNames lists the members who are not asked because of a conflict of interest.
	RecusedNames []string

	// HasAnswered is true once the user has an answer that counts. Answer may be loaded a moment later.
	IsSecretary, IsLeader, IsAsked, HasAnswered bool
	// MayApprove is true if the user may approve the submitted draft. PaperApprovers lists, for a secretary, the others who may.
	MayApprove     bool
	PaperApprovers []meeting.Participant
	// Objections wait for the user's answer.
	Objections []agenda.OpenObjection
	// AcceptsAnswers is true while an answer still counts.
	AcceptsAnswers bool
	// Answer and LateAnswer are the user's own; they have no ballots if there is none.
	Answer, LateAnswer secretariat.Answer
	// IsUnsent is true while the server has not acknowledged the user's answer, submission or approval.
	IsUnsent bool
	// CanClose is true if the user may end it before the deadline.
	CanClose bool
	// DiffersFromBody is meeting.State.DiffersFromBody.
	DiffersFromBody bool
	// TakenOverBy and TakenOverAt identify the room secretary who took over the consultation, and the time.
	TakenOverBy string
	TakenOverAt time.Time
	// LacksMemberList is true if the doubt meeting.NoMemberList applies.
	LacksMemberList bool
}

// IsDraft reports whether the consultation can be edited: it was not submitted yet, or was returned.
func (v View) IsDraft() bool {
	return v.Stage == meeting.StageDraft || v.Stage == meeting.StageReturned
}

// waitsForAnswers reports whether a participant is a secretary of the consultation, or the leader who approved it.
func waitsForAnswers(s meeting.State, p meeting.Participant) bool {
	return p.HasRole(meeting.Secretary) || p.Person == cmp.Or(s.Consultation.OnPaper.By, s.Consultation.Sent.By)
}

// BuildView returns the view of the consultation in c.
func BuildView(c agenda.MeetingContext) View {
	s := c.State
	out := View{
		Status:               agenda.SyncStatusOf(c.View),
		UnavailableErrorCode: device.TranslatableErrorCode(c.View.ErrorCodeByDeniedMeeting[c.ID]),
	}

	content, loaded := s.Contents[meeting.ConsultationItem]
	if !loaded || s.Purpose != meeting.ForOpinions {
		return out
	}

	me := s.People[c.Me]
	out.Loaded = true
	out.Consultation = s.Consultation
	out.Stage = s.ConsultationStage()
	out.Title = s.Title
	out.CancelReason = cmp.Or(s.Cancelled.Reason, s.Discarded.Reason)
	approver, _ := s.Consultation.Approver()
	out.ApproverName = c.PersonName(approver)
	out.SenderName = c.PersonName(s.Consultation.Sent.By)
	out.Deadline = s.Ends
	out.Reminded = c.RemindedAt(obligation.PollAnswer)
	out.CanRemind = waitsForAnswers(s, me)
	out.IsRestricted = s.IsRestrictedConsultation()
	out.MeetingTitle, out.ItemNumber = nameSubject(c.View, out.Subject)

	if out.Sent.At.IsZero() {
		out.Deadline = meeting.ConsultationDeadline(c.View.Roster.DaysOff, c.Now, out.Workdays)
	}

	out.IsSecretary = me.HasRole(meeting.Secretary)
	out.IsLeader = me.HasRole(meeting.Chair)
	out.Objections = c.OpenObjections("", meeting.ConsultationItem)
	out.fillApprovers(c)

	// in another stream than Sent
	hasOpened := slices.ContainsFunc(content.Votes, func(v meeting.Voting) bool { return !v.Opened.IsZero() })
	out.IsAsked = me.Member && !out.Sent.At.IsZero() && hasOpened && content.RecusalReason(c.Me) == ""
	out.AcceptsAnswers = s.AcceptsAnswers(c.CalendarTime())
	out.HasAnswered = s.HasAnswered(c.Me)
	out.IsUnsent = hasUnsentCommand(c)
	out.Answer, _ = s.Inboxes[c.Me].Answers.Find(c.Me, false)
	out.LateAnswer, _ = s.Inboxes[c.Me].Answers.Find(c.Me, true)
	out.Members = buildMembers(c)
	out.DiffersFromBody = s.DiffersFromBody(c.View.Roster, c.Now)
	out.LacksMemberList = c.BodyDoubt() == meeting.NoMemberList

	for _, r := range content.Recusals {
		if s.People[r.Person].Member {
			out.RecusedNames = append(out.RecusedNames, c.PersonName(r.Person))
		}
	}

	if by := s.TakenOver.By; out.IsSecretary && by != "" && by != c.Me {
		out.TakenOverBy = c.PersonName(by)
		out.TakenOverAt = s.TakenOver.At
	}

	hasClosingRole := out.IsSecretary || out.IsLeader
	out.CanClose = hasClosingRole && out.Stage == meeting.StageOpen && len(s.AwaitedMembers(c.View.Roster, org.DateOf(c.Now))) == 0

	for _, d := range content.Documents {
		if row := c.BuildDocumentRow(meeting.ConsultationItem, d); d.AddedAfterClose {
			out.AnswerDocuments = append(out.AnswerDocuments, row)
		} else {
			out.Documents = append(out.Documents, row)
		}
	}

	for _, v := range content.Votes {
		q := Question{Text: v.Plan.Question, Result: v.Result}
		for _, m := range out.Members {
			if b, ok := v.Choices.Get(m.ID); ok {
				q.Opinions = append(q.Opinions, Opinion{Name: m.Name, Ballot: b, IsEntered: v.Entered.Has(m.ID)})
			}
		}
		out.Questions = append(out.Questions, q)
		out.Rule = v.WithCurrentRule(c.View.Roster, s.Body).Plan.Poll.Rule
	}

	return out
}

func (v *View) fillApprovers(c agenda.MeetingContext) {
	if v.Stage != meeting.StageSubmitted {
		return
	}

	for _, p := range c.State.Approvers("", v.Submitted.By) {
		if p.Person == c.Me {
			v.MayApprove = true
		} else if v.IsSecretary {
			v.PaperApprovers = append(v.PaperApprovers, p)
		}
	}
}

func nameSubject(v session.View, subject meeting.Subject) (meetingTitle, itemNumber string) {
	for _, m := range v.List.Meetings {
		if m.ID == subject.Meeting {
			return m.Title, v.Meetings[m.ID].ItemNumber(subject.Item)
		}
	}
	return "", ""
}

func buildMembers(c agenda.MeetingContext) (out []Member) {
	answers := c.State.Secretariat[meeting.ConsultationItem].Answers
	for _, who := range c.State.ConsultedMembers() {
		p, _ := c.State.Person(who)
		isAwaited := c.State.Phase != meeting.Closed && !c.State.HasAnswered(who)
		isOutOfTerm := c.View.Roster.RemovedPersonIDs[who] || (isAwaited && c.State.IsOutOfTerm(who, c.View.Roster, org.DateOf(c.Now)))
		m := Member{
			PersonRow:   agenda.PersonRowOf(p),
			HasAnswered: c.State.HasAnswered(who),
			HasLeft:     !c.State.People[who].Member || isOutOfTerm,
		}

		m.CanRejoin = m.HasLeft && !isOutOfTerm
		m.RecusalReason = c.State.Contents[meeting.ConsultationItem].RecusalReason(who)
		m.Answer, _ = answers.Find(who, false)
		m.LateAnswer, _ = answers.Find(who, true)
		m.fillPaperAnswer(c)
		out = append(out, m)
	}

	text.SortPeople(out, func(m Member) (int, string, string) { return m.Precedence, m.Name, string(m.ID) })
	return out
}

func (m *Member) fillPaperAnswer(c agenda.MeetingContext) {
	s := c.State
	m.IsEntered = slices.ContainsFunc(s.ConsultationQuestions(), func(v meeting.Voting) bool { return v.Entered.Has(m.ID) })
	m.CanEnterAnswer = s.People[c.Me].HasRole(meeting.Secretary) && m.ID != c.Me && s.People[m.ID].Member &&
		(s.ConsultationStage() == meeting.StageOpen || s.ConsultationStage() == meeting.StageClosed)

	m.PaperDate = s.AnswerEntry(m.Answer).At
	m.LatePaperDate = s.AnswerEntry(m.LateAnswer).At
	for _, a := range []secretariat.Answer{m.Answer, m.LateAnswer} {
		if len(a.Ballots) > 0 && a.EnteredBy == "" {
			m.CanEnterAnswer = false
		}
		if scan := s.AnswerEntry(a).Scan; scan.Hash != "" {
			m.Scans = append(m.Scans, scan)
		}
	}
}

func hasUnsentCommand(c agenda.MeetingContext) bool {
	return slices.ContainsFunc(c.View.Outbox, func(p replica.OutboxCommand) bool {
		name, _ := protocol.ParseStream(p.Stream)
		switch p.Command.(type) {
		case meeting.SubmitConsultation, meeting.SendConsultation: // the events may arrive before the acknowledgement
			return name.Meeting == c.ID && !p.Acknowledged && c.State.Consultation.Sent.At.IsZero()
		case meeting.AnswerConsultation:
			return name.Meeting == c.ID && !p.Acknowledged
		}
		return false
	})
}

var stageKeys = map[meeting.ConsultationStage]string{
	meeting.StageDraft:     "consultation.stage_draft",
	meeting.StageReturned:  "consultation.stage_returned",
	meeting.StageSubmitted: "consultation.stage_submitted",
	meeting.StageOpen:      "consultation.stage_open",
	meeting.StageClosed:    "consultation.stage_closed",
	meeting.StageCancelled: "consultation.stage_cancelled",
}

// StageTranslationKey returns the key of a stage's name, or "" for an unknown stage.
func StageTranslationKey(stage meeting.ConsultationStage) string { return stageKeys[stage] }
