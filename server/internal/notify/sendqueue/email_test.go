package sendqueue

import (
	"bytes"
	"encoding/base64"
	"io"
	"mime"
	"mime/multipart"
	"mime/quotedprintable"
	"net/mail"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/workday"
)

func sampleMessage() Email {
	return Email{
		ID: "a1.p7@hailam.gov.vn",
		From: mail.Address{
			Name:    "Văn phòng Ủy ban nhân dân thành phố Hải Lam, tỉnh Quảng Ninh",
			Address: "vanphong@hailam.gov.vn",
		},
		To:             mail.Address{Name: "Nguyễn Thị Hồng Hạnh", Address: "hanh@hailam.gov.vn"},
		Date:           time.Date(2026, 11, 20, 8, 30, 0, 0, workday.VietnamTimeZone),
		Subject:        "Giấy mời dự Phiên họp thường kỳ tháng 11 của Ủy ban nhân dân thành phố Hải Lam nhiệm kỳ 2026-2031",
		Text:           "Kính gửi: Nguyễn Thị Hồng Hạnh\n\nTrân trọng kính mời.\n.\nMột dòng = một ý.",
		Calendar:       []byte("BEGIN:VCALENDAR\r\nEND:VCALENDAR\r\n"),
		CalendarMethod: "REQUEST",
		Attachments: []Attachment{
			{Name: "Giấy mời.pdf", MediaType: "application/pdf", Data: bytes.Repeat([]byte("%PDF-"), 100)},
			{Name: "lich.ics", MediaType: "application/ics", Data: []byte("x")},
		},
	}
}

func encodeMessage(t *testing.T, m Email) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := m.Write(&b); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func TestMessageRoundTrip(t *testing.T) {
	m := sampleMessage()
	got, err := mail.ReadMessage(bytes.NewReader(encodeMessage(t, m)))
	if err != nil {
		t.Fatal(err)
	}
	if s, err := new(mime.WordDecoder).DecodeHeader(got.Header.Get("Subject")); err != nil || s != m.Subject {
		t.Errorf("the subject is %q, %v", s, err)
	}

	for name, want := range map[string]mail.Address{"From": m.From, "To": m.To} {
		if list, err := got.Header.AddressList(name); err != nil || len(list) != 1 || *list[0] != want {
			t.Errorf("%s is %v, %v", name, list, err)
		}
	}

	if at, err := got.Header.Date(); err != nil || !at.Equal(m.Date) {
		t.Errorf("the date is %v, %v", at, err)
	}

	mixed := multipartReader(t, got.Header.Get("Content-Type"), got.Body, "multipart/mixed")
	first := nextPart(t, mixed)
	alternatives := multipartReader(t, first.Header.Get("Content-Type"), first, "multipart/alternative")
	text := nextPart(t, alternatives)

	// NextRawPart returns the body still in quoted-printable encoding, so decode it here.
	decoded, err := io.ReadAll(quotedprintable.NewReader(text))
	if err != nil || strings.ReplaceAll(string(decoded), "\r\n", "\n") != m.Text {
		t.Errorf("the text is %q, %v", decoded, err)
	}

	calendarPart := nextPart(t, alternatives)
	mediaType, params, err := mime.ParseMediaType(calendarPart.Header.Get("Content-Type"))
	if err != nil ||
		mediaType != "text/calendar" ||
		params["method"] != "REQUEST" ||
		params["charset"] != "UTF-8" ||
		!bytes.Equal(decodeBase64(t, calendarPart), m.Calendar) {
		t.Errorf("the calendar's entry is %s with %v, %v", mediaType, params, err)
	}

	for _, want := range m.Attachments {
		f := nextPart(t, mixed)
		if f.FileName() != want.Name || f.Header.Get("Content-Type") != want.MediaType || !bytes.Equal(decodeBase64(t, f), want.Data) {
			t.Errorf("attachment %s arrived as %s, or with other content", want.Name, f.FileName())
		}
	}

	if _, err := mixed.NextRawPart(); err != io.EOF { //nolint:errorlint // returned unwrapped
		t.Errorf("NextRawPart after the last attachment: %v, want EOF", err)
	}
}

func multipartReader(t *testing.T, mediaType string, body io.Reader, want string) *multipart.Reader {
	t.Helper()
	got, params, err := mime.ParseMediaType(mediaType)
	if err != nil || got != want {
		t.Fatalf("Content-Type = %s, want %s (error %v)", mediaType, want, err)
	}
	return multipart.NewReader(body, params["boundary"])
}

func nextPart(t *testing.T, from *multipart.Reader) *multipart.Part {
	t.Helper()
	p, err := from.NextRawPart()
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func decodeBase64(t *testing.T, p io.Reader) []byte {
	t.Helper()
	data, err := io.ReadAll(base64.NewDecoder(base64.StdEncoding, p))
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// A message must consist of short ASCII lines, because old mail servers truncate long lines and support only ASCII.
func TestMessageLinesAreShortASCII(t *testing.T) {
	raw := encodeMessage(t, sampleMessage())
	for line := range strings.SplitSeq(strings.TrimSuffix(string(raw), "\r\n"), "\r\n") {
		if len(line) > 78 || strings.ContainsAny(line, "\r\n") {
			t.Errorf("%d bytes: %q", len(line), line)
		}
		for i := range len(line) {
			if line[i] > 0x7e {
				t.Fatalf("line is not ASCII: %q", line)
			}
		}
	}
}

func TestNoHeaderInjection(t *testing.T) {
	m := sampleMessage()
	m.Subject = "x\r\nBcc: a@b.vn"
	m.To.Name = "An\r\n\r\nthân"
	m.ID = "1\r\nBcc: c@d.vn"
	m.Attachments[0].Name = "a\r\nX-Y: z.pdf"

	got, err := mail.ReadMessage(bytes.NewReader(encodeMessage(t, m)))
	if err != nil {
		t.Fatal(err)
	}
	if got.Header.Get("Bcc") != "" || got.Header.Get("Content-Type") == "" || bytes.Contains(encodeMessage(t, m), []byte("\nX-Y")) {
		t.Errorf("got.Header = %v", got.Header)
	}
}

func FuzzHeaders(f *testing.F) {
	for _, s := range []string{"", "An", `"An" <x>`, "=?utf-8?q?=41?=", strings.Repeat("ở", 60), strings.Repeat("a", 200), "a, b; c"} {
		f.Add(s)
	}

	f.Fuzz(func(t *testing.T, s string) {
		m := sampleMessage()
		m.Subject, m.To.Name = s, s

		got, err := mail.ReadMessage(bytes.NewReader(encodeMessage(t, m)))
		if err != nil {
			t.Fatal(err)
		}

		want := sanitizeHeader(s)
		name := sanitizeAddress(m.To).Name
		if decoded, err := new(mime.WordDecoder).DecodeHeader(got.Header.Get("Subject")); err != nil || decoded != want {
			t.Errorf("%q became %q, %v", s, decoded, err)
		}
		if list, err := got.Header.AddressList("To"); err != nil || len(list) != 1 || list[0].Name != name {
			t.Errorf("%q became %v, %v", s, list, err)
		}
	})
}
