package signscreen_test

import (
	"bytes"
	"crypto/x509"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync/atomic"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"
	"github.com/gorilla/websocket"

	"phonghop/client/internal/feature/official/signing"
	"phonghop/client/internal/platform/signkey"
	"phonghop/client/internal/platform/signservice"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/test/signtest"
)

const chairName = "Đỗ Khắc Tường"

var minutesRef = meeting.OfficialRef{Type: official.Minutes}

// approveMinutes holds the sample meeting, in which the Secretary gives the commands, and approves its minutes.
func approveMinutes(r *apptest.Room, commands ...meeting.Command) {
	r.OpenSittingWithoutDocuments()
	r.Do(apptest.Secretary, commands...)
	r.Do(apptest.Chair, meeting.Close{})
	r.Official(official.Minutes).Submit()
	r.Official(official.Minutes).Approve()
}

func target(r *apptest.Room, role official.SignerRole) protocol.SigningTarget {
	return protocol.SigningTarget{Version: 1, Hash: r.Official(official.Minutes).Latest().LatestFile().Hash, Role: role}
}

// boundIdentity returns a new identity that is confirmed as the person's or, without a person, as the committee's seal.
func boundIdentity(r *apptest.Room, name string, person meeting.PersonID) signtest.Identity {
	id := signtest.New(name, signtest.ECDSA())
	r.BindCertificate(id.Certificate, person)
	return id
}

func prepareSealing(r *apptest.Room, commands ...meeting.Command) {
	approveMinutes(r, commands...)
	r.Official(official.Minutes).Sign(apptest.Chair, official.ChairSigner)
	r.Official(official.Minutes).Sign(r.Official(official.Minutes).Latest().Signers.Secretary.Person, official.SecretarySigner)
	r.Official(official.Minutes).Number(0)
}

// remember makes a choice the one with which the user last signed on this device.
func remember(w *apptest.Window, role official.SignerRole, choice signing.Choice) {
	data, err := json.Marshal(choice)
	w.Must(err)
	view := w.Controller.Device.SessionView()
	w.Must(w.Controller.Device.DeviceCache().SaveRecord("signing "+view.RoomID+" "+string(view.Me.ID)+" "+string(role), data))
}

// tokenChoice returns the choice of an identity whose token is plugged in.
func tokenChoice(t *testing.T, id signtest.Identity) signing.Choice {
	t.Helper()
	for _, c := range signkey.ListTokenCertificates() {
		if c.Fingerprint == roster.FingerprintOf(id.Certificate.Raw) {
			return signing.Choice{Method: signing.Token, Certificate: c, Image: signtest.SignatureImage()}
		}
	}

	t.Fatal("the token is not found")
	return signing.Choice{}
}

func keyFileChoice(t *testing.T, id signtest.Identity) signing.Choice {
	return signing.Choice{Method: signing.KeyFile, FilePath: id.WritePKCS12(t)}
}

// openSignPage opens the minutes, and from there the page for the role.
func openSignPage(w *apptest.Window, role official.SignerRole) {
	w.Go(route.ListedOfficialDocument{Meeting: apptest.MeetingID, Ref: minutesRef, Page: 1})
	doc := signing.Document{MeetingID: apptest.MeetingID, Ref: minutesRef, SigningTarget: target(w.Room, role)}
	w.Go(route.Signature{Document: doc, Title: "Biên bản"})
}

// openAsChair shows the Chair the page with an earlier choice.
func openAsChair(r *apptest.Room, last signing.Choice) *apptest.Window {
	w := r.Open(apptest.Chair, apptest.Size(1024, 768))
	remember(w, official.ChairSigner, last)
	openSignPage(w, official.ChairSigner)
	return w
}

func enterSecret(w *apptest.Window, secret string) {
	w.Type(secret)
	w.PressKey(fyne.KeyReturn)
}

func isOpen(w *apptest.Window) bool {
	title := w.Shell.TopView().Title()
	return title == i18n.T("sign.title") || title == i18n.T("sign.seal_title")
}

func expectSigned(w *apptest.Window, role official.SignerRole) {
	w.T.Helper()
	if signed := w.Official(official.Minutes).Latest().HasSignature(role); !signed || isOpen(w) {
		w.T.Errorf("signed: %t; the window shows %q", signed, w.Texts())
	}
}

func expectFailure(w *apptest.Window, code string) {
	w.T.Helper()
	w.ExpectText(i18n.Refusal(code))
	if !isOpen(w) || !i18n.HasTranslation("refusal."+code) {
		w.T.Errorf("%s closes the page, or has no text of its own", code)
	}

	for _, field := range apptest.FindAll[*input.TextField](w) {
		if field.Text() != "" {
			w.T.Errorf("%s: the secret stays in its field", code)
		}
	}
}

// recordImage returns a function that checks whether the latest signature was requested with an image.
func recordImage(r *apptest.Room) (expectImage func(want bool)) {
	var sent bytes.Buffer
	r.Intercept(protocol.StartSigning, func(reply http.ResponseWriter, request *http.Request) {
		sent.Reset()
		request.Body = io.NopCloser(io.TeeReader(request.Body, &sent))
		r.Handler().ServeHTTP(reply, request)
	})

	return func(want bool) {
		r.T.Helper()
		var begin protocol.BeginSigning
		r.Must(json.Unmarshal(sent.Bytes(), &begin))
		apptest.ExpectEqual(r, "whether an image was sent", len(begin.Image) > 0, want)
	}
}

// selectedCertificate returns the subject of the selected certificate, or "".
func selectedCertificate(w *apptest.Window) string {
	for _, card := range apptest.FindAll[*widget.Card](w) {
		if card.Data().Selected {
			return card.Data().Title
		}
	}
	return ""
}

func TestReturningSignerOnlyTypesThePINAndLearnsWhyItFails(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		approveMinutes(r)
		expectImage := recordImage(r)
		own := boundIdentity(r, chairName, apptest.Chair)
		token := signtest.NewToken(r.T, own)
		w := openAsChair(r, tokenChoice(r.T, own))
		w.ExpectSnapshot("sign-token")

		w.Canvas.Focus(w.Field(i18n.T("sign.pin")).Focusable()) // the snapshot has removed the focus
		enterSecret(w, "")
		w.ExpectText(i18n.T("sign.enter_pin"))

		enterSecret(w, "1234")
		expectFailure(w, signing.CodeWrongPIN)

		r.Must(token.Unplug())
		enterSecret(w, signtest.PIN)
		expectFailure(w, signing.CodeNoToken)

		r.Must(token.PlugIn())
		w.Back()
		openSignPage(w, official.ChairSigner)
		r.Stall()
		enterSecret(w, signtest.PIN)
		if w.Button(i18n.T("sign.busy")).Enabled() {
			r.T.Error("the signer can start a second signature")
		}

		r.Reconnect()
		expectSigned(w, official.ChairSigner)
		expectImage(true)
	})
}

func TestKeyFileFailuresAreExplainedAndClearThePassword(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		approveMinutes(r)
		valid := keyFileChoice(r.T, boundIdentity(r, chairName, apptest.Chair))
		w := openAsChair(r, valid)
		enterSecret(w, "wrong")
		expectFailure(w, signing.CodeWrongPassword)

		r.Official(official.Minutes).Sign(apptest.Secretary, official.SecretarySigner)
		enterSecret(w, signtest.Password)
		expectFailure(w, protocol.CodeSigningOutdated)

		w = openAsChair(r, keyFileChoice(r.T, signtest.NewExpired(chairName, signtest.ECDSA())))
		enterSecret(w, signtest.Password)
		expectFailure(w, protocol.CodeCertificateExpired)

		w = openAsChair(r, signing.Choice{Method: signing.KeyFile, FilePath: signtest.WriteFile(r.T, "key.p12", []byte("no key"))})
		enterSecret(w, signtest.Password)
		expectFailure(w, signing.CodeBadKeyFile)
	})
}

func TestOtherTokenFailuresAreExplainedAndClearThePIN(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		approveMinutes(r)
		own := boundIdentity(r, chairName, apptest.Chair)
		token := signtest.NewToken(r.T, own)
		w := openAsChair(r, tokenChoice(r.T, own))

		// SoftHSM never locks a PIN or breaks, so these codes come from the server instead.
		for _, code := range []string{signing.CodeLastPINTry, signing.CodePINLocked, signing.CodeTokenFailed} {
			r.Intercept(protocol.StartSigning, apptest.Reply(http.StatusConflict, protocol.Problem{Code: code}))
			enterSecret(w, signtest.PIN)
			expectFailure(w, code)
		}

		r.Intercept(protocol.StartSigning, func(reply http.ResponseWriter, request *http.Request) {
			if err := token.Unplug(); err != nil { // after the PIN, and before the signature
				r.T.Error(err)
			}
			r.Handler().ServeHTTP(reply, request)
		})
		enterSecret(w, signtest.PIN)
		expectFailure(w, signing.CodeTokenRemoved)
	})
}

func TestOnlyAnUnambiguousCertificateIsSelected(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		approveMinutes(r)
		identity := signtest.New(chairName, signtest.ECDSA())
		own := signtest.NewToken(r.T, identity)
		ownChoice := tokenChoice(r.T, identity)
		office := own.NewAnother(r.T, signtest.New("Ủy ban nhân dân thành phố Hải Lam", signtest.ECDSA()))
		namesake := own.NewAnother(r.T, signtest.New("DO KHAC TUONG", signtest.ECDSA()))
		expired := own.NewAnother(r.T, signtest.NewExpired("ĐỖ KHẮC TƯỜNG", signtest.ECDSA()))
		for _, token := range []signtest.Token{own, office, namesake, expired} {
			r.Must(token.Unplug())
		}

		w := r.Open(apptest.Chair)
		for name, c := range map[string]struct {
			last    signing.Choice
			plugged []signtest.Token
			want    string
		}{
			"no token":             {},
			"one token":            {plugged: []signtest.Token{own}, want: chairName},
			"two tokens":           {plugged: []signtest.Token{office, own}, want: chairName},
			"renewed certificate":  {plugged: []signtest.Token{expired, own}, want: chairName},
			"two with the name":    {plugged: []signtest.Token{own, namesake}},
			"none with the name":   {plugged: []signtest.Token{office}},
			"only another's token": {last: ownChoice, plugged: []signtest.Token{office}, want: chairName},
		} {
			for _, token := range c.plugged {
				r.Must(token.PlugIn())
			}

			remember(w, official.ChairSigner, c.last)
			w.Restart()
			openSignPage(w, official.ChairSigner)
			if got := selectedCertificate(w); got != c.want || w.Button(i18n.T("sign.sign")).Enabled() != (c.want != "") {
				r.T.Errorf("%s: %q is selected, want %q and an enabled button only then", name, got, c.want)
			}
			if len(c.plugged) == 0 {
				w.ExpectText(i18n.T("sign.no_token"))
			}

			for _, token := range c.plugged {
				r.Must(token.Unplug())
			}
		}
	})
}

func TestFirstSignatureWithKeyFileAndImageAsksForTheBinding(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		approveMinutes(r)
		expectImage := recordImage(r)
		id := signtest.New("Đỗ Khắc Tưởng", signtest.ECDSA()) // with another tone
		key, err := os.ReadFile(id.WritePKCS12(r.T))
		r.Must(err)

		w := openAsChair(r, signing.Choice{})
		w.Tap(i18n.T("sign.with_file"))
		paths := w.Desktop.Choose(apptest.File{Name: "tuong.p12", Data: key})
		w.Tap(i18n.T("sign.choose_file"))
		w.Desktop.Choose(apptest.File{Name: "signature.png", Data: signtest.SignatureImage()})
		w.Tap(i18n.T("sign.choose_image"))

		enterSecret(w, signtest.Password)
		w.ExpectText(i18n.T("bindings.name_differs"))
		w.Tap(i18n.T("common.cancel"))
		w.ExpectNoText(i18n.Refusal(protocol.CodeCertificateUnbound)) // a first signature is no error

		w.Fill(i18n.T("sign.password"), signtest.Password)
		w.Tap(i18n.T("sign.sign"))
		w.Tap(i18n.T("bindings.confirm"))
		expectSigned(w, official.ChairSigner)
		expectImage(true)

		if got := r.Roster().Certificates[roster.FingerprintOf(id.Certificate.Raw)]; got.Person != apptest.Chair {
			r.T.Errorf("the binding is %+v", got)
		}
		if got := w.Controller.Signing.LastChoice(official.ChairSigner); got.FilePath != paths[0] || len(got.Image) == 0 {
			r.T.Errorf("the device remembers the file %q and an image of %d bytes", got.FilePath, len(got.Image))
		}
	})
}

func TestCertificateThatSomebodyElseMustConfirmIsRefused(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		prepareSealing(r, meeting.SetParticipant{
			Participant: meeting.Participant{Person: apptest.Member, Member: true, Roles: []meeting.Role{meeting.Secretary}},
		})
		w := r.Open(apptest.Member) // only a secretary of the room confirms a seal
		remember(w, official.Seal, keyFileChoice(r.T, signtest.New("Ủy ban nhân dân thành phố Hải Lam", signtest.ECDSA())))
		openSignPage(w, official.Seal)
		enterSecret(w, signtest.Password)
		w.ExpectText(i18n.Refusal(protocol.CodeCertificateUnbound))
	})
}

// signService stands in for VGCA SignService. It runs on the real network, so it must start outside apptest.Run.
type signService struct {
	client signservice.Client
	// waiting and left get a value when the second request has arrived, and when its sender has closed the connection.
	waiting, left chan struct{}
}

// newSignService starts a program whose user cancels the first request and ignores the second.
func newSignService(t *testing.T) *signService {
	s := &signService{waiting: make(chan struct{}, 1), left: make(chan struct{}, 1)}
	var requests atomic.Int32
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		conn, err := (&websocket.Upgrader{}).Upgrade(w, request, nil)
		if err != nil {
			return
		}
		defer conn.Close()

		_, _, _ = conn.ReadMessage() // the request
		if requests.Add(1) == 1 {
			_ = conn.WriteJSON(map[string]any{"Status": 14, "Message": "Người dùng hủy"})
			return
		}

		s.waiting <- struct{}{}
		_, _, _ = conn.ReadMessage() // until the connection ends
		s.left <- struct{}{}
	}))
	t.Cleanup(server.Close)

	s.client = signservice.Client{Origin: "wss" + strings.TrimPrefix(server.URL, "https"), RootCAs: x509.NewCertPool()}
	s.client.RootCAs.AddCert(server.Certificate())
	return s
}

func TestSignServiceShowsItsMessageAndStopsWhenThePageCloses(t *testing.T) {
	program := newSignService(t)
	apptest.Run(t, func(r *apptest.Room) {
		approveMinutes(r)
		w := openAsChair(r, signing.Choice{Method: signing.SignService})
		w.Controller.Signing.SignServiceClient.Origin = "wss://127.0.0.1:1"
		w.Tap(i18n.T("sign.sign"))
		expectFailure(w, signing.CodeSignServiceMissing)

		w.Controller.Signing.SignServiceClient = program.client
		w.Tap(i18n.T("sign.sign"))
		w.ExpectText("Người dùng hủy")

		// The test's clock stands still while the device waits on a real connection, so these steps cannot use Wait.
		test.Tap(w.Button(i18n.T("sign.sign")))
		<-program.waiting
		w.Shell.GoBack()
		<-program.left
	})
}

func TestSigningOnPaperClosesThePage(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		approveMinutes(r)
		w := r.Open(apptest.Secretary)
		w.Go(route.ListedOfficialDocument{Meeting: apptest.MeetingID, Ref: minutesRef})
		pages := w.PageCount()

		w.Tap(i18n.T("desk.next_step", i18n.T("issuing.sign")))
		w.Tap(i18n.T("issuing.sign_on_paper"))
		w.Field(i18n.T("issuing.number_serial"))
		if w.PageCount() != pages+1 {
			r.T.Error("the page stays below the form for the number")
		}
	})
}

func TestAnotherUnitsSealImageIsNotReused(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		prepareSealing(r)
		expectImage := recordImage(r)
		council := signtest.New("Hội đồng nhân dân thành phố Hải Lam", signtest.ECDSA())
		r.ChangeRoster(roster.SetCertificate{
			Fingerprint: roster.FingerprintOf(council.Certificate.Raw),
			Subject:     council.Certificate.Subject.CommonName,
			Unit:        official.CouncilUnit,
		})
		token := signtest.NewToken(r.T, council)
		token.NewAnother(r.T, boundIdentity(r, "Ủy ban nhân dân thành phố Hải Lam", ""))

		w := r.Open(apptest.Secretary)
		remember(w, official.Seal, tokenChoice(r.T, council))
		openSignPage(w, official.Seal)
		w.ExpectText(i18n.T("sign.no_image"))

		w.Fill(i18n.T("sign.pin"), signtest.PIN)
		w.Tap(i18n.T("sign.seal"))
		expectSigned(w, official.Seal)
		expectImage(false)
	})
}

// It has one token, because SoftHSM lists several in a random order.
func TestWrongPINForTheSeal(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		prepareSealing(r)
		signtest.NewToken(r.T, boundIdentity(r, "Ủy ban nhân dân thành phố Hải Lam", ""))
		w := r.Open(apptest.Secretary, apptest.Size(1024, 768), apptest.English, apptest.Dark)
		openSignPage(w, official.Seal)
		enterSecret(w, "1")
		w.ExpectSnapshot("seal-wrong-pin-en")
	})
}

func TestRevokeABinding(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		seal := boundIdentity(r, "Ủy ban nhân dân thành phố Hải Lam", "")
		w := r.Open(apptest.Secretary)
		w.CheckLayouts("bindings", func() { w.Go(route.SigningKeys{}) })

		w.Go(route.SigningKeys{})
		w.Tap(i18n.T("bindings.revoke"))
		w.Tap(i18n.T("bindings.revoke"))
		w.ExpectText(i18n.T("bindings.revoked", "Trần Thu Vân", "23/11/2026"))
		if !r.Roster().Certificates[roster.FingerprintOf(seal.Certificate.Raw)].Revoked {
			r.T.Error("the binding is still in force")
		}
	})
}

func TestLayouts(t *testing.T) {
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		approveMinutes(r)
		own := boundIdentity(r, chairName, apptest.Chair)
		signtest.NewToken(r.T, own)
		w := r.Open(apptest.Chair)
		open := func() { openSignPage(w, official.ChairSigner) }

		remember(w, official.ChairSigner, tokenChoice(r.T, own))
		w.CheckLayouts("sign-wrong-pin", func() {
			open()
			enterSecret(w, "1")
		})

		remember(w, official.ChairSigner, keyFileChoice(r.T, own))
		w.CheckLayouts("sign-file", open)

		remember(w, official.ChairSigner, signing.Choice{Method: signing.SignService})
		w.CheckLayouts("sign-service", open)
	})
}

func TestLayoutsWithoutATokenAndWithTwo(t *testing.T) {
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		prepareSealing(r)
		seal := boundIdentity(r, "Ủy ban nhân dân thành phố Hải Lam", "")
		token := signtest.NewToken(r.T, seal)
		choice := tokenChoice(r.T, seal)
		w := r.Open(apptest.Secretary)

		r.Must(token.Unplug())
		w.CheckLayouts("sign-no-token", func() { openSignPage(w, official.Seal) })
		w.ExpectText(i18n.T("sign.no_token"))

		r.Must(token.PlugIn())
		token.NewAnother(r.T, signtest.New(chairName, signtest.ECDSA()))
		remember(w, official.Seal, choice)
		w.CheckLayouts("seal-wrong-pin", func() {
			openSignPage(w, official.Seal)
			enterSecret(w, "1")
		})
	})
}

func TestLayoutsOfAProposedBinding(t *testing.T) {
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		approveMinutes(r)
		w := openAsChair(r, keyFileChoice(r.T, signtest.New("Đỗ Khắc Tưởng", signtest.ECDSA())))
		enterSecret(w, signtest.Password)

		w = r.Show(w.Controller)
		w.CheckLayouts("bindings-proposed", func() { w.Go(route.SigningKeys{}) })
		w.ExpectText("Đỗ Khắc Tưởng", i18n.T("bindings.confirm"))
	})
}
