package web_test

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"phonghop/server/internal/web/httpx"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

func TestEachRouteNeedsTheScopeThatOpenAPINames(t *testing.T) { // [I2] [I3]
	admin := newSignedInDevice(t, servertest.New(t), servertest.Secretary)
	for i, scope := range protocol.Scopes() {
		s := newOtherSystem(admin, commandID(i), scope)
		for _, route := range serverRoutes(admin.room) {
			method, path, _ := strings.Cut(route.Template.Pattern(), " ")
			if route.Public || !strings.Contains(path, "/v1/") || path == "/v1/socket" || (route.Scope == "" && i > 0) {
				continue
			}

			var problem protocol.Problem
			s.callJSON(method, path, nil, &problem)
			if route.Scope == "" && problem.Code != protocol.CodeSignInRequired {
				t.Errorf("%s with an API key: %q", route.Template.Pattern(), problem.Code)
			}
			if route.Scope != "" && (problem.Code == protocol.CodeAPIScopeMissing) == (route.Scope == scope) {
				t.Errorf("%s with the scope %s: %q", route.Template.Pattern(), scope, problem.Code)
			}
		}
	}
}

func TestKeysAreRevocableLoggedAndBackedUp(t *testing.T) { // [I2] [I3] [I4]
	r := servertest.New(t)
	admin := newSignedInDevice(t, r, servertest.Secretary)
	old := newOtherSystem(admin, "a", protocol.ScopeMeetingsRead, protocol.ScopeMeetingsWrite)
	issued := admin.manage("POST", "/v1/service-accounts/a/keys", nil)
	s := withAPIKey(admin, issued.Secret)
	oldID := issued.Accounts[0].Keys[0].ID
	id := old.create("1", sampleNewMeeting()).created.ID
	admin.manage("DELETE", "/v1/service-accounts/a/keys/"+oldID, nil)
	s.expectError("GET", "/api/v1/tasks", nil, http.StatusForbidden, protocol.CodeAPIScopeMissing)
	old.expectError("GET", "/api/v1/meetings", nil, http.StatusUnauthorized, protocol.CodeAPIKeyRevoked)

	backup := r.Backup()
	admin.manage("DELETE", "/v1/service-accounts/a/keys/"+issued.Accounts[0].Keys[1].ID, nil) // the backup does not know that
	r.RestoreBackup(backup)
	admin = newSignedInDevice(t, r, servertest.Secretary)
	s.expectError("GET", "/api/v1/meetings", nil, http.StatusUnauthorized, protocol.CodeAPIKeyRevoked)

	s = withAPIKey(admin, admin.manage("POST", "/v1/service-accounts/a/keys", nil).Secret)
	if got := s.meetingIDs(""); got != id {
		t.Errorf("the new key lists %q, want the account's draft", got)
	}

	var log protocol.AuditLog
	admin.callJSON("GET", "/v1/audit?category=sign_in,guessing&person=api:a", nil, &log)

	var got []string
	for _, record := range slices.Backward(log.Records) {
		got = append(got, strings.TrimSpace(record.What+" "+record.Code))
	}

	const want = "service_account_saved, api_key_issued, api_key_issued, api_write, api_key_revoked, refused api_scope_missing, refused api_key_revoked, refused api_key_revoked, api_key_issued, api_read"
	if strings.Join(got, ", ") != want || log.Records[6].Device != (protocol.Device{ID: oldID, Name: "POST /api/v1/meetings"}) {
		t.Errorf("log: %+v", log.Records)
	}

	list := admin.manage("GET", "/v1/integrations", nil)
	stored, _, err := r.Services().KV.Open(t.Context(), "api/account/a")

	secret := s.token[strings.LastIndexByte(s.token, '_')+1:]
	if err != nil || len(stored.Data) == 0 || bytes.Contains(stored.Data, []byte(secret)) || list.Secret != "" {
		t.Errorf("the key is stored or sent again: %s, %v", stored.Data, err)
	}
	if list.Accounts[0].Keys[2].LastUsed.IsZero() {
		t.Error("the key's use was not recorded")
	}

	admin.manage("DELETE", "/v1/service-accounts/a", nil)
	s.expectError("GET", "/api/v1/meetings", nil, http.StatusUnauthorized, protocol.CodeAPIKeyInvalid)
}

func TestKeysWorkOnlyInTheHeaderAndOverTLS(t *testing.T) { // [I3]
	r := servertest.New(t)
	admin := newSignedInDevice(t, r, servertest.Secretary)
	key := newOtherSystem(admin, "a").token
	for _, c := range []struct {
		plain               bool
		route, header, text string
		want                int
	}{
		{false, "GET /api/v1/people", "Authorization", "Bearer " + key, 200},
		{false, "GET /api/v1/people", "Authorization", "Bearer " + key[:len(key)-1], 401},
		{false, "GET /api/v1/people", "Cookie", "__Host-phonghop=" + key, 401},
		{true, "GET /api/v1/people", "Authorization", "Bearer " + key, 403},
		{true, "POST /v1/service-accounts/a/keys", "Authorization", "Bearer " + admin.token, 403},
	} {
		method, path, _ := strings.Cut(c.route, " ")
		req := httptest.NewRequestWithContext(t.Context(), method, path, nil)
		w := httptest.NewRecorder()
		handler := r.Handler()
		req.Header.Set(c.header, c.text)
		if c.plain {
			handler = httpx.MarkPlainHTTP(handler)
		}

		handler.ServeHTTP(w, req)
		if w.Code != c.want {
			t.Errorf("%+v: status %d", c, w.Code)
		}
	}
}
