package desk

import (
	"slices"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/memo"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
)

func buildEditorView(v session.View, meetingID string, uploads []Upload, deviceTime time.Time) MeetingEditorView {
	c := newMeetingContext(v, meetingID, deviceTime)
	out := MeetingEditorView{MeetingView: agenda.NewMeetingView(v, meetingID, deviceTime), Uploads: uploads}
	if !out.Exists {
		return out
	}

	s := c.State
	out.Form = MeetingFormOf(s.Description)
	out.CanAttachDocuments = out.IsSecretary && !s.IsDiscarded() && !s.IsCancelled()
	out.CanEdit = out.IsSecretary && s.Phase != meeting.Closed && !s.IsDiscarded()
	out.InvitedUnits = s.InvitedUnits
	people := editorPeople.Get(v.Memo, meetingID, peopleInput{c.ForPeople(), s.Day(c.Now)})
	out.People = people.People
	out.NonParticipants = people.NonParticipants
	out.MemberUpdates = people.MemberUpdates
	out.MemberCount = people.MemberCount
	out.DelegateCount = people.DelegateCount
	out.GuestCount = people.GuestCount
	out.InvitationResponses = people.InvitationResponses.withCheckIns(s)
	out.UnitRows = invitedUnitRows(s.InvitedUnits, v.Roster, org.DateOf(c.Now))
	out.CanDiscard = out.CanEdit && s.Phase == meeting.Draft
	out.addScheduleActionsAndConflicts(v, s)

	if d := s.Discarded; s.IsDiscarded() {
		out.DraftDeletion = DraftDeletion{Reason: d.Reason, DeletedBy: c.PersonName(d.By), At: d.At}
	}

	for _, i := range out.Items {
		out.DocumentCount += len(i.Documents)
	}

	if !s.Starts.IsZero() {
		out.DocumentDeadline, out.WorkingDaysFromDeadlineToMeeting = documentDeadline(
			v.Roster.DaysOff,
			s.Description.Kind,
			s.Starts.Local(),
		)
		out.DocumentDeadlinePassed = isAfterDay(c.Now.Local(), out.DocumentDeadline)
		out.ProposedSubmissionDeadline = proposeSubmissionDeadline(v.Roster.DaysOff, out.DocumentDeadline, s.Starts, c.Now.Local())
		out.DeadlineUncertain = !v.Roster.DaysOff.HasHolidaySchedule(out.DocumentDeadline) || !v.Roster.DaysOff.HasHolidaySchedule(s.Starts)
	}

	out.Submissions = c.submissions(out.Items)
	out.PublishProblems = c.findPublishProblems(out)
	out.IsUnitDraft = s.IsUnitDraft

	out.CanPublish = s.Phase == meeting.Draft && c.WouldAcceptCommand(meeting.Publish{})
	for _, k := range out.PublishProblems {
		out.CanPublish = out.CanPublish && !k.BlocksPublishing
	}

	return out
}

type peopleInput struct {
	agenda.MeetingContext
	Day org.Date // of the meeting
}

// editorPeople builds the fields of a MeetingEditorView that list or count people.
var editorPeople = memo.New("editor's people", func(c peopleInput) (out MeetingEditorView) {
	for _, p := range c.Participants() {
		_, known := c.View.Roster.People[p.Person]
		out.People = append(out.People, ParticipantRow{
			Participant:        p,
			InRoster:           known,
			HasLeft:            known && c.State.Phase != meeting.Closed && c.View.Roster.StandingOn(p.Person, c.Day).HasLeft,
			IsExcluded:         c.State.IsGuestExcluded(p.Person) && c.State.Phase != meeting.Closed,
			MustAttendInPerson: p.ExpectsRSVP() && !c.State.MayBeRepresented(p.Person, c.View.Roster),
		})
		out.countParticipant(p)
	}

	for _, p := range agenda.RosterPeople(c.View) {
		hasLeft := !p.IsOutsider() && c.View.Roster.StandingOn(p.ID, c.Day).HasLeft // an outsider's account can be extended
		if _, in := c.State.People[p.ID]; !in && !hasLeft {
			out.NonParticipants = append(out.NonParticipants, device.NewPersonRow(p))
		}
	}

	out.MemberUpdates = memberUpdates(c.State, c.View.Roster, c.Day)
	out.InvitationResponses = meetingContext{c.MeetingContext}.invitationResponses()
	return out
})

// findPublishProblems lists the problems to fix before publishing, blocking ones first.
func (c meetingContext) findPublishProblems(v MeetingEditorView) []PublishProblem {
	if v.Phase != meeting.Draft || c.State.IsDiscarded() {
		return nil
	}

	var out []PublishProblem
	chairs := 0
	for _, p := range c.State.People {
		if p.HasRole(meeting.Chair) {
			chairs++
		}
	}

	if chairs == 0 {
		out = append(out, PublishProblem{MessageKey: "desk.lacking_chair", BlocksPublishing: true})
	}
	if len(v.Items) == 0 {
		out = append(out, PublishProblem{MessageKey: "desk.lacking_items", BlocksPublishing: true})
	}

	busy, failed, doubtful := checkUploads(v.Uploads)
	noDocuments, tinyAudience := checkItemDocumentsAndAudiences(v.Items)
	for _, k := range []PublishProblem{
		busy,
		failed,
		doubtful,
		noDocuments,
		tinyAudience,
		c.checkItemsWithoutChair(v),
		c.checkGuestsWithoutItems(v),
		checkMissingReporters(v),
		c.checkAdoptionsWithoutDraft(v),
		c.checkLateDocuments(v),
		checkInvitedUnits(v.UnitRows),
		c.checkGuestHonorifics(),
		{MessageKey: "desk.lacking_members", Count: len(v.MemberUpdates)},
	} {
		if k.Count > 0 {
			out = append(out, k)
		}
	}

	if v.Starts.IsZero() {
		out = append(out, PublishProblem{MessageKey: "desk.lacking_time"})
	}
	if v.MemberCount > 0 && !slices.ContainsFunc(v.People, func(p ParticipantRow) bool { return p.Chairman }) {
		out = append(out, PublishProblem{MessageKey: "desk.lacking_chairman"})
	}

	if v.MemberCount > 0 && len(c.View.Roster.RulesFor(c.State.Body)) == 0 && c.View.Me.IsSecretary() {
		problem := PublishProblem{MessageKey: "desk.lacking_rules"}
		if len(c.View.Roster.VotingRules) > 0 { // none is the body's
			problem.MessageKey = "desk.lacking_body_rules"
		}
		out = append(out, problem)
	}

	if len(c.View.Roster.Org.IssuingBody(c.State.Body).Documents) == 0 {
		out = append(out, PublishProblem{MessageKey: "desk.lacking_issuing"})
	}
	if !c.hasDelegates() {
		out = append(out, PublishProblem{MessageKey: "desk.lacking_people"})
	}

	return out
}

// checkUploads counts the running and the failed uploads, and those with a warning.
func checkUploads(uploads []Upload) (running, failed, doubtful PublishProblem) {
	running = PublishProblem{MessageKey: "desk.lacking_uploads", BlocksPublishing: true}
	failed = PublishProblem{MessageKey: "desk.failed_files"}
	doubtful = PublishProblem{MessageKey: "desk.doubtful_files"}
	for _, u := range uploads {
		switch u.Stage {
		case UploadDone:
			if u.HasWarnings() {
				doubtful.Count++
				doubtful.Items = append(doubtful.Items, u.Item)
			}
		case UploadFailed:
			failed.Count++
			failed.Items = append(failed.Items, u.Item)
		default:
			running.Count++
			running.Items = append(running.Items, u.Item)
		}
	}

	return running, failed, doubtful
}

// checkItemDocumentsAndAudiences counts the items without documents and the restricted items with fewer than two
// people in the audience.
func checkItemDocumentsAndAudiences(items []agenda.ItemRow) (noDocuments, tinyAudience PublishProblem) {
	noDocuments = PublishProblem{MessageKey: "desk.lacking"}
	tinyAudience = PublishProblem{MessageKey: "desk.lacking_audience"}
	for _, i := range items {
		if i.CanReadDocuments && len(i.Documents)+i.SubItemCount == 0 && i.Kind.NeedsPreparation() {
			noDocuments.Count++
			noDocuments.Items = append(noDocuments.Items, i.ID)
		}
		if i.Restricted && len(i.Audience) < 2 {
			tinyAudience.Count++
			tinyAudience.Items = append(tinyAudience.Items, i.ID)
		}
	}

	return noDocuments, tinyAudience
}

// checkAdoptionsWithoutDraft counts the items that have documents, and a vote on a resolution that names none of them.
func (c meetingContext) checkAdoptionsWithoutDraft(v MeetingEditorView) PublishProblem {
	out := PublishProblem{MessageKey: "desk.lacking_draft"}
	lacksDraft := func(vote meeting.Voting) bool { return vote.Plan.AdoptsWithoutDraft() }
	for _, i := range v.Items {
		if len(i.Documents) > 0 && slices.ContainsFunc(c.State.Contents[i.ID].Votes, lacksDraft) {
			out.Count++
			out.Items = append(out.Items, i.ID)
		}
	}

	return out
}

// checkGuestsWithoutItems counts the guests who are not invited to any agenda item. A guest sees only the items that
// they are invited to, so these guests would see nothing.
func (c meetingContext) checkGuestsWithoutItems(v MeetingEditorView) PublishProblem {
	out := PublishProblem{MessageKey: "desk.lacking_invitation"}
	if len(v.Items) == 0 {
		return out
	}

	for _, p := range c.State.People {
		if p.HasRole(meeting.Guest) &&
			!slices.ContainsFunc(v.Items, func(i agenda.ItemRow) bool { return slices.Contains(i.Audience, p.Person) }) {
			out.Count++
		}
	}

	return out
}

// hasDelegates reports whether the meeting has participants besides chairs, secretaries and projectors.
func (c meetingContext) hasDelegates() bool {
	for _, p := range c.State.People {
		if !p.HasRole(meeting.Chair) && !p.HasRole(meeting.Secretary) && !p.HasRole(meeting.Projector) {
			return true
		}
	}
	return false
}

// MeetingFormOf returns the editable fields of a meeting's description.
func MeetingFormOf(d meeting.Description) MeetingForm {
	d.Purpose = ""
	d.Hall = ""
	return MeetingForm(d)
}

// Description is the inverse of MeetingFormOf.
func (f MeetingForm) Description() meeting.Description { return meeting.Description(f) }

func (f ItemForm) details() meeting.ItemDetails {
	return meeting.ItemDetails{Title: f.Title, Unit: f.Unit, Reporter: f.Reporter}
}

// ChangeCommand returns the command that gives an item the form's details and planned time, but not its audience. seen is
// the item as the user saw it.
func (f ItemForm) ChangeCommand(item meeting.ItemID, seen ItemForm) meeting.ChangeItem {
	return meeting.ChangeItem{
		ID:       item,
		Type:     f.Kind,
		Details:  f.details(),
		Minutes:  f.PlannedMinutes,
		Replaces: meeting.DigestOfItem(seen.details()),
	}
}

// ItemFormOf returns the editable fields of an item.
func ItemFormOf(i agenda.ItemRow) ItemForm {
	return ItemForm{
		Title:                   i.Title,
		Unit:                    i.Unit,
		Reporter:                i.ReporterID,
		Kind:                    i.Kind,
		PlannedMinutes:          int(i.PlannedTime / time.Minute),
		Parent:                  i.Parent,
		Restricted:              i.Restricted,
		Audience:                i.Audience,
		AudienceWiderThanParent: i.AudienceWiderThanParent,
	}
}

// MeetingEditorView returns the view model of the secretary's screen for one meeting.
func (svc *MeetingService) MeetingEditorView(meetingID string) MeetingEditorView {
	return buildEditorView(svc.device.SessionView(), meetingID, svc.uploadsOf(meetingID, false), svc.device.Now())
}

func (out *MeetingEditorView) countParticipant(p meeting.Participant) {
	switch {
	case p.HasRole(meeting.Projector):
		// a projector is not a person
	case p.IsGuest():
		out.GuestCount++
	case p.Member:
		out.MemberCount++
	case p.HasRole(meeting.Secretary):
		// secretaries do not count as delegates
	default:
		out.DelegateCount++
	}
}

// checkGuestHonorifics counts the guests whom documents would name without a form of address.
func (c meetingContext) checkGuestHonorifics() PublishProblem {
	out := PublishProblem{MessageKey: "desk.lacking_honorific"}
	for _, p := range c.State.People {
		if p.LacksHonorific(c.State.Address) {
			out.Count++
		}
	}
	return out
}
