package officialdocs

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/officialdocs/generator"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// VoteID identifies a vote.
type VoteID struct {
	Meeting, Item, Vote string
}

// VoteRecord returns the official record of a vote in the format "pdf" (the default), "docx", "csv" or "json". The caller must be
// allowed to see the vote's result. The record is in Vietnamese.
func (s *Service) VoteRecord(ctx context.Context, caller meeting.PersonID, id VoteID, format string) (File, error) {
	outcome, ok, err := s.Registry.Meetings().VoteOutcome(ctx, string(caller), id.Meeting, id.Item, id.Vote)
	if err != nil {
		return File{}, err
	}
	if !ok {
		return File{}, errNotFound
	}
	if outcome.Result == nil {
		return File{}, refuse(meeting.BadState, string(outcome.Voting.State))
	}

	data, err := s.MeetingData(ctx, id.Meeting)
	if err != nil {
		return File{}, err
	}

	item := meeting.ItemID(id.Item)
	doc, err := data.VoteProtocol(item, outcome.Voting.ID)
	if err != nil { // the vote was cancelled meanwhile
		return File{}, refuse(meeting.BadState, string(meeting.Cancelled))
	}

	vote := data.VoteDocuments(item, outcome.Voting, *outcome.Result, outcome.Digest)
	format = cmp.Or(format, "pdf")

	write, ok := map[string]func(io.Writer) error{"pdf": doc.PDF, "docx": doc.DOCX, "csv": vote.CSV, "json": vote.JSON}[format]
	if !ok {
		return File{}, invalid("format")
	}

	return File{Name: voteFile("Biểu quyết", vote.Vote).Name(format), Write: write}, nil
}

// voteDocuments returns the data for the documents of a vote, as far as view has it.
func (s *Service) voteDocuments(ctx context.Context, id VoteID, view engine.VoteOutcome) (generator.WrittenOpinionReport, error) {
	data, err := s.MeetingData(ctx, id.Meeting)
	if view.Result == nil {
		view.Result = &poll.Result{}
	}
	out := data.VoteDocuments(meeting.ItemID(id.Item), view.Voting, *view.Result, view.Digest)
	out.Times = view.BallotTimes
	return out, err
}

// voteFile describes the file of a vote's document. The time distinguishes the votes of one item.
func voteFile(kind string, v generator.Vote) protocol.FileNameParts {
	at := cmp.Or(v.Voting.Closed, v.Voting.Opened)
	return protocol.FileNameParts{Kind: kind, Part: "nội dung " + v.Number + at.In(v.Zone).Format(" 15h04"), Date: at}
}

// errPollNotOpened reports that the poll has not been opened.
var errPollNotOpened = refuse(meeting.BadState, string(meeting.Prepared))

// loadOpinionPoll returns the data for the documents of a written opinion poll.
func (s *Service) loadOpinionPoll(ctx context.Context, caller meeting.PersonID, id VoteID) (engine.VoteOutcome, error) {
	outcome, ok, err := s.Registry.Meetings().VoteOutcome(ctx, string(caller), id.Meeting, id.Item, id.Vote)
	if err != nil {
		return outcome, err
	}

	v := outcome.Voting
	if !ok || !v.Plan.InAdvance || v.Plan.Poll.Mode == poll.Secret {
		return outcome, errNotFound
	}
	if v.State == meeting.Prepared || v.State == meeting.QuestionDisplayed {
		return outcome, errPollNotOpened
	}

	return outcome, nil
}

// OpinionPollReport returns one of two documents of a written opinion poll. The summary of all opinions is available
// to everyone who may see the result. The set of all completed forms is available only to the person who runs the poll.
func (s *Service) OpinionPollReport(ctx context.Context, caller meeting.PersonID, id VoteID, form string) (File, error) {
	outcome, err := s.loadOpinionPoll(ctx, caller, id)
	if err != nil {
		return File{}, err
	}

	switch {
	case form != "" && form != protocol.OpinionReportSummary && form != protocol.OpinionReportForms:
		return File{}, invalid("format")
	case form == protocol.OpinionReportForms && !outcome.CanManage:
		return File{}, errNotAllowed
	case outcome.Result == nil:
		return File{}, refuse(meeting.BadState, string(outcome.Voting.State))
	}

	opinions, err := s.voteDocuments(ctx, id, outcome)
	if err != nil {
		return File{}, err
	}

	kind := "Tổng hợp ý kiến"
	writeReport := opinions.Summary
	if form == protocol.OpinionReportForms {
		kind = "Phiếu lấy ý kiến"
		writeReport = opinions.Forms
	}

	write := func(w io.Writer) error {
		err := writeReport(w)
		if errors.Is(err, generator.ErrNoResult) {
			return errNotFound // nobody has answered in writing
		}
		return err
	}

	return File{Name: voteFile(kind, opinions.Vote).Name("pdf"), Write: write, IsLarge: form == protocol.OpinionReportForms}, nil
}

// OpinionPollForm returns one respondent's form of a written opinion poll. The respondent may download the form
// after being asked for an opinion. The person who runs the poll may download it after the answers are counted.
func (s *Service) OpinionPollForm(ctx context.Context, caller meeting.PersonID, id VoteID, person meeting.PersonID) (File, error) {
	outcome, err := s.loadOpinionPoll(ctx, caller, id)
	if err != nil {
		return File{}, err
	}

	isOwn := person == caller
	wasAsked := slices.Contains(outcome.Voting.Roll.Voters, person)
	if !wasAsked || (!isOwn && !outcome.CanManage) {
		return File{}, errNotFound
	}

	if isOwn {
		outcome.Voting.Choices = meeting.PersonMap[poll.Ballot]{}
		if outcome.OwnBallot != nil {
			outcome.Voting.Choices = outcome.Voting.Choices.With(person, *outcome.OwnBallot)
		}
	} else if outcome.Result == nil {
		return File{}, refuse(meeting.BadState, string(outcome.Voting.State))
	}

	opinions, err := s.voteDocuments(ctx, id, outcome)
	if err != nil {
		return File{}, err
	}

	file := voteFile("Phiếu lấy ý kiến", opinions.Vote)
	file.Part += " " + opinions.People[person].Name
	return File{Name: file.Name("pdf"), Write: func(w io.Writer) error { return opinions.Form(w, person) }}, nil
}
