// Package inbox builds the list of everything that waits for the user ("Cần xử lý"): their obligations, and news from the
// view models of the other features. It has no state: a row exists as long as its source says that the step is open.
package inbox

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/home/drafts"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/route"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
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
	ReviewDocuments   = Kind{"inbox.review_documents", icons.FileText}
	DoTask            = Kind{"inbox.do_task", icons.ListChecks}
	HelpWithTask      = Kind{"inbox.help_with_task", icons.ListChecks}
	ReadExcerpt       = Kind{"inbox.read_excerpt", icons.Send}
	ReworkTask        = Kind{"task.did.returned", icons.Undo2}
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
	ChangedMarks  int // the number of the user's marks whose words a new version has changed

	// Route is where the row leads. It is nil for the kinds that the home screen handles itself, with the fields below.
	Route route.Route

	// Subject is that of the row's obligation, or zero.
	Subject    obligation.Subject
	IsReminded bool
	Official   officialdocs.InboxEntry
	Room       string
	Refused    drafts.RefusedText
}

func (r Row) isReturned() bool {
	return r.Kind == CorrectPoll || (r.Kind == SubmitOfficial && r.Official.Returned)
}

// Sources holds the view models of one user.
type Sources struct {
	Meetings agenda.MeetingsView
	Updates  []agenda.ReadingListEntry
	Owed     []obligation.Obligation // in meetings and polls
	Reminded map[obligation.ID]bool
	DaysOff  workday.Calendar
	Now      time.Time
	Tasks    tasks.Board
	Official []officialdocs.InboxEntry
	Unread   []officialdocs.InboxEntry
	Refused  []drafts.RefusedText
	// ChangedMarks returns Row.ChangedMarks for a document. It may be nil.
	ChangedMarks func(meetingID string, document meeting.LayerID) int
}

// Build returns the rows: those about lost work first, then late ones, then by due date, then returned drafts, then the others. Equal
// rows keep their order.
func Build(s Sources) []Row {
	rows := slices.Concat(s.roleRows(), s.objectionRows(), s.officialRows(), s.owedRows(), s.meetingRows(), s.taskRows(), s.updateRows())
	rank := func(r Row) int { return slices.Index([]bool{r.IsLate, !r.Due.IsZero(), r.isReturned(), true}, true) }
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

// officialRows has every step of a document, including those for which nobody else waits.
func (s Sources) officialRows() (out []Row) {
	for _, e := range s.Official {
		if kind, ok := kindByStep[e.Step]; ok {
			row := Row{Kind: kind, Source: e.MeetingTitle, Due: e.CommentsUntil, Official: e, Route: routeTo(e)}
			row.Subject = obligation.Subject{Meeting: e.Meeting, Official: e.Ref}
			row.IsReminded = slices.ContainsFunc(s.Owed, func(o obligation.Obligation) bool {
				return o.Subject == row.Subject && s.Reminded[o.ID()]
			})
			out = append(out, row)
		}
	}
	last := map[Kind]int{SignOfficial: 1} // the signer may have to wait for the paper
	slices.SortStableFunc(out, func(a, b Row) int { return last[a.Kind] - last[b.Kind] })
	return out
}

func routeTo(e officialdocs.InboxEntry) route.Route {
	return route.ListedOfficialDocument{Meeting: e.Meeting, Ref: e.Ref, IsExternal: e.IsExternal}
}

// kindByObligation lacks the obligations about official documents; see officialRows.
var kindByObligation = map[obligation.Kind]Kind{
	obligation.Reply:           AnswerInvitation,
	obligation.Attendees:       NameAttendees,
	obligation.Documents:       SubmitDocuments,
	obligation.DocumentsReview: ReviewDocuments,
	obligation.AdvanceVote:     GiveOpinion,
	obligation.PollApproval:    ApprovePoll,
	obligation.PollCorrection:  CorrectPoll,
	obligation.PollAnswer:      AnswerPoll,
	obligation.TaskResult:      DoTask,
	obligation.TaskHelp:        HelpWithTask,
	obligation.TaskReading:     ReadExcerpt,
	obligation.TaskReview:      ConfirmTask,
	obligation.TaskDecision:    DecideOnTask,
}

// KindOf returns the kind of row for an obligation. It is zero for one without a row of its own.
func KindOf(o obligation.Obligation) Kind {
	switch {
	case o.Kind == obligation.Reply && o.Occasion.Cause == obligation.Moved:
		return AnswerAgain
	case o.Kind == obligation.TaskResult && o.Occasion.Cause == obligation.Returned:
		return ReworkTask
	}
	return kindByObligation[o.Kind]
}

func (s Sources) rowOf(o obligation.Obligation) Row {
	row := Row{
		Kind:       KindOf(o),
		Title:      o.Title,
		Source:     o.MeetingTitle,
		Due:        o.Due,
		IsLate:     o.IsLate(s.DaysOff, s.Now),
		IsReminded: s.Reminded[o.ID()],
		Subject:    o.Subject,
	}

	switch o.Kind {
	case obligation.Reply:
		row.Source = datefmt.TimeAndDate(o.Due.Local())
	case obligation.Attendees:
		row.Source = o.OwedByName
		row.Route = route.Administration{Section: "invitation"}
	case obligation.DocumentsReview:
		row.Route = route.Meeting{ID: o.Meeting, Item: o.Item}
	case obligation.PollApproval, obligation.PollCorrection, obligation.PollAnswer:
		row.Route = route.Poll{ID: o.Meeting}
	}
	return row
}

func (s Sources) owedRows() (out []Row) {
	for _, o := range s.Owed {
		if KindOf(o) != (Kind{}) {
			out = append(out, s.rowOf(o))
		}
	}
	return out
}

// meetingRows returns the drafts that units have sent, and the invitations of other rooms, whose obligations this server does not have.
func (s Sources) meetingRows() (out []Row) {
	for _, m := range slices.Concat(s.Meetings.Running, s.Meetings.Upcoming) {
		if !m.IsInCurrentRoom() && m.Invitation.NeedsAnswer() {
			o := obligation.Obligation{Kind: obligation.Reply, Subject: obligation.Subject{Meeting: m.ID}, Title: m.Title, Due: m.Starts}
			o.Lapses = true
			out = append(out, s.rowOf(o))
		}
		if m.IsUnitDraft && s.Meetings.CanCreate && m.IsInCurrentRoom() {
			out = append(out, Row{Kind: AcceptUnitDraft, Title: m.Title, Route: route.Meeting{ID: m.ID}})
		}
	}

	return out
}

// taskRows returns at most one row for each task, and one for all results of a group.
func (s Sources) taskRows() (out []Row) {
	rowByGroup := map[string]int{}
	for _, list := range [][]tasks.TaskRow{s.Tasks.AssignedToUser, s.Tasks.AssignedByUser} {
		for i := range list {
			t := &list[i]
			row := s.taskRow(t)
			at, hasGroupRow := rowByGroup[t.GroupKey()]
			switch isOfGroup := row.Kind == ConfirmTask && t.Group != ""; {
			case row.Kind == Kind{}:
			case isOfGroup && hasGroupRow:
				out[at].Source += ", " + row.Source
				out[at].Route = route.TaskGroup{Task: t.ID}
			case isOfGroup:
				rowByGroup[t.GroupKey()] = len(out)
				fallthrough
			default:
				out = append(out, row)
			}
		}
	}

	return out
}

func (s Sources) taskRow(t *tasks.TaskRow) (row Row) {
	for _, o := range obligation.OfTask(t.Task) {
		if row.Kind == (Kind{}) && !o.Kind.IsNews() && o.IsOwedBy(s.Meetings.Me.ID) {
			row = s.rowOf(o)
		}
	}

	switch {
	case row.Kind != Kind{}:
	case t.IsAssignee && t.HasUnseenChange && t.HasEnteredResult():
		row = Row{Kind: ReadResult}
	case t.CanTakeOver, t.IsApprover && t.NeedsRevision && !t.IsFinished():
		row = Row{Kind: DecideOnTask}
	default:
		return Row{}
	}

	row.Title, _, _ = strings.Cut(t.Description, "\n")
	row.Source = t.Assigner.Name
	if row.Kind == ConfirmTask || row.Kind == DecideOnTask {
		row.Source = t.Assignee.Name
	}
	row.IsNew = t.HasUnseenChange
	row.Route = route.Task{ID: t.ID}
	return row
}

// isCovered reports whether another row already tells of the change that an update is about.
func (s Sources) isCovered(e agenda.ReadingListEntry) bool {
	if e.Kind == agenda.UpdateKindSchedule {
		return slices.ContainsFunc(s.Owed, func(o obligation.Obligation) bool {
			return o.Kind == obligation.Reply && o.Meeting == e.MeetingID
		})
	}

	return e.Kind != agenda.UpdateKindItem && slices.ContainsFunc(s.Updates, func(other agenda.ReadingListEntry) bool {
		return other.Kind == agenda.UpdateKindItem && other.MeetingID == e.MeetingID && other.Item == e.Item
	})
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
			if s.ChangedMarks != nil {
				row.ChangedMarks = s.ChangedMarks(e.MeetingID, meeting.LayerID{Item: e.Item, Document: e.Document.ID})
			}
		}

		if row.Title != "" && !s.isCovered(e) && e.Document.File.Allows(meeting.FormEntry) { // an item has no title outside its audience
			out = append(out, row)
		}
	}

	return out
}
