package app

import (
	"context"
	"math"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"phonghop/server/internal/auth/pki"
	"phonghop/server/internal/web/pages"
	"phonghop/shared/protocol"
)

// certificateStore returns the store for certificates that are uploaded while the server runs. It returns nil if the
// server was started with a fixed certificate.
func (s *Server) certificateStore() pages.CertificateStore {
	if a, ok := s.tlsIdentity.(*pki.Authority); ok {
		return &databaseBackedCertAuthority{a, s.dataDir.saveKeys}
	}
	return nil
}

// maintenanceAlerts returns the maintenance alerts for administrators, or nil if there are none.
func (s *Server) maintenanceAlerts(now time.Time) *protocol.MaintenanceAlerts {
	out := s.dataDir.maintenanceAlerts(s.options.Backups)
	if c := s.tlsIdentity.InstitutionCert(); c != nil && pki.ExpiresSoon(c, now) {
		if out == nil {
			out = &protocol.MaintenanceAlerts{}
		}
		out.Certificate = c.NotAfter
	}
	return out
}

func (s *Server) registerCertificateMetrics(reg prometheus.Registerer) {
	reg.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "phonghop_certificate_days",
		Help: "Days until the institution's certificate expires. +Inf if the room uses its own certificate, which renews automatically.",
	}, func() float64 {
		if c := s.tlsIdentity.InstitutionCert(); c != nil {
			return time.Until(c.NotAfter).Hours() / 24
		}
		return math.Inf(1)
	}))
}

// warnOfCertificateExpiry logs a warning if the certificate is about to expire.
func (s *Server) warnOfCertificateExpiry(context.Context) error {
	if c := s.tlsIdentity.InstitutionCert(); c != nil && pki.ExpiresSoon(c, time.Now()) {
		s.options.Log.Warn("the institution's certificate expires soon; upload a new one at /certificate or replace the --cert file",
			"names", c.DNSNames,
			"ends", c.NotAfter,
		)
		s.dataDir.Registry.Roster().NotifyMeetingListChanged() // so that administrators fetch the alert
	}
	return nil
}
