package generator

import (
	"fmt"
	"io"
	"strings"
	"time"

	"phonghop/server/typeset"
	"phonghop/shared/discovery"
	"phonghop/shared/domain/org"
)

// PINSlip is the printed handout with one person's sign-in PIN.
type PINSlip struct{ Name, Position, Unit, PIN string }

// PINSlips holds the data for pages of PIN slips to be cut apart. The output is in Vietnamese.
type PINSlips struct {
	Room    string
	Address string // for typing, such as "192.168.1.10:8443"
	Link    string // content of the QR code
	Code    string // short key fingerprint, for visual comparison
	Date    time.Time
	People  []PINSlip
}

// Layout of the slips on an A4 page, in millimetres.
const (
	slipColumns, slipRows = 2, 4
	slipWidth, slipHeight = 95.0, 68.0
	slipLeft, slipTop     = 10.0, 12.5
	slipPadding           = 6.0
	slipQRSize            = 31.0
	slipPINTop            = 29.0 // from the top of the slip
)

// PDF writes the slips.
func (s PINSlips) PDF(w io.Writer) error {
	code, err := discovery.QRPNG(s.Link, 6)
	if err != nil {
		return fmt.Errorf("slips: %w", err)
	}

	d := typeset.New(typeset.Options{
		Title:      "Phiếu mã PIN",
		Author:     typeset.Sanitize(s.Room),
		Date:       s.Date,
		Sans:       true,
		Unnumbered: true,
		Margins:    [4]float64{10, 10, 10, 10},
	})

	d.RegisterImage("join", code)
	for n, p := range s.People {
		at := n % (slipColumns * slipRows)
		if n > 0 && at == 0 {
			d.NewPage()
		}
		s.draw(d, p, slipLeft+float64(at%slipColumns)*slipWidth, slipTop+float64(at/slipColumns)*slipHeight)
	}

	if err := d.Write(w); err != nil {
		return fmt.Errorf("slips: %w", err)
	}

	return nil
}

func (s PINSlips) draw(d *typeset.Doc, p PINSlip, x, y float64) {
	d.DrawCutOutRectangle(x, y, slipWidth, slipHeight)
	left := x + slipPadding
	wide := slipWidth - 2*slipPadding
	top := y + 4

	line := func(text, style string, size, width float64, limit int) {
		for _, l := range wrapToWidth(d, text, style, size, width, limit) {
			d.DrawTextAt(left, top, l, style, size)
			top += typeset.LineHeight(size)
		}
	}

	line(typeset.Sanitize(s.Room), "", 8, wide, 1)
	line(typeset.Sanitize(p.Name), "B", 13, wide, 2)
	line(typeset.Sanitize(org.TitleWithUnit(p.Position, p.Unit)), "", 9, wide, 2)
	beside := y + slipPINTop
	d.DrawImage("join", x+slipWidth-slipPadding-slipQRSize, beside, slipQRSize, slipQRSize)
	top = beside
	narrow := wide - slipQRSize - 3
	line("Mã PIN", "", 9, narrow, 1)
	line(groupDigits(p.PIN), "B", 21, narrow, 2)

	for _, text := range s.steps() {
		line(typeset.Sanitize(text), "", 7.5, narrow, 3)
	}
}

// wrapToWidth wraps text into at most limit lines of the given width, ending with an ellipsis if it is too long.
func wrapToWidth(d *typeset.Doc, text, style string, size, width float64, limit int) (lines []string) {
	lines = d.WrapText(text, style, size, width)
	if len(lines) > limit {
		lines = append(lines[:limit-1], lines[limit-1]+" …")
	}
	return lines
}

// groupDigits formats a numeric PIN in groups of three digits. A PIN that contains other characters is not grouped.
func groupDigits(pin string) string {
	if strings.Trim(pin, "0123456789") != "" {
		return typeset.Sanitize(pin)
	}

	var b strings.Builder
	for i, r := range pin {
		if i > 0 && i%3 == 0 {
			b.WriteByte(' ')
		}
		b.WriteRune(r)
	}

	return b.String()
}

// InstructionsPDF writes one page, for the door of the hall, that says how to connect a device. It ignores People.
func (s PINSlips) InstructionsPDF(w io.Writer) error {
	code, err := discovery.QRPNG(s.Link, 12)
	if err != nil {
		return fmt.Errorf("instructions: %w", err)
	}

	const title, codeSide = "Hướng dẫn kết nối", 100.0
	d := typeset.New(typeset.Options{
		Title:    title,
		Author:   typeset.Sanitize(s.Room),
		Date:     s.Date,
		Sans:     true,
		BodySize: 16,
	})

	d.Paragraph(title, typeset.ParagraphStyle{Size: 26, Style: "B", Align: "C"})
	d.Paragraph(typeset.Sanitize(s.Room), typeset.ParagraphStyle{Align: "C", After: 10})
	for _, step := range s.steps() {
		d.Paragraph(typeset.Sanitize(step), typeset.ParagraphStyle{Align: "L"})
	}

	d.RegisterImage("join", code)
	d.DrawImage("join", d.LeftMargin()+(d.ContentWidth()-codeSide)/2, d.Y()+5, codeSide, codeSide)
	return d.Write(w)
}

func (s PINSlips) steps() []string {
	return []string{
		"1. Nối vào mạng của phòng họp.",
		"2. Quét mã QR, hoặc mở https://" + s.Address,
		"3. Chọn tên, nhập mã PIN.",
		"Mã phòng họp: " + s.Code,
	}
}
