package mailqueue_test

import (
	"context"
	"errors"
	"log/slog"
	"net/mail"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/notify/mailqueue"
	"phonghop/server/internal/notify/mailqueue/smtptest"
	"phonghop/server/internal/store/storetest/memstore"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// fixture is a Service connected to an in-memory mail server.
type fixture struct {
	t     *testing.T
	mail  *smtptest.Server
	store mailqueue.Store
	log   strings.Builder
	*mailqueue.Service
	stop func()
}

func newFixture(t *testing.T) *fixture {
	o := &fixture{t: t, mail: &smtptest.Server{RcptReplies: map[string]string{}}, store: memstore.NewMailQueue()}
	o.start()
	t.Cleanup(func() { o.stop() })
	return o
}

// start starts a new Service on the same store.
func (o *fixture) start() {
	o.Service = mailqueue.New(mailqueue.Config{Store: o.store, Transport: &mailqueue.SMTP{Host: "mail.test", Port: "25", Dial: o.mail.Dial},
		From: mail.Address{Name: "Văn phòng", Address: "vanphong@hailam.gov.vn"}, Now: time.Now, Log: slog.New(slog.NewTextHandler(&o.log, nil))})
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan struct{})
	go func() { o.Run(ctx); close(ended) }()
	o.stop = func() { cancel(); <-ended }
	// Without this, the first round could see a mailing before its wake-up signal, which would then start a second round.
	synctest.Wait()
}

func address(n int) string { return "p" + strconv.Itoa(n) + "@hailam.gov.vn" }

// enqueue queues an e-mail to each of the first n people, expiring in two days.
func (o *fixture) enqueue(id string, n int) {
	o.t.Helper()
	m := mailqueue.Mailing{ID: id, Meeting: "m", At: time.Now(), Expires: time.Now().Add(48 * time.Hour),
		Files: []mailqueue.Attachment{{Name: "Giấy mời.pdf", Type: "application/pdf", Data: []byte("%PDF-")}}}
	for i := range n {
		m.Emails = append(m.Emails, mailqueue.Email{Person: roster.PersonID("p" + strconv.Itoa(i)), To: mail.Address{Name: "Trần Thị An", Address: address(i)}, Subject: "Giấy mời", Text: "Kính mời"})
	}
	if err := o.Send(o.t.Context(), m); err != nil {
		o.t.Fatal(err)
	}
}

// states returns the state and code of each e-mail.
func (o *fixture) states() (out []string) {
	o.t.Helper()
	all, err := o.Deliveries(o.t.Context(), "m")
	if err != nil {
		o.t.Fatal(err)
	}
	for _, r := range all {
		out = append(out, string(r.State)+" "+r.Code)
	}
	return out
}

func (o *fixture) wantStates(want ...string) {
	o.t.Helper()
	if got := o.states(); !slices.Equal(got, want) {
		o.t.Errorf("the letters are %q, not %q", got, want)
	}
}

// wantRecipients checks who received e-mails, in any order.
func (o *fixture) wantRecipients(want ...string) {
	o.t.Helper()
	var got []string
	for _, g := range o.mail.Messages() {
		got = append(got, g.To)
	}
	slices.Sort(got)
	if !slices.Equal(got, want) {
		o.t.Errorf("letters came to %q, not to %q", got, want)
	}
}

// Each rejection is recorded for its recipient, and the others get one e-mail each.
func TestSomeRecipientsAreRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newFixture(t)
		o.mail.RcptReplies = map[string]string{address(0): "550 5.1.1 <p0>: no such user here", address(2): "552 5.2.2 mailbox full", address(4): "554 5.7.1 relay access denied"}
		o.enqueue("one", 6)
		o.enqueue("one", 6) // the client retries after a lost reply
		synctest.Wait()
		want := []string{"refused " + protocol.MailNoMailbox, "sent ", "refused " + protocol.MailFull, "sent ", "refused " + protocol.MailRefused, "sent "}
		o.wantStates(want...)
		o.wantRecipients(address(1), address(3), address(5))
		if all, _ := o.Deliveries(t.Context(), "m"); all[0].ServerReply != "550 5.1.1 <p0>: no such user here" {
			t.Errorf("the server said %q", all[0].ServerReply)
		}
		o.stop()
		o.start()
		time.Sleep(72 * time.Hour)
		o.wantStates(want...)
		o.wantRecipients(address(1), address(3), address(5))
	})
}

// The log, which administrators may share, must not name any recipient.
func TestServerClosesConnection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newFixture(t)
		o.mail.RcptReplies[address(1)] = "421 4.3.2 no more for " + address(1)
		o.enqueue("one", 3)
		synctest.Wait()
		o.wantStates("sent ", "waiting "+protocol.MailLater, "waiting "+protocol.MailLater)
		o.mail.Set(func(s *smtptest.Server) { delete(s.RcptReplies, address(1)) })
		time.Sleep(time.Hour)
		o.wantStates("sent ", "sent ", "sent ")
		o.stop()
		if said := o.log.String(); said == "" || strings.Contains(said, address(1)) {
			t.Errorf("the log: %s", said)
		}
	})
}

func TestGreylistedEmailIsRetried(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newFixture(t)
		o.mail.RcptReplies[address(0)] = "451 4.7.1 greylisted, try again later"
		o.enqueue("one", 2)
		synctest.Wait()
		o.wantStates("waiting "+protocol.MailLater, "sent ")
		time.Sleep(30 * time.Second)
		o.mail.Set(func(s *smtptest.Server) { delete(s.RcptReplies, address(0)) })
		time.Sleep(time.Minute)
		o.wantStates("sent ", "sent ")
		o.wantRecipients(address(0), address(1))
	})
}

// The mail server is down overnight and across a restart. All e-mails wait and are sent once.
func TestEmailsWaitForMailServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newFixture(t)
		o.mail.Down = true
		o.enqueue("one", 3)
		time.Sleep(5 * time.Hour)
		o.wantStates("waiting "+protocol.MailNoServer, "waiting "+protocol.MailNoServer, "waiting "+protocol.MailNoServer)
		o.stop()
		o.start()
		time.Sleep(5 * time.Hour)
		o.mail.Set(func(s *smtptest.Server) { s.Down = false })
		time.Sleep(time.Hour)
		o.wantStates("sent ", "sent ", "sent ")
		o.wantRecipients(address(0), address(1), address(2))
	})
}

func TestExpiredEmailIsNotSent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newFixture(t)
		o.mail.Down = true
		o.enqueue("one", 1)
		time.Sleep(49 * time.Hour)
		o.wantStates("refused " + protocol.MailNoServer)
		o.mail.Set(func(s *smtptest.Server) { s.Down = false })
		time.Sleep(24 * time.Hour)
		o.wantRecipients()
	})
}

// An e-mail whose reply was lost is sent again with the same ID. One that always breaks the connection does not block
// the others.
func TestBrokenConnection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newFixture(t)
		o.mail.OnMessage = func(to string) bool { return to != address(0) }
		o.enqueue("one", 3)
		time.Sleep(90 * time.Second)
		o.wantStates("waiting "+protocol.MailNoServer, "sent ", "sent ")
		o.mail.Set(func(s *smtptest.Server) { s.OnMessage = nil })
		time.Sleep(time.Hour)
		o.wantStates("sent ", "sent ", "sent ")
		ids := map[string]string{}
		for _, g := range o.mail.Messages() {
			if known := ids[g.To]; known != "" && known != g.ID {
				t.Errorf("%s is %s and %s", g.To, known, g.ID)
			}
			ids[g.To] = g.ID
		}
		if len(ids) != 3 || ids[address(0)] != "<one.p0@hailam.gov.vn>" {
			t.Errorf("%v", ids)
		}
	})
}

// On shutdown, the e-mail in transit completes. The rest are sent after the restart.
func TestRestartDuringSending(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newFixture(t)
		o.mail.OnMessage = func(to string) bool {
			if to == address(2) {
				time.Sleep(time.Second) // slow mail server
			}
			return true
		}
		o.enqueue("one", 5)
		time.Sleep(500 * time.Millisecond)
		o.stop()
		o.wantStates("sent ", "sent ", "sent ", "waiting ", "waiting ")
		o.start()
		synctest.Wait()
		o.wantStates("sent ", "sent ", "sent ", "sent ", "sent ")
		o.wantRecipients(address(0), address(1), address(2), address(3), address(4))
	})
}

// A slow server gets nothing twice, and a hung one does not block the queue forever.
func TestASlowMailServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newFixture(t)
		o.mail.OnMessage = func(string) bool { time.Sleep(5 * time.Minute); return true }
		o.enqueue("one", 2)
		time.Sleep(time.Hour)
		o.wantStates("sent ", "sent ")
		o.wantRecipients(address(0), address(1))
		o.mail.Set(func(s *smtptest.Server) { s.OnMessage, s.Silent = nil, true })
		o.enqueue("two", 1)
		time.Sleep(time.Hour)
		o.wantStates("sent ", "sent ", "waiting "+protocol.MailNoServer)
		o.mail.Set(func(s *smtptest.Server) { s.Silent = false })
		time.Sleep(time.Hour)
		o.wantStates("sent ", "sent ", "sent ")
	})
}

// After a crash between sending and saving the outcome, the e-mail is sent again with the same ID.
func TestCrashBeforeSavingOutcome(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newFixture(t)
		o.stop()
		disk := o.store
		o.store = &flakyStore{Store: disk, full: 1 << 30}
		o.start()
		o.enqueue("one", 1)
		time.Sleep(time.Minute)
		o.stop()
		o.store = disk
		o.start()
		synctest.Wait()
		o.wantStates("sent ")
		got := o.mail.Messages()
		if len(got) != 2 || got[0].ID != got[1].ID || got[0].ID == "" {
			t.Errorf("%d letters came, or by different names", len(got))
		}
	})
}

// flakyStore fails a number of times, like a temporarily full disk.
type flakyStore struct {
	mailqueue.Store
	mu   sync.Mutex
	full int
}

func (f *flakyStore) SaveOutcome(ctx context.Context, r mailqueue.Delivery) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.full--; f.full >= 0 {
		return errors.New("the disk is full")
	}
	return f.Store.SaveOutcome(ctx, r)
}

func TestAFullDiskSendsNothingTwice(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newFixture(t)
		o.stop()
		o.store = &flakyStore{Store: o.store, full: 5}
		o.start()
		o.enqueue("one", 2)
		time.Sleep(time.Hour)
		o.wantStates("sent ", "sent ")
		o.wantRecipients(address(0), address(1))
	})
}

func TestNewerEmailReplacesPendingOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newFixture(t)
		o.mail.Down = true
		o.enqueue("one", 2)
		synctest.Wait()
		o.enqueue("two", 1)
		o.mail.Set(func(s *smtptest.Server) { s.Down = false })
		time.Sleep(time.Hour)
		o.wantStates("replaced ", "sent ", "sent ")
		o.wantRecipients(address(0), address(1))
	})
}

// An e-mail replaced during a round is skipped. One already in transit is recorded as sent.
func TestEmailReplacedDuringRound(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newFixture(t)
		o.mail.OnMessage = func(string) bool { time.Sleep(10 * time.Second); return true }
		o.enqueue("one", 2)
		time.Sleep(5 * time.Second)
		o.enqueue("two", 2)
		time.Sleep(time.Hour)
		o.wantStates("sent ", "replaced ", "sent ", "sent ")
		o.wantRecipients(address(0), address(0), address(1))
	})
}
