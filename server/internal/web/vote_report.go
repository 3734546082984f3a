package web

import (
	"bytes"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"phonghop/server/internal/docgen/decree30"
	"phonghop/server/internal/docgen/report"
	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
)

// voteReport sends the official record of a vote, as PDF, DOCX, CSV or JSON, to those who may see its result. It is in
// Vietnamese.
func (s *Server) voteReport(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	sheet, ok, err := s.Registry.VoteReport(r.Context(), who.id(), r.PathValue("meeting"), r.PathValue("item"), r.PathValue("vote"))
	if err != nil {
		return 0, nil, err
	}
	if !ok {
		return 0, nil, errNotFound
	}
	if sheet.Result == nil {
		return 0, nil, newProblem(http.StatusConflict, string(meeting.BadState), string(sheet.Voting.State))
	}
	form := r.URL.Query().Get("form")
	var out bytes.Buffer
	vote := s.voteReportOf(sheet)
	var kind string
	switch form {
	case "", "pdf":
		form, kind, err = "pdf", "application/pdf", vote.PDF(&out)
	case "docx":
		kind, err = decree30.ContentType, vote.DOCX(&out)
	case "csv":
		kind, err = "text/csv; charset=utf-8", vote.CSV(&out)
	case "json":
		kind, err = "application/json", vote.JSON(&out)
	default:
		return 0, nil, invalid("form")
	}
	if err != nil {
		return 0, nil, err
	}
	sendDownload(w, kind, "Biểu quyết nội dung "+sheet.Number+"."+form, out.Bytes())
	return 0, nil, nil
}

// sendDownload sends data as an attachment that must not be cached.
func sendDownload(w http.ResponseWriter, kind, name string, data []byte) {
	h := w.Header()
	h.Set("Content-Type", kind)
	h.Set("Content-Length", strconv.Itoa(len(data)))
	h.Set("Content-Disposition", "attachment; filename*=UTF-8''"+url.PathEscape(name))
	h.Set("Cache-Control", "no-store")
	_, _ = w.Write(data) //nolint:gosec // the content type is explicit and nosniff is set
}

// voteReportOf builds the input for a vote's record.
func (s *Server) voteReportOf(sheet engine.VoteReport) report.Vote {
	named := func(id meeting.PersonID) report.Person {
		p := sheet.People[id]
		return report.Person{Name: p.Name, Position: p.Position}
	}
	return report.Vote{Room: sheet.Room, Meeting: sheet.Title, Place: sheet.Place, Number: sheet.Number, Item: sheet.Item,
		Presiding: named(sheet.Presiding), Secretary: named(sheet.Secretary), Voting: sheet.Voting, Result: *sheet.Result, Digest: sheet.Digest, People: sheet.People,
		Zone: workday.Zone, Translate: s.translator.formatVietnamese}
}

// formatVietnamese returns the Vietnamese text for key, with values filled in.
func (w *translator) formatVietnamese(key string, values ...any) string {
	text, ok := w.tables[0][key]
	if !ok {
		return key
	}
	pairs := make([]string, 0, 2*len(values))
	for i, v := range values {
		pairs = append(pairs, "{"+strconv.Itoa(i)+"}", fmt.Sprint(v))
	}
	return strings.NewReplacer(pairs...).Replace(text)
}
