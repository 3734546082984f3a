package api

import (
	"cmp"
	"errors"
	"io"
	"net/http"
	"slices"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/officialdocs/generator"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

func (h *OfficialHandler) registerVoteRecords(r *httpx.Router) {
	httpx.Handle(r, protocol.GetVoteRecord, h.serveVoteRecord,
		httpx.Route{Summary: "Get the record of a vote", Produces: "pdf docx csv json"})
	httpx.Handle(r, protocol.GetOpinionReport, h.serveOpinionPollReport,
		httpx.Route{Summary: "Get the summary of written opinions", Produces: "pdf docx"})
	httpx.Handle(r, protocol.GetOpinionForm, h.serveOpinionPollForm,
		httpx.Route{Summary: "Get a person's written opinion", Produces: "pdf"})
}

// serveVoteRecord sends the official record of a vote as PDF, DOCX, CSV or JSON. The caller must be allowed to see the
// vote's result. The record is in Vietnamese.
func (h *OfficialHandler) serveVoteRecord(r httpx.Request) error {
	outcome, ok, err := h.findVoteOutcome(r)
	if err != nil {
		return err
	}
	if !ok {
		return httpx.ErrNotFound
	}
	if outcome.Result == nil {
		return httpx.NewError(http.StatusConflict, string(meeting.BadState), string(outcome.Voting.State))
	}

	data, err := h.loadMeetingData(r)
	if err != nil {
		return err
	}

	item := meeting.ItemID(r.PathValue("item"))
	doc, err := data.VoteProtocol(item, outcome.Voting.ID)
	if err != nil { // the vote was cancelled meanwhile
		return httpx.NewError(http.StatusConflict, string(meeting.BadState), string(meeting.Cancelled))
	}

	vote := data.VoteDocuments(item, outcome.Voting, *outcome.Result, outcome.Digest)
	format := cmp.Or(r.Query("format"), "pdf")

	write, ok := map[string]func(io.Writer) error{"pdf": doc.PDF, "docx": doc.DOCX, "csv": vote.CSV, "json": vote.JSON}[format]
	if !ok {
		return httpx.NewBadRequestError("format")
	}

	return sendGenerated(r, voteFile("Biểu quyết", vote.Vote).Name(format), write)
}

// voteDocuments returns the data for the documents of the vote that the URL path identifies, as far as the caller may
// see it.
func (h *OfficialHandler) voteDocuments(r httpx.Request, view engine.VoteOutcome) (generator.WrittenOpinionReport, error) {
	data, err := h.loadMeetingData(r)
	if view.Result == nil {
		view.Result = &poll.Result{}
	}
	out := data.VoteDocuments(meeting.ItemID(r.PathValue("item")), view.Voting, *view.Result, view.Digest)
	out.Times = view.BallotTimes
	return out, err
}

// voteFile describes the file of a vote's document. The time distinguishes the votes of one item.
func voteFile(kind string, v generator.Vote) protocol.FileNameParts {
	at := cmp.Or(v.Voting.Closed, v.Voting.Opened)
	return protocol.FileNameParts{Kind: kind, Part: "nội dung " + v.Number + at.In(v.Zone).Format(" 15h04"), Date: at}
}

// errPollNotOpened reports that the poll has not been opened.
var errPollNotOpened = httpx.NewError(http.StatusConflict, string(meeting.BadState), string(meeting.Prepared))

// loadOpinionPoll returns the data for the documents of a written opinion poll.
func (h *OfficialHandler) loadOpinionPoll(r httpx.Request) (engine.VoteOutcome, error) {
	outcome, ok, err := h.findVoteOutcome(r)
	if err != nil {
		return outcome, err
	}

	v := outcome.Voting
	if !ok || !v.Plan.InAdvance || v.Plan.Poll.Mode == poll.Secret {
		return outcome, httpx.ErrNotFound
	}
	if v.State == meeting.Prepared || v.State == meeting.QuestionDisplayed {
		return outcome, errPollNotOpened
	}

	return outcome, nil
}

// serveOpinionPollReport sends one of two documents of a written opinion poll. The summary of all opinions is available
// to everyone who may see the result. The set of all completed forms is available only to the person who runs the poll.
func (h *OfficialHandler) serveOpinionPollReport(r httpx.Request) error {
	outcome, err := h.loadOpinionPoll(r)
	if err != nil {
		return err
	}

	form := r.Query("format")
	switch {
	case form != "" && form != protocol.OpinionReportSummary && form != protocol.OpinionReportForms:
		return httpx.NewBadRequestError("format")
	case form == protocol.OpinionReportForms && !outcome.CanManage:
		return httpx.ErrNotAllowed
	case outcome.Result == nil:
		return httpx.NewError(http.StatusConflict, string(meeting.BadState), string(outcome.Voting.State))
	}

	opinions, err := h.voteDocuments(r, outcome)
	if err != nil {
		return err
	}

	if form == protocol.OpinionReportForms {
		err = h.sendLarge(r, voteFile("Phiếu lấy ý kiến", opinions.Vote).Name("pdf"), opinions.Forms)
	} else {
		err = sendGenerated(r, voteFile("Tổng hợp ý kiến", opinions.Vote).Name("pdf"), opinions.Summary)
	}

	if errors.Is(err, generator.ErrNoResult) {
		return httpx.ErrNotFound // nobody has answered in writing
	}

	return err
}

// serveOpinionPollForm sends one respondent's form of a written opinion poll. The respondent may download the form
// after being asked for an opinion. The person who runs the poll may download it after the answers are counted.
func (h *OfficialHandler) serveOpinionPollForm(r httpx.Request) error {
	outcome, err := h.loadOpinionPoll(r)
	if err != nil {
		return err
	}

	person := meeting.PersonID(r.PathValue("person"))
	isOwn := string(person) == r.Caller.ID()

	wasAsked := slices.Contains(outcome.Voting.Roll.Voters, person)
	if !wasAsked || (!isOwn && !outcome.CanManage) {
		return httpx.ErrNotFound
	}

	if isOwn {
		outcome.Voting.Choices = meeting.PersonMap[poll.Ballot]{}
		if outcome.OwnBallot != nil {
			outcome.Voting.Choices = outcome.Voting.Choices.With(person, *outcome.OwnBallot)
		}
	} else if outcome.Result == nil {
		return httpx.NewError(http.StatusConflict, string(meeting.BadState), string(outcome.Voting.State))
	}

	opinions, err := h.voteDocuments(r, outcome)
	if err != nil {
		return err
	}

	file := voteFile("Phiếu lấy ý kiến", opinions.Vote)
	file.Part += " " + opinions.People[person].Name
	return sendGenerated(r, file.Name("pdf"), func(w io.Writer) error { return opinions.Form(w, person) })
}

// findVoteOutcome returns the vote that the request's path names, as the caller may see it.
func (h *OfficialHandler) findVoteOutcome(r httpx.Request) (outcome engine.VoteOutcome, ok bool, err error) {
	return h.Registry.Meetings().VoteOutcome(r.Context(), r.Caller.ID(), r.PathValue("meeting"), r.PathValue("item"), r.PathValue("vote"))
}
