package annotations

import (
	"io"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/protocol"
)

// Download writes the open document to a file and closes the file. done is then called once with the error code, on
// another goroutine.
func (c *AnnotationService) Download(id string, which session.DownloadVariant, to io.WriteCloser, done func(code string)) {
	v := c.reader.Reader(id)
	login := c.device.CurrentLogin()
	if login == nil || v.Hash == "" {
		_ = to.Close()
		c.device.Go(func() { done(protocol.CodeNotFound) })
		return
	}
	ref := session.DocumentRef{Meeting: id, Item: v.Position.Item, Hash: v.Hash}
	c.device.Go(func() {
		err := login.Session.Server().Download(login.Context, ref, which, to)
		if closed := to.Close(); err == nil && closed != nil {
			err = &session.Error{Code: session.CodeFile, Err: closed}
		}
		done(device.ErrorCode(err))
	})
}

// DownloadURL returns the URL from which a browser can download the open document, or "".
func (c *AnnotationService) DownloadURL(id string, which session.DownloadVariant) string {
	v := c.reader.Reader(id)
	login := c.device.CurrentLogin()
	if login == nil || v.Hash == "" {
		return ""
	}
	return login.Session.Server().DownloadURL(session.DocumentRef{Meeting: id, Item: v.Position.Item, Hash: v.Hash}, which)
}
