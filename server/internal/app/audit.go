package app

import (
	"context"
	"sync"
	"time"

	"phonghop/server/internal/auth/audit/syslog"
)

// newSyslogForwarder returns nil unless the options name a syslog server.
func newSyslogForwarder(dataDir *DataDir, options Options) *syslog.Forwarder {
	if options.Syslog == nil {
		return nil
	}

	return &syslog.Forwarder{
		Config: *options.Syslog,
		Log:    dataDir.AuditLog,
		KV:     dataDir.KV,
		RoomID: dataDir.RoomID,
		Logger: options.Log,
	}
}

// startAuditJobs deletes expired audit records and forwards new ones, until ctx is done.
func (s *Server) startAuditJobs(ctx context.Context, wait *sync.WaitGroup) {
	wait.Go(func() { s.dataDir.RunAuditRetention(ctx) })
	if s.syslog != nil {
		wait.Go(func() { s.syslog.Run(ctx) })
	}
}

// RunAuditRetention deletes the audit records that the security profile no longer keeps, until ctx is done.
func (s *Services) RunAuditRetention(ctx context.Context) {
	retention := func() time.Duration { return s.Registry.Roster().State().Profile.Policy().AuditRetention }
	s.AuditLog.RunRetention(ctx, retention, s.Clock.AllowsDeletion)
}
