package session

import (
	"context"
	"slices"
	"sync"
	"time"

	"phonghop/shared/protocol"
)

// recognitionPollInterval is how often the server is asked about a document that it is recognising.
const recognitionPollInterval = 10 * time.Second

// Recognition returns the request for how far the server is with the document's scanned pages.
func (r DocumentRef) Recognition() protocol.Request[protocol.Recognition] {
	request := documentRequest(r, protocol.GetRecognition, protocol.GetTaskRecognition)
	request.Call = withHandlingParam(request.Call)
	return request
}

// recognitionPoller replaces provisional parts as the server finishes recognising their text.
type recognitionPoller struct {
	mu          *sync.Mutex // the session lock
	server      *Server
	replica     *localReplica
	parts       *partCache
	provisional *provisionalParts
	downloader  *partDownloader
	wake        signal
}

// run polls the server for as long as there are provisional parts.
func (rp *recognitionPoller) run(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-rp.wake:
		}

		for len(rp.documentsToPoll()) > 0 {
			select {
			case <-ctx.Done():
				return
			case <-time.After(recognitionPollInterval):
			}
			rp.splitProvisionalRuns()
			for ref, parts := range rp.documentsToPoll() {
				rp.replaceProvisionalParts(ctx, ref, parts)
			}
		}
	}
}

// documentsToPoll returns the provisional parts that the server may finish. It returns none while offline.
func (rp *recognitionPoller) documentsToPoll() map[DocumentRef][]documentPart {
	rp.mu.Lock()
	defer rp.mu.Unlock()

	out := rp.provisional.unpaused()
	if !rp.replica.IsReady() {
		return nil
	}

	return out
}

// splitProvisionalRuns tracks the pending pages of provisional runs instead of the runs. Each page is then replaced as soon
// as it is recognised, and the rest of its run is not downloaded again.
func (rp *recognitionPoller) splitProvisionalRuns() {
	for ref, parts := range rp.documentsToPoll() {
		for _, run := range slices.DeleteFunc(parts, func(p documentPart) bool { return !p.isTextRun }) {
			pages := rp.parts.cachedTextRun(run, rp.parts.rendererVersion())
			rp.mu.Lock()
			if rp.provisional.untrack(run) {
				for i, page := range pages {
					if own := pageTextPart(ref, run.page+i); page.Pending && !rp.parts.hasPart(own) {
						rp.provisional.track(own)
					}
				}
			}
			rp.mu.Unlock()
		}
	}
}

// replaceProvisionalParts downloads those of a document's parts that may be final by now.
func (rp *recognitionPoller) replaceProvisionalParts(ctx context.Context, ref DocumentRef, parts []documentPart) {
	rp.setPaused(ref, true) // before the request, so that a new part or connection undoes it
	progress, err := Fetch(ctx, rp.server, ref.Recognition())
	pollAgain := progress.Running
	for _, p := range parts {
		if p.isTextRun { // it arrived after splitProvisionalRuns
			pollAgain = true
		} else if err == nil && !slices.Contains(progress.Pending, p.page) {
			var data []byte
			data, err = rp.downloader.download(ctx, p)
			pollAgain = pollAgain || p.isProvisional(data) // an anchor map also waits for the earlier version
		}
	}

	if (pollAgain && err == nil) || isTemporary(err) {
		rp.setPaused(ref, false)
	}
}

func (rp *recognitionPoller) setPaused(ref DocumentRef, paused bool) {
	rp.mu.Lock()
	defer rp.mu.Unlock()
	rp.provisional.setPaused(ref, paused)
}
