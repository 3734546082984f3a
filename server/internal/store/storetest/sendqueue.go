package storetest

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/mail"
	"reflect"
	"testing"
	"time"

	"phonghop/server/internal/notify/sendqueue"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// RunMailQueueStoreTests tests an implementation of sendqueue.Store. The parameter setup is described at
// RunEventLogTests.
func RunMailQueueStoreTests(t *testing.T, setup func(t *testing.T) (open func() sendqueue.Store)) {
	t.Run("Emails", func(t *testing.T) { testMailQueueEmails(t, setup(t)) })
	t.Run("Channels", func(t *testing.T) { testMailQueueChannels(t, setup(t)()) })
	t.Run("Contacts", func(t *testing.T) { testMailQueueContacts(t, setup(t)) })
}

func testMailQueueEmails(t *testing.T, open func() sendqueue.Store) {
	at := time.Date(2026, 11, 20, 2, 0, 0, 0, time.UTC)
	email := func(person roster.PersonID, metadata string) sendqueue.Message {
		return sendqueue.Message{
			Person:         person,
			To:             mail.Address{Name: "Trần Thị " + string(person), Address: string(person) + "@hailam.gov.vn"},
			Subject:        "Giấy mời",
			Text:           "Kính mời",
			Calendar:       []byte("BEGIN"),
			CalendarMethod: "REQUEST",
			Metadata:       json.RawMessage(metadata),
		}
	}

	first := sendqueue.Mailing{
		ID:          "one",
		MeetingID:   "m",
		QueuedAt:    at,
		Expires:     at.Add(time.Hour),
		Attachments: []sendqueue.Attachment{{Name: "Giấy mời.pdf", MediaType: "application/pdf", Data: []byte{0, 1, 255}}},
		Messages:    []sendqueue.Message{email("a", "1"), email("b", "1"), email("c", "1")},
	}

	s := open()
	duplicate := first
	duplicate.Messages = []sendqueue.Message{email("d", "1")}

	for _, m := range []sendqueue.Mailing{first, duplicate} {
		if err := s.Add(t.Context(), m); err != nil {
			t.Fatal(err)
		}
	}

	s = open()
	wantPendingMailings(t, s, first)
	saveOutcome := func(r sendqueue.Delivery) {
		t.Helper()
		if err := s.SaveOutcome(t.Context(), r); err != nil {
			t.Fatal(err)
		}
	}

	sent := sendqueue.Delivery{MailingID: "one", Person: "a", State: sendqueue.Sent, At: at.Add(time.Second)}
	refused := sendqueue.Delivery{
		MailingID:   "one",
		Person:      "b",
		State:       sendqueue.Refused,
		At:          at.Add(2 * time.Second),
		Code:        protocol.MailNoMailbox,
		ServerReply: "550 không có",
	}

	saveOutcome(sent)
	saveOutcome(refused)
	saveOutcome(sendqueue.Delivery{MailingID: "one", Person: "a", State: sendqueue.Refused, At: at.Add(time.Minute)}) // already sent: final
	first.Messages = first.Messages[2:]
	s = open()
	wantPendingMailings(t, s, first)

	second := sendqueue.Mailing{
		ID:        "two",
		MeetingID: "m",
		QueuedAt:  at.Add(time.Minute),
		Expires:   at.Add(time.Hour),
		Messages:  []sendqueue.Message{email("a", "2"), email("c", "2")},
	}

	other := sendqueue.Mailing{
		ID:        "three",
		MeetingID: "n",
		QueuedAt:  at,
		Expires:   at.Add(time.Hour),
		Messages:  []sendqueue.Message{email("c", "1")},
	}

	for _, m := range []sendqueue.Mailing{other, second} {
		if err := s.Add(t.Context(), m); err != nil {
			t.Fatal(err)
		}
	}

	wantPendingMailings(t, s, other, second)
	for mailing, want := range map[string]bool{"one": false, "two": true, "four": false} {
		if got, err := s.IsPending(t.Context(), mailing, "c", ""); err != nil || got != want {
			t.Errorf("IsPending(%s) = %v, %v", mailing, got, err)
		}
	}

	// already replaced: final
	saveOutcome(sendqueue.Delivery{MailingID: "one", Person: "c", State: sendqueue.Refused, At: at.Add(time.Hour)})
	s = open()

	records, err := s.Deliveries(t.Context(), "m")
	if err != nil {
		t.Fatal(err)
	}

	want := []sendqueue.Delivery{sent, refused, {
		MailingID: "one",
		Person:    "c",
		State:     sendqueue.Replaced,
		At:        second.QueuedAt,
	},
		{MailingID: "two", Person: "a", State: sendqueue.Waiting, At: second.QueuedAt}, {
			MailingID: "two",
			Person:    "c",
			State:     sendqueue.Waiting,
			At:        second.QueuedAt,
		}}

	for i := range want {
		want[i].Address = string(want[i].Person) + "@hailam.gov.vn"
		want[i].Metadata = json.RawMessage(map[bool]string{true: "1", false: "2"}[i < 3])
	}

	if !reflect.DeepEqual(records, want) {
		t.Errorf("%+v\nwant\n%+v", records, want)
	}

	// This e-mail was already being sent when a newer e-mail replaced it in the queue. Its final state is therefore
	// Sent.
	want[2].State = sendqueue.Sent
	want[2].At = at.Add(2 * time.Hour)
	saveOutcome(want[2])

	if records, err = s.Deliveries(t.Context(), "m"); err != nil || !reflect.DeepEqual(records, want) {
		t.Errorf("%v, %+v\nwant\n%+v", err, records, want)
	}

	wantPendingMailings(t, s, other, second)
	wantAddressForgotten(t, s, want)
}

// An outcome or a newer message in one channel leaves a person's other channels as they are.
func testMailQueueChannels(t *testing.T, s sendqueue.Store) {
	at := time.Date(2026, 11, 20, 2, 0, 0, 0, time.UTC)
	add := func(id string, channels ...protocol.Channel) error {
		m := sendqueue.Mailing{ID: id, MeetingID: "m", QueuedAt: at, Expires: at.Add(time.Hour)}
		for _, c := range channels {
			m.Messages = append(m.Messages, sendqueue.Message{Person: "a", Channel: c, To: mail.Address{Address: "address"}})
		}
		return s.Add(t.Context(), m)
	}

	texted := sendqueue.Delivery{MailingID: "one", Person: "a", Channel: protocol.BySMS, State: sendqueue.Sent, At: at}
	err := errors.Join(
		add("one", "", protocol.BySMS, protocol.ByWebhook),
		s.SaveOutcome(t.Context(), texted),
		add("two", protocol.ByWebhook),
		s.ForgetAddresses(t.Context(), "a"),
	)
	if err != nil {
		t.Fatal(err)
	}

	all, err := s.Deliveries(t.Context(), "m")
	var got []string
	for _, d := range all {
		got = append(got, fmt.Sprintf("%s,%s,%s,%s,%s", d.MailingID, d.Person, d.Channel, d.State, d.Address))
		isPending, err := s.IsPending(t.Context(), d.MailingID, d.Person, d.Channel)
		if err != nil || isPending != (d.State == sendqueue.Waiting) {
			t.Errorf("IsPending(%+v) = %v, %v", d, isPending, err)
		}
	}

	want := []string{"one,a,,waiting,address", "one,a,sms,sent,", "one,a,webhook,replaced,", "two,a,webhook,waiting,address"}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("Deliveries = %q, %v", got, err)
	}
}

// wantPendingMailings checks the pending mailings.
func wantPendingMailings(t *testing.T, s sendqueue.Store, want ...sendqueue.Mailing) {
	t.Helper()
	got, err := s.ListPending(t.Context())
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Fatalf("%v, %+v\nwant\n%+v", err, got, want)
	}
}

func testMailQueueContacts(t *testing.T, open func() sendqueue.Store) {
	s := open()
	for _, set := range []struct {
		person roster.PersonID
		to     roster.Contact
	}{
		{"a", roster.Contact{Mail: "a@hailam.gov.vn"}},
		{"b", roster.Contact{Phone: "0912345678"}},
		{"a", roster.Contact{Mail: "a2@hailam.gov.vn", Phone: "113"}},
		{"b", roster.Contact{}},
		{"c", roster.Contact{}},
	} {
		if err := s.SetContact(t.Context(), set.person, set.to); err != nil {
			t.Fatal(err)
		}
	}

	s = open()
	got, err := s.Contacts(t.Context())

	want := map[roster.PersonID]roster.Contact{"a": {Mail: "a2@hailam.gov.vn", Phone: "113"}}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("Contacts() = %v, %v", got, err)
	}
}
