package api

import (
	"bytes"
	"cmp"
	"errors"
	"net/http"
	"slices"

	"phonghop/server/internal/docgen/decree30"
	"phonghop/server/internal/docgen/report"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// serveVoteReport sends the official record of a vote as PDF, DOCX, CSV or JSON. The caller must be allowed to see the
// vote's result. The record is in Vietnamese.
func (h *ReportHandler) serveVoteReport(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	voteReport, ok, err := h.Registry.VoteReport(r.Context(), caller.ID(), r.PathValue("meeting"), r.PathValue("item"), r.PathValue("vote"))
	if err != nil {
		return 0, nil, err
	}
	if !ok {
		return 0, nil, httpx.ErrNotFound
	}
	if voteReport.Result == nil {
		return 0, nil, httpx.NewError(http.StatusConflict, string(meeting.BadState), string(voteReport.Voting.State))
	}
	format := r.URL.Query().Get("form")
	var out bytes.Buffer
	vote, err := h.voteDocuments(r, voteReport)
	if err != nil {
		return 0, nil, err
	}
	var contentType string
	switch format {
	case "", "pdf":
		format, contentType, err = "pdf", "application/pdf", vote.PDF(&out)
	case "docx":
		contentType, err = decree30.ContentType, vote.DOCX(&out)
	case "csv":
		contentType, err = "text/csv; charset=utf-8", vote.CSV(&out)
	case "json":
		contentType, err = "application/json", vote.JSON(&out)
	default:
		return 0, nil, httpx.NewBadRequestError("form")
	}
	if err != nil {
		return 0, nil, err
	}
	sendDownload(w, contentType, voteFile("Biểu quyết", vote.Vote).Name(format), out.Bytes())
	return 0, nil, nil
}

// voteDocuments returns the data for the documents of the vote that the URL path identifies, as far as the caller may
// see it.
func (h *ReportHandler) voteDocuments(r *http.Request, view engine.VoteReport) (report.WrittenOpinionReport, error) {
	data, err := h.loadMeetingReportData(r)
	if view.Result == nil {
		view.Result = &poll.Result{}
	}
	out := data.VoteDocuments(meeting.ItemID(r.PathValue("item")), view.Voting, *view.Result, view.Digest)
	out.Times = view.BallotTimes
	return out, err
}

// voteFile describes the file of a vote's document. The time distinguishes the votes of one item.
func voteFile(kind string, v report.Vote) protocol.ReportFile {
	at := cmp.Or(v.Voting.Closed, v.Voting.Opened)
	return protocol.ReportFile{Kind: kind, Part: "nội dung " + v.Number + at.In(v.Zone).Format(" 15h04"), Date: at}
}

// errPollNotOpened reports that the poll has not been opened.
var errPollNotOpened = httpx.NewError(http.StatusConflict, string(meeting.BadState), string(meeting.Prepared))

// loadOpinionPoll returns the data for the documents of a written opinion poll.
func (h *ReportHandler) loadOpinionPoll(r *http.Request, caller httpx.Caller) (engine.VoteReport, error) {
	voteReport, ok, err := h.Registry.VoteReport(r.Context(), caller.ID(), r.PathValue("meeting"), r.PathValue("item"), r.PathValue("vote"))
	if err != nil {
		return voteReport, err
	}
	v := voteReport.Voting
	if !ok || !v.Plan.InAdvance || v.Plan.Poll.Mode == poll.Secret {
		return voteReport, httpx.ErrNotFound
	}
	if v.State == meeting.Prepared || v.State == meeting.QuestionDisplayed {
		return voteReport, errPollNotOpened
	}
	return voteReport, nil
}

// serveOpinionPollReport sends one of two documents of a written opinion poll. The summary of all opinions is available
// to everyone who may see the result. The set of all completed forms is available only to the person who runs the poll.
func (h *ReportHandler) serveOpinionPollReport(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	voteReport, err := h.loadOpinionPoll(r, caller)
	if err != nil {
		return 0, nil, err
	}
	form := r.URL.Query().Get("form")
	switch {
	case form != "" && form != protocol.OpinionReportSummary && form != protocol.OpinionReportForms:
		return 0, nil, httpx.NewBadRequestError("form")
	case form == protocol.OpinionReportForms && !voteReport.CanManage:
		return 0, nil, httpx.ErrNotAllowed
	case voteReport.Result == nil:
		return 0, nil, httpx.NewError(http.StatusConflict, string(meeting.BadState), string(voteReport.Voting.State))
	}
	opinions, err := h.voteDocuments(r, voteReport)
	if err != nil {
		return 0, nil, err
	}
	var out bytes.Buffer
	name := "Tổng hợp ý kiến"
	if form == protocol.OpinionReportForms {
		release, slotErr := h.acquireRenderSlot(r)
		if slotErr != nil {
			return 0, nil, slotErr
		}
		defer release()
		name, err = "Phiếu lấy ý kiến", opinions.Forms(&out)
	} else {
		err = opinions.Summary(&out)
	}
	if errors.Is(err, report.ErrNoResult) {
		return 0, nil, httpx.ErrNotFound // nobody has answered in writing
	}
	if err != nil {
		return 0, nil, err
	}
	sendDownload(w, "application/pdf", voteFile(name, opinions.Vote).Name("pdf"), out.Bytes())
	return 0, nil, nil
}

// serveOpinionPollForm sends one respondent's form of a written opinion poll. The respondent may download the form
// after being asked for an opinion. The person who runs the poll may download it after the answers are counted.
func (h *ReportHandler) serveOpinionPollForm(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	voteReport, err := h.loadOpinionPoll(r, caller)
	if err != nil {
		return 0, nil, err
	}
	person := meeting.PersonID(r.PathValue("person"))
	isOwn := string(person) == caller.ID()
	wasAsked := slices.Contains(voteReport.Voting.Roll.Voters, person) || slices.Contains(voteReport.Voting.Roll.Late, person) || isOwn && voteReport.MayVote
	if !wasAsked || !isOwn && !voteReport.CanManage {
		return 0, nil, httpx.ErrNotFound
	}
	if isOwn {
		voteReport.Voting.Choices = meeting.PersonMap[poll.Ballot]{}
		if voteReport.OwnBallot != nil {
			voteReport.Voting.Choices = voteReport.Voting.Choices.With(person, *voteReport.OwnBallot)
		}
	} else if voteReport.Result == nil {
		return 0, nil, httpx.NewError(http.StatusConflict, string(meeting.BadState), string(voteReport.Voting.State))
	}
	opinions, err := h.voteDocuments(r, voteReport)
	if err != nil {
		return 0, nil, err
	}
	file := voteFile("Phiếu lấy ý kiến", opinions.Vote)
	file.Part += " " + opinions.People[person].Name
	var out bytes.Buffer
	if err := opinions.Form(&out, person); err != nil {
		return 0, nil, err
	}
	sendDownload(w, "application/pdf", file.Name("pdf"), out.Bytes())
	return 0, nil, nil
}
