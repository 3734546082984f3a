package serverstatus

import (
	"net/url"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// timestampServerID is the ID of the row that opens the form.
const timestampServerID = "timestamp-server"

func timestampServerRow(address string) table.Row {
	detail := ""
	if address == "" {
		address = i18n.T("trust.timestamps_unset")
		detail = i18n.T("trust.timestamps_none")
	}
	return table.Row{ID: timestampServerID, Cells: []table.Cell{{Text: address}, {Text: i18n.T("trust.timestamps")}, {Text: detail}, {}}}
}

// timestampNotes says how the latest test of the timestamp server ended.
func (p *trustPage) timestampNotes() []fyne.CanvasObject {
	var text string
	kind := widget.BannerError
	switch test := p.timestampTest; {
	case test.Trusted:
		kind = widget.BannerSuccess
		text = i18n.T("trust.timestamps_work", test.Authority, display.FormatDateTime(test.At))
	case test.Error != "":
		text = i18n.T("trust.timestamps_failed", p.trust.Value.TimestampServer, test.Error)
	case !test.At.IsZero():
		text = i18n.T("trust.timestamps_untrusted", test.Authority)
	default:
		return nil
	}

	return []fyne.CanvasObject{widget.NewBanner(kind, text, "", nil)}
}

func (p *trustPage) openTimestampForm() {
	f := form.New(p.host, "timestamp-server")
	address := f.AddInput(i18n.T("trust.timestamps_address"), "", p.trust.Value.TimestampServer, false, protocol.MaxTimestampURL)
	address.Field.SetHelp(i18n.T("common.example", "http://tsa.example.vn"))

	address.Validate = func(text string) string {
		if !isValidTimestampURL(text) {
			return i18n.T("trust.timestamps_bad_address")
		}
		return ""
	}

	f.Save = func() error {
		done := f.BeginRequest(func() { p.trust.Reload() })
		pane.Fetch(p.host, protocol.SetTimestampServer.With(protocol.TimestampServer{URL: address.Value()}),
			func(status protocol.TimestampServerStatus, err error) {
				p.timestampTest = status
				p.wasSaved = false
				p.changeErr = nil
				done(err)
			})
		return nil
	}

	f.Open(
		i18n.T("trust.timestamps"),
		i18n.T("trust.timestamps_save"),
		widget.NewText(i18n.T("trust.timestamps_help"), widget.StyleSecondary),
		address.Field,
	)
}

// isValidTimestampURL reports whether text is an HTTP or HTTPS address with a host and without credentials.
func isValidTimestampURL(text string) bool {
	u, err := url.Parse(text)
	if err != nil {
		return false
	}
	isHTTP := u.Scheme == "http" || u.Scheme == "https"
	return isHTTP && u.Hostname() != "" && u.User == nil
}
