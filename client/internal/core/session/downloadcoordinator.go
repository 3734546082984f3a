package session

import "sync"

// downloadCoordinator restarts the background downloads when what is recorded about them is out of date.
type downloadCoordinator struct {
	mu          *sync.Mutex // the session lock
	parts       *partCache
	provisional *provisionalParts
	attempts    *prefetchAttempts
	failures    *saveFailures
	prefetchDue signal
}

// wakePrefetcher makes the prefetcher plan again.
func (c *downloadCoordinator) wakePrefetcher() { c.prefetchDue.send() }

// forgetFile discards the download records of a file, for example of one that no longer belongs to a subscribed
// meeting. The caller holds the session lock.
func (c *downloadCoordinator) forgetFile(hash string) {
	c.parts.forgetFile(hash)
	c.provisional.forgetFile(hash)
	c.attempts.forgetFile(hash)
}

// resume restarts the downloads after a new connection. The caller holds the session lock.
func (c *downloadCoordinator) resume() {
	c.attempts.reset() // parts that failed earlier may be available now
	c.provisional.resumeAll()
	c.wakePrefetcher()
}

// setRendererVersion saves the renderer version that the server announced in its welcome message.
func (c *downloadCoordinator) setRendererVersion(version int) {
	changed, err := c.parts.saveRendererVersion(version)
	if !changed {
		return
	}

	c.mu.Lock()
	c.failures.record(rendererVersionRecordName, err)
	c.parts.discardPageCounts()

	// Since the welcome message, prefetching may have found the parts of the previous version and skipped them.
	c.attempts.reset()
	c.mu.Unlock()
	c.wakePrefetcher()
}
