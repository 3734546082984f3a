package session

import (
	"context"
	"net/http"
	"time"

	"phonghop/shared/protocol"
)

// reportInterval is the minimum time between two device reports.
const reportInterval = 10 * time.Second

// reportLoop reports changes in download progress to the server, so that staff can check the devices before a meeting.
func (s *Session) reportLoop() {
	tick := time.NewTicker(reportInterval)
	defer tick.Stop()
	var reported *protocol.DeviceReport // last report sent on this connection
	for {
		select {
		case <-s.ctx.Done():
			return
		case <-tick.C:
		}
		r, live := s.buildReport()
		if !live {
			reported = nil
			continue
		}
		if reported != nil && r == *reported {
			continue
		}
		if err := s.opt.Server.Report(s.ctx, r); err == nil || CodeOf(err) == protocol.CodeNotFound { // older servers lack this endpoint
			reported = &r
		}
	}
}

// buildReport counts the documents of the subscribed meetings and how many of them are fully cached.
func (s *Session) buildReport() (r protocol.DeviceReport, live bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, l := range s.fetches.progress {
		r.Documents++
		if l.Complete() {
			r.Ready++
		}
	}
	r.Full = len(s.persist.failedSaves) > 0
	return r, s.replica.IsReady()
}

// Report sends this device's download status.
func (s *Server) Report(ctx context.Context, r protocol.DeviceReport) error {
	return s.call(ctx, http.MethodPut, "/v1/devices/current", r, nil)
}
