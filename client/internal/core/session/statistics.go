package session

import (
	"context"
	"net/http"
	"net/url"

	"phonghop/shared/protocol"
)

func statisticsQuery(q protocol.StatisticsQuery) string {
	return url.Values{"from": {string(q.From)}, "until": {string(q.Until)}, "body": {string(q.Body)}, "unit": {string(q.Unit)}}.Encode()
}

// Statistics returns the statistics of the meetings in which the user is a secretary or chair.
func (s *Server) Statistics(ctx context.Context, q protocol.StatisticsQuery) (out protocol.Statistics, err error) {
	err = s.callJSON(ctx, http.MethodGet, "/v1/statistics?"+statisticsQuery(q), nil, &out)
	return out, err
}

// StatisticsFile returns the statistics as a file. format is "xlsx", "pdf" or "docx".
func (s *Server) StatisticsFile(ctx context.Context, q protocol.StatisticsQuery, format string) ([]byte, error) {
	return s.fetch(ctx, "/v1/statistics/report?form="+url.QueryEscape(format)+"&"+statisticsQuery(q), maxReportBytes)
}
