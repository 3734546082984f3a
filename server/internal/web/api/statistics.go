package api

import (
	"phonghop/server/internal/officialdocs/generator"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/protocol"
)

// StatisticsHandler serves the statistics of meetings as JSON and as files.
type StatisticsHandler struct {
	Official *OfficialHandler // supplies the room's settings and limits concurrent rendering
}

// Register adds h's routes.
func (h *StatisticsHandler) Register(r *httpx.Router) {
	httpx.Handle(r, protocol.GetStatistics, h.serveStatistics, httpx.Route{Summary: "Get the statistics of a period"})
	httpx.Handle(r, protocol.ExportStatistics, h.serveDraft,
		httpx.Route{Summary: "Export the statistics of a period", Produces: "xlsx pdf docx"})
}

func parseStatisticsQuery(r httpx.Request) protocol.StatisticsQuery {
	q := r.URL.Query()
	return protocol.StatisticsQuery{
		Period: org.Period{From: org.Date(q.Get("from")), Until: org.Date(q.Get("until"))},
		Body:   org.BodyID(q.Get("body")),
		Unit:   org.UnitID(q.Get("unit")),
	}
}

func (h *StatisticsHandler) serveStatistics(r httpx.Request) (protocol.Statistics, error) {
	r.Writer.Header().Set("Cache-Control", "no-store")
	return h.Official.Statistics.Compute(r.Context(), r.Caller.ID(), parseStatisticsQuery(r))
}

// serveDraft sends the statistics as a workbook, or as an official report in PDF or DOCX.
func (h *StatisticsHandler) serveDraft(r httpx.Request) error {
	format := r.Query("format")
	query := parseStatisticsQuery(r)
	if format != "xlsx" && format != "pdf" && format != "docx" {
		return httpx.NewBadRequestError("format")
	}

	office := h.Official.toMeetingData(record.Meeting{Description: meeting.Description{Body: query.Body}})
	data, err := h.Official.buildStatistics(r, query, office)
	if err != nil {
		return err
	}

	write := data.XLSX
	switch format {
	case "pdf":
		write = data.Document().PDF
	case "docx":
		write = data.Document().DOCX
	}

	return h.Official.sendLarge(r, query.FileName(format), write)
}

func (h *OfficialHandler) buildStatistics(
	r httpx.Request,
	query protocol.StatisticsQuery,
	office generator.MeetingData,
) (generator.Statistics, error) {
	figures, err := h.Statistics.Compute(r.Context(), r.Caller.ID(), query)
	structure := office.Office.Org
	return generator.Statistics{
		Statistics: figures,
		Office:     office,
		Requester:  r.Caller.Person.Honorific.Before(r.Caller.Person.Name),
		BodyName:   structure.Bodies[query.Body].Name,
		UnitName:   structure.Units[query.Unit].Name,
	}, err
}
