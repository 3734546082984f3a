package display

import (
	"time"

	"phonghop/client/internal/ui/kit/clock"
)

// LoadRetryDelay is the pause between attempts to load a document.
const LoadRetryDelay = 3 * time.Second

// LoadRetry repeats the load of a document that failed. The zero value has no failure. Use it only on the main goroutine.
type LoadRetry struct {
	// Err is the last failure. It stays while the next attempt runs, so that its message does not flicker.
	Err     error
	hash    string
	retryAt time.Time
}

// Load returns the document with a hash, or nil while it is loading or has failed. load returns what LoadedDocument does. After a
// failure it is not called for LoadRetryDelay, and then the screen is updated.
func (l *LoadRetry) Load(hash string, load func(hash string) (Document, error)) Document {
	if hash != l.hash {
		*l = LoadRetry{hash: hash}
	}

	if wait := l.retryAt.Sub(clock.Now()); wait > 0 && wait <= LoadRetryDelay { // longer only if the clock was set back
		clock.UpdateAfter(wait)
		return nil
	}

	doc, err := load(hash)
	switch {
	case doc != nil:
		*l = LoadRetry{}
	case err != nil:
		l.Err = err
		l.retryAt = clock.Now().Add(LoadRetryDelay)
		clock.UpdateAfter(LoadRetryDelay)
	}

	return doc
}
