package account_test

import (
	"testing"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/shared/protocol"
)

func TestCacheKeyLastsUntilItIsRevoked(t *testing.T) {
	for name, c := range map[string]struct {
		between func(*fixture, account.Session) error
		same    bool
	}{
		"a return in time": {func(fx *fixture, _ account.Session) error {
			fx.advanceClock(protocol.CacheKeyTTL - time.Second)
			return nil
		}, true},
		"expiry": {func(fx *fixture, _ account.Session) error {
			fx.advanceClock(protocol.CacheKeyTTL)
			return nil
		}, false},
		"a new PIN": {func(fx *fixture, _ account.Session) error { return fx.SetSecret(t.Context(), "p1", "738204") }, false},
		"a reported loss": {func(fx *fixture, s account.Session) error {
			_, err := fx.EndSessionAndRequestDeviceWipe(t.Context(), "p1", s.ID)
			return err
		}, false},
	} {
		fx := newFixture(t, "p1", "p2")
		keyOf := func(s account.Session) string {
			key, err := fx.CacheKey(t.Context(), s)
			if err != nil || len(key) != 32 {
				t.Fatalf("%s: %d bytes, %v", name, len(key), err)
			}
			return string(key)
		}

		_, mine := fx.signIn("p1")
		_, theirs := fx.signIn("p2")
		elsewhere := mine
		elsewhere.Device.ID = "another-device"

		first := keyOf(mine)
		if first == keyOf(theirs) || first == keyOf(elsewhere) {
			t.Errorf("%s: another person or device gets the same key", name)
		}
		if err := c.between(fx, mine); err != nil {
			t.Fatal(err)
		}
		if same := keyOf(mine) == first; same != c.same {
			t.Errorf("after %s: same key = %t", name, same)
		}
	}
}
