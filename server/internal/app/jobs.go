package app

import (
	"log/slog"
	"time"

	"phonghop/server/internal/jobs"
)

// NewJobRunner returns a runner that follows the room's clock and sittings.
func (s *Services) NewJobRunner(log *slog.Logger) *jobs.Runner {
	return &jobs.Runner{Clock: s.Clock, IsInSitting: s.Registry.Catalog().HasActiveSitting, Log: log}
}

// backgroundJobs lists the jobs of a running server. Backups are not among them, because they continue after the server has stopped.
func (s *Server) backgroundJobs() []jobs.Job {
	room := s.dataDir
	all := []jobs.Job{
		{Name: "search-cache", Run: room.Registry.SearchIndex().WarmSearchCache},
		{Name: "certificate-expiry", Every: 24 * time.Hour, Run: s.warnOfCertificateExpiry},
		room.Registry.PollAudienceJob(),
		room.AuditRetentionJob(),
		room.Gate.LAN.Job(),
		room.Documents.RecognitionJob(room.Registry.Meetings().UrgentFiles),
		room.logChecker.job(),
		s.identityProvider.Job(),
		s.statistics.Job(),
		s.webhooks.Job(),
	}
	all = append(all, room.accountJobs()...)
	all = append(all, room.Erasure.Jobs()...)
	all = append(all, s.messaging.Queue.Jobs()...)
	all = append(all, s.messaging.QueueingJobs()...)

	if s.options.AnnounceMDNS && !s.options.Cluster.HostOnly { // mDNS announces IP addresses
		all = append(all, jobs.Job{Name: "mdns", Run: s.announceOverMDNS})
	}
	if s.syslog != nil {
		all = append(all, s.syslog.Job())
	}
	if s.acmeRenewer != nil {
		all = append(all, s.acmeRenewer.Job())
	}
	if room.directory != nil {
		all = append(all, s.clusterPollJob())
	}

	return all
}
