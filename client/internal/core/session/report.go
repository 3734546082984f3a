package session

import (
	"context"
	"sync"
	"time"

	"phonghop/shared/protocol"
)

// minDeviceReportInterval is the minimum time between two device reports.
const minDeviceReportInterval = 10 * time.Second

// deviceReporter reports the download progress to the server, so that staff can check the devices before a meeting.
type deviceReporter struct {
	mu       *sync.Mutex // the session lock
	server   *Server
	replica  *localReplica
	progress *progressTracker
	failures *saveFailures
}

// run sends a report whenever it differs from the last one on this connection.
func (d *deviceReporter) run(ctx context.Context) {
	tick := time.NewTicker(minDeviceReportInterval)
	defer tick.Stop()

	var reported *protocol.DeviceReport // last report sent on this connection
	var estimator downloadEstimator
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}

		r, pages, live := d.buildReport()
		if !live {
			reported = nil
			estimator = downloadEstimator{}
			continue
		}

		r.SecondsLeft = estimator.secondsLeft(pages)
		if reported != nil && r == *reported {
			continue
		}
		if err := d.server.Send(ctx, protocol.SendDeviceReport.With(r).Call, nil); err == nil {
			reported = &r
		}
	}
}

// buildReport counts the documents of the subscribed meetings and how many of them are fully cached. It also
// counts their pages.
func (d *deviceReporter) buildReport() (r protocol.DeviceReport, pages DownloadProgress, live bool) {
	d.mu.Lock()
	defer d.mu.Unlock()

	for _, l := range d.progress.byHash() {
		r.Documents++
		pages.CachedPages += l.CachedPages
		pages.TotalPages += l.TotalPages
		if l.IsComplete() {
			r.Ready++
		}
	}

	r.Full = d.failures.isFailing()
	return r, pages, d.replica.IsReady()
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
