package session

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/replica"
	"phonghop/shared/protocol"
)

func TestOnlyTheFirstDeferralIsReported(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var mu sync.Mutex
		retries := 0
		r := &commandRetrier{background: newBackground(), replica: newLocalReplica(replica.Options{})}
		r.update = func(change func(*followUpActions)) {
			mu.Lock()
			defer mu.Unlock()
			retries++
			change(&followUpActions{})
		}
		deferTwice := func() (isReported bool) {
			mu.Lock()
			first := r.schedule(protocol.CodeUnavailable)
			second := r.schedule(protocol.CodeUnavailable)
			mu.Unlock()

			time.Sleep(maxRetryDelay)
			synctest.Wait()
			return first || second
		}

		first := deferTwice()
		second := deferTwice()
		r.resetBackoff()
		afterSuccess := deferTwice()
		if !first || second || !afterSuccess || retries != 3 {
			t.Errorf("reported: %t, %t, %t; %d retries", first, second, afterSuccess, retries)
		}
	})
}
