package main

import (
	"encoding/base64"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"strings"

	"phonghop/server/internal/auth/pki"
)

// acmeFlags configures certificate issuance by the institution's ACME CA.
type acmeFlags struct {
	DirectoryURL  string `name:"acme" help:"Directory URL of the institution's ACME CA. The server requests and renews a certificate for the first --name." placeholder:"URL" env:"PHONGHOP_ACME" group:"acme" xor:"identity"`
	RootCertFile  string `name:"acme-root" help:"Root certificate (PEM) for the --acme URL, if this machine does not trust it." type:"existingfile" placeholder:"FILE" env:"PHONGHOP_ACME_ROOT" group:"acme"`
	KeyID         string `name:"acme-key-id" help:"Key ID for external account binding, if the CA requires it." placeholder:"ID" env:"PHONGHOP_ACME_KEY_ID" group:"acme" and:"acme-account"`
	HMACKey       string `name:"acme-hmac-key" help:"HMAC key for external account binding, in base64url. Prefer the environment variable." placeholder:"KEY" env:"PHONGHOP_ACME_HMAC_KEY" group:"acme" and:"acme-account"`
	ChallengeAddr string `name:"acme-http" help:"Listen address for the HTTP-01 challenge, which the CA sends to port 80. TLS-ALPN-01 is tried first if --listen uses port 443." default:":80" placeholder:"ADDR" env:"PHONGHOP_ACME_HTTP" group:"acme"`
}

// acmeConfig returns the settings for obtaining a certificate over ACME for the first of the given host names. It
// returns nil if --acme is not set.
func (f acmeFlags) acmeConfig(names []string) (*pki.ACMEConfig, error) {
	if f.DirectoryURL == "" {
		return nil, nil //nolint:nilnil // ACME is optional
	}

	out := &pki.ACMEConfig{DirectoryURL: f.DirectoryURL, KeyID: f.KeyID}
	for _, n := range names {
		if _, err := netip.ParseAddr(n); err != nil {
			out.HostName = strings.ToLower(n)
			break
		}
	}

	if out.HostName == "" {
		return nil, errors.New("--acme needs --name with the room's host name, such as phonghop.example.gov.vn")
	}

	var err error
	if f.RootCertFile != "" {
		if out.RootsPEM, err = os.ReadFile(f.RootCertFile); err != nil {
			return nil, fmt.Errorf("--acme-root: %w", err)
		}
	}

	if out.HMACKey, err = base64.RawURLEncoding.DecodeString(strings.TrimRight(f.HMACKey, "=")); err != nil {
		return nil, fmt.Errorf("--acme-hmac-key is not base64url: %w", err)
	}

	return out, nil
}
