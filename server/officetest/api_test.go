package officetest

import (
	"bytes"
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"phonghop/server/internal/openapi/testclient"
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
	id := draftAprilMeeting(o, o.apiClient(current.Secret), http.StatusCreated)
	return func() {
		c, ctx := o.apiClient(current.Secret), o.t.Context()
		if again := draftAprilMeeting(o, c, http.StatusOK); again != id || len(o.state(secretary, id).Contents["economy"].Documents) != 1 {
			o.t.Errorf("the repeated request gave the meeting %s instead of %s, or another document", again, id)
		}
		past, err := c.ListMeetingsWithResponse(ctx, &testclient.ListMeetingsParams{Person: new(finance), When: new(testclient.ListMeetingsParamsWhen("past"))})
		o.must(err)
		for _, id := range regularMeetings {
			if past.JSON200 == nil || !slices.ContainsFunc(past.JSON200.Meetings, func(m testclient.Meeting) bool { return m.Id == id }) {
				o.t.Errorf("the past meetings lack %s: %s", id, past.Body)
			}
		}
		decisions, err := c.ListDecisionsWithResponse(ctx, "march")
		o.must(err)
		if d := decisions.JSON200; d == nil || len(d.Decisions) != 1 || d.Decisions[0].Votes[0].Verdict != "passed" {
			o.t.Errorf("decisions: %s", decisions.Body)
		}
		refused, err := o.apiClient(old.Secret).ListTasksWithResponse(ctx, nil)
		o.must(err)
		if refused.JSONDefault == nil || refused.JSONDefault.Code != protocol.CodeAPIKeyRevoked {
			o.t.Errorf("the revoked key got %s", refused.Body)
		}
	}
}

func draftAprilMeeting(o *office, c *testclient.ClientWithResponses, wantStatus int) (id string) {
	created, err := c.CreateMeetingWithResponse(o.t.Context(), &testclient.CreateMeetingParams{IdempotencyKey: "lich-2027-04"}, testclient.NewMeeting{
		Title: "Phiên họp thường kỳ tháng 4", StartsAt: new(date(time.April, 20, 8, 0)), Agenda: &[]testclient.NewAgendaItem{{Id: "economy", Title: "Tình hình quý I"}}})
	o.must(err)
	if created.StatusCode() != wantStatus {
		o.t.Fatalf("create: %d %s", created.StatusCode(), created.Body)
	}
	id = cmp.Or(created.JSON201, created.JSON200).Id
	uploaded, err := c.UploadDocumentWithBodyWithResponse(o.t.Context(), id, "economy", "report", &testclient.UploadDocumentParams{Name: "bao-cao.pdf"},
		"application/pdf", bytes.NewReader(servertest.PDF("report april", 3)))
	o.must(err)
	if uploaded.StatusCode() != wantStatus {
		o.t.Fatalf("upload: %d %s", uploaded.StatusCode(), uploaded.Body)
	}
	return id
}

// apiClient returns a generated client that sends the key. Do not keep it across a restart.
func (o *office) apiClient(key string) *testclient.ClientWithResponses {
	transport := &http.Transport{TLSClientConfig: keypin.ClientConfig(keypin.New(keypin.Fingerprint{})), DisableKeepAlives: true}
	c, err := testclient.NewClientWithResponses(o.address.URL(), testclient.WithHTTPClient(&http.Client{Transport: transport}),
		testclient.WithRequestEditorFn(func(_ context.Context, r *http.Request) error {
			r.Header.Set("Authorization", "Bearer "+key)
			return nil
		}))
	o.must(err)
	return c
}
