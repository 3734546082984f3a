package account

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"phonghop/shared/protocol"
)

const cacheKeyBytes = 32

// cacheKey is the key with which a shared device encrypts the account's cached data.
type cacheKey struct {
	DeviceID  string    `json:"device_id"`
	Key       []byte    `json:"key"`
	ExpiresAt time.Time `json:"expires_at"`
}

// CacheKey returns the key of the session's person on the session's device, and keeps it for another
// protocol.CacheKeyTTL. It creates a key if there is none: the first time, and after expiry, a new PIN or a reported
// loss.
func (s *Service) CacheKey(ctx context.Context, session Session) (key []byte, err error) {
	fresh := make([]byte, cacheKeyBytes)
	if _, err := io.ReadFull(s.rand, fresh); err != nil {
		return nil, fmt.Errorf("get random bytes: %w", err)
	}

	err = s.updateState(ctx, session.Person, func(st *accountSignInState) error {
		now := s.now()
		st.CacheKeys = slices.DeleteFunc(st.CacheKeys, func(k cacheKey) bool {
			return !s.earliestFor(k.ExpiresAt.Add(-protocol.CacheKeyTTL)).Before(k.ExpiresAt)
		})

		key = fresh
		if i := slices.IndexFunc(st.CacheKeys, func(k cacheKey) bool { return k.DeviceID == session.Device.ID }); i >= 0 {
			key = st.CacheKeys[i].Key
		}

		st.deleteCacheKey(session.Device.ID)
		st.CacheKeys = append(st.CacheKeys[max(len(st.CacheKeys)+1-maxKnownDevices, 0):], cacheKey{
			DeviceID:  session.Device.ID,
			Key:       key,
			ExpiresAt: now.Add(protocol.CacheKeyTTL),
		})

		return nil
	})

	return key, err
}

func (st *accountSignInState) deleteCacheKey(deviceID string) {
	st.CacheKeys = slices.DeleteFunc(st.CacheKeys, func(k cacheKey) bool { return k.DeviceID == deviceID })
}
