// Package signscreen implements the page on which a person signs or seals an official document digitally.
package signscreen

import (
	"io"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/official/signing"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/official"
)

// Area opens the screens of this package and holds their dependencies.
type Area struct {
	Shell *shell.Shell
	Services
	// PickKeyFile lets the user choose a PKCS #12 file. It calls onChosen only if one is chosen.
	PickKeyFile func(onChosen func(path string))
}

// Services holds the feature services that this package uses.
type Services struct{ Signing SigningService }

// SigningService is the part of signing.Service that this package uses.
type SigningService interface {
	SigningMethods() []signing.Method
	LastChoice(role official.SignerRole) signing.Choice
	FindCertificates(done func([]signing.Certificate))
	IsOtherUnitsSeal(c signing.Certificate, d signing.Document) bool
	SuggestCertificate(found []signing.Certificate, d signing.Document) signing.Certificate
	LoadImage(open func() (io.ReadCloser, error), done func([]byte, error))
	Sign(doc signing.Document, choice signing.Choice, secret string, done func(error)) (cancel func())
}

// CanSign reports whether this device has a way to sign. A tablet's browser has none, because VGCA SignService runs
// only on computers.
func (a *Area) CanSign() bool {
	d := fyne.CurrentDevice()
	return len(a.Signing.SigningMethods()) > 0 && (!d.IsBrowser() || !render.IsPhoneOrTablet())
}

// Open shows the page for signing a document, whose name is title. The page closes itself after signing. Call it only
// if CanSign is true. onPaper starts signing on paper instead, and may be nil.
func (a *Area) Open(doc signing.Document, title string, onPaper func()) {
	v := &signPage{
		Area:     a,
		document: doc,
		title:    title,
		onPaper:  onPaper,
		scroll:   pane.NewScroll(),
		secret:   input.NewPasswordField(i18n.T("sign.pin"), ""),
	}

	v.secret.OnSubmitted = func(string) { v.sign() }
	v.secret.OnCancelled = a.Shell.GoBack
	v.state.choice = a.Signing.LastChoice(doc.Role)
	a.Shell.Push(v)
	v.selectMethod(v.method())
}
