// TestGeneratedClient in package web copies this file into a temporary module, beside a client that oapi-codegen generates
// from the server's OpenAPI document. The server holds the closed meeting of holdMeetingWithSecrets.
package client

import (
	"bytes"
	"context"
	"crypto/tls"
	"net/http"
	"os"
	"testing"
	"time"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func connect(key string) *ClientWithResponses {
	transport := &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}
	return must(NewClientWithResponses(os.Getenv("SERVER_URL"), WithHTTPClient(&http.Client{Transport: transport}),
		WithRequestEditorFn(func(_ context.Context, r *http.Request) error {
			r.Header.Set("Authorization", "Bearer "+key)
			return nil
		})))
}

func TestRead(t *testing.T) {
	c := connect(os.Getenv("API_KEY"))
	ctx := t.Context()
	id := os.Getenv("MEETING")
	list := must(c.ListMeetingsWithResponse(ctx, &ListMeetingsParams{Person: new("chair"), When: new(ListMeetingsParamsWhen("past"))}))
	if p := list.JSON200; p == nil || len(p.Meetings) != 1 || p.Meetings[0].Id != id || p.NextCursor != nil {
		t.Errorf("meetings: %s", list.Body)
	}
	if r := must(c.GetMeetingWithResponse(ctx, id)); r.JSON200 == nil || r.JSON200.Status != "closed" || len(r.JSON200.Agenda) != 2 {
		t.Errorf("meeting: %s", r.Body)
	}

	decisions := must(c.ListDecisionsWithResponse(ctx, id))
	if d := decisions.JSON200.Decisions; len(d) != 1 || d[0].Conclusion.Text != "Thống nhất" || d[0].Votes[0].Options[0].Count != 1 {
		t.Errorf("decisions: %s", decisions.Body)
	}
	if r := must(c.ListTasksWithResponse(ctx, nil)); len(r.JSON200.Tasks) != 1 || r.JSON200.Tasks[0].Due.String() != "2040-01-31" {
		t.Errorf("tasks: %s", r.Body)
	}

	if r := must(
		c.ListPeopleWithResponse(ctx, &ListPeopleParams{Limit: new(int64(2))}),
	); len(r.JSON200.People) != 2 || r.JSON200.NextCursor == nil {
		t.Errorf("people: %s", r.Body)
	}

	if r := must(c.ListUnitsWithResponse(ctx)); r.JSON200 == nil {
		t.Errorf("units: %s", r.Body)
	}
	if r := must(c.GetMeetingWithResponse(ctx, "missing")); r.JSONDefault == nil || r.JSONDefault.Code != "not_found" {
		t.Errorf("a missing meeting: %s", r.Body)
	}
	if r := must(connect("wrong").ListTasksWithResponse(ctx, nil)); r.StatusCode() != http.StatusUnauthorized || r.JSONDefault == nil {
		t.Errorf("a wrong key: %s", r.Body)
	}
}

func TestPrepareAMeeting(t *testing.T) {
	c := connect(os.Getenv("API_KEY"))
	ctx := t.Context()
	file := []byte(os.Getenv("PDF"))
	params := &CreateMeetingParams{IdempotencyKey: "lịch/11"}
	draft := NewMeeting{
		Title:        "Phiên họp tháng 11",
		StartsAt:     new(time.Date(2040, 11, 23, 1, 0, 0, 0, time.UTC)),
		Participants: &[]NewParticipant{{Person: "chair", Role: new(NewParticipantRole("chair")), Member: new(true)}},
		Agenda:       &[]NewAgendaItem{{Id: "budget", Title: "Dự toán"}, {Id: "annex", Parent: new("budget"), Title: "Phân bổ"}},
	}

	created := must(c.CreateMeetingWithResponse(ctx, params, draft))
	m := created.JSON201
	if m == nil ||
		m.Status != "draft" ||
		len(m.Participants) != 2 ||
		*m.Agenda[1].Parent != "budget" ||
		!m.StartsAt.Equal(*draft.StartsAt) {
		t.Fatalf("created: %s", created.Body)
	}

	if again := must(c.CreateMeetingWithResponse(ctx, params, draft)); again.JSON200 == nil || again.JSON200.Id != m.Id {
		t.Errorf("repeated: %s", again.Body)
	}

	upload := &UploadDocumentParams{Name: "tờ trình.pdf", Title: new("Tờ trình số 12")}
	if r := must(
		c.UploadDocumentWithBodyWithResponse(ctx, m.Id, "budget", "vb-12", upload, "application/pdf", bytes.NewReader(file)),
	); r.JSON201 == nil {
		t.Fatalf("uploaded: %s", r.Body)
	}

	d := must(c.ListDocumentsWithResponse(ctx, m.Id)).JSON200.Documents[0]
	if r := must(c.DownloadFileWithResponse(ctx, m.Id, d.File.Sha256)); d.Title != *upload.Title || !bytes.Equal(r.Body, file) {
		t.Errorf("document %+v, download status %d", d, r.StatusCode())
	}
}
