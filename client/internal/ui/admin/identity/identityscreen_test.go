package identity

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

type harness = desktest.Harness[*Pages]

var fingerprint = strings.Repeat("5f1c0a7e", 8)

var suite = desktest.Suite[*Pages](func(f *desktest.Fake) (*Pages, *pane.Host) {
	at := desktest.SampleMeetingStartTime
	f.Identity = protocol.IdentityProvider{
		Settings: protocol.IdentitySettings{
			LDAP: protocol.LDAPSettings{URL: "ldaps://dc1.hailam.gov.vn", User: "phonghop@hailam.gov.vn", BaseDN: "DC=hailam,DC=gov,DC=vn"},
			OIDC: protocol.OIDCSettings{Issuer: "https://sso.hailam.gov.vn", ClientID: "phonghop", RoomURL: "https://hop.hailam.gov.vn"},
		},
		LDAPCheck: protocol.IdentityCheck{At: at},
		OIDCCheck: protocol.IdentityCheck{At: at, Problem: protocol.IdentityUntrusted, Certificate: fingerprint},
		Accounts: []protocol.DirectoryAccount{
			{ID: "new", Login: "duc.nv", Name: "Nguyễn Văn Đức", Position: "Trưởng phòng", UnitPath: []string{"Phòng Kinh tế"}},
			{
				ID:         "match",
				Login:      "tuong.dk",
				Name:       "Do Khac Tuong",
				Candidates: []roster.Person{{ID: "chair", Name: "Đỗ Khắc Tường", Position: "Chủ tịch"}},
			},
			{ID: "linked", Login: "van.tt", Name: "Trần Thu Vân", Person: "van"},
			{ID: "off", Login: "toan.cb", Name: "Châu Bảo Toàn", Disabled: true},
		},
	}

	h := desktest.NewHost(f)
	p := New(h)
	p.Providers().Push(h, i18n.T("identity.title"))
	return p, h
})

func run(t *testing.T, test func(harness)) {
	suite.RunWithFake(t, desktest.FakeWithDraftMeeting(), desktest.PortraitWindowSize, test)
}

func respond(b harness, err error) { b.Fake.PendingCallbacks[len(b.Fake.PendingCallbacks)-1](err) }

func TestTrustingPinsOnlyThatProvidersCertificate(t *testing.T) {
	run(t, func(b harness) {
		want := b.Fake.Identity.Settings
		want.OIDC.Certificate = fingerprint
		b.PressButton(i18n.T("mail.trust"))
		b.AssertCalls(uitest.Request{Call: protocol.SaveIdentitySettings.With(want).Call}.String())
	})
}

func TestFormShowsTheRefusedFieldAndKeepsTheOtherProvider(t *testing.T) {
	run(t, func(b harness) {
		want := b.Fake.Identity.Settings
		want.LDAP.URL = "dc2"
		b.UI.openLDAPForm()
		b.TextFieldAt(0).SetText(want.LDAP.URL)
		b.PressButton(i18n.T("common.save"))
		b.AssertCalls(uitest.Request{Call: protocol.SaveIdentitySettings.With(want).Call}.String())
		respond(b, &session.Error{Code: protocol.CodeInvalid, Detail: "ldap.url"})
		if !b.ShowsText(i18n.T("identity.bad_ldap_url")) {
			t.Error("the invalid address is not explained")
		}
	})
}

func TestAddingAllSkipsPossibleMatchesAndDisabledAccounts(t *testing.T) {
	run(t, func(b harness) {
		b.UI.Accounts().Push(b.Host, "")
		b.PressButton(i18n.T("identity.add_all"))
		b.PressButton(i18n.T("identity.add_yes"))
		respond(b, nil)
		b.TapCard("Do Khac Tuong")
		b.PressButton(i18n.T("identity.link"))
		b.AssertCalls(
			"POST /v1/identity-provider/links {Links:[{Account:new}]}",
			"POST /v1/identity-provider/links {Links:[{Account:match Person:chair}]}",
		)
	})
}

func TestManyAccountsAreAddedInBatches(t *testing.T) {
	run(t, func(b harness) {
		b.UI.changeLinks(make([]protocol.IdentityLink, protocol.MaxIdentityLinks+1)...)
		respond(b, nil)
		respond(b, nil)
		if len(b.Fake.RecordedCalls) != 2 || b.Fake.RecordedCalls[1] != "POST /v1/identity-provider/links {Links:[{}]}" {
			t.Errorf("requests: %q", b.Fake.RecordedCalls)
		}
	})
}

var openerByPage = map[string]func(harness){
	"overview": nil,
	"ldap-form": func(b harness) {
		b.UI.state.Set(protocol.IdentityProvider{})
		b.UI.openLDAPForm()
	},
	"oidc-form": func(b harness) {
		b.UI.state.Set(protocol.IdentityProvider{})
		b.UI.openOIDCForm()
	},
	"accounts": func(b harness) { b.UI.Accounts().Push(b.Host, i18n.T("identity.accounts")) },
	"account":  func(b harness) { b.UI.openAccount("match") },
}

func TestPagesFitPhone(t *testing.T) { suite.AssertFitsPhone(t, openerByPage) }

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	fake := desktest.FakeWithDraftMeeting
	for _, page := range []string{"overview", "accounts", "oidc-form"} {
		suite.TakeScreenshot(t, "identity-"+page, fake, fyne.NewSize(1024, 768), i18n.Vietnamese, desktest.LightTheme, openerByPage[page])
	}

	suite.TakeScreenshot(
		t,
		"identity-account-phone-dark",
		fake,
		desktest.PhoneWindowSize,
		i18n.Vietnamese,
		desktest.DarkTheme,
		openerByPage["account"],
	)

	suite.TakeScreenshot(
		t,
		"identity-ldap-form-en-200",
		fake,
		desktest.WideWindowSize,
		i18n.English,
		desktest.LargeTextTheme,
		openerByPage["ldap-form"],
	)
}
