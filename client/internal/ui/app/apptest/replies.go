package apptest

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"

	"phonghop/shared/protocol"
)

// Amend is like Intercept, but lets the server answer, and changes its successful JSON replies. Use it for a part of a reply that
// depends on the server's machine or on another system. change runs on any goroutine.
func Amend[Body, Answer any](r *Room, endpoint protocol.Endpoint[Body, Answer], change func(*Answer)) {
	r.Intercept(endpoint, func(w http.ResponseWriter, request *http.Request) {
		request.Header.Del("Accept-Encoding")
		request.Header.Del("If-None-Match")
		recorder := httptest.NewRecorder()
		r.Handler().ServeHTTP(recorder, request)

		if recorder.Code != http.StatusOK {
			Reply(recorder.Code, json.RawMessage(recorder.Body.Bytes()))(w, request)
			return
		}

		var answer Answer
		if err := json.Unmarshal(recorder.Body.Bytes(), &answer); err != nil {
			r.T.Errorf("the reply of %s: %v", endpoint.Pattern(), err)
		}
		change(&answer)
		Reply(http.StatusOK, answer)(w, request)
	})
}

// LoseReplies makes the server execute the requests for an endpoint, and then breaks their connection. Intercept with a nil
// handler ends that.
func (r *Room) LoseReplies(endpoint Endpoint) {
	r.Intercept(endpoint, func(_ http.ResponseWriter, request *http.Request) {
		r.Handler().ServeHTTP(httptest.NewRecorder(), request)
		panic(http.ErrAbortHandler)
	})
}
