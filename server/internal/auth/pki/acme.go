package pki

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/crypto/acme"
	"golang.org/x/crypto/acme/autocert"

	"phonghop/server/internal/jobs"
)

// ErrInvalidACMEHostName is returned for ACME settings without a usable host name.
var ErrInvalidACMEHostName = errors.New("ACME requires the room's own fully qualified host name, such as phonghop.example.gov.vn")

// ACMEConfig configures the institution's ACME CA (RFC 8555).
type ACMEConfig struct {
	DirectoryURL string // directory URL
	HostName     string // host name at which the CA reaches the server
	RootsPEM     []byte // PEM roots for the directory URL; nil uses the system roots

	// KeyID and HMACKey are the external account binding, if the CA requires one.
	KeyID   string
	HMACKey []byte
}

// ACMERenewer obtains and renews a certificate through ACME.
type ACMERenewer struct {
	authority *Authority
	hostName  string
	manager   *autocert.Manager
	log       *slog.Logger
}

// EnableACME makes the Authority get the institution's certificate from an ACME CA. Call Run on the returned
// ACMERenewer to obtain the certificate. The CA validates the host name on port 443 (tls-alpn-01, served by TLSConfig)
// or port 80 (http-01, served by HTTPHandler).
func (a *Authority) EnableACME(config ACMEConfig, log *slog.Logger) (*ACMERenewer, error) {
	if !isValidHostName(config.HostName) || !strings.Contains(config.HostName, ".") || net.ParseIP(config.HostName) != nil {
		return nil, fmt.Errorf("%w: %q", ErrInvalidACMEHostName, config.HostName)
	}

	client := &acme.Client{DirectoryURL: config.DirectoryURL, UserAgent: "phonghop"}
	if config.RootsPEM != nil {
		roots := x509.NewCertPool()
		if !roots.AppendCertsFromPEM(config.RootsPEM) {
			return nil, fmt.Errorf("%w: no certificate in the PEM roots for %s", errInvalidKeyPair, config.DirectoryURL)
		}
		client.HTTPClient = &http.Client{Timeout: time.Minute, Transport: &http.Transport{
			Proxy:           http.ProxyFromEnvironment,
			TLSClientConfig: &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12},
		}}
	}

	m := &autocert.Manager{
		Prompt:     autocert.AcceptTOS,
		Cache:      acmeCache(a.dir),
		HostPolicy: autocert.HostWhitelist(config.HostName),
		Client:     client,
	}
	if config.KeyID != "" {
		m.ExternalAccountBinding = &acme.ExternalAccountBinding{KID: config.KeyID, Key: config.HMACKey}
	}

	a.acmeRenewer = &ACMERenewer{authority: a, hostName: config.HostName, manager: m, log: log}
	return a.acmeRenewer, nil
}

// HTTPHandler answers http-01 challenges and passes other requests to next.
func (r *ACMERenewer) HTTPHandler(next http.Handler) http.Handler { return r.manager.HTTPHandler(next) }

// These intervals set how soon to retry after a failure, and how often to check for a renewed certificate. The autocert
// manager renews a certificate after two thirds of its lifetime.
const (
	acmeRetryInterval   = 5 * time.Minute
	acmeRefreshInterval = time.Hour
)

// Job returns the job that obtains and renews the certificate. Until it succeeds, browsers get the certificate of the room's own CA.
func (r *ACMERenewer) Job() jobs.Job {
	return jobs.Job{Name: "acme", Every: acmeRefreshInterval, Retry: acmeRetryInterval, Run: func(ctx context.Context) error {
		if err := r.refreshCertificate(ctx); err != nil {
			return fmt.Errorf("no certificate from the ACME CA, which must reach %s on port 80 or 443: %w", r.hostName, err)
		}
		return nil
	}}
}

// refreshCertificate installs the current certificate, obtaining one if needed.
func (r *ACMERenewer) refreshCertificate(ctx context.Context) error {
	done := make(chan error, 1)
	go func() { // GetCertificate cannot be cancelled
		cert, err := r.manager.GetCertificate(&tls.ClientHelloInfo{
			ServerName:   r.hostName,
			CipherSuites: []uint16{tls.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256},
		})
		if err == nil {
			r.install(cert)
		}
		done <- err
	}()

	select {
	case <-ctx.Done():
		return ctx.Err()
	case err := <-done:
		return err
	}
}

func (r *ACMERenewer) install(cert *tls.Certificate) {
	if old := r.authority.institutionCert.Swap(cert); old == nil || !old.Leaf.Equal(cert.Leaf) {
		r.log.Info("installed ACME certificate", "name", r.hostName, "ends", cert.Leaf.NotAfter)
	}
}

// isChallenge reports whether a connection is a tls-alpn-01 challenge.
func (r *ACMERenewer) isChallenge(hello *tls.ClientHelloInfo) bool {
	return r != nil && hello != nil && len(hello.SupportedProtos) == 1 && hello.SupportedProtos[0] == acme.ALPNProto
}

// acmeCache stores autocert's files in the key directory, so that they are backed up and readable only by the owner.
type acmeCache string

func (dir acmeCache) path(key string) string {
	return filepath.Join(string(dir), "acme-"+filepath.Base(strings.ReplaceAll(key, "+", "-")))
}

// Get implements autocert.Cache, as Put and Delete do.
func (dir acmeCache) Get(_ context.Context, key string) ([]byte, error) {
	data, err := readFile(dir.path(key))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, autocert.ErrCacheMiss
	}
	return data, err
}

func (dir acmeCache) Put(_ context.Context, key string, data []byte) error {
	return writeFile(dir.path(key), data)
}

func (dir acmeCache) Delete(_ context.Context, key string) error {
	if err := os.Remove(dir.path(key)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
