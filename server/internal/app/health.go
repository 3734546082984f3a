package app

import (
	"context"
	"crypto/x509"
	"net"
	"net/http"
	"slices"
	"time"

	"phonghop/server/internal/auth/pki"
	"phonghop/server/internal/ops/doctor"
	"phonghop/shared/protocol"
)

// runHealthChecks checks the server and its host.
func (s *Server) runHealthChecks(ctx context.Context, language string) (protocol.HealthReport, error) {
	found, err := s.doctor.RunChecks(ctx)
	if err != nil {
		return protocol.HealthReport{}, err
	}

	report := found.Report(s.options.ProgramVersion, doctor.LanguageFor(language))
	report.Jobs = s.jobs.Status()
	return report, nil
}

// doctorConfig describes the running server to the health checks.
func (s *Server) doctorConfig() doctor.Config {
	inner := &doctor.RunningServerState{
		OfficeCapabilities: s.dataDir.documentTools.converter.Capabilities,
		OCRCapabilities:    s.dataDir.documentTools.ocr.Capabilities(),
		PingDB: func(ctx context.Context) error {
			_, err := s.dataDir.db.RoomID(ctx)
			return err
		},
		DamagedDocuments:   func() int { return len(s.dataDir.Documents.DamagedHashes()) },
		LastPostgresBackup: s.dataDir.lastPostgresBackup(),
		Mail:               s.messaging.Queue,
		Jobs:               s.jobs.Status,
		HasRemoteClient:    s.hasRemoteClientConnected.Load,
	}

	c := doctor.Config{
		DataDir:        s.dataDir.Path,
		ListenAddr:     s.listener.Addr().String(),
		HostNames:      s.options.HostNames,
		CertFile:       s.options.CertFile,
		AnnounceMDNS:   s.options.AnnounceMDNS,
		ProgramVersion: s.options.ProgramVersion,
		Live:           inner,
		Now:            time.Now,
	}

	if i := s.certificateStore(); i != nil {
		inner.InstitutionCert = func() (*x509.Certificate, bool) { return i.InstitutionCert(), i.Renews() }
	}

	if k := s.options.Backups; k != nil {
		c.BackupDir = k.BackupDir
		inner.BackupStatus = k.Status
	}

	return c
}

// recordIfClientIsRemote records whether a client on another machine has connected. Such a connection proves that the
// firewall lets at least some devices through.
func (s *Server) recordIfClientIsRemote(c net.Conn, _ http.ConnState) {
	if s.hasRemoteClientConnected.Load() {
		return
	}

	local, ok := c.LocalAddr().(*net.TCPAddr)
	remote, ok2 := c.RemoteAddr().(*net.TCPAddr)
	if !ok || !ok2 || remote.IP.IsLoopback() || remote.IP.Equal(local.IP) {
		return
	}

	at := local.AddrPort().Addr().Unmap().WithZone("")
	if !slices.ContainsFunc(s.localAddresses(), func(p pki.LocalAddr) bool { return p.IsVirtual && p.Addr == at }) {
		s.hasRemoteClientConnected.Store(true)
	}
}
