package app

import (
	"time"

	"phonghop/server/internal/auth/audit/syslog"
	"phonghop/server/internal/jobs"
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
	}
}

// AuditRetentionJob returns the job that deletes the audit records that the security profile no longer keeps.
func (s *Services) AuditRetentionJob() jobs.Job {
	return s.AuditLog.RetentionJob(func() time.Duration { return s.Registry.Roster().State().Profile.Policy().AuditRetention })
}
