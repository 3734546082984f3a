// Package inbox builds the list of everything that waits for the user ("Cần xử lý") from the view models of the other
// features. It has no state: a row exists as long as its source says that the step is open.
package inbox

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/home/drafts"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/route"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// Kind is the step that a row asks for.
type Kind struct {
	// VerbKey is the translation key of the step's name.
	VerbKey string
	Icon    icons.Name
}

// Kinds of rows.
var (
	AnswerInvitation  = Kind{"inbox.answer_invitation", icons.Calendar}
	AnswerAgain       = Kind{"inbox.answer_again", icons.Calendar}          // the meeting was moved
	NameAttendees     = Kind{"inbox.name_attendees", icons.Users}           // for an invited unit
	GiveOpinion       = Kind{"inbox.give_opinion", icons.MessageSquareText} // on an item, before its meeting
	AnswerPoll        = GiveOpinion
	ApprovePoll       = Kind{"inbox.approve_poll", icons.MessageSquareText}
	CorrectPoll       = Kind{"inbox.correct_poll", icons.MessageSquareText}
	ReadEntries       = Kind{"inbox.read_entries", icons.UserCheck}
	AnswerObjection   = Kind{"inbox.answer_objection", icons.MessageSquareText}
	ReadSchedule      = Kind{"inbox.read_schedule", icons.Clock}
	ReadItem          = Kind{"inbox.read_item", icons.List}
	ReadDocument      = Kind{"inbox.read_document", icons.FileText}
	ReadVersion       = Kind{"inbox.read_version", icons.FileDiff}
	SubmitDocuments   = Kind{"inbox.submit_documents", icons.Upload}
	AcceptTask        = Kind{"inbox.accept_task", icons.ListChecks}
	ReworkTask        = Kind{"task.did.returned", icons.Undo2}
	ReportOnTask      = Kind{"inbox.report_on_task", icons.ListChecks}
	ReadResult        = Kind{"inbox.read_result", icons.ListChecks} // that somebody entered for the user
	ConfirmTask       = Kind{"inbox.confirm_task", icons.ListChecks}
	DecideOnTask      = Kind{"inbox.decide_on_task", icons.ListChecks} // a question, a request, or a person who has left
	SubmitOfficial    = Kind{"inbox.submit_official", icons.FilePenLine}
	CommentOnOfficial = Kind{"inbox.comment_on_official", icons.FilePenLine}
	ApproveOfficial   = Kind{"inbox.approve_official", icons.FilePenLine}
	ChooseSigner      = Kind{"inbox.choose_signer", icons.UserCheck}
	EnterApproval     = Kind{"inbox.enter_approval", icons.FilePenLine}
	SignOfficial      = Kind{"inbox.sign_official", icons.FilePenLine}
	NumberOfficial    = Kind{"inbox.number_official", icons.FilePenLine}
	SealOfficial      = Kind{"inbox.seal_official", icons.FilePenLine}
	AmendOfficial     = Kind{"inbox.amend_official", icons.FilePenLine}
	TransferOfficial  = Kind{"inbox.transfer_official", icons.Upload}
	ScanOfficial      = Kind{"inbox.scan_official", icons.FilePenLine}
	IssueOfficial     = Kind{"inbox.issue_official", icons.FilePenLine}
	ReadOfficial      = Kind{"inbox.read_official", icons.FileText} // one row for all unread documents
	RecoverText       = Kind{"inbox.recover_text", icons.Undo2}     // of a refused command
	ReadRestoreReport = Kind{"inbox.read_restore_report", icons.Undo2}
	ReviewHeldFiles   = Kind{"inbox.review_held_files", icons.Undo2}
	ReadAuditAlert    = Kind{"inbox.read_audit_alert", icons.Eye}
	AcceptUnitDraft   = Kind{"inbox.accept_unit_draft", icons.Calendar}
	ApproveExport     = Kind{"inbox.approve_export", icons.Download}
	HandOver          = Kind{"inbox.hand_over", icons.Users}
	SetUpOffice       = Kind{"inbox.set_up_office", icons.Settings}
	JoinRoom          = Kind{"inbox.join_room", icons.Users}
)

// Row is one step that waits for the user.
type Row struct {
	Kind Kind
	// Title names the subject, and Source where it comes from. Title is empty if it needs a translation.
	Title, Source string
	Due           time.Time // zero if there is no deadline
	IsLate, IsNew bool
	More          int // the number of additional entries that this row summarises

	// Route is where the row leads. It is nil for the kinds that the home screen handles itself, with the fields below.
	Route route.Route

	Meeting  string
	Item     meeting.ItemID
	Vote     meeting.VoteID
	Official officialdocs.InboxEntry
	Room     string
	Refused  drafts.RefusedText
}

// Sources holds the view models of one user.
type Sources struct {
	Meetings    agenda.MeetingsView
	Updates     []agenda.ReadingListEntry
	Polls       []consultations.Row
	Submissions []desk.SubmissionDueRow
	Tasks       tasks.Board
	Official    []officialdocs.InboxEntry
	Unread      []officialdocs.InboxEntry
	Refused     []drafts.RefusedText
}

// Build returns the rows: those about lost work first, then late ones, then by due date, then those without one. Equal
// rows keep their order.
func Build(s Sources) []Row {
	rows := slices.Concat(
		s.roleRows(), s.objectionRows(), s.officialRows(), s.pollRows(), s.meetingRows(), s.submissionRows(), s.taskRows(), s.updateRows(),
	)
	rank := func(r Row) int { return slices.Index([]bool{r.IsLate, !r.Due.IsZero(), true}, true) }
	slices.SortStableFunc(rows, func(a, b Row) int { return cmp.Or(rank(a)-rank(b), a.Due.Compare(b.Due)) })
	return append(s.lossRows(), rows...)
}

// lossRows returns the rows about work that the server refused or lost in a restore.
func (s Sources) lossRows() (out []Row) {
	if st := s.Meetings.Status; st.ResentNotes > 0 || st.LostTitles != "" || !st.RestoredTo.IsZero() {
		out = append(out, Row{Kind: ReadRestoreReport})
	}
	if s.Meetings.Maintenance.HeldFiles.Undecided > 0 {
		out = append(out, Row{Kind: ReviewHeldFiles, Route: route.Administration{Section: "restored-files"}})
	}
	for _, t := range s.Refused {
		firstLine, _, _ := strings.Cut(t.Text, "\n")
		out = append(out, Row{Kind: RecoverText, Title: firstLine, Refused: t})
	}
	return out
}

func (s Sources) roleRows() (out []Row) {
	if m := s.Meetings.Maintenance; (m.AuditAlert || m.PINGuessing) && s.Meetings.Me.Has(roster.Auditor) {
		out = append(out, Row{Kind: ReadAuditAlert, IsNew: true, Route: route.Administration{Section: "log"}})
	}
	if s.Meetings.List.UnitInvitations > 0 {
		out = append(out, Row{Kind: NameAttendees, Route: route.Administration{Section: "invitation"}})
	}
	if s.Meetings.NeedsSetup {
		out = append(out, Row{Kind: SetUpOffice, Route: route.Administration{Section: "overview"}})
	}
	if s.Meetings.List.ExportRequests > 0 {
		out = append(out, Row{Kind: ApproveExport, Route: route.Statistics{Section: "export"}})
	}

	for _, x := range s.Meetings.List.AwaitedHandovers {
		section := "handover-person:" + string(x.Person)
		if x.Unit != "" {
			section = "handover-unit:" + string(x.Unit)
		}
		out = append(out, Row{Kind: HandOver, Title: x.Name, Route: route.Administration{Section: section}})
	}

	for _, r := range s.Meetings.List.RoomRequests {
		out = append(out, Row{Kind: JoinRoom, Title: r.Name, Room: r.Room})
	}

	return out
}

func (s Sources) objectionRows() (out []Row) {
	for _, list := range [][]protocol.MeetingSummary{s.Meetings.List.Meetings, s.Meetings.List.NonMeetings} {
		for i := range list {
			m := &list[i]
			if !m.HasOpenObjections {
				continue
			}

			row := Row{Kind: AnswerObjection, Title: m.Title, Route: route.Objections{Meeting: m.ID}}
			if m.Purpose == string(meeting.ForOpinions) {
				row.Route = route.Poll{ID: m.ID}
			}
			out = append(out, row)
		}
	}

	return out
}

var kindByStep = map[official.Step]Kind{
	official.StepSubmit: SubmitOfficial, official.StepComment: CommentOnOfficial, official.StepApprove: ApproveOfficial,
	official.StepSign: SignOfficial, official.StepNumber: NumberOfficial, official.StepSeal: SealOfficial,
	official.StepScan: ScanOfficial, official.StepIssue: IssueOfficial, official.StepEnterApproval: EnterApproval,
	official.StepAmend: AmendOfficial, official.StepTransfer: TransferOfficial, official.StepNewSigner: ChooseSigner,
}

func (s Sources) officialRows() (out []Row) {
	for _, e := range s.Official {
		if kind, ok := kindByStep[e.Step]; ok {
			out = append(out, Row{Kind: kind, Source: e.MeetingTitle, Due: e.CommentsUntil, Official: e, Route: routeTo(e)})
		}
	}
	last := map[Kind]int{SignOfficial: 1} // the signer may have to wait for the paper
	slices.SortStableFunc(out, func(a, b Row) int { return last[a.Kind] - last[b.Kind] })
	return out
}

func routeTo(e officialdocs.InboxEntry) route.Route {
	return route.ListedOfficialDocument{Meeting: e.Meeting, Ref: e.Ref, IsExternal: e.IsExternal}
}

var kindByStage = map[meeting.ConsultationStage]Kind{
	meeting.StageOpen: AnswerPoll, meeting.StageSubmitted: ApprovePoll, meeting.StageReturned: CorrectPoll,
}

func (s Sources) pollRows() (out []Row) {
	for _, p := range s.Polls {
		if p.NeedsAction {
			out = append(out, Row{
				Kind:  kindByStage[meeting.ConsultationStage(p.Stage)],
				Title: p.Title,
				Due:   p.Deadline,
				Route: route.Poll{ID: p.ID},
			})
		}
	}

	return out
}

func (s Sources) meetingRows() (out []Row) {
	for _, m := range slices.Concat(s.Meetings.Running, s.Meetings.Upcoming) {
		if m.Invitation.NeedsAnswer() && !agenda.IsSittingInProgress(m.Phase) {
			row := Row{
				Kind:    AnswerInvitation,
				Title:   m.Title,
				Source:  datefmt.TimeAndDate(m.Starts.Local()),
				Meeting: m.ID,
			}
			if m.WasMoved {
				row.Kind = AnswerAgain
			}
			if !m.Starts.Before(s.Meetings.Today) { // an adjourned meeting may have no new date yet
				row.Due = m.Starts
			}

			out = append(out, row)
		}

		if m.IsUnitDraft && s.Meetings.CanCreate && m.IsInCurrentRoom() {
			out = append(out, Row{Kind: AcceptUnitDraft, Title: m.Title, Route: route.Meeting{ID: m.ID}})
		}

		for _, v := range m.PendingOpinions {
			out = append(out, Row{
				Kind:    GiveOpinion,
				Title:   v.Question,
				Source:  m.Title,
				Due:     v.Deadline,
				Meeting: m.ID,
				Item:    v.Item,
				Vote:    v.Vote,
			})
		}
	}

	return out
}

func (s Sources) submissionRows() (out []Row) {
	for _, r := range s.Submissions {
		if r.Awaited {
			out = append(out, Row{
				Kind:    SubmitDocuments,
				Title:   r.Title,
				Source:  r.MeetingTitle,
				Due:     endOfDay(r.Due),
				IsLate:  r.Overdue,
				Meeting: r.Meeting,
				Item:    meeting.ItemID(r.Item),
			})
		}
	}

	return out
}

func (s Sources) taskRows() (out []Row) {
	for _, list := range [][]tasks.TaskRow{s.Tasks.AssignedToUser, s.Tasks.AssignedByUser} {
		for i := range list {
			if t := &list[i]; t.NeedsAction || wasJustReturned(t) || hasUnreadResult(t) || needsReport(t, s.Meetings.Today) {
				out = append(out, taskRow(t))
			}
		}
	}
	return out
}

// needsReport reports whether the user's task is due or late, and they have neither reported today nor asked for more time.
func needsReport(t *tasks.TaskRow, today time.Time) bool {
	isDue := t.Overdue || (t.Due != "" && t.DaysFromDeadline == 0)
	awaitsAssignee := !t.IsFinished() && t.State != task.Submitted && t.Extension.IsZero()
	if !isDue || !t.IsAssignee || !awaitsAssignee {
		return false
	}

	hasReportedToday := slices.ContainsFunc(t.Steps, func(s task.HistoryStep) bool {
		return s.Kind == task.Reported{}.Kind() && s.By == t.Assignee.Person && !s.At.Before(today)
	})
	return !hasReportedToday
}

func taskRow(t *tasks.TaskRow) Row {
	row := Row{
		Kind:   DecideOnTask,
		Source: t.Assignee.Name,
		Due:    endOfDay(t.Due),
		IsLate: t.Overdue,
		IsNew:  t.HasUnseenChange,
		Route:  route.Task{ID: t.ID},
	}

	row.Title, _, _ = strings.Cut(t.Description, "\n")
	switch {
	case wasJustReturned(t):
		row.Kind = ReworkTask
		row.Source = t.Assigner.Name
	case hasUnreadResult(t):
		row.Kind = ReadResult
		row.Source = t.Assigner.Name
		row.Due = time.Time{}
	case t.IsFinished():
		row.Due = time.Time{}
	case !t.NeedsAction:
		row.Kind = ReportOnTask
		row.Source = t.Assigner.Name
	case t.IsAssignee && t.State == task.Open:
		row.Kind = AcceptTask
		row.Source = t.Assigner.Name
	case t.IsApprover && t.State == task.Submitted:
		row.Kind = ConfirmTask
		row.Due = time.Time{} // the deadline was the assignee's
	}

	return row
}

func (s Sources) updateRows() (out []Row) {
	for _, list := range [][]protocol.MeetingSummary{s.Meetings.List.Meetings, s.Meetings.List.NonMeetings} {
		for i := range list {
			if m := &list[i]; m.HasUnreadEntries {
				out = append(out, Row{Kind: ReadEntries, Title: m.Title, IsNew: true, Route: route.Entries{Meeting: m.ID}})
			}
		}
	}

	if len(s.Unread) > 0 {
		out = append(out, Row{
			Kind:     ReadOfficial,
			Source:   s.Unread[0].MeetingTitle,
			IsNew:    true,
			Official: s.Unread[0],
			More:     len(s.Unread) - 1,
			Route:    routeTo(s.Unread[0]),
		})
	}

	for _, e := range s.Updates {
		row := Row{
			Kind:   ReadDocument,
			Title:  e.Document.Title,
			Source: e.MeetingTitle,
			IsNew:  true,
			Route:  route.DocumentInAgenda{Meeting: e.MeetingID, Item: e.Item, Document: e.Document.ID},
		}

		switch e.Kind {
		case agenda.UpdateKindSchedule:
			row.Kind = ReadSchedule
			row.Title = e.MeetingTitle
			row.Source = datefmt.TimeAndDate(e.Starts.Local())
		case agenda.UpdateKindItem:
			row.Kind = ReadItem
			row.Title = e.ItemTitle
		case agenda.UpdateKindVersion:
			row.Kind = ReadVersion
		}

		if row.Title != "" && e.Document.File.Allows(meeting.FormEntry) { // an item has no title outside its audience
			out = append(out, row)
		}
	}

	return out
}

// endOfDay returns the last second of a local day in the form 2006-01-02, or zero for "".
func endOfDay(day string) time.Time {
	t, _ := time.ParseInLocation(time.DateTime, day+" 23:59:59", time.Local)
	return t
}

func hasUnreadResult(t *tasks.TaskRow) bool {
	return t.IsAssignee && t.HasUnseenChange && t.HasEnteredResult()
}

// wasJustReturned reports whether the latest step sent the user's result back.
func wasJustReturned(t *tasks.TaskRow) bool {
	return t.IsAssignee && len(t.Steps) > 0 && t.Steps[len(t.Steps)-1].Kind == task.Returned{}.Kind()
}
