package annotations

import (
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/protocol"
)

func TestImportWaitsForRoomInTheOutbox(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for fullFor, want := range map[time.Duration]bool{10 * time.Second: true, time.Hour: false} {
			start := time.Now()
			err := whenOutboxHasRoom(t.Context(), func() error {
				if time.Since(start) < fullFor {
					return &session.Error{Code: protocol.CodeTooMany}
				}
				return nil
			})
			if (err == nil) != want {
				t.Errorf("full for %v: %v", fullFor, err)
			}
		}
	})
}
