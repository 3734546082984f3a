package sendqueue

import (
	"bytes"
	"fmt"
	"io"
	"mime"
	"net/mail"
	"strings"
	"time"
	"unicode"

	gomail "github.com/wneessen/go-mail"
)

// Attachment is a file attached to an e-mail.
type Attachment struct {
	Name      string `json:"name"`       // display name; may be non-ASCII
	MediaType string `json:"media_type"` // media type
	Data      []byte `json:"data"`
}

// Email is a complete e-mail message.
type Email struct {
	// ID is the Message-ID, such as "x@phonghop.invalid". Retries reuse it, so that mailboxes can drop duplicates.
	ID       string
	From, To mail.Address
	Date     time.Time // in the time zone to display
	Subject  string
	Text     string
	// Calendar is an optional iCalendar object, and CalendarMethod is its iTIP method.
	Calendar       []byte
	CalendarMethod string
	Attachments    []Attachment
}

// Write writes the message in RFC 5322 format, as ASCII lines ending in CRLF.
func (m Email) Write(w io.Writer) error {
	from := sanitizeAddress(m.From)
	to := sanitizeAddress(m.To)
	out := gomail.NewMsg(gomail.WithNoDefaultUserAgent())
	out.FromMailAddress(&from)
	out.ToMailAddress(&to)
	out.Subject(sanitizeHeader(m.Subject))
	out.SetDateWithValue(m.Date)
	out.SetMessageIDWithValue(sanitizeHeader(m.ID))
	out.SetBodyString(gomail.TypeTextPlain, strings.ToValidUTF8(m.Text, "?"))

	if len(m.Calendar) > 0 { // Outlook and Gmail expect the calendar as an alternative to the text
		out.AddAlternativeString(
			gomail.ContentType("text/calendar; method="+m.CalendarMethod),
			string(m.Calendar),
			gomail.WithPartEncoding(gomail.EncodingB64),
		)
	}

	for _, f := range m.Attachments {
		if err := out.AttachReader("", bytes.NewReader(f.Data), attachmentHeaders(f)); err != nil {
			return fmt.Errorf("attach %s: %w", f.Name, err)
		}
	}

	_, err := out.WriteTo(w)
	return err
}

// attachmentHeaders encodes non-ASCII file names as RFC 2231 specifies. The go-mail library uses a different encoding
// by default, which only some mail clients understand.
func attachmentHeaders(f Attachment) gomail.FileOption {
	disposition := mime.FormatMediaType("attachment", map[string]string{"filename": sanitizeHeader(f.Name)})
	return func(out *gomail.File) {
		out.Header.Set("Content-Type", f.MediaType)
		out.Header.Set("Content-Disposition", strings.Replace(disposition, "; ", ";\r\n ", 1))
	}
}

// sanitizeAddress makes an address safe for a header. It removes backslashes from the name, because a backslash would
// escape the next character.
func sanitizeAddress(a mail.Address) mail.Address {
	return mail.Address{Name: sanitizeHeader(strings.ReplaceAll(a.Name, `\`, " ")), Address: sanitizeHeader(a.Address)}
}

// sanitizeHeader makes text safe to use as a header value. The result cannot inject further headers, and mail clients
// do not mistake it for an RFC 2047 encoded word.
func sanitizeHeader(s string) string {
	words := strings.FieldsFunc(strings.ToValidUTF8(s, "?"), func(r rune) bool {
		return r == 0x7f || !unicode.IsGraphic(r) || unicode.IsSpace(r)
	})
	return strings.ReplaceAll(strings.Join(words, " "), "=?", "= ?")
}
