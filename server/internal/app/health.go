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

// health checks the server and its host.
func (s *Server) health(ctx context.Context, language string) (protocol.HealthReport, error) {
	found, err := s.doctor.RunChecks(ctx)
	if err != nil {
		return protocol.HealthReport{}, err
	}
	return found.Report(s.opt.Program, doctor.LanguageFor(language)), nil
}

// doctorConfig describes the running server to the health checks.
func (s *Server) doctorConfig() doctor.Config {
	inner := &doctor.LiveState{
		Office:           s.data.tools.converter.Capabilities,
		PingDB:           func(ctx context.Context) error { _, err := s.data.db.RoomID(ctx); return err },
		DamagedDocuments: func() int { return len(s.data.Documents.Damaged()) },
		Reached:          s.reached.Load,
	}
	c := doctor.Config{
		Data: s.data.Path, Listen: s.listener.Addr().String(), Names: s.opt.Names, Cert: s.opt.Cert, Announce: s.opt.Announce,
		Program: s.opt.Program, Live: inner, Now: time.Now,
	}
	if i := s.certificateStore(); i != nil {
		inner.Institution = func() (*x509.Certificate, bool) { return i.Institution(), i.Renews() }
	}
	if k := s.opt.Backups; k != nil {
		c.Backups, inner.Backup = k.Folder, k.Status
	}
	return c
}

// recordRemoteConn records that another machine has connected, which shows that no firewall blocks all devices.
func (s *Server) recordRemoteConn(c net.Conn, _ http.ConnState) {
	if s.reached.Load() {
		return
	}
	local, ok := c.LocalAddr().(*net.TCPAddr)
	remote, ok2 := c.RemoteAddr().(*net.TCPAddr)
	if !ok || !ok2 || remote.IP.IsLoopback() || remote.IP.Equal(local.IP) {
		return
	}
	at := local.AddrPort().Addr().Unmap().WithZone("")
	if !slices.ContainsFunc(s.localAddresses(), func(p pki.LocalAddr) bool { return p.Virtual && p.Addr == at }) {
		s.reached.Store(true)
	}
}
