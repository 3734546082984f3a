package session

import (
	"time"

	"phonghop/client/internal/platform/httpmsg"
	"phonghop/shared/keypin"
)

func newHTTPClient(*keypin.Pin, time.Duration) httpDoer { return httpmsg.BrowserFetch{} }

// makeAnonymous stops the browser from sending cookies with the request.
func makeAnonymous(r *httpmsg.Request) { r.OmitCredentials = true }
