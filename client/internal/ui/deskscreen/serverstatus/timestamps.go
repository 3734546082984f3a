package serverstatus

import (
	"net/url"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// timestampNotes says which timestamp server the room has, and how its latest test ended.
func (p *trustPage) timestampNotes() []fyne.CanvasObject {
	address, test := p.trust.Value.TimestampServer, p.timestampTest
	kind, text := widget.BannerInfo, i18n.T("trust.timestamps_server", address)
	switch {
	case !p.trust.IsLoaded:
		return nil
	case address == "":
		text = i18n.T("trust.timestamps_none")
	case test.Trusted:
		kind, text = widget.BannerSuccess, i18n.T("trust.timestamps_work", test.Authority, display.FormatDateTime(test.At))
	case test.Error != "":
		kind, text = widget.BannerError, i18n.T("trust.timestamps_failed", address, test.Error)
	case !test.At.IsZero():
		kind, text = widget.BannerError, i18n.T("trust.timestamps_untrusted", test.Authority)
	}
	return []fyne.CanvasObject{widget.NewBanner(kind, text, "", nil)}
}

func (p *trustPage) openTimestampForm() {
	f := form.New(p.host, "timestamp-server")
	address := f.AddInput(i18n.T("trust.timestamps_address"), "", p.trust.Value.TimestampServer, false, protocol.MaxTimestampURL)
	address.Field.SetHelp(i18n.T("common.example", "http://tsa.example.vn"))
	address.Validate = func(text string) string {
		if u, err := url.Parse(text); err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Hostname() == "" || u.User != nil {
			return i18n.T("trust.timestamps_bad_address")
		}
		return ""
	}
	f.Save = func() error {
		done := f.BeginRequest(func() { p.trust.Reload() })
		pane.Fetch(p.host, protocol.SetTimestampServer.With(protocol.TimestampServer{URL: address.Value()}),
			func(status protocol.TimestampServerStatus, err error) {
				p.timestampTest, p.wasSaved, p.changeErr = status, false, nil
				done(err)
			})
		return nil
	}
	f.Open(i18n.T("trust.timestamps"), i18n.T("trust.timestamps_save"), widget.NewText(i18n.T("trust.timestamps_help"), widget.StyleSecondary), address.Field)
}
