package doctor

import (
	"context"
	"crypto/x509"
	"net"
	"os"
	"path/filepath"
	"sync"
	"time"

	"phonghop/server/internal/auth/pki"
	"phonghop/server/internal/files/convert/office"
	"phonghop/server/internal/ops/backup"
	"phonghop/server/internal/roomclock"
	"phonghop/server/internal/store/sqlite"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// checks returns all checks in report order.
func (c Config) checks() []check {
	probe := sync.OnceValue(func() portProbeResult { return probePort(context.Background(), c.ListenAddr) })
	const timeoutUnknown, timeoutBad = protocol.HealthCheckUnknown, protocol.HealthCheckBad
	return []check{
		{"port", func(context.Context) Finding { return checkPort(probe()) }, timeoutBad},
		{"version", func(context.Context) Finding { return checkVersion(c.ProgramVersion, probe()) }, timeoutUnknown},
		{"network", func(context.Context) Finding {
			addrs, _ := pki.Addresses()
			return checkNetwork(addrs, isDHCPAddress)
		}, timeoutUnknown},
		{"firewall", func(context.Context) Finding { return c.checkFirewall() }, timeoutUnknown},
		{"multicast", func(ctx context.Context) Finding {
			return checkMulticast(c.AnnounceMDNS, probe(), func(room string) bool {
				ctx, cancel := context.WithTimeout(ctx, mdnsTimeout)
				defer cancel()
				return canDiscoverRoom(ctx, room)
			})
		}, timeoutUnknown},
		{"wifi", func(context.Context) Finding { return checkWiFi() }, timeoutUnknown},
		{"disk", func(context.Context) Finding { return checkDiskSpaceOf(c.DataDir) }, timeoutBad},
		{"writing", func(context.Context) Finding {
			elapsed, err := measureWriteLatency(c.DataDir)
			return checkWriteLatency(elapsed, err, c.Live != nil)
		}, timeoutBad},
		{"encryption", func(ctx context.Context) Finding { return checkEncryption(detectEncryption(ctx, c.DataDir)) }, timeoutUnknown},
		{"database", func(ctx context.Context) Finding { return checkDatabase(c.readDBState(ctx), c.countDamagedDocuments()) }, timeoutBad},
		{"backup", func(ctx context.Context) Finding { return checkBackups(c.readBackupState(ctx)) }, timeoutBad},
		{"recovery_sheet", func(context.Context) Finding { return checkRecoverySheet(backup.IsKeyUnconfirmed(c.DataDir)) }, timeoutUnknown},
		{"certificate", func(context.Context) Finding { return c.checkCertificate(probe()) }, timeoutUnknown},
		{"clock", func(context.Context) Finding {
			synced, known := roomclock.IsSystemClockSynced()
			return checkClock(c.Now(), c.lastDBWrite(), synced, known)
		}, timeoutUnknown},
		{"office", func(context.Context) Finding { return checkConverters(c.converterCapabilities()) }, timeoutUnknown},
		{"ocr", func(context.Context) Finding { return checkOCR(c.ocrCapabilities()) }, timeoutUnknown},
		{"mail", c.checkMail, protocol.HealthCheckWarning},
		{"jobs", func(context.Context) Finding { return c.checkJobs() }, timeoutUnknown},
	}
}

// mdnsTimeout is how long to wait for the room's mDNS announcement. It covers two queries.
const mdnsTimeout = 3 * time.Second

func (c Config) checkFirewall() Finding {
	_, port, _ := net.SplitHostPort(c.ListenAddr)
	return checkFirewall(c.Live != nil && c.Live.HasRemoteClient(), detectFirewallTool(os.DirFS("/")), port)
}

func (c Config) countDamagedDocuments() int {
	if c.Live == nil {
		return 0
	}
	return c.Live.DamagedDocuments()
}

func (c Config) checkCertificate(probe portProbeResult) Finding {
	// If the institution has provided a certificate, check the institution's certificate. The certificate that the
	// server generates is renewed automatically and needs no attention.
	if chain, source := c.institutionCertChain(); len(chain) > 0 {
		f := checkCertificate(chain, false, nil, nil, c.Now())
		f.messageVariant = source
		return f
	}

	if n := len(probe.certChain); n > 0 && probe.isRoomServer() {
		return checkCertificate(probe.certChain, keypin.IsRoomCA(probe.certChain[n-1]), nil, c.HostNames, c.Now())
	}

	chain, err := c.configuredCertChain()
	return checkCertificate(chain, c.CertFile == "", err, c.HostNames, c.Now())
}

// institutionCertChain returns the certificate chain that the institution provided, and its source ("uploaded" or
// "renewed"). The server presents this chain in addition to its generated certificate. The chain is taken from the
// running server if possible, because the file on disk may be outdated.
func (c Config) institutionCertChain() (chain []*x509.Certificate, source string) {
	if c.CertFile != "" {
		return nil, ""
	}

	if c.Live == nil || c.Live.InstitutionCert == nil {
		chain, _ = readChain(filepath.Join(c.DataDir, "tls", pki.InstitutionCertFile)) // a corrupt file is not served either
		return chain, "uploaded"
	}

	cert, renews := c.Live.InstitutionCert()
	switch {
	case cert == nil:
		return nil, ""
	case renews:
		source = "renewed"
	default:
		source = "uploaded"
	}

	return []*x509.Certificate{cert}, source
}

// lastDBWrite returns the modification time of the SQLite file, or the zero time.
func (c Config) lastDBWrite() time.Time {
	info, err := os.Stat(filepath.Join(c.DataDir, sqlite.FileName))
	if err != nil {
		return time.Time{}
	}
	return info.ModTime()
}

func (c Config) converterCapabilities() office.Capabilities {
	if c.Live == nil {
		return office.DetectCapabilities()
	}
	return c.Live.OfficeCapabilities()
}
