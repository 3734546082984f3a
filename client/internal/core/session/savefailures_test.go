package session

import (
	"errors"
	"testing"

	"phonghop/client/internal/core/cache"
)

func TestSaveFailuresAreTrackedByKindOfData(t *testing.T) {
	changes := 0
	failures := newSaveFailures(func() { changes++ })
	diskFull := errors.New("disk full")

	failures.record(dataKindOutbox, diskFull)
	failures.record(dataKindOutbox, diskFull)
	failures.record(dataKindMeetingStates, nil)
	if !failures.isFailing() || changes != 1 {
		t.Errorf("failing: %t, after %d changes", failures.isFailing(), changes)
	}

	failures.record(dataKindOutbox, nil)
	failures.record(dataKindDocumentParts, cache.ErrNotRetained)
	if failures.isFailing() || changes != 2 {
		t.Errorf("failing: %t, after %d changes", failures.isFailing(), changes)
	}
}
