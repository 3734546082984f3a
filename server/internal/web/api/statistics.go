package api

import (
	"bytes"
	"net/http"

	"phonghop/server/internal/docgen/decree30"
	"phonghop/server/internal/docgen/record"
	"phonghop/server/internal/docgen/report"
	"phonghop/server/internal/statistics"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/org"
	"phonghop/shared/protocol"
)

// StatisticsHandler serves the statistics of meetings as JSON and as files.
type StatisticsHandler struct {
	Statistics *statistics.Service
	Reports    *ReportHandler // supplies the room's settings and limits concurrent rendering
}

func parseStatisticsQuery(r *http.Request) protocol.StatisticsQuery {
	q := r.URL.Query()
	return protocol.StatisticsQuery{Period: org.Period{From: org.Date(q.Get("from")), Until: org.Date(q.Get("until"))},
		Body: org.BodyID(q.Get("body")), Unit: org.UnitID(q.Get("unit"))}
}

func (h *StatisticsHandler) serveStatistics(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	w.Header().Set("Cache-Control", "no-store")
	out, err := h.Statistics.Compute(r.Context(), caller.ID(), parseStatisticsQuery(r))
	return http.StatusOK, out, err
}

// serveReport sends the statistics as a workbook, or as an official report in PDF or DOCX.
func (h *StatisticsHandler) serveReport(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	format, query := r.URL.Query().Get("form"), parseStatisticsQuery(r)
	if format != "xlsx" && format != "pdf" && format != "docx" {
		return 0, nil, httpx.NewBadRequestError("form")
	}
	figures, err := h.Statistics.Compute(r.Context(), caller.ID(), query)
	if err != nil {
		return 0, nil, err
	}
	structure := h.Reports.Registry.Roster().State().Org
	data := report.Statistics{Statistics: figures, Office: h.Reports.toMeetingReportData(record.Meeting{}), Requester: caller.Person.Name,
		BodyName: structure.Bodies[query.Body].Name, UnitName: structure.Units[query.Unit].Name}
	release, err := h.Reports.acquireRenderSlot(r)
	if err != nil {
		return 0, nil, err
	}
	defer release()
	write, contentType := data.XLSX, "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
	switch format {
	case "pdf":
		write, contentType = data.Document().PDF, "application/pdf"
	case "docx":
		write, contentType = data.Document().DOCX, decree30.ContentType
	}
	var out bytes.Buffer
	if err := write(&out); err != nil {
		return 0, nil, err
	}
	sendDownload(w, contentType, query.FileName(format), out.Bytes())
	return 0, nil, nil
}
