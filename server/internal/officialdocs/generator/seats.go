package generator

import (
	"fmt"
	"io"
	"time"

	"phonghop/server/typeset"
	"phonghop/shared/datefmt"
	"phonghop/shared/discovery"
)

// SeatCard is a card placed on a person's seat. Its Link, printed as a QR code, preselects the person's name for
// sign-in. The link contains no PIN, because anyone passing by can scan it.
type SeatCard struct {
	Seat           int // 0 if not assigned
	Name, Position string
	Link           string
}

// SeatCards holds the data for a door poster and one card per seat. The output is in Vietnamese.
type SeatCards struct {
	Room, Title, Place string
	Starts             time.Time // in the tenant's time zone; zero if not planned
	Address            string    // for typing, such as "192.168.1.10:8443"
	Link               string    // content of the poster's QR code
	Code               string    // short key fingerprint, for visual comparison
	Date               time.Time
	People             []SeatCard
}

// PDF writes the poster, then the cards in the given order, eight per page.
func (s SeatCards) PDF(w io.Writer) error {
	d := typeset.New(typeset.Options{
		Title:      "Mã QR báo có mặt",
		Author:     typeset.Sanitize(s.Room),
		Subject:    typeset.Sanitize(truncate(s.Title)),
		Date:       s.Date,
		Sans:       true,
		Unnumbered: true,
		Margins:    [4]float64{10, 10, 10, 10},
	})
	if err := s.drawPoster(d); err != nil {
		return err
	}

	for n, p := range s.People {
		at := n % (slipColumns * slipRows)
		if at == 0 {
			d.NewPage()
		}
		name := fmt.Sprint("seat", n)
		if err := registerQRCode(d, name, p.Link, 3); err != nil {
			return err
		}
		s.drawCard(d, p, name, slipLeft+float64(at%slipColumns)*slipWidth, slipTop+float64(at/slipColumns)*slipHeight)
	}

	if err := d.Write(w); err != nil {
		return fmt.Errorf("seat cards: %w", err)
	}

	return nil
}

// registerQRCode adds the QR code of link to the document as an image with the given name.
func registerQRCode(d *typeset.Doc, name, link string, scale int) error {
	code, err := discovery.QRPNG(link, scale)
	if err != nil {
		return fmt.Errorf("seat cards: %w", err)
	}
	d.RegisterImage(name, code)
	return nil
}

// drawPoster draws the door poster, readable from two metres.
func (s SeatCards) drawPoster(d *typeset.Doc) error {
	if err := registerQRCode(d, "door", s.Link, 8); err != nil {
		return err
	}

	const left, wide, side = 20.0, 170.0, 140.0
	top := 18.0
	line := func(text, style string, size float64, limit int) {
		for _, l := range wrapToWidth(d, typeset.Sanitize(text), style, size, wide, limit) {
			d.DrawTextInBox(left, top, wide, l, style, size)
			top += typeset.LineHeight(size)
		}
	}

	line(s.Room, "", 14, 2)
	top += 3
	line(s.Title, "B", 22, 4)

	if !s.Starts.IsZero() {
		line(datefmt.LongTime(s.Starts)+", "+datefmt.LongDate(s.Starts), "", 14, 1)
	}

	line(s.Place, "", 14, 2)
	top += 6
	d.DrawImage("door", left+(wide-side)/2, top, side, side)
	top += side + 6
	line("Quét mã để báo có mặt", "B", 26, 1)
	top += 3

	for _, text := range []string{
		"Nối vào mạng của phòng họp, quét mã, rồi chạm “Tôi có mặt”.",
		"Không quét được: mở https://" + s.Address,
		"Mã phòng họp: " + s.Code,
	} {
		line(text, "", 13, 2)
	}

	return nil
}

func (s SeatCards) drawCard(d *typeset.Doc, p SeatCard, code string, x, y float64) {
	d.DrawCutOutRectangle(x, y, slipWidth, slipHeight)
	left := x + slipPadding
	wide := slipWidth - 2*slipPadding
	top := y + 4

	line := func(text, style string, size, width float64, limit int) {
		for _, l := range wrapToWidth(d, typeset.Sanitize(text), style, size, width, limit) {
			d.DrawTextAt(left, top, l, style, size)
			top += typeset.LineHeight(size)
		}
	}

	line(p.Name, "B", 17, wide, 2)
	line(p.Position, "", 10, wide, 2)
	d.DrawImage(code, x+slipWidth-slipPadding-slipQRSize, y+slipPINTop, slipQRSize, slipQRSize)
	top = y + slipPINTop

	narrow := wide - slipQRSize - 3
	if p.Seat > 0 {
		line("Chỗ số "+fmt.Sprint(p.Seat), "B", 17, narrow, 1)
	}

	for _, text := range []string{
		"Quét mã để vào họp và báo có mặt.",
		"Không quét được: mở https://" + s.Address,
		"Mã phòng họp: " + s.Code,
	} {
		line(text, "", 8, narrow, 3)
	}
}
