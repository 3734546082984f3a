package deskui

import (
	"crypto/rand"
	"io"
	"math/big"
	"slices"
	"strconv"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/security"
)

// ShowPIN shows a person's PIN once, in large digits, so that the secretary can pass it on to that person.
func ShowPIN(h *pane.Host, name, pin string) {
	ShowPINOrAdmissionCode(h, i18n.T("signin.pin"), i18n.T("signin.pin_of", name), pin, i18n.T("desk.pin_once"))
}

// ShowPINOrAdmissionCode opens a page that shows a PIN or an admission code in large digits.
func ShowPINOrAdmissionCode(h *pane.Host, title, heading, digits, help string) {
	h.Stack.Push(
		&pane.Page{
			IsPanel: true,
			Object: pane.FormLayout(
				title,
				h.Back,
				widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("common.done"), widget.ButtonFilled, h.Back)),
				widget.NewText(heading, widget.StyleHeading.Centered()),
				widget.NewText(FormatPIN(digits), widget.StyleLargeNumber.Centered()),
				widget.NewText(help, widget.StyleSecondary.Centered()),
			),
		},
	)
}

// FormatPIN splits a PIN into groups of three digits for reading aloud.
func FormatPIN(pin string) string {
	out := ""
	for i, r := range pin {
		if i > 0 && i%3 == 0 {
			out += " "
		}
		out += string(r)
	}
	return out
}

// GeneratePIN returns a random PIN of six digits that the server accepts. It returns "" if no randomness is available.
func GeneratePIN() string { return generatePIN(rand.Reader) }

func generatePIN(random io.Reader) string {
	for {
		n, err := rand.Int(random, big.NewInt(1_000_000))
		if err != nil {
			return ""
		}

		digits := strconv.Itoa(1_000_000 + int(n.Int64()))[1:]
		distinct := len(slices.Compact(slices.Sorted(slices.Values([]byte(digits)))))
		if distinct >= 4 && !security.IsDate(digits) && !security.IsCommon(digits) {
			return digits
		}
	}
}

// ConfirmNewPIN asks before one person's PIN is replaced, and then calls set with a random PIN.
func ConfirmNewPIN(h *pane.Host, set func(pin string)) {
	ask := widget.Confirmation{
		Title:    i18n.N("pins.ask", 1),
		HelpText: i18n.T("desk.new_pin_help"),
		YesLabel: i18n.T("pins.give"),
	}
	h.Confirm(ask, func() { set(GeneratePIN()) })
}
