package officialdocs

import (
	"context"
	"errors"
	"io"
	"slices"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/generator"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// generators has the generated documents that a meeting has at most once, or once for each item.
var generators = map[official.Kind]func(generator.MeetingData) (decree30.Document, error){
	official.Minutes:        generator.MeetingData.Minutes,
	official.Notice:         generator.MeetingData.ConclusionNotice,
	official.Invitation:     generator.MeetingData.Invitation,
	official.AttendanceList: generator.MeetingData.AttendanceList,
	official.OpinionRequest: generator.MeetingData.OpinionRequest,
	official.OpinionSummary: generator.MeetingData.OpinionSummary,
}

// requestedDraft is a generated document before manual edits, with the parameters it was requested with.
type requestedDraft struct {
	decree30.Document
	data         generator.MeetingData
	meetingState meeting.State
	ID
	caller meeting.PersonID
}

// file describes the file for the edited version of the document, in which the secretary may have typed the number.
func (d requestedDraft) file(edited decree30.Document) protocol.FileNameParts {
	out := protocol.FileNameParts{Kind: string(d.Ref.Type), Number: edited.Head.Number, Date: edited.Created}
	out.Part = protocol.OfficialFilePart(d.meetingState, d.Ref)
	if out.Part == "" && edited.Head.Draft {
		out.Part = "dự thảo"
	}
	return out
}

// buildDraft generates a meeting's document, such as the minutes. The caller must be a secretary or chair of the meeting. An
// added document and an adopted text are not found.
func (s *Service) buildDraft(ctx context.Context, caller meeting.PersonID, id ID) (requestedDraft, error) {
	out, err := s.loadDraft(ctx, caller, id)
	if err == nil && len(out.Body) == 0 {
		err = errNotFound
	}
	return out, err
}

// loadDraft is like buildDraft, but returns a document without a body if its text is not generated.
func (s *Service) loadDraft(ctx context.Context, caller meeting.PersonID, id ID) (out requestedDraft, err error) {
	state, err := s.Registry.Meetings().StateForSecretaryOrChair(ctx, caller, id.Meeting)
	if err != nil {
		return out, err
	}
	return s.generateDraft(ctx, caller, id, state)
}

// generateDraft is loadDraft for a caller whose permission has been checked.
func (s *Service) generateDraft(ctx context.Context, caller meeting.PersonID, id ID, state meeting.State) (out requestedDraft, err error) {
	ref := id.Ref
	issued := ref
	if ref.Type == official.Minutes && !state.Items[ref.Item].Restricted {
		issued.Item = "" // an extract, which is not issued by itself
	}
	if !slices.Contains(state.OfficialRefs(), issued) || (ref.Item != "" && !state.MaySeeItem(caller, ref.Item)) {
		return out, errNotFound
	}

	out = requestedDraft{meetingState: state, ID: id, caller: caller}
	if out.data, err = s.MeetingData(ctx, id.Meeting); err != nil {
		return out, err
	}

	out.data.Item = ref.Item
	out.data.Issuing = s.issuingOf(state, issued)
	out.data.Office = s.officeOn(state.DayOfNames(issued, *out.data.Issuing, s.Now()))
	out.data.Issuing.Symbol = s.withYearIfNormative(ctx, state, issued, out.data.Issuing.Symbol)
	out.data.IsForApproval = true
	out.data.Link = s.linkTo(id.Meeting)
	if err := s.addTaskRecipients(ctx, id, state, out.data.Issuing); err != nil {
		return out, err
	}

	if out.Document, err = out.generate(); errors.Is(err, generator.ErrNotHeld) {
		err = refuse(meeting.BadState, string(state.Phase))
	}

	return out, err
}

func (s *Service) issuingOf(state meeting.State, ref meeting.OfficialRef) *org.Issuing {
	issuing := state.OfficialIssuing(ref, s.Registry.Roster().State(), org.DateOf(s.Now()))
	return &issuing
}

func (d requestedDraft) generate() (decree30.Document, error) {
	item, id, _ := d.Ref.Vote()
	switch _, _, isAdopted := d.meetingState.AdoptedText(d.Ref); {
	case isAdopted || d.Ref.IsAdded():
		return d.data.OwnText(d.Ref.Type), nil
	case d.Ref.Type == official.VoteProtocol:
		return d.data.VoteProtocol(item, id)
	case d.Ref.Type == official.Resolution:
		vote, _ := d.meetingState.Contents[item].FindVote(id)
		matter := d.meetingState.Contents[item].MatterOf(vote)
		recorded, _ := d.data.Meeting.Item(item)
		for _, v := range recorded.Votes() {
			if v.Matter.ID == matter.ID {
				matter = v.Matter // it has the dates that the secretary has recorded
			}
		}
		return d.data.Resolution(matter), nil
	}

	return generators[d.Ref.Type](d.data)
}

// errMeetingCancelled refuses to generate an invitation to a meeting that will not be held.
var errMeetingCancelled = refuse(meeting.BadState, "cancelled")

// DraftFile returns a generated document with its manual edits, in the format "pdf" or "docx". With useTemplate, the DOCX is
// filled into the room's own template. Those who do not prepare the meeting get only the invitation, as a PDF. See [H31].
func (s *Service) DraftFile(ctx context.Context, caller meeting.PersonID, id ID, format string, useTemplate bool) (File, error) {
	if id.Ref.Type == official.Invitation && format == "pdf" {
		state, err := s.Registry.Meetings().UnfilteredState(ctx, id.Meeting)
		if err != nil {
			return File{}, err
		}
		if isOrdinaryInvitee(state, caller) {
			return s.invitationForInvitee(ctx, id.Meeting, state)
		}
	}

	if format != "pdf" && format != "docx" {
		id.Ref.Type = "" // results in errNotFound
	}

	requested, err := s.buildDraft(ctx, caller, id)
	if err != nil {
		return File{}, err
	}
	if requested.meetingState.IsCancelled() {
		return File{}, errMeetingCancelled
	}

	edits, _, err := s.splitEditsByVisibility(ctx, requested)
	if err != nil {
		return File{}, err
	}

	doc := requested.WithEdits(edits.textByPassageID())
	write := doc.PDF
	if format == "docx" {
		write = doc.DOCX
	}

	if useTemplate {
		template, ok, err := templateKeyPrefix.Key(string(id.Ref.Type)).Get(ctx, s.KV)
		if err != nil {
			return File{}, err
		}
		if !ok || format != "docx" {
			return File{}, errNotFound
		}
		write = func(w io.Writer) error {
			err := decree30.Fill(w, template, doc.Fields())
			if errors.Is(err, decree30.ErrTemplate) {
				return invalid("template") // the template has no field of this document
			}
			return err
		}
	}

	return File{Name: requested.file(doc).Name(format), Write: write, IsLarge: true}, nil
}

// isOrdinaryInvitee reports whether person may read a meeting's invitation, but is neither its secretary nor a chair.
func isOrdinaryInvitee(state meeting.State, person meeting.PersonID) bool {
	who := state.OfficialViewer(person, invitationRef)
	return state.Purpose == meeting.ForMeeting && who.IsReader && !who.IsSecretary && !who.IsChair
}

// MeetingData builds the input for a meeting's generated documents from the meeting's whole event log. It checks no
// permissions, and the result includes data that some people may not see.
func (s *Service) MeetingData(ctx context.Context, meetingID string) (generator.MeetingData, error) {
	events, err := s.Registry.Meetings().Events(ctx, meetingID)
	return s.withOffice(s.recordOf(events)), err
}

// recordOf returns the record of a meeting without the misspellings that have been corrected since.
func (s *Service) recordOf(events []meeting.Event) record.Meeting {
	return record.Build(meeting.RespellEvents(events, s.Registry.Roster().State()))
}

// officeOn returns the roster with the names that its units and bodies had on a day.
func (s *Service) officeOn(day org.Date) roster.State {
	room := s.Registry.Roster().State()
	room.Org = room.Org.On(day)
	return room
}

// withOffice combines the record of a meeting with the room's settings, under the names of the meeting's day.
func (s *Service) withOffice(m record.Meeting) generator.MeetingData {
	day := m.Day(s.Now())
	if n := len(m.Sittings); n > 0 {
		day = org.DateOf(m.Sittings[n-1].Started)
	}

	room := s.officeOn(day)
	return generator.MeetingData{
		Room:      room.Name,
		Office:    room,
		Meeting:   m,
		Zone:      workday.VietnamTimeZone,
		Translate: s.Translate,
	}
}

var invitationRef = meeting.OfficialRef{Type: official.Invitation}

// invitationData returns the input for the invitation, which needs no event log.
func (s *Service) invitationData(meetingID string, state meeting.State) generator.MeetingData {
	data := s.withOffice(record.BuildPlannedMeeting(state))
	data.Issuing = s.issuingOf(state, invitationRef)
	data.Link = s.linkTo(meetingID)
	return data
}
