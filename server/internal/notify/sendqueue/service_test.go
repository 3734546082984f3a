package sendqueue_test

import (
	"context"
	"errors"
	"log/slog"
	"net/mail"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/jobs"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/notify/sendqueue/smtptest"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// fixture is a Service connected to an in-memory mail server.
type fixture struct {
	t     *testing.T
	mail  *smtptest.Server
	store sendqueue.Store
	log   strings.Builder
	*sendqueue.Service
	stop func()
	// gateways and isIsolated take effect at the next start.
	gateways   map[protocol.Channel]sendqueue.Gateway
	isIsolated func() bool
}

func newFixture(t *testing.T) *fixture {
	fx := &fixture{t: t, mail: &smtptest.Server{RcptReplies: map[string]string{}}, store: sqlitetest.New(t).MailQueue()}
	fx.start()
	t.Cleanup(func() { fx.stop() })
	return fx
}

// start starts a new Service that uses the fixture's existing store, as after a server restart.
func (fx *fixture) start() {
	fx.Service = sendqueue.New(sendqueue.Config{
		Store: fx.store,
		Fixed: &sendqueue.SMTP{Host: "mail.test", Port: "25", Dial: fx.mail.Dial},
		From:  mail.Address{Name: "Văn phòng", Address: "vanphong@hailam.gov.vn"},
		Now:   time.Now,
		Log:   slog.New(slog.NewTextHandler(&fx.log, nil)),

		Gateways:   fx.gateways,
		IsIsolated: fx.isIsolated,
	})

	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan struct{})
	go func() {
		new(jobs.Runner).Run(ctx, fx.Jobs()...)
		close(ended)
	}()
	fx.stop = func() {
		cancel()
		<-ended
	}

	// Wait until the service is idle. A busy service could pick up a new mailing before it receives that mailing's
	// wake-up signal. The late signal would then cause a second attempt to send the mailing.
	synctest.Wait()
}

func address(n int) string { return "p" + strconv.Itoa(n) + "@hailam.gov.vn" }

// enqueue queues one e-mail to each of the first n test recipients. The e-mails expire in two days.
func (fx *fixture) enqueue(id string, n int) {
	fx.t.Helper()
	m := sendqueue.Mailing{
		ID:          id,
		MeetingID:   "m",
		QueuedAt:    time.Now(),
		Expires:     time.Now().Add(48 * time.Hour),
		Attachments: []sendqueue.Attachment{{Name: "Giấy mời.pdf", MediaType: "application/pdf", Data: []byte("%PDF-")}},
	}

	for i := range n {
		m.Messages = append(m.Messages, sendqueue.Message{
			Person:  roster.PersonID("p" + strconv.Itoa(i)),
			To:      mail.Address{Name: "Trần Thị An", Address: address(i)},
			Subject: "Giấy mời",
			Text:    "Kính mời",
			Short:   "Mời họp",
		})
	}

	if err := fx.Send(fx.t.Context(), m); err != nil {
		fx.t.Fatal(err)
	}
}

// deliveryStates returns the state and code of each e-mail.
func (fx *fixture) deliveryStates() (out []string) {
	fx.t.Helper()
	all, err := fx.Deliveries(fx.t.Context(), "m")
	if err != nil {
		fx.t.Fatal(err)
	}

	for _, r := range all {
		out = append(out, string(r.State)+" "+r.Code)
	}

	return out
}

func (fx *fixture) wantStates(want ...string) {
	fx.t.Helper()
	if got := fx.deliveryStates(); !slices.Equal(got, want) {
		fx.t.Errorf("e-mail states = %q, want %q", got, want)
	}
}

// wantRecipients checks who received e-mails, in any order.
func (fx *fixture) wantRecipients(want ...string) {
	fx.t.Helper()
	var got []string
	for _, message := range fx.mail.Messages() {
		got = append(got, message.To)
	}

	slices.Sort(got)
	if !slices.Equal(got, want) {
		fx.t.Errorf("recipients = %q, want %q", got, want)
	}
}

// The mail server rejects some recipients. The queue records the rejection for each of them, and every remaining
// recipient gets exactly one e-mail.
func TestSomeRecipientsAreRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fx := newFixture(t)
		fx.mail.RcptReplies = map[string]string{
			address(0): "550 5.1.1 <p0>: no such user here",
			address(2): "552 5.2.2 mailbox full",
			address(4): "554 5.7.1 blocked by the recipient",
		}

		fx.enqueue("one", 6)
		fx.enqueue("one", 6) // the client retries after a lost reply
		synctest.Wait()

		want := []string{
			"refused " + protocol.MailNoMailbox,
			"sent ",
			"refused " + protocol.MailMailboxFull,
			"sent ",
			"refused " + protocol.MailRefused,
			"sent ",
		}

		fx.wantStates(want...)
		fx.wantRecipients(address(1), address(3), address(5))
		if all, _ := fx.Deliveries(t.Context(), "m"); all[0].ServerReply != "550 5.1.1 <p0>: no such user here" {
			t.Errorf("ServerReply = %q", all[0].ServerReply)
		}

		fx.stop()
		fx.start()
		time.Sleep(72 * time.Hour)
		fx.wantStates(want...)
		fx.wantRecipients(address(1), address(3), address(5))
	})
}

// When the mail server closes the connection, the logged error must not identify any recipient, because administrators
// may share the log.
func TestServerClosesConnection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fx := newFixture(t)
		fx.mail.RcptReplies[address(1)] = "421 4.3.2 no more for " + address(1)
		fx.enqueue("one", 3)
		synctest.Wait()
		fx.wantStates("sent ", "waiting "+protocol.MailTryAgainLater, "waiting "+protocol.MailTryAgainLater)
		fx.mail.Set(func(s *smtptest.Server) { delete(s.RcptReplies, address(1)) })
		time.Sleep(time.Hour)
		fx.wantStates("sent ", "sent ", "sent ")
		fx.stop()
		if logged := fx.log.String(); logged == "" || strings.Contains(logged, address(1)) {
			t.Errorf("the log: %s", logged)
		}
	})
}

// Mail servers report many of their own objections only in reply to RCPT. Such e-mails must stay queued, and must not be
// blamed on the recipient.
func TestRejectionIsBlamedOnTheRightParty(t *testing.T) {
	const waiting, refused = "waiting ", "refused "
	for reply, want := range map[string]string{
		"504 5.5.2 <localhost>: Helo command rejected: need fully-qualified hostname": waiting + protocol.MailGreetingRejected,
		"550 Access denied - Invalid HELO name (See RFC2821 4.1.1.1)":                 waiting + protocol.MailGreetingRejected,
		"550 Sender verify failed": waiting + protocol.MailSenderRejected,
		"550 5.1.0 <vp@hailam.gov.vn>: Sender address rejected: User unknown": waiting + protocol.MailSenderRejected,
		"550 relay not permitted": waiting + protocol.MailNotPermitted,
		"550 5.7.54 SMTP; Unable to relay recipient in non-accepted domain":     waiting + protocol.MailNotPermitted,
		"553 sorry, that domain isn't in my list of allowed rcpthosts (#5.7.1)": waiting + protocol.MailNotPermitted,
		"530 5.7.0 Authentication required":                                     waiting + protocol.MailSignInFailed,
		"550 5.1.1 <sender@helo.vn>: User unknown in relay recipient table":     refused + protocol.MailNoMailbox,
		"550 No such user sender.relay@hailam.gov.vn":                           refused + protocol.MailNoMailbox,
		"503 5.5.1 bad sequence of commands":                                    refused + protocol.MailRefused,
	} {
		synctest.Test(t, func(t *testing.T) {
			fx := newFixture(t)
			fx.mail.RcptReplies[address(0)] = reply
			fx.enqueue("one", 1)
			synctest.Wait()
			if got := fx.deliveryStates(); got[0] != want {
				t.Errorf("%s: %s, want %s", reply, got[0], want)
			}
		})
	}
}

func TestRelayRefusalDelaysOnlyOutsideRecipients(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fx := newFixture(t)
		fx.mail.RcptReplies[address(0)] = "554 5.7.1 Relay access denied"
		fx.enqueue("one", 2)
		synctest.Wait()
		fx.wantStates("waiting "+protocol.MailNotPermitted, "sent ")
		fx.mail.Set(func(s *smtptest.Server) { clear(s.RcptReplies) })
		time.Sleep(time.Hour)
		fx.wantStates("sent ", "sent ")
	})
}

func TestMessageIDIsValidForAnyMailingID(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fx := newFixture(t)
		fx.enqueue("tasks/2027-01-18T00:30:00Z/phòng..1", 2)
		synctest.Wait()
		got := fx.mail.Messages()
		valid := regexp.MustCompile(`^<\w+@hailam\.gov\.vn>$`)
		if !valid.MatchString(got[0].ID) || got[0].ID == got[1].ID {
			t.Errorf("Message-IDs %s and %s", got[0].ID, got[1].ID)
		}
	})
}

func TestGreylistedEmailIsRetried(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fx := newFixture(t)
		fx.mail.RcptReplies[address(0)] = "451 4.7.1 greylisted, try again later"
		fx.enqueue("one", 2)
		synctest.Wait()
		fx.wantStates("waiting "+protocol.MailTryAgainLater, "sent ")
		time.Sleep(30 * time.Second)
		fx.mail.Set(func(s *smtptest.Server) { delete(s.RcptReplies, address(0)) })
		time.Sleep(time.Minute)
		fx.wantStates("sent ", "sent ")
		fx.wantRecipients(address(0), address(1))
	})
}

// The mail server is down overnight, and the service restarts during that time. All e-mails stay queued, and each is
// sent exactly once when the mail server is back.
func TestEmailsWaitForMailServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fx := newFixture(t)
		fx.mail.RefusesConnections = true
		fx.enqueue("one", 3)
		time.Sleep(5 * time.Hour)
		fx.wantStates("waiting "+protocol.MailNoServer, "waiting "+protocol.MailNoServer, "waiting "+protocol.MailNoServer)
		fx.stop()
		fx.start()
		time.Sleep(5 * time.Hour)
		fx.mail.Set(func(s *smtptest.Server) { s.RefusesConnections = false })
		time.Sleep(time.Hour)
		fx.wantStates("sent ", "sent ", "sent ")
		fx.wantRecipients(address(0), address(1), address(2))
	})
}

func TestExpiredEmailIsNotSent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fx := newFixture(t)
		fx.mail.RefusesConnections = true
		fx.enqueue("one", 1)
		time.Sleep(49 * time.Hour)
		fx.wantStates("refused " + protocol.MailNoServer)
		fx.mail.Set(func(s *smtptest.Server) { s.RefusesConnections = false })
		time.Sleep(24 * time.Hour)
		fx.wantRecipients()
	})
}

// If the mail server's reply is lost, the e-mail is sent again with its original Message-ID. An e-mail that always
// breaks the connection does not block the rest of the queue.
func TestBrokenConnection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fx := newFixture(t)
		fx.mail.OnMessage = func(to string) bool { return to != address(0) }
		fx.enqueue("one", 3)
		time.Sleep(90 * time.Second)
		fx.wantStates("waiting "+protocol.MailNoServer, "sent ", "sent ")
		fx.mail.Set(func(s *smtptest.Server) { s.OnMessage = nil })
		time.Sleep(time.Hour)
		fx.wantStates("sent ", "sent ", "sent ")

		ids := map[string]string{}
		for _, message := range fx.mail.Messages() {
			if known := ids[message.To]; known != "" && known != message.ID {
				t.Errorf("e-mail to %s has two Message-IDs: %s and %s", message.To, known, message.ID)
			}
			ids[message.To] = message.ID
		}

		if len(ids) != 3 || ids[address(0)] == ids[address(1)] {
			t.Errorf("ids = %v", ids)
		}
	})
}

// On shutdown, the service finishes the e-mail that it is sending. The remaining e-mails are sent after the restart.
func TestRestartDuringSending(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fx := newFixture(t)
		fx.mail.OnMessage = func(to string) bool {
			if to == address(2) {
				time.Sleep(time.Second) // slow mail server
			}
			return true
		}

		fx.enqueue("one", 5)
		time.Sleep(500 * time.Millisecond)
		fx.stop()
		fx.wantStates("sent ", "sent ", "sent ", "waiting ", "waiting ")
		fx.start()
		synctest.Wait()
		fx.wantStates("sent ", "sent ", "sent ", "sent ", "sent ")
		fx.wantRecipients(address(0), address(1), address(2), address(3), address(4))
	})
}

// No e-mail is sent twice to a slow mail server. A server that hangs does not block the queue forever.
func TestSlowMailServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fx := newFixture(t)
		fx.mail.OnMessage = func(string) bool {
			time.Sleep(5 * time.Minute)
			return true
		}
		fx.enqueue("one", 2)
		time.Sleep(time.Hour)
		fx.wantStates("sent ", "sent ")
		fx.wantRecipients(address(0), address(1))
		fx.mail.Set(func(s *smtptest.Server) {
			s.OnMessage = nil
			s.NeverResponds = true
		})
		fx.enqueue("two", 1)
		time.Sleep(time.Hour)
		fx.wantStates("sent ", "sent ", "waiting "+protocol.MailNoServer)
		fx.mail.Set(func(s *smtptest.Server) { s.NeverResponds = false })
		time.Sleep(time.Hour)
		fx.wantStates("sent ", "sent ", "sent ")
	})
}

// The service crashes after it sends an e-mail but before it records that. After the restart, it sends the e-mail again
// with the original Message-ID.
func TestCrashBeforeSavingOutcome(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fx := newFixture(t)
		fx.stop()
		realStore := fx.store
		fx.store = &flakyStore{Store: realStore, failuresLeft: 1 << 30}
		fx.start()
		fx.enqueue("one", 1)
		time.Sleep(time.Minute)
		fx.stop()
		fx.store = realStore
		fx.start()
		synctest.Wait()
		fx.wantStates("sent ")

		got := fx.mail.Messages()
		if len(got) != 2 || got[0].ID != got[1].ID || got[0].ID == "" {
			t.Errorf("got %d e-mails, want 2 with the same Message-ID", len(got))
		}
	})
}

// flakyStore is a Store that fails a set number of times and then works again, as when the disk is full for a while.
type flakyStore struct {
	sendqueue.Store
	mu           sync.Mutex
	failuresLeft int
}

func (f *flakyStore) SaveOutcome(ctx context.Context, r sendqueue.Delivery) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.failuresLeft--
	if f.failuresLeft >= 0 {
		return errors.New("the disk is full")
	}
	return f.Store.SaveOutcome(ctx, r)
}

func TestFullDiskSendsNothingTwice(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fx := newFixture(t)
		fx.stop()
		fx.store = &flakyStore{Store: fx.store, failuresLeft: 5}
		fx.start()
		fx.enqueue("one", 2)
		time.Sleep(time.Hour)
		fx.wantStates("sent ", "sent ")
		fx.wantRecipients(address(0), address(1))
	})
}

func TestNewerEmailReplacesPendingOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fx := newFixture(t)
		fx.mail.RefusesConnections = true
		fx.enqueue("one", 2)
		synctest.Wait()
		fx.enqueue("two", 1)
		fx.mail.Set(func(s *smtptest.Server) { s.RefusesConnections = false })
		time.Sleep(time.Hour)
		fx.wantStates("replaced ", "sent ", "sent ")
		fx.wantRecipients(address(0), address(1))
	})
}

// A newer e-mail to a person replaces a pending one while the service works through the queue. The replaced e-mail is
// skipped. If its transmission has already begun, it is recorded as sent.
func TestEmailIsReplacedWhileQueueIsBeingSent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fx := newFixture(t)
		fx.mail.OnMessage = func(string) bool {
			time.Sleep(10 * time.Second)
			return true
		}
		fx.enqueue("one", 2)
		time.Sleep(5 * time.Second)
		fx.enqueue("two", 2)
		time.Sleep(time.Hour)
		fx.wantStates("sent ", "replaced ", "sent ", "sent ")
		fx.wantRecipients(address(0), address(0), address(1))
	})
}

func TestEmailEndsWithTheRoomsAddress(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fx := newFixture(t)
		fx.RoomURL = func() string { return "https://hop.test" }
		fx.enqueue("a", 1)
		synctest.Wait()
		got := fx.mail.Messages()
		if len(got) != 1 || !strings.Contains(strings.ReplaceAll(string(got[0].Body), "=\r\n", ""), "https://hop.test") {
			t.Errorf("got %+v", got)
		}
	})
}

func TestSenderHasCurrentRoomName(t *testing.T) {
	name := ""
	s := sendqueue.New(sendqueue.Config{RoomName: func() string { return name }})
	name = "UBND xã Hải Lâm" // the room is set up after the server has started
	if got := s.Sender().Name; got != name {
		t.Errorf("sender name = %q", got)
	}
}
