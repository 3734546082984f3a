// Package exports saves meeting packs, archive packages and data exports on the device. [Service] runs one export at a
// time and reports its progress as a [View]. Files are streamed, and never held in memory.
package exports

import (
	"cmp"
	"context"
	"errors"
	"io"
	"sync"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/protocol"
)

// Error codes of an export.
const (
	CodeBusy        = "export_busy"        // another export is running on this device
	CodeInterrupted = "export_interrupted" // the transfer ended before the file was whole
)

const (
	pollInterval = 500 * time.Millisecond
	// stallTimeout ends an export whose server does not answer, or whose download the browser does not start.
	stallTimeout      = time.Minute
	dossierRecordName = "export-dossier"
)

// View is the view model of the user's latest export. It is zero if there is none, or if the user cancelled it.
type View struct {
	protocol.ExportStatus
	CanCancel bool // false in a browser, which has its own button
}

// IsActive reports whether the export has started and not ended.
func (v View) IsActive() bool {
	return v.ID != "" && v.State != protocol.ExportDone && v.State != protocol.ExportFailed
}

// Service runs exports. It is safe for concurrent use.
type Service struct {
	device device.Host

	mu     sync.Mutex
	view   View
	cancel context.CancelFunc
}

// New creates the service.
func New(d device.Host) *Service {
	svc := &Service{device: d}
	d.AddHooks(device.FeatureHooks{OnLoginStart: func(*device.Login) {
		svc.mu.Lock()
		defer svc.mu.Unlock()
		svc.view = View{}
	}})
	return svc
}

// CurrentExport returns the view of the latest export.
func (svc *Service) CurrentExport() View {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	return svc.view
}

// LastDossier returns what the user entered for their last archive package on this device.
func (svc *Service) LastDossier() (d protocol.Dossier) {
	if login := svc.device.CurrentLogin(); login != nil {
		login.UserCache.LoadJSON(dossierRecordName, &d)
	}
	return d
}

// CreateExport asks the server to check a request. Pass the result to SaveExport or WatchExport.
func (svc *Service) CreateExport(request protocol.ExportRequest, done func(protocol.ExportStatus, error)) {
	if login := svc.device.CurrentLogin(); login != nil && request.Kind == protocol.ExportArchive {
		login.UserCache.SaveJSON(dossierRecordName, request.Dossier)
	}
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.ExportStatus, error) {
		return session.Fetch(ctx, s, protocol.CreateExport.With(request))
	})
}

// SaveExport downloads an export to out, closes out, and calls done. After an error, out holds no usable file.
func (svc *Service) SaveExport(export protocol.ExportStatus, out io.WriteCloser, done func(error)) {
	fail := func(err error) {
		_ = out.Close() // nothing was written
		done(err)
	}

	svc.device.RunRequest(func(ctx context.Context, s *session.Server) {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		if !svc.start(View{export, true}, cancel) {
			fail(device.NewError(CodeBusy))
			return
		}
		done(svc.download(ctx, s, export, out))
	}, fail)
}

func (svc *Service) download(ctx context.Context, s *session.Server, export protocol.ExportStatus, out io.WriteCloser) error {
	transfer, stop := context.WithCancel(ctx)
	var polling sync.WaitGroup
	polling.Go(func() {
		if _, err := svc.poll(transfer, s, export); err != nil {
			stop() // a dead connection would block the download for ever
		}
	})

	err := s.Download(transfer, protocol.DownloadExport.At(export.ID), out)
	stop()
	polling.Wait()

	if closeErr := out.Close(); err == nil {
		err = session.SaveError(closeErr)
	}

	if ctx.Err() != nil {
		svc.update(View{}, export.ID)
		return ctx.Err()
	}

	if final, statusErr := session.Fetch(ctx, s, protocol.GetExportStatus.At(export.ID)); statusErr == nil {
		export = final
	}
	if session.CodeOf(err) == session.CodeNetwork || errors.Is(err, context.Canceled) {
		err = device.NewError(cmp.Or(export.Code, CodeInterrupted))
	}

	export.State = protocol.ExportDone
	export.Code = device.ErrorCode(err)
	if err != nil {
		export.State = protocol.ExportFailed
	}

	svc.update(View{ExportStatus: export}, export.ID)
	return err
}

// WatchExport follows an export that a browser downloads by itself. It calls download with the URL, on any goroutine.
func (svc *Service) WatchExport(export protocol.ExportStatus, download func(url string)) {
	svc.device.RunRequest(func(ctx context.Context, s *session.Server) {
		if !svc.start(View{ExportStatus: export}, nil) {
			return
		}
		download(s.BaseURL() + protocol.DownloadExport.At(export.ID).Path)
		final, _ := svc.poll(ctx, s, export)
		if final.State != protocol.ExportDone {
			final.State = protocol.ExportFailed
			final.Code = cmp.Or(final.Code, CodeInterrupted)
		}
		svc.update(View{ExportStatus: final}, export.ID)
	}, func(error) {}) // the user has signed out
}

// poll shows the progress until the server has finished, and returns the last status.
func (svc *Service) poll(ctx context.Context, s *session.Server, last protocol.ExportStatus) (protocol.ExportStatus, error) {
	for aliveAt := time.Now(); time.Since(aliveAt) < stallTimeout; {
		select {
		case <-ctx.Done():
			return last, ctx.Err()
		case <-time.After(pollInterval):
		}

		status, err := session.Fetch(ctx, s, protocol.GetExportStatus.At(last.ID))
		if session.CodeOf(err) == protocol.CodeNotFound { // the server has restarted
			return last, err
		}
		if session.IsLocked(err) { // the download goes on, but its status needs the PIN
			aliveAt = time.Now()
		}
		if err != nil || status.State == protocol.ExportReady {
			continue
		}

		last = status
		aliveAt = time.Now()
		if !(View{ExportStatus: status}).IsActive() {
			return last, nil
		}

		svc.update(View{status, svc.CurrentExport().CanCancel}, status.ID)
	}

	return last, context.DeadlineExceeded
}

// CancelExport stops the download that SaveExport started.
func (svc *Service) CancelExport() {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	if svc.cancel != nil {
		svc.cancel()
	}
}

// start makes v the latest export, unless another one is active.
func (svc *Service) start(v View, cancel context.CancelFunc) bool {
	defer svc.device.MarkChanged()

	svc.mu.Lock()
	defer svc.mu.Unlock()

	if svc.view.IsActive() {
		return false
	}

	svc.view = v
	svc.cancel = cancel
	return true
}

// update replaces the view if it still shows the export with this ID. It does not after another user has signed in.
func (svc *Service) update(v View, id string) {
	defer svc.device.MarkChanged()
	svc.mu.Lock()
	defer svc.mu.Unlock()
	if svc.view.ID == id {
		svc.view = v
	}
}
