package officialdocs

import (
	"cmp"
	"context"
	"io"

	"phonghop/server/internal/officialdocs/generator"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// VoteID identifies a vote.
type VoteID struct {
	Meeting, Item, Vote string
}

// VoteRecord returns the official record of a vote in the format "pdf" (the default), "docx", "csv" or "json". The caller must be
// allowed to see the vote's result. The record is in Vietnamese.
func (s *Service) VoteRecord(ctx context.Context, caller meeting.PersonID, id VoteID, format string) (File, error) {
	outcome, ok, err := s.Registry.Meetings().Vote(ctx, string(caller), id.Meeting, id.Item, id.Vote)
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

	return File{Name: voteFile(vote).Name(format), Write: write}, nil
}

// voteFile describes the file of a vote's record. The time distinguishes the votes of one item.
func voteFile(v generator.Vote) protocol.FileNameParts {
	at := cmp.Or(v.Voting.Closed, v.Voting.Opened)
	return protocol.FileNameParts{Kind: "Biểu quyết", Part: "nội dung " + v.Number + at.In(v.Zone).Format(" 15h04"), Date: at}
}
