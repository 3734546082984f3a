package main

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"os"

	"phonghop/server/internal/auth/audit/syslog"
)

type syslogFlags struct {
	Address  string `name:"syslog" help:"Forward the audit log to this syslog server over TLS, such as siem.example.vn:6514." placeholder:"ADDR" env:"PHONGHOP_SYSLOG" group:"audit"`
	CAFile   string `name:"syslog-ca" help:"The CA certificates (PEM) that the syslog server's certificate must be issued by. The default is the system's." type:"existingfile" placeholder:"FILE" env:"PHONGHOP_SYSLOG_CA" group:"audit"`
	CertFile string `name:"syslog-cert" help:"A client certificate (PEM), if the syslog server asks for one." type:"existingfile" placeholder:"FILE" env:"PHONGHOP_SYSLOG_CERT" group:"audit" and:"syslog-cert"`
	KeyFile  string `name:"syslog-key" help:"The private key (PEM) of --syslog-cert." type:"existingfile" placeholder:"FILE" env:"PHONGHOP_SYSLOG_KEY" group:"audit" and:"syslog-cert"`
}

// syslogConfig returns the settings for forwarding the audit log, or nil if it is not forwarded.
func (f syslogFlags) syslogConfig() (*syslog.Config, error) {
	if f.Address == "" {
		return nil, nil
	}
	if host, port, err := net.SplitHostPort(f.Address); err != nil || host == "" || port == "" {
		return nil, fmt.Errorf("--syslog %q: write HOST:PORT, such as siem.example.vn:6514", f.Address)
	}

	config := &tls.Config{MinVersion: tls.VersionTLS12}
	if f.CAFile != "" {
		pem, err := os.ReadFile(f.CAFile)
		if err != nil {
			return nil, fmt.Errorf("--syslog-ca: %w", err)
		}
		config.RootCAs = x509.NewCertPool()
		if !config.RootCAs.AppendCertsFromPEM(pem) {
			return nil, fmt.Errorf("--syslog-ca: %s contains no certificate in PEM format", f.CAFile)
		}
	}

	if f.CertFile != "" {
		certificate, err := tls.LoadX509KeyPair(f.CertFile, f.KeyFile)
		if err != nil {
			return nil, fmt.Errorf("--syslog-cert and --syslog-key: %w", err)
		}
		config.Certificates = []tls.Certificate{certificate}
	}

	return &syslog.Config{Address: f.Address, TLS: config}, nil
}
