package serve

import (
	"context"
	"math"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"phonghop/server/internal/pki"
	"phonghop/server/internal/web"
	"phonghop/shared/protocol"
)

// institution is what a certificate can be given to while the room runs: nil
// where it came with the start.
func (s *Server) institution() web.Institution {
	if a, ok := s.identity.(*pki.Authority); ok {
		return &keptAuthority{a, s.folder.keepKeys}
	}
	return nil
}

// upkeep is what the room's secretaries are to see to; nil where all is well.
func (s *Server) upkeep(now time.Time) *protocol.MaintenanceAlerts {
	out := s.folder.upkeep(s.opt.Backups, now)
	if c := s.identity.Institution(); c != nil && pki.ExpiresSoon(c, now) {
		if out == nil {
			out = &protocol.MaintenanceAlerts{}
		}
		out.Certificate = c.NotAfter
	}
	return out
}

func (s *Server) careForCertificate(reg prometheus.Registerer) {
	reg.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "phonghop_certificate_days", Help: "Days until the institution's certificate ends, and browsers do not open the room any more; +Inf without one: the room's own is renewed by itself.",
	}, func() float64 {
		if c := s.identity.Institution(); c != nil {
			return time.Until(c.NotAfter).Hours() / 24
		}
		return math.Inf(1)
	}))
}

// watchCertificate has the log say each day that a new certificate is needed.
func (s *Server) watchCertificate(ctx context.Context) {
	day := time.NewTicker(24 * time.Hour)
	defer day.Stop()
	for {
		if c := s.identity.Institution(); c != nil && pki.ExpiresSoon(c, time.Now()) {
			s.opt.Log.Warn("the institution's certificate ends soon, and browsers will not open the room after that: ask for a new one, and upload it at /certificate, or replace the file of --cert", "names", c.DNSNames, "ends", c.NotAfter)
			s.folder.Hall.ListChanged() // which tells the secretaries
		}
		select {
		case <-ctx.Done():
			return
		case <-day.C:
		}
	}
}
