package web

import (
	"bytes"
	"errors"
	"net/http"
	"slices"

	"phonghop/server/internal/docgen/report"
	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// errNotOpened reports that the poll has not been opened.
var errNotOpened = newProblem(http.StatusConflict, string(meeting.BadState), string(meeting.Prepared))

// loadOpinionPoll returns the data for the documents of a written opinion poll.
func (s *Server) loadOpinionPoll(r *http.Request, who caller) (engine.VoteReport, error) {
	sheet, ok, err := s.Registry.VoteReport(r.Context(), who.id(), r.PathValue("meeting"), r.PathValue("item"), r.PathValue("vote"))
	if err != nil {
		return sheet, err
	}
	v := sheet.Voting
	if !ok || !v.Plan.InAdvance || v.Plan.Poll.Mode == poll.Secret {
		return sheet, errNotFound
	}
	if v.State == meeting.Prepared || v.State == meeting.Posed {
		return sheet, errNotOpened
	}
	return sheet, nil
}

func (s *Server) opinionOf(sheet engine.VoteReport) report.Opinion {
	if sheet.Result == nil {
		sheet.Result = &poll.Result{}
	}
	return report.Opinion{Vote: s.voteReportOf(sheet), Document: sheet.About, Times: sheet.Times}
}

// opinionReport sends the summary of all opinions to those who may see the result, or all completed forms to the
// person who runs the poll.
func (s *Server) opinionReport(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	sheet, err := s.loadOpinionPoll(r, who)
	if err != nil {
		return 0, nil, err
	}
	form := r.URL.Query().Get("form")
	switch {
	case form != "" && form != protocol.OpinionSummary && form != protocol.OpinionForms:
		return 0, nil, invalid("form")
	case form == protocol.OpinionForms && !sheet.CanManage:
		return 0, nil, errNotAllowed
	case sheet.Result == nil:
		return 0, nil, newProblem(http.StatusConflict, string(meeting.BadState), string(sheet.Voting.State))
	}
	var out bytes.Buffer
	name := "Bảng tổng hợp ý kiến nội dung "
	if form == protocol.OpinionForms {
		// A thousand forms are expensive, so generate one document at a time.
		select {
		case s.docSlots <- struct{}{}:
			defer func() { <-s.docSlots }()
		case <-r.Context().Done():
			return 0, nil, r.Context().Err()
		}
		name, err = "Phiếu lấy ý kiến nội dung ", s.opinionOf(sheet).Forms(&out)
	} else {
		err = s.opinionOf(sheet).Summary(&out)
	}
	if errors.Is(err, report.ErrNoResult) {
		return 0, nil, errNotFound // nobody has answered in writing
	}
	if err != nil {
		return 0, nil, err
	}
	sendDownload(w, "application/pdf", name+sheet.Number+".pdf", out.Bytes())
	return 0, nil, nil
}

// opinionForm sends one person's form: to that person once they were asked, and to the person who runs the poll after
// the count.
func (s *Server) opinionForm(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	sheet, err := s.loadOpinionPoll(r, who)
	if err != nil {
		return 0, nil, err
	}
	person := meeting.PersonID(r.PathValue("person"))
	own := string(person) == who.id()
	asked := slices.Contains(sheet.Voting.Roll.Voters, person) || slices.Contains(sheet.Voting.Roll.Late, person) || own && sheet.MayVote
	if !asked || !own && !sheet.CanManage {
		return 0, nil, errNotFound
	}
	if own {
		sheet.Voting.Choices = meeting.PersonMap[poll.Ballot]{}
		if sheet.OwnBallot != nil {
			sheet.Voting.Choices = sheet.Voting.Choices.With(person, *sheet.OwnBallot)
		}
	} else if sheet.Result == nil {
		return 0, nil, newProblem(http.StatusConflict, string(meeting.BadState), string(sheet.Voting.State))
	}
	var out bytes.Buffer
	if err := s.opinionOf(sheet).Form(&out, person); err != nil {
		return 0, nil, err
	}
	sendDownload(w, "application/pdf", "Phiếu lấy ý kiến nội dung "+sheet.Number+", "+sheet.People[person].Name+".pdf", out.Bytes())
	return 0, nil, nil
}
