package session

import (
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
	var estimator downloadEstimator
	for {
		select {
		case <-s.ctx.Done():
			return
		case <-tick.C:
		}

		r, pages, live := s.buildDeviceReport()
		if !live {
			reported = nil
			estimator = downloadEstimator{}
			continue
		}

		r.SecondsLeft = estimator.secondsLeft(pages)
		if reported != nil && r == *reported {
			continue
		}
		if err := s.opt.Server.Send(s.ctx, protocol.SendDeviceReport.With(r).Call, nil); err == nil {
			reported = &r
		}
	}
}

// buildDeviceReport counts the documents of the subscribed meetings and how many of them are fully cached. It also
// counts their pages.
func (s *Session) buildDeviceReport() (r protocol.DeviceReport, pages DownloadProgress, live bool) {
	s.mu.Lock()
	defer s.mu.Unlock()

	for _, l := range s.documentDownloads.progressByHash {
		r.Documents++
		pages.CachedPages = pages.CachedPages + l.CachedPages
		pages.TotalPages = pages.TotalPages + l.TotalPages
		if l.IsComplete() {
			r.Ready++
		}
	}

	r.Full = len(s.cacheSaveState.saveFailedByDataKind) > 0
	return r, pages, s.replica.IsReady()
}

// estimatorSamples is the number of samples from which the download speed is calculated: one minute.
const estimatorSamples = 7

// downloadEstimator estimates the remaining download time from samples that are minDeviceReportInterval apart.
type downloadEstimator struct{ cachedPages []int }

// secondsLeft adds a sample and returns the estimate, or 0 if nothing is left or there was no progress.
func (e *downloadEstimator) secondsLeft(now DownloadProgress) int {
	left := now.TotalPages - now.CachedPages
	if left <= 0 {
		e.cachedPages = nil // idle time says nothing about the speed
	}

	e.cachedPages = append(e.cachedPages[max(len(e.cachedPages)+1-estimatorSamples, 0):], now.CachedPages)
	gained := now.CachedPages - e.cachedPages[0]
	if gained <= 0 {
		return 0
	}

	seconds := (len(e.cachedPages) - 1) * int(minDeviceReportInterval/time.Second)
	return (left*seconds + gained - 1) / gained
}
