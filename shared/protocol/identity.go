package protocol

import (
	"time"

	"phonghop/shared/domain/roster"
)

// Endpoints for the identity provider, for administrators. See [G22] to [G24].
const (
	GetIdentityProvider   Endpoint[None, IdentityProvider]             = "GET /v1/identity-provider"
	SaveIdentitySettings  Endpoint[IdentitySettings, IdentityProvider] = "PUT /v1/identity-provider"
	CheckIdentityProvider Endpoint[None, IdentityProvider]             = "POST /v1/identity-provider/check"
	ChangeIdentityLinks   Endpoint[IdentityLinks, IdentityProvider]    = "POST /v1/identity-provider/links"
)

// Error codes of a sign-in through the office's identity provider.
const (
	// CodeProviderUnavailable means that the identity provider cannot be reached or is misconfigured.
	CodeProviderUnavailable = "provider_unavailable"
	// CodePasswordExpired means that the directory password is correct, but must be changed in the directory first.
	CodePasswordExpired = "directory_password_expired"
)

// Actions in the audit log. The object is the person, and the detail is the account's login name.
const (
	AuditAccountLinked   = "account_linked"
	AuditAccountUnlinked = "account_unlinked"
)

// Values of IdentityMethod.Kind.
const (
	IdentityLDAP = "ldap" // the user types the directory password
	IdentityOIDC = "oidc" // the user signs in with a browser, and types the code that it shows
)

// Values of IdentityCheck.Problem.
const (
	IdentityUnreachable = "unreachable" // no connection, or no answer in time
	IdentityUntrusted   = "untrusted"   // the TLS certificate is neither trusted by the system nor pinned
	IdentityRejected    = "rejected"    // the directory refused the service account
	IdentityBadResponse = "response"    // the search failed, or the provider's metadata is invalid
	IdentityManyMissing = "missing"     // most linked accounts are missing from the search, so they were not locked
	IdentityNotLocked   = "not_locked"  // a disabled person could not be locked, for example the last administrator
)

// Limits of the identity provider's settings and requests.
const (
	MaxIdentitySetting = 500 // bytes of each setting
	MaxIdentityLinks   = 100 // entries of one IdentityLinks
	IdentityCodeDigits = 8   // digits of the code that follows an OpenID Connect sign-in
)

type (
	// IdentityMethod tells a client how to sign in through the office's identity provider. It is zero if there is none.
	IdentityMethod struct {
		Kind string `json:"kind"`
		URL  string `json:"url,omitempty"` // the page to open for IdentityOIDC
	}

	// IdentitySettings is the body of PUT /v1/identity-provider. A zero part is turned off. If both parts are set, people
	// sign in through OpenID Connect, and the directory serves for importing and disabling.
	IdentitySettings struct {
		LDAP LDAPSettings `json:"ldap,omitzero"`
		OIDC OIDCSettings `json:"oidc,omitzero"`
	}

	// LDAPSettings describes an LDAP or Active Directory server.
	LDAPSettings struct {
		URL  string `json:"url"`  // ldaps://HOST, or ldap://HOST for StartTLS
		User string `json:"user"` // the service account, as a DN or USER@REALM
		// Password is never sent to clients. If it is empty and URL and User are unchanged, the stored one is kept.
		Password string `json:"password,omitempty"`
		BaseDN   string `json:"base_dn"`
		Group    string `json:"group,omitempty"` // DN; only its members count
		// Certificate is the hexadecimal SHA-256 of a certificate to accept even if the system does not trust it.
		Certificate string `json:"certificate,omitempty"`
	}

	// OIDCSettings describes an OpenID provider, and this server's registration there.
	OIDCSettings struct {
		Issuer   string `json:"issuer"`
		ClientID string `json:"client_id"`
		// ClientSecret is never sent to clients. If it is empty and Issuer and ClientID are unchanged, the stored one is kept.
		ClientSecret string `json:"client_secret,omitempty"`
		RoomURL      string `json:"room_url"` // https://HOST[:PORT] at which browsers reach this room
		// TrustEmail accepts e-mail addresses that the provider does not mark as verified.
		TrustEmail bool `json:"trust_email,omitempty"`
		// OfflineAccess asks for the scope offline_access, with which providers issue long-lived refresh tokens ([G26]).
		OfflineAccess bool   `json:"offline_access,omitempty"`
		Certificate   string `json:"certificate,omitempty"` // as in LDAPSettings
	}

	// IdentityProvider is the response of the routes under /v1/identity-provider.
	IdentityProvider struct {
		Settings  IdentitySettings   `json:"settings"`
		LDAPCheck IdentityCheck      `json:"ldap_check,omitzero"`
		OIDCCheck IdentityCheck      `json:"oidc_check,omitzero"`
		Accounts  []DirectoryAccount `json:"accounts,omitempty"` // as of the last successful check, by name
	}

	// IdentityCheck is the result of the latest contact with a provider.
	IdentityCheck struct {
		At      time.Time `json:"at"`
		Problem string    `json:"problem,omitempty"`
		Detail  string    `json:"detail,omitempty"` // in English, for the administrator
		// Certificate is the SHA-256 of the certificate that was presented, if Problem is IdentityUntrusted.
		Certificate string `json:"certificate,omitempty"`
	}

	// DirectoryAccount is a person's account at the identity provider.
	DirectoryAccount struct {
		ID       string   `json:"id"` // does not change when the account is renamed or moved
		Login    string   `json:"login"`
		Name     string   `json:"name"`
		Position string   `json:"position,omitempty"`
		UnitPath []string `json:"unit_path,omitempty"` // from the top level down
		// Disabled is also true for an account that has expired, or that the search no longer finds.
		Disabled bool `json:"disabled,omitempty"`
		// Person is the linked person. For an account without one, Candidates are the unlinked people with the same
		// e-mail address or name.
		Person     roster.PersonID `json:"person,omitempty"`
		Candidates []roster.Person `json:"candidates,omitempty"`
		// HasNamesake is true if a linked person or an earlier account has the name. Only a person may decide to add it.
		HasNamesake bool `json:"has_namesake,omitempty"`
	}

	// IdentityLinks is the body of POST /v1/identity-provider/links.
	IdentityLinks struct {
		Links []IdentityLink `json:"links"`
	}

	// IdentityLink links a directory account to a person. Without Person, it adds a new person. Without Account, it
	// removes the person's links.
	IdentityLink struct {
		Account string          `json:"account,omitempty"`
		Person  roster.PersonID `json:"person,omitempty"`
		// Namesake confirms that the new person differs from those on the roster who have the same name.
		Namesake bool `json:"namesake,omitempty"`
	}
)

// OIDCStartPath and OIDCCallbackPath are the pages of an OpenID Connect sign-in, below OIDCSettings.RoomURL.
const (
	OIDCStartPath    = "/sign-in/office"
	OIDCCallbackPath = "/sign-in/office/callback"
)
