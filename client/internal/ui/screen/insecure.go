package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
)

// withInsecureBanner adds a warning above the screens if the connection is not encrypted.
func (s *Shell) withInsecureBanner(screens fyne.CanvasObject) fyne.CanvasObject {
	if !s.options.Unencrypted {
		return screens
	}
	s.insecureBanner = widget.NewBanner(widget.BannerError, i18n.T("clear.banner_short"), "", nil)
	return widget.Frame(s.insecureBanner, screens, nil)
}

// translateInsecureBanner updates the warning to the current language.
func (s *Shell) translateInsecureBanner() {
	if s.insecureBanner != nil {
		s.insecureBanner.SetText(i18n.T("clear.banner_short"))
	}
}
