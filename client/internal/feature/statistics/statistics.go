// Package statistics fetches the statistics of meetings from the server. Service is the main type. Statistics are not
// stored on the device, so they need a connection.
package statistics

import (
	"context"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/org"
	"phonghop/shared/protocol"
)

// Service has no state of its own and is safe for concurrent use. Each done callback is called once, on any goroutine.
type Service struct{ device device.Host }

// New creates a Service.
func New(host device.Host) *Service { return &Service{host} }

// Organization returns the units and bodies by which statistics can be filtered.
func (svc *Service) Organization() org.State { return svc.device.SessionView().Roster.Org }

// Fetch fetches the statistics of the meetings in which the user is a secretary or chair.
func (svc *Service) Fetch(q protocol.StatisticsQuery, done func(protocol.Statistics, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.Statistics, error) { return s.Statistics(ctx, q) })
}

// FetchFile fetches the statistics as a workbook ("xlsx") or as an official report ("pdf" or "docx").
func (svc *Service) FetchFile(q protocol.StatisticsQuery, format string, done func([]byte, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) ([]byte, error) { return s.StatisticsFile(ctx, q, format) })
}
