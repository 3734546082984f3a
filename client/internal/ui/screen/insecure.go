package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
)

// withInsecureBanner adds a warning above the screens if the connection is not encrypted.
func (s *Shell) withInsecureBanner(screens fyne.CanvasObject) fyne.CanvasObject {
	if !s.options.Unencrypted {
		return screens
	}
	s.insecureBanner = widget.NewBanner(widget.BannerError, words.T("clear.banner_short"), "", nil)
	return widget.Frame(s.insecureBanner, screens, nil)
}

// translateInsecureBanner updates the warning to the current language.
func (s *Shell) translateInsecureBanner() {
	if s.insecureBanner != nil {
		s.insecureBanner.SetText(words.T("clear.banner_short"))
	}
}
