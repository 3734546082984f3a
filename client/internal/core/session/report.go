package session

import (
	"context"
	"net/http"
	"time"

	"phonghop/shared/protocol"
)

// minDeviceReportInterval is the minimum time between two device reports.
const minDeviceReportInterval = 10 * time.Second

// deviceReportLoop reports changes in download progress to the server, so that staff can check the devices before a
// meeting.
func (s *Session) deviceReportLoop() {
	tick := time.NewTicker(minDeviceReportInterval)
	defer tick.Stop()
	var reported *protocol.DeviceReport // last report sent on this connection
	for {
		select {
		case <-s.ctx.Done():
			return
		case <-tick.C:
		}
		r, live := s.buildDeviceReport()
		if !live {
			reported = nil
			continue
		}
		if reported != nil && r == *reported {
			continue
		}
		if err := s.opt.Server.SendDeviceReport(s.ctx, r); err == nil || CodeOf(err) == protocol.CodeNotFound { // older servers lack this endpoint
			reported = &r
		}
	}
}

// buildDeviceReport counts the documents of the subscribed meetings and how many of them are fully cached.
func (s *Session) buildDeviceReport() (r protocol.DeviceReport, live bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, l := range s.documentDownloads.progressByHash {
		r.Documents++
		if l.IsComplete() {
			r.Ready++
		}
	}
	r.Full = len(s.cacheSaveState.saveFailedByDataKind) > 0
	return r, s.replica.IsReady()
}

// SendDeviceReport sends this device's download status.
func (s *Server) SendDeviceReport(ctx context.Context, r protocol.DeviceReport) error {
	return s.callJSON(ctx, http.MethodPut, "/v1/devices/current", r, nil)
}
