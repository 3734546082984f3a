package annotations

import (
	"io"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/protocol"
)

// Download writes the open document to a file and closes the file. done is then called once, on another goroutine.
func (svc *Service) Download(meetingID string, variant session.DownloadVariant, file io.WriteCloser, done func(error)) {
	v := svc.reader.View(meetingID)
	login := svc.device.CurrentLogin()
	if login == nil || v.DocumentHash == "" {
		_ = file.Close()
		svc.device.Go(func() { done(device.NewError(protocol.CodeNotFound)) })
		return
	}

	ref := session.DocumentRef{Meeting: meetingID, Item: v.Position.Item, Hash: v.DocumentHash}
	svc.device.Go(func() {
		err := login.Session.Server().Download(login.Context, ref.Download(variant), file)
		if closed := file.Close(); err == nil && closed != nil {
			err = &session.Error{Code: session.CodeOther, Err: closed}
		}
		done(err)
	})
}

// DownloadURL returns the URL from which a browser can download the open document, or "".
func (svc *Service) DownloadURL(meetingID string, variant session.DownloadVariant) string {
	v := svc.reader.View(meetingID)
	login := svc.device.CurrentLogin()
	if login == nil || v.DocumentHash == "" {
		return ""
	}
	ref := session.DocumentRef{Meeting: meetingID, Item: v.Position.Item, Hash: v.DocumentHash}
	return login.Session.Server().BaseURL() + ref.Download(variant).Path
}
