package session

import (
	"errors"

	"phonghop/client/internal/core/cache"
)

// Kinds of data whose save failures are tracked separately.
const (
	dataKindOutbox        = "outbox"
	dataKindMeetingStates = "states"
	dataKindDocumentParts = "parts"
)

// saveFailures records for which kinds of data the last write to the cache failed. Callers hold the session lock.
type saveFailures struct {
	failedKinds map[string]bool
	onChanged   func() // called with the session lock held
}

func newSaveFailures(onChanged func()) *saveFailures {
	return &saveFailures{failedKinds: map[string]bool{}, onChanged: onChanged}
}

// record records whether saving one kind of data succeeded.
func (f *saveFailures) record(dataKind string, err error) {
	failure := err != nil && !errors.Is(err, cache.ErrNotRetained)
	if failure == f.failedKinds[dataKind] {
		return
	}

	if failure {
		f.failedKinds[dataKind] = true
	} else {
		delete(f.failedKinds, dataKind)
	}

	f.onChanged()
}

// isFailing reports whether the last save of any kind of data failed.
func (f *saveFailures) isFailing() bool { return len(f.failedKinds) > 0 }
