package officetest

import (
	"bytes"
	"encoding/json"
	"net/http"
	"slices"
	"time"

	"phonghop/server/internal/web/integration"
	"phonghop/server/servertest"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// useAPI lets the document management system read the quarter's meetings and draft the one of April. It repeats its
// requests after every restart, as if their responses had been lost. Its first key is revoked.
func useAPI(o *office) (check func()) {
	o.setTime(date(time.March, 29, 9, 0))
	const account = "/v1/service-accounts/documents"
	var old, current protocol.Integrations
	o.call(secretary, http.MethodPut, account, protocol.ServiceAccountSettings{Name: "Quản lý văn bản", Scopes: protocol.Scopes()}, nil)
	o.call(secretary, http.MethodPost, account+"/keys", nil, &old)
	o.call(secretary, http.MethodPost, account+"/keys", nil, &current)
	o.call(secretary, http.MethodDelete, account+"/keys/"+old.Accounts[0].Keys[0].ID, nil, nil)
	id := draftAprilMeeting(o, current.Secret, http.StatusCreated)

	return func() {
		again := draftAprilMeeting(o, current.Secret, http.StatusOK)
		if again != id || len(o.state(secretary, id).Contents["economy"].Documents) != 1 {
			o.t.Errorf("the repeated request gave the meeting %s instead of %s, or another document", again, id)
		}

		past := callAPI[integration.MeetingPage](
			o,
			current.Secret,
			http.MethodGet,
			"/meetings?when=past&person="+finance,
			nil,
			http.StatusOK,
		)

		for _, id := range regularMeetings {
			if !slices.ContainsFunc(past.Meetings, func(m integration.Meeting) bool { return m.ID == id }) {
				o.t.Errorf("the past meetings lack %s: %+v", id, past)
			}
		}

		d := callAPI[integration.DecisionList](o, current.Secret, http.MethodGet, "/meetings/march/decisions", nil, http.StatusOK).Decisions
		if len(d) != 1 || d[0].Votes[0].Verdict != "passed" {
			o.t.Errorf("decisions: %+v", d)
		}

		p := callAPI[protocol.Problem](o, old.Secret, http.MethodGet, "/tasks", nil, http.StatusUnauthorized)
		if p.Code != protocol.CodeAPIKeyRevoked {
			o.t.Errorf("the revoked key got %+v", p)
		}
	}
}

func draftAprilMeeting(o *office, key string, wantStatus int) (id string) {
	body, err := json.Marshal(integration.NewMeeting{
		Title:    "Phiên họp thường kỳ tháng 4",
		StartsAt: date(time.April, 20, 8, 0),
		Agenda:   []integration.NewAgendaItem{{ID: "economy", Title: "Tình hình quý I"}},
	})

	o.must(err)
	id = callAPI[integration.MeetingDetail](o, key, http.MethodPost, "/meetings", body, wantStatus).ID
	path := "/meetings/" + id + "/items/economy/documents/report?name=bao-cao.pdf"
	callAPI[integration.UploadResult](o, key, http.MethodPut, path, servertest.PDF("report april", 3), wantStatus)

	return id
}

// callAPI calls the API for other systems with an API key. All its requests have the same idempotency key.
func callAPI[T any](o *office, key, method, path string, body []byte, wantStatus int) (out T) {
	o.t.Helper()
	req, err := http.NewRequestWithContext(o.t.Context(), method, o.address.URL()+"/api/v1"+path, bytes.NewReader(body))
	o.must(err)

	req.Header = http.Header{"Authorization": {"Bearer " + key}, "Idempotency-Key": {"lich-2027-04"}}
	if method == http.MethodPost {
		req.Header.Set("Content-Type", "application/json")
	}

	transport := &http.Transport{TLSClientConfig: keypin.ClientConfig(keypin.New(keypin.Fingerprint{})), DisableKeepAlives: true}
	resp, err := transport.RoundTrip(req)
	o.must(err)
	defer func() { _ = resp.Body.Close() }()

	if err := json.NewDecoder(resp.Body).Decode(&out); err != nil || resp.StatusCode != wantStatus {
		o.t.Fatalf("%s %s: status %d, %v", method, path, resp.StatusCode, err)
	}

	return out
}
