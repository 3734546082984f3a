package identity

import (
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/hex"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/go-ldap/ldap/v3"

	"phonghop/server/internal/neterror"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func invalid(field string) error { return &roster.Refusal{Code: protocol.CodeInvalid, What: field} }

func normalizeSettings(in, old protocol.IdentitySettings) (out protocol.IdentitySettings, err error) {
	if in.LDAP.URL != "" {
		if out.LDAP, err = normalizeLDAP(in.LDAP, old.LDAP); err != nil {
			return out, err
		}
	}

	if in.OIDC.Issuer != "" {
		out.OIDC, err = normalizeOIDC(in.OIDC, old.OIDC)
	}

	return out, err
}

// normalizeLDAP keeps the stored password only for the same server. Otherwise an administrator could learn it by
// entering the address of their own server.
func normalizeLDAP(in, old protocol.LDAPSettings) (protocol.LDAPSettings, error) {
	in.URL = strings.TrimSuffix(in.URL, "/")
	if in.Password == "" && in.URL == old.URL && in.User == old.User {
		in.Password = old.Password
	}

	switch u := parseURL(in.URL, "ldaps", "ldap"); {
	case u == nil || u.Path != "":
		return in, invalid("ldap.url")
	case !isSet(in.User):
		return in, invalid("ldap.user")
	case !isSet(in.Password):
		return in, invalid("ldap.password")
	case !isDN(in.BaseDN):
		return in, invalid("ldap.base_dn")
	case in.Group != "" && !isDN(in.Group):
		return in, invalid("ldap.group")
	case !isPin(in.Certificate):
		return in, invalid("ldap.certificate")
	}

	return in, nil
}

func normalizeOIDC(in, old protocol.OIDCSettings) (protocol.OIDCSettings, error) {
	if in.ClientSecret == "" && in.Issuer == old.Issuer && in.ClientID == old.ClientID {
		in.ClientSecret = old.ClientSecret
	}

	in.RoomURL = strings.TrimSuffix(in.RoomURL, "/")
	switch room := parseURL(in.RoomURL, "https"); {
	case parseURL(in.Issuer, "https") == nil:
		return in, invalid("oidc.issuer")
	case !isSet(in.ClientID):
		return in, invalid("oidc.client_id")
	case !isSet(in.ClientSecret):
		return in, invalid("oidc.client_secret")
	case room == nil || room.Path != "":
		return in, invalid("oidc.room_url")
	case !isPin(in.Certificate):
		return in, invalid("oidc.certificate")
	}

	return in, nil
}

func isSet(s string) bool { return s != "" && len(s) <= protocol.MaxIdentitySetting }

func isDN(s string) bool {
	dn, err := ldap.ParseDN(s)
	return isSet(s) && err == nil && len(dn.RDNs) > 0
}

// isPin reports whether s is empty or a SHA-256 in lower-case hexadecimal.
func isPin(s string) bool {
	return s == "" || (len(s) == 2*sha256.Size && strings.Trim(s, "0123456789abcdef") == "")
}

// parseURL returns nil unless s has one of the schemes and a host, and no user, query or fragment.
func parseURL(s string, schemes ...string) *url.URL {
	u, err := url.Parse(s)
	if err != nil || !isSet(s) {
		return nil
	}

	hasExtraParts := u.User != nil || strings.ContainsAny(s, "?#")
	if !slices.Contains(schemes, u.Scheme) || u.Hostname() == "" || hasExtraParts {
		return nil
	}

	return u
}

// untrustedError reports a server certificate that is neither valid nor pinned.
type untrustedError struct {
	fingerprint string
	cause       error
}

func (e *untrustedError) Error() string {
	return fmt.Sprintf("untrusted certificate: %v", neterror.Redact(e.cause))
}
func (e *untrustedError) Unwrap() error { return e.cause }

// newTLSConfig accepts the pinned certificate, and any certificate for host that the system trusts. A pin is needed for
// Samba's own certificate, which has no subject alternative name.
func newTLSConfig(host, pin string) *tls.Config {
	verify := func(state tls.ConnectionState) error {
		if len(state.PeerCertificates) == 0 {
			return errors.New("the server sent no certificate")
		}

		leaf := state.PeerCertificates[0]
		options := x509.VerifyOptions{DNSName: host, Intermediates: x509.NewCertPool()}
		sum := sha256.Sum256(leaf.Raw)

		fingerprint := hex.EncodeToString(sum[:])
		if fingerprint == pin {
			return nil
		}

		for _, c := range state.PeerCertificates[1:] {
			options.Intermediates.AddCert(c)
		}

		if _, err := leaf.Verify(options); err != nil {
			return &untrustedError{fingerprint, err}
		}

		return nil
	}

	return &tls.Config{
		ServerName:         host,
		MinVersion:         tls.VersionTLS12,
		InsecureSkipVerify: true, //nolint:gosec // verify checks the certificate
		VerifyConnection:   verify,
	}
}
