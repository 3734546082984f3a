package apptest

import (
	"net/http"
	"strconv"
	"testing"

	"phonghop/shared/protocol"
)

// RunWithSmallPages is like Run, but the server sends every page image at protocol.WidthSmall. Decoding full pages for covers
// otherwise takes half the time of a test that opens many windows.
func RunWithSmallPages(t *testing.T, test func(r *Room)) {
	t.Helper()
	Run(t, func(r *Room) {
		r.Intercept(protocol.GetPageImage, func(w http.ResponseWriter, request *http.Request) {
			query := request.URL.Query()
			query.Set("width", strconv.Itoa(protocol.WidthSmall))
			request.URL.RawQuery = query.Encode()
			r.Handler().ServeHTTP(w, request)
		})

		test(r)
	})
}
