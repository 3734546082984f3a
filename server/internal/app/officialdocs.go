package app

import (
	"log/slog"

	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/officialdocs"
	"phonghop/server/internal/officialdocs/signing"
	"phonghop/server/internal/statistics"
	"phonghop/server/internal/web/httpx"
)

// NewOfficialDocs creates the room's service for official documents. Call it once, before the job of mail starts.
func (s *Services) NewOfficialDocs(
	mail *sendqueue.Service,
	figures *statistics.Service,
	worker signing.Worker,
	log *slog.Logger,
) (*officialdocs.Service, error) {
	translator, err := httpx.LoadTranslator()
	if err != nil {
		return nil, err
	}

	return officialdocs.New(officialdocs.Config{
		Registry:   s.Registry,
		Documents:  s.Documents,
		Gate:       s.Gate,
		Worker:     worker,
		KV:         s.KV,
		Mail:       mail,
		Links:      s.ReplyLinks,
		Statistics: figures,
		Restore:    s.Restore,
		AuditLog:   s.AuditLog,
		Admission:  s.Admission,
		Translate:  translator.FormatVietnamese,
		Now:        s.Clock.Now,
		Log:        log,
	}), nil
}

// NewOfflineOfficialDocs is like NewOfficialDocs for a room that is not being served. The service sends no e-mail.
func (f *DataDir) NewOfflineOfficialDocs(programVersion string, log *slog.Logger) (*officialdocs.Service, error) {
	mail := sendqueue.New(sendqueue.Config{Store: f.Mail, KV: f.KV, Now: f.Clock.Now, Log: log})
	return f.NewOfficialDocs(mail, statistics.New(f.Registry, f.KV, programVersion), f.documentTools.pdfPool, log)
}
