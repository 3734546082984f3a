package sendqueue_test

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/notify/sendqueue/smtptest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// fakeGateway has an address for everybody. While it hangs, Send times out after a minute.
type fakeGateway struct {
	hangs    atomic.Bool
	accepted atomic.Int32
}

func (*fakeGateway) Enabled() bool { return true }

func (*fakeGateway) AddressOf(roster.PersonID, roster.Contact) string { return "0912345678" }

func (g *fakeGateway) Send(ctx context.Context, _ sendqueue.Outgoing) error {
	if g.hangs.Load() {
		ctx, cancel := context.WithTimeout(ctx, time.Minute)
		defer cancel()
		<-ctx.Done()
		return ctx.Err()
	}

	g.accepted.Add(1)
	return nil
}

func newFixtureWithSMS(t *testing.T, isIsolated func() bool) (*fixture, *fakeGateway) {
	fx := newFixture(t)
	gateway := &fakeGateway{}
	fx.stop()
	fx.gateways = map[protocol.Channel]sendqueue.Gateway{protocol.BySMS: gateway}
	fx.isIsolated = isIsolated
	fx.start()
	return fx, gateway
}

func TestOutageOfOneChannelDelaysNoOther(t *testing.T) { // [Z22]
	synctest.Test(t, func(t *testing.T) {
		fx, gateway := newFixtureWithSMS(t, nil)
		gateway.hangs.Store(true)
		fx.enqueue("one", 2)
		synctest.Wait()
		fx.wantStates("sent ", "waiting ", "sent ", "waiting ")

		gateway.hangs.Store(false)
		time.Sleep(time.Hour)
		fx.wantStates("sent ", "sent ", "sent ", "sent ")

		fx.mail.Set(func(s *smtptest.Server) { s.RefusesConnections = true })
		fx.enqueue("two", 2)
		synctest.Wait()
		if n := gateway.accepted.Load(); n != 4 || fx.FailureCode(protocol.BySMS) != "" || fx.FailureCode(protocol.ByEmail) == "" {
			t.Errorf("%d SMS; states: %q", n, fx.deliveryStates())
		}
		fx.wantRecipients(address(0), address(1))
	})
}

func TestIsolatedRoomSendsNothing(t *testing.T) { // [Z22]
	synctest.Test(t, func(t *testing.T) {
		var isIsolated atomic.Bool
		fx, gateway := newFixtureWithSMS(t, isIsolated.Load)
		fx.stop()
		fx.enqueue("before", 1)
		isIsolated.Store(true)
		fx.start()
		time.Sleep(time.Hour)

		fx.wantStates("waiting ", "waiting ")
		fx.wantRecipients()
		if gateway.accepted.Load() != 0 || fx.Enabled() || fx.AddressOf("p0", roster.Contact{Mail: address(0)}) != "" {
			t.Error("a channel is on")
		}

		isIsolated.Store(false)
		time.Sleep(time.Hour)
		fx.wantStates("sent ", "sent ")
	})
}
