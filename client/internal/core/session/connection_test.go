package session

import (
	"sync"
	"testing"

	"phonghop/client/replica"
)

func TestEndedConnectionStaysEndedUntilItIsAllowedToReconnect(t *testing.T) {
	conn := newConnection(&sync.Mutex{}, nil, newLocalReplica(replica.Options{}))
	conn.setEndReason(&Error{Code: CodeKeyChanged})
	conn.setOffline(false)

	var v View
	conn.addToView(&v)
	if v.ConnState != ConnEnded || v.EndErr == nil {
		t.Errorf("state %s, reason %v", v.ConnState, v.EndErr)
	}

	conn.setEndReason(nil)
	conn.addToView(&v)
	if v.ConnState != ConnOffline || v.EndErr != nil || conn.becomeLiveIfReady() {
		t.Errorf("state %s, reason %v", v.ConnState, v.EndErr)
	}
}

func TestUnlockEndsTheWaitBeforeTheNextAttempt(t *testing.T) {
	conn := newConnection(&sync.Mutex{}, nil, newLocalReplica(replica.Options{}))
	conn.NoteUnlocked()
	if conn.wake.isPending() {
		t.Error("a session that was not locked reconnects")
	}

	conn.setOffline(true)
	conn.NoteUnlocked()
	if conn.IsLocked() || !conn.wake.isPending() {
		t.Error("the session still waits")
	}
}
