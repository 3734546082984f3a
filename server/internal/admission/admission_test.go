package admission_test

import (
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/admission"
)

func enter(t *testing.T, c *admission.Controller, kind admission.Kind, person string) *admission.Ticket {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
	defer cancel()
	ticket, err := c.Enter(ctx, kind, person)
	if err != nil {
		t.Fatalf("%s: %v", person, err)
	}
	return ticket
}

func TestPeopleTakeTurns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c admission.Controller
		first := enter(t, &c, admission.Generate, "member")

		served := make(chan string, 5)
		for _, person := range []string{"member", "member", "member", "secretary", "secretary"} {
			go func() {
				ticket := enter(t, &c, admission.Generate, person)
				served <- person
				ticket.Close()
			}()
			synctest.Wait()
		}

		first.Close()
		got := []string{<-served, <-served, <-served, <-served, <-served}
		if want := []string{"secretary", "member", "secretary", "member", "member"}; !slices.Equal(got, want) {
			t.Errorf("served %v, want %v", got, want)
		}
	})
}

func TestOnePersonCannotTakeAllSlots(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c admission.Controller
		defer enter(t, &c, admission.ZIPExport, "member").Close()
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if _, err := c.Enter(ctx, admission.ZIPExport, "member"); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("a second slot: %v", err)
		}
		enter(t, &c, admission.ZIPExport, "secretary").Close()
	})
}

func TestTicketWithoutASlotCountsOnlyForItsOwner(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c admission.Controller
		var last *admission.Ticket
		for range admission.MaxTickets {
			last = enter(t, &c, admission.PDFExport, "member")
			last.Release()
		}

		if _, err := c.Open(admission.PDFExport, "member"); !errors.Is(err, admission.ErrBusy) {
			t.Errorf("one ticket too many: %v", err)
		}

		enter(t, &c, admission.PDFExport, "secretary").Close()
		last.Close()
		last.Close()
		enter(t, &c, admission.PDFExport, "member").Release()
		if _, err := c.Open(admission.PDFExport, "member"); !errors.Is(err, admission.ErrBusy) {
			t.Errorf("after closing a ticket twice: %v", err)
		}
	})
}

// The cancellation and the grant may happen at the same time.
func TestCancelledRequestLosesNoSlot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c admission.Controller
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		for range 100 {
			if ticket, err := c.Enter(ctx, admission.Workbook, "member"); err == nil {
				ticket.Close()
			}
		}
		enter(t, &c, admission.Workbook, "secretary").Close()
	})
}

func TestUploadsAreLimitedByAccountAndDay(t *testing.T) {
	var c admission.Controller
	evening := time.Date(2026, 12, 30, 23, 0, 0, 0, time.UTC)
	for i, step := range []struct {
		account, body string
		length        int64
		now           time.Time
		want          error
	}{
		{"a", "123456", 6, evening, nil},
		{"a", "12345", 5, evening, admission.ErrQuotaExceeded},
		{"b", "1234567890", -1, evening, nil},
		{"b", "", -1, evening, admission.ErrQuotaExceeded},
		{"a", "12345", -1, evening, admission.ErrQuotaExceeded},
		{"a", "12345", 5, evening.Add(time.Hour), nil},
	} {
		body, err := c.LimitUpload(strings.NewReader(step.body), step.length, admission.Quota{
			Account: step.account,
			Bytes:   10,
			Now:     step.now,
		})
		if err == nil {
			_, err = io.ReadAll(body)
		}
		if !errors.Is(err, step.want) {
			t.Errorf("step %d: %v, want %v", i, err, step.want)
		}
	}
}
