package adminscreen_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// sampleProvider returns a working directory, and an OpenID provider whose certificate is not trusted.
func sampleProvider() protocol.IdentityProvider {
	return protocol.IdentityProvider{
		Settings: protocol.IdentitySettings{
			LDAP: protocol.LDAPSettings{URL: "ldaps://dc1.hailam.gov.vn", User: "phonghop@hailam.gov.vn", BaseDN: "DC=hailam,DC=gov,DC=vn"},
			OIDC: protocol.OIDCSettings{Issuer: "https://sso.hailam.gov.vn", ClientID: "phonghop", RoomURL: "https://hop.hailam.gov.vn"},
		},
		LDAPCheck: protocol.IdentityCheck{At: apptest.StartTime},
		OIDCCheck: protocol.IdentityCheck{
			At:          apptest.StartTime,
			Problem:     protocol.IdentityUntrusted,
			Certificate: strings.Repeat("5f1c0a7e", 8),
		},
		Accounts: []protocol.DirectoryAccount{
			{ID: "new", Login: "duc.nv", Name: "Nguyễn Văn Đức", Position: "Trưởng phòng", UnitPath: []string{"Phòng Kinh tế"}},
			{
				ID:         "match",
				Login:      "tuong.dk",
				Name:       "Do Khac Tuong",
				Candidates: []roster.Person{{ID: apptest.Chair, Name: "Đỗ Khắc Tường", Position: "Chủ tịch"}},
			},
			{ID: "linked", Login: "van.tt", Name: "Trần Thu Vân", Person: apptest.Secretary},
			{ID: "off", Login: "toan.cb", Name: "Châu Bảo Toàn", Disabled: true},
		},
	}
}

// withProvider answers for a server that has contacted the office's providers, which are other systems. It returns the bodies
// of the requests to one endpoint.
func withProvider[Body any](
	r *apptest.Room,
	provider protocol.IdentityProvider,
	endpoint protocol.Endpoint[Body, protocol.IdentityProvider],
) <-chan Body {
	reply := apptest.Reply(http.StatusOK, provider)
	r.Intercept(protocol.GetIdentityProvider, reply)

	bodies := make(chan Body, 10)
	r.Intercept(endpoint, func(w http.ResponseWriter, request *http.Request) {
		var body Body
		if err := json.NewDecoder(request.Body).Decode(&body); err != nil {
			r.T.Error(err)
		}
		bodies <- body
		reply(w, request)
	})

	return bodies
}

func expectBodies[Body any](r *apptest.Room, bodies <-chan Body, want ...Body) {
	r.T.Helper()
	var got []Body
	for len(bodies) > 0 {
		got = append(got, <-bodies)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		r.T.Error(diff)
	}
}

func TestTrustingPinsOnlyThatProvidersCertificate(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		provider := sampleProvider()
		saved := withProvider(r, provider, protocol.SaveIdentitySettings)
		w := r.OpenSection("identity")
		w.ExpectText(i18n.T("identity.works", "08:00"), i18n.T("identity.problem_untrusted"))

		w.Tap(i18n.T("mail.trust"))
		want := provider.Settings
		want.OIDC.Certificate = provider.OIDCCheck.Certificate
		expectBodies(r, saved, want)
	})
}

func TestFormShowsTheRefusedFieldAndKeepsTheOtherProvider(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		provider := sampleProvider()
		saved := withProvider(r, provider, protocol.SaveIdentitySettings)
		w := r.OpenSection("identity")
		save := func(address string) {
			w.Tap(i18n.T("common.edit"))
			w.Fill(i18n.T("identity.ldap_url"), address)
			w.Tap(i18n.T("common.save"))
		}

		want := provider.Settings
		want.LDAP.URL = "ldaps://dc2.hailam.gov.vn"
		save(want.LDAP.URL)
		expectBodies(r, saved, want)

		r.Intercept(protocol.SaveIdentitySettings, nil) // the server refuses the address before it contacts anything
		save("dc2")
		w.ExpectText(i18n.T("identity.bad_ldap_url"))
	})
}

func TestAddingAllSkipsPossibleMatchesAndDisabledAccounts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		changes := withProvider(r, sampleProvider(), protocol.ChangeIdentityLinks)
		w := r.OpenSection("directory")
		w.ExpectRow("Do Khac Tuong", i18n.T("identity.has_candidate"))
		w.ExpectRow("van.tt", i18n.T("identity.linked"))
		w.ExpectRow("toan.cb", i18n.T("identity.disabled"))

		w.Tap(i18n.T("identity.add_all"))
		w.Tap(i18n.T("identity.add_yes"))
		expectBodies(r, changes, protocol.IdentityLinks{Links: []protocol.IdentityLink{{Account: "new"}}})

		w.PressCell("Do Khac Tuong", 0)
		w.Tap(i18n.T("identity.link"))
		expectBodies(r, changes, protocol.IdentityLinks{Links: []protocol.IdentityLink{{Account: "match", Person: apptest.Chair}}})
	})
}

func TestManyAccountsAreAddedInBatches(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		var provider protocol.IdentityProvider
		var links []protocol.IdentityLink
		for i := range protocol.MaxIdentityLinks + 1 {
			provider.Accounts = append(provider.Accounts, protocol.DirectoryAccount{ID: fmt.Sprint(i), Name: "Vũ An"})
			links = append(links, protocol.IdentityLink{Account: fmt.Sprint(i)})
		}
		changes := withProvider(r, provider, protocol.ChangeIdentityLinks)

		w := r.OpenSection("directory")
		w.Tap(i18n.T("identity.add_all"))
		w.Tap(i18n.T("identity.add_yes"))
		expectBodies(r, changes,
			protocol.IdentityLinks{Links: links[:protocol.MaxIdentityLinks]},
			protocol.IdentityLinks{Links: links[protocol.MaxIdentityLinks:]},
		)
	})
}

// TestIntegrationLayouts checks the overview of the providers, which shares its page.
func TestIdentityLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		provider := sampleProvider()
		provider.Settings.LDAP = protocol.LDAPSettings{}
		r.Intercept(protocol.GetIdentityProvider, apptest.Reply(http.StatusOK, provider))

		w := r.Open(apptest.Secretary)
		checkPage(w, "identity-ldap-form", "identity", func() { w.Tap(i18n.T("identity.set_up")) })
		checkPage(w, "identity-oidc-form", "identity", func() { w.Tap(i18n.T("common.edit")) })
		checkPage(w, "identity-accounts", "directory", nil)
		checkPage(w, "identity-account", "directory", func() { w.PressCell("Do Khac Tuong", 0) })

		w.Restart(apptest.Phone, apptest.Dark)
		show(w, "directory")
		w.PressCell("Do Khac Tuong", 0)
		w.ExpectSnapshot("identity-account-phone-dark")
	})
}
