package signscreen

import (
	"bytes"
	"errors"
	"image/color"
	"path/filepath"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/official/signing"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// CanSign reports whether this device has a way to sign. A tablet's browser has none, because VGCA SignService runs
// only on computers.
func CanSign(env shell.Env) bool {
	d := fyne.CurrentDevice()
	return len(env.Signing.SigningMethods()) > 0 && (!d.IsBrowser() || !render.IsPhoneOrTablet())
}

var _ = shell.Handle(openSignature)

// openSignature shows the page for signing a document. The page closes itself after signing. CanSign must be true.
func openSignature(env shell.Env, r route.Signature) {
	v := &signPage{
		Env:      env,
		document: r.Document,
		title:    r.Title,
		onPaper:  r.OnPaper,
		scroll:   pane.NewScroll(),
		secret:   input.NewPasswordField(i18n.T("sign.pin"), ""),
	}

	v.secret.OnSubmitted = func(string) { v.sign() }
	v.secret.OnCancelled = env.Shell.GoBack
	v.state.choice = env.Signing.LastChoice(r.Document.Role)
	env.Shell.Push(v)
	v.selectMethod(v.method())
}

// signPage asks how to sign, and for the PIN. It starts with the person's last choice and with the PIN field focused.
type signPage struct {
	pane.PanelView
	shell.Env
	document signing.Document
	title    string
	onPaper  func() // may be nil
	state    pageState
	secret   *input.TextField
	scroll   *widget.Scroll
	cancel   func() // stops the signing in progress; may be nil
	closed   bool
}

type pageState struct {
	choice             signing.Choice
	certificates       []signing.Certificate // on the tokens that are plugged in
	searching, signing bool
	problem            string
}

var (
	methodLabelKeys = map[signing.Method]string{
		signing.Token:       "sign.with_token",
		signing.KeyFile:     "sign.with_file",
		signing.SignService: "sign.with_service",
	}
	roleTextKeys = map[official.SignerRole]string{
		official.SecretarySigner: "sign.as_secretary",
		official.ChairSigner:     "sign.as_chair",
		official.Seal:            "sign.as_seal",
	}
)

// textFor returns one text for a signature and another for the seal.
func (v *signPage) textFor(signatureKey, sealKey string) string {
	if v.document.Role == official.Seal {
		return i18n.T(sealKey)
	}
	return i18n.T(signatureKey)
}

func (v *signPage) Title() string { return v.textFor("sign.title", "sign.seal_title") }

func (v *signPage) Model() any { return v.state }

func (v *signPage) Close() {
	v.closed = true
	v.secret.SetText("")
	if v.cancel != nil {
		v.cancel()
	}
}

// method returns the chosen method, or the first one of this device.
func (v *signPage) method() signing.Method {
	methods := v.Signing.SigningMethods()
	return methods[max(slices.Index(methods, v.state.choice.Method), 0)]
}

func (v *signPage) Draw() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	if v.state.problem != "" {
		objects = append(objects, widget.NewBanner(widget.BannerError, v.state.problem, "", nil))
	}

	helpKey := roleTextKeys[v.document.Role]
	if v.document.Ref.Type == official.Answer {
		helpKey = "consultation.sign_help"
	}

	objects = append(objects, widget.NewText(v.title, widget.StyleHeading), helpText(i18n.T(helpKey)))
	label := v.textFor("sign.sign", "sign.seal")
	if v.state.signing {
		label = i18n.T("sign.busy")
	}

	if v.state.signing && v.method() == signing.SignService {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.T("sign.service_waiting"), "", nil))
	} else if !v.state.signing {
		objects = append(objects, v.buildForm()...)
	}

	sign := widget.NewButton(label, widget.ButtonFilled, v.sign).WithIcon(icons.ShieldCheck)
	sign.SetEnabled(v.canSign())

	h := widget.PageHeader{Title: v.Title(), Actions: []fyne.CanvasObject{sign}}
	if v.onPaper != nil && !v.state.signing {
		h.Actions = slices.Insert(
			h.Actions,
			0,
			fyne.CanvasObject(widget.NewButton(i18n.T("issuing.sign_on_paper"), widget.ButtonTinted, func() {
				v.Shell.Pop()
				v.onPaper()
			})),
		)
	}

	return v.Shell.ActionPage(h, pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...))
}

func helpText(text string) fyne.CanvasObject {
	return widget.NewText(text, widget.StyleBody.Colored(theme.SecondaryTextColor))
}

func (v *signPage) buildForm() (objects []fyne.CanvasObject) {
	if methods := v.Signing.SigningMethods(); len(methods) > 1 {
		var labels []string
		for _, m := range methods {
			labels = append(labels, i18n.T(methodLabelKeys[m]))
		}
		selected := slices.Index(methods, v.method())
		objects = append(objects, input.NewChoice(labels, selected, func(i int) { v.selectMethod(methods[i]) }))
	}

	switch v.method() {
	case signing.Token:
		v.secret.SetLabel(i18n.T("sign.pin"))
		objects = append(objects, v.buildCertificates()...)
	case signing.KeyFile:
		v.secret.SetLabel(i18n.T("sign.password"))
		objects = append(objects, v.buildKeyFile())
	default:
		return append(objects, widget.NewText(i18n.T("sign.service_help"), widget.StyleBody))
	}

	return append(objects, v.secret, v.buildImage())
}

// buildCertificates lists the certificates that were found, and the chosen one even if its token is not plugged in.
func (v *signPage) buildCertificates() (objects []fyne.CanvasObject) {
	all := v.state.certificates
	chosen := v.state.choice.Certificate

	isChosen := func(c signing.Certificate) bool { return c.Fingerprint == chosen.Fingerprint }
	if chosen.Fingerprint != "" && !slices.ContainsFunc(all, isChosen) {
		all = append([]signing.Certificate{chosen}, all...)
	}

	for _, c := range all {
		card := widget.CardData{
			Badge:    widget.Badge{Icon: icons.KeyRound, IsCurrent: isChosen(c)},
			Title:    c.Subject,
			Selected: isChosen(c),
			Subtitle: i18n.T("sign.certificate", c.Issuer, datefmt.Date(c.NotAfter.Local())),
		}

		objects = append(objects, widget.NewCard(card, func() {
			v.change(func() {
				v.state.choice.Certificate = c
				v.state.problem = ""
			})
		}))
	}

	isChosenMissing := !slices.ContainsFunc(v.state.certificates, isChosen)
	lacksToken := isChosenMissing && (chosen.Fingerprint != "" || len(all) == 0)
	switch {
	case v.state.searching && len(all) == 0:
		objects = append(objects, helpText(i18n.T("sign.searching")))
	case !v.state.searching && lacksToken:
		objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.T("sign.no_token"), i18n.T("sign.search"), v.findCertificates))
	case !v.state.searching && chosen.Fingerprint == "":
		objects = append(objects, widget.NewBanner(
			widget.BannerInfo,
			i18n.T("sign.choose_certificate"),
			i18n.T("sign.search"),
			func() { v.selectMethod(signing.Token) },
		))
	}

	return objects
}

func (v *signPage) buildKeyFile() fyne.CanvasObject {
	card := widget.CardData{Badge: widget.Badge{Icon: icons.FolderOpen}, Title: i18n.T("sign.choose_file"), ShowChevron: true}
	if path := v.state.choice.FilePath; path != "" {
		card.Subtitle = card.Title
		card.Title = filepath.Base(path)
	}
	return widget.NewCard(card, func() {
		v.Shell.Files.PickKeyFile(func(path string) {
			v.change(func() { v.state.choice.FilePath = path })
		})
	})
}

func (v *signPage) buildImage() fyne.CanvasObject {
	buttons := []fyne.CanvasObject{widget.NewButton(i18n.T("sign.choose_image"), widget.ButtonTinted, v.chooseImage).WithIcon(icons.Upload)}
	preview := helpText(i18n.T("sign.no_image"))
	if data := v.state.choice.Image; len(data) > 0 {
		picture := canvas.NewImageFromReader(bytes.NewReader(data), "signature.png")
		picture.FillMode = canvas.ImageFillContain
		picture.SetMinSize(fyne.NewSquareSize(110))
		preview = container.NewStack(canvas.NewRectangle(color.White), picture) // like paper, also in dark mode
		remove := func() {
			v.change(func() { v.state.choice.Image = nil })
		}
		buttons = append(buttons, widget.NewButton(i18n.T("common.remove"), widget.ButtonTinted, remove).WithIcon(icons.Trash2))
	}

	return widget.Column(
		theme.Gap,
		widget.NewText(v.textFor("sign.image", "sign.seal_image"), widget.StyleStrong),
		preview,
		widget.NewWrappingRow(theme.Gap, buttons...),
	)
}

// change applies a change of the state, redraws the page and focuses the PIN field. It does nothing once the page is
// closed.
func (v *signPage) change(apply func()) {
	if v.closed {
		return
	}

	apply()
	v.Shell.Update()
	if v.Shell.TopView() == pane.View(v) && !v.state.signing && v.method() != signing.SignService {
		v.Shell.Window.Canvas().Focus(v.secret.Focusable())
		if v.state.problem == "" {
			v.scroll.ScrollIntoView(v.secret)
		}
	}
}

func (v *signPage) selectMethod(m signing.Method) {
	v.secret.SetText("") // a file's password must not use up one of the token's attempts
	v.change(func() {
		v.state.choice.Method = m
		v.state.problem = ""
	})
	if m == signing.Token {
		v.findCertificates()
	}
}

// findCertificates searches the tokens. If no certificate is selected, it selects the signer's own, and never one
// with another person's name, because the PIN would go to that person's token.
func (v *signPage) findCertificates() {
	v.change(func() { v.state.searching = true })
	v.Signing.FindCertificates(func(found []signing.Certificate) {
		mainthread.DoAfterTap(func() {
			v.change(func() {
				v.state.searching = false
				v.state.certificates = found

				isWrongSeal := func(c signing.Certificate) bool { return v.Signing.IsOtherUnitsSeal(c, v.document) }
				if isWrongSeal(v.state.choice.Certificate) {
					v.state.choice.Image = nil // the saved image is the seal of another issuer
				}

				if chosen := &v.state.choice.Certificate; chosen.Fingerprint == "" || isWrongSeal(*chosen) {
					*chosen = v.Signing.SuggestCertificate(slices.DeleteFunc(slices.Clone(found), isWrongSeal), v.document)
					if chosen.Fingerprint == "" && slices.ContainsFunc(found, isWrongSeal) {
						v.state.problem = i18n.T("issuing.other_seal")
					}
				}

				for _, c := range found {
					if c.Fingerprint == v.state.choice.Certificate.Fingerprint {
						v.state.choice.Certificate = c // also if only its driver has changed
					}
				}
			})
		})
	})
}

func (v *signPage) chooseImage() {
	v.Shell.Files.Pick(false, func(files []desk.File) {
		if len(files) == 0 {
			return
		}

		v.Signing.LoadImage(files[0].Open, func(data []byte, err error) {
			mainthread.DoAfterTap(func() {
				if err != nil {
					v.showProblem(err)
					return
				}
				v.change(func() {
					v.state.choice.Image = data
					v.state.problem = ""
				})
			})
		})
	})
}

func (v *signPage) showProblem(err error) {
	text := i18n.ErrorMessage(err)
	if e, ok := errors.AsType[*session.Error](err); ok && e.Code == signing.CodeSignServiceFailed && e.Detail != "" {
		text += "\n" + e.Detail
	}

	v.change(func() {
		v.state.signing = false
		v.state.problem = text
	})
	v.scroll.ScrollToTop()
}

func (v *signPage) canSign() bool {
	if v.state.signing {
		return false
	}

	switch c := v.state.choice; c.Method {
	case signing.SignService:
		return true
	case signing.Token:
		return c.Certificate.Fingerprint != ""
	case signing.KeyFile:
		return c.FilePath != ""
	default:
		return false
	}
}

func (v *signPage) sign() {
	secret := v.secret.Text()
	if !v.canSign() {
		return
	}

	if secret == "" && v.method() == signing.Token {
		v.change(func() { v.state.problem = i18n.T("sign.enter_pin") })
		return
	}

	v.secret.SetText("")
	v.signWith(secret)
}

// offerBinding asks the signer to confirm the certificate with which they have just tried to sign, and then signs again.
// It shows the refusal only if there is nothing that they can confirm.
func (v *signPage) offerBinding(secret string, refusal error) {
	pane.Fetch(v.Shell.Host, protocol.ListBindings.At(), func(all protocol.Bindings, _ error) {
		i := slices.IndexFunc(all.Bindings, func(b protocol.Binding) bool { return b.Own })
		if i < 0 || v.closed {
			v.showProblem(refusal)
			return
		}

		v.change(func() { v.state.signing = false })
		if session.CodeOf(refusal) != protocol.CodeCertificateUnbound {
			v.showProblem(refusal) // SignService may have failed for another reason
		}

		ask, request := nextChange(all.Bindings[i])
		v.Shell.Confirm(ask, func() {
			v.Shell.Host.Send(request.Call, func(err error) {
				if err != nil {
					v.showProblem(err)
				} else if !v.closed {
					v.signWith(secret)
				}
			})
		})
	})
}

func (v *signPage) signWith(secret string) {
	v.Shell.Window.Canvas().Unfocus()
	v.change(func() {
		v.state.signing = true
		v.state.problem = ""
	})

	v.cancel = v.Signing.Sign(v.document, v.state.choice, secret, func(err error) {
		mainthread.DoAfterTap(func() {
			if code := session.CodeOf(err); code == protocol.CodeCertificateUnbound || code == signing.CodeSignServiceFailed {
				v.offerBinding(secret, err)
				return
			} else if err != nil {
				v.showProblem(err)
				return
			}

			if v.Shell.TopView() == pane.View(v) {
				v.Shell.Pop()
			}

			v.Shell.ShowSuccess(v.textFor("sign.done", "sign.seal_done"))
		})
	})
}
