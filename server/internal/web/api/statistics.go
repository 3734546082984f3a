package api

import (
	"phonghop/server/internal/admission"
	"phonghop/server/internal/officialdocs"
	"phonghop/server/internal/statistics"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/org"
	"phonghop/shared/protocol"
)

// StatisticsHandler serves the statistics of meetings as JSON and as files.
type StatisticsHandler struct {
	Statistics *statistics.Service
	Official   *officialdocs.Service
	Admission  *admission.Controller
}

// Register adds h's routes.
func (h *StatisticsHandler) Register(r *httpx.Router) {
	httpx.Handle(r, protocol.GetStatistics, h.serveStatistics, httpx.Route{Summary: "Get the statistics of a period"})
	httpx.Handle(r, protocol.ExportStatistics, download(h.Admission, h.exportStatistics),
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
	return h.Statistics.Compute(r.Context(), r.Caller.ID(), parseStatisticsQuery(r))
}

func (h *StatisticsHandler) exportStatistics(r httpx.Request) (officialdocs.File, error) {
	return h.Official.StatisticsReport(r.Context(), r.Caller.Person.ID, parseStatisticsQuery(r), r.Query("format"))
}
