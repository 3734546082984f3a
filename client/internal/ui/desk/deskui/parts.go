// Package deskui has the small parts that several packages of the secretary's screen share: PersonPicker, the page that
// shows a new PIN, contact fields and connection banners. It calls no services.
package deskui

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/roster"
)

// ConnectionBanners returns the banners for an abnormal connection state, or nil if the connection is live.
func ConnectionBanners(status agenda.Status) []fyne.CanvasObject {
	switch status.ConnState {
	case session.ConnOffline:
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerOffline, i18n.T("desk.offline"), "", nil)}
	case session.ConnEnded:
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerError, i18n.Refusal(status.EndErrorCode), "", nil)}
	case session.ConnConnecting:
		return []fyne.CanvasObject{widget.NewWrappingRow(8, widget.NewChip(i18n.T("state.connecting"), widget.ChipNeutral))}
	}

	return nil
}

// TextLineWithIcon returns a line of text with an icon before it.
func TextLineWithIcon(icon icons.Name, text string) fyne.CanvasObject {
	return widget.Row(10, 1, widget.NewIcon(icon, theme.SecondaryTextColor, 22), widget.NewText(text, widget.StyleBody))
}

// AddContactInputs adds the e-mail and phone fields to the form.
func AddContactInputs(f *form.Form, c roster.Contact) (mail, phone *form.Input) {
	mail = f.AddInput(i18n.T("emails.mail"), "", c.Mail, false, roster.MaxMail)
	phone = f.AddInput(i18n.T("emails.phone"), "", c.Phone, false, 2*roster.MaxPhone)
	check := func(bad string, of func(string) roster.Contact) func(string) string {
		return func(typed string) string {
			if _, err := of(typed).Normalize(); err != nil {
				return i18n.T(bad)
			}
			return ""
		}
	}

	mail.Validate = check("emails.bad_mail", func(typed string) roster.Contact { return roster.Contact{Mail: typed} })
	phone.Validate = check("emails.bad_phone", func(typed string) roster.Contact { return roster.Contact{Phone: typed} })
	return mail, phone
}

// FieldValuesByFrequency returns the distinct values of one field, such as the unit, among the given people. The most
// frequent value comes first. Values from defaults that nobody has are appended.
func FieldValuesByFrequency(people []device.PersonRow, field func(device.PersonRow) string, defaults []string) []string {
	count := map[string]int{}
	var out []string
	for _, p := range people {
		if s := field(p); s != "" {
			if count[s] == 0 {
				out = append(out, s)
			}
			count[s]++
		}
	}

	slices.SortStableFunc(out, func(a, b string) int { return count[b] - count[a] })
	for _, s := range defaults {
		if count[s] == 0 {
			out = append(out, s)
		}
	}

	return out
}

// JobTitleOf returns a person's position, for FieldValuesByFrequency.
func JobTitleOf(p device.PersonRow) string { return p.Position }
