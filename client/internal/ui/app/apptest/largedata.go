package apptest

import (
	"net/http"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

// UploadLongDocument uploads a document without text, and returns its hash. From then on each page image takes the server five
// seconds, so that a device does not download thousands of them in the background.
func (r *Room) UploadLongDocument(pages int) (hash string) {
	r.T.Helper()
	r.Intercept(protocol.GetPageImage, func(w http.ResponseWriter, request *http.Request) {
		select {
		case <-time.After(5 * time.Second):
			r.serveSmallPage(w, request)
		case <-request.Context().Done():
		}
	})

	return r.Upload(Secretary, "long.pdf", servertest.PDF(servertest.TitlePrefixFailingText, pages))
}
