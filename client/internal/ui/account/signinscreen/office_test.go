package signinscreen_test

import (
	"encoding/json"
	"net/http"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

// openWithProvider shows the names in a room that has an identity provider of the given kind.
func openWithProvider(r *apptest.Room, kind string) *apptest.Window {
	apptest.Amend(r, protocol.GetRoom, func(info *protocol.RoomInfo) { info.Identity.Kind = kind })
	return openSignIn(r)
}

func chooseOfficeAccount(w *apptest.Window) {
	openPINPad(w, memberName)
	w.Tap(i18n.T("identity.title"))
}

func TestOfficePasswordIsSentAsTyped(t *testing.T) { // [G20]
	apptest.Run(t, func(r *apptest.Room) {
		const password = " Ma\u0302t-1"
		w := openWithProvider(r, protocol.IdentityLDAP)
		w.CheckLayouts("office-password", func() { chooseOfficeAccount(w) })

		sent := make(chan protocol.SignInRequest, 1)
		r.Intercept(protocol.SignIn, func(rw http.ResponseWriter, request *http.Request) {
			var body protocol.SignInRequest
			_ = json.NewDecoder(request.Body).Decode(&body)
			sent <- body
			apptest.Reply(http.StatusUnauthorized, protocol.Problem{Code: protocol.CodeWrongPIN})(rw, request)
		})
		w.Fill(i18n.T("identity.password"), password)
		w.Tap(i18n.T("signin.enter"))

		if got := <-sent; got.Person != apptest.Member || got.PIN != password || !got.External {
			r.T.Errorf("sent %+v", got)
		}
		w.ExpectText(i18n.T("identity.wrong_password"))
		if w.Field(i18n.T("identity.password")).Text() != "" {
			r.T.Error("a wrong password stays in the field")
		}

		r.Intercept(protocol.SignIn, apptest.Reply(http.StatusServiceUnavailable, protocol.Problem{Code: protocol.CodeProviderUnavailable}))
		w.Fill(i18n.T("identity.password"), password)
		w.Tap(i18n.T("signin.enter"))
		w.ExpectText(i18n.Refusal(protocol.CodeProviderUnavailable))
	})
}

func TestPINIsTheDefaultEvenIfTheRoomRefusesIt(t *testing.T) { // [G20]
	apptest.Run(t, func(r *apptest.Room) {
		w := openWithProvider(r, protocol.IdentityLDAP)
		openPINPad(w, memberName)
		w.ExpectText(i18n.T("signin.pin_prompt"))

		r.Intercept(protocol.SignIn, apptest.Reply(http.StatusForbidden, protocol.Problem{Code: protocol.CodeOfficeAccountRequired}))
		enterPIN(w, servertest.PIN)
		w.CheckLayouts("office-required", func() { openPINPad(w, memberName) })
		w.ExpectText(i18n.Refusal(protocol.CodeOfficeAccountRequired))
	})
}

func TestOpenIDProviderAsksForACode(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openWithProvider(r, protocol.IdentityOIDC)
		w.CheckLayouts("office-code", func() { chooseOfficeAccount(w) })
		w.ExpectText(i18n.T("identity.open_browser"), i18n.T("identity.code"))
	})
}

func TestOfficeAccountNeedsAKnownProvider(t *testing.T) { // [G20]
	apptest.Run(t, func(r *apptest.Room) {
		for _, kind := range []string{"", "saml"} {
			w := openWithProvider(r, kind)
			openPINPad(w, memberName)
			w.ExpectNoText(i18n.T("identity.title"))
		}
	})
}
