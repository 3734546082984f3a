package generator_test

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/officialdocs/generator"
)

const checkInLink = "https://192.168.1.10:8443/join?person=p-0123456789abcdef&fp=q83vEjRWeJCrze8SNFZ4kKvN7xI0VniQq83vEjRWeJA&check_in=m-0123456789abcdef&id=room-4tq"

func seatCards(people int) generator.SeatCards {
	s := generator.SeatCards{
		Room:    "Phòng họp A - Trụ sở Ủy ban nhân dân",
		Title:   "Phiên họp thường kỳ tháng 11 năm 2026",
		Place:   "Phòng họp số 1",
		Address: "192.168.1.10:8443",
		Link:    checkInLink,
		Code:    "KH7Q-2M4T-XW9P",
		Date:    time.Date(2026, 11, 23, 8, 0, 0, 0, time.UTC),
		Starts:  time.Date(2026, 11, 24, 8, 0, 0, 0, time.UTC),
	}

	for n := range people {
		s.People = append(s.People, generator.SeatCard{
			Seat:     n + 1,
			Name:     "Nguyễn Thị Ưỡn Ễnh",
			Position: "Phó Chủ tịch Ủy ban nhân dân tỉnh",
			Link:     checkInLink + fmt.Sprint(n),
		})
	}

	return s
}

// One door poster, then eight cards per page, even with very long names.
func TestSeatCards(t *testing.T) {
	s := seatCards(9)
	s.People[3] = generator.SeatCard{
		Name:     strings.Repeat("Công Tằng Tôn Nữ ", 7),
		Position: strings.Repeat("Phó Trưởng ban ", 12),
		Link:     checkInLink,
	}

	var out bytes.Buffer
	if err := s.PDF(&out); err != nil {
		t.Fatal(err)
	}
	if n := bytes.Count(out.Bytes(), []byte("/Type /Page\n")); n != 3 {
		t.Errorf("%d pages", n)
	}

	if file := os.Getenv("SEATS_PDF"); file != "" { // for manual review
		if err := os.WriteFile(file, out.Bytes(), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	s.People[0].Link = strings.Repeat("x", 5000)
	if err := s.PDF(&out); err == nil {
		t.Error("a link that no QR code can hold makes a card")
	}
}

func TestSeatCardsFor2000People(t *testing.T) {
	var out bytes.Buffer
	began := time.Now()
	if err := seatCards(2000).PDF(&out); err != nil {
		t.Fatal(err)
	}
	if n := bytes.Count(out.Bytes(), []byte("/Type /Page\n")); n != 251 || out.Len() > 16<<20 {
		t.Errorf("%d pages of %d bytes", n, out.Len())
	}

	t.Logf("%d bytes in %v", out.Len(), time.Since(began))
}
