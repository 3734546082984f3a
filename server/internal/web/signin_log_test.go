package web_test

import (
	"encoding/csv"
	"io"
	"net/http"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

func (d *testDevice) listSignIns(query string) []protocol.SignInRecord {
	d.t.Helper()
	var found protocol.AuditLog
	if status := d.callJSON("GET", "/v1/audit?category=sign_in,guessing&"+query, nil, &found); status != http.StatusOK || found.Head == "" {
		d.t.Fatal(status, found)
	}
	return found.Records
}

func TestSignInAuditLog(t *testing.T) {
	r := servertest.New(t)
	admin := newSignedInDevice(t, r, servertest.Secretary)
	stranger := newSignedInDevice(t, r, "")

	try := func(person, pin string, status int) {
		t.Helper()
		in := protocol.SignInRequest{Person: person, PIN: pin, Device: protocol.Device{ID: "tablet-12", Name: "=Máy 12"}}
		if got := stranger.callJSON("POST", "/v1/sessions", in, nil); got != status {
			t.Fatalf("%s: %d", person, got)
		}
	}

	try(servertest.Chair, "730164", http.StatusUnauthorized)
	try(servertest.Chair, "730165", http.StatusUnauthorized)
	try("730164", "730164", http.StatusUnauthorized) // a PIN where the name belongs
	try(servertest.Chair, servertest.PIN, http.StatusCreated)

	status := admin.callJSON("PUT", "/v1/people/"+servertest.Guest+"/pin", protocol.ChangePINRequest{New: "865214"}, nil)
	if status != http.StatusNoContent {
		t.Fatal(status)
	}

	all := admin.listSignIns("")
	counts := map[string]int{}
	for _, l := range all {
		counts[l.What+" "+l.Person+" "+l.Name] += max(l.Times, 1)
	}

	for what, want := range map[string]int{
		"signed_in secretary Trần Thu Vân": 1,
		"signed_in chair Đỗ Khắc Tường":    1,
		"refused chair Đỗ Khắc Tường":      2,
		"refused  ":                        1,
		"pin_renewed guest Châu Bảo Toàn":  1,
	} {
		if counts[what] != want {
			t.Errorf("%q: %d, want %d", what, counts[what], want)
		}
	}

	if len(counts) != 5 {
		t.Errorf("%v", counts)
	}

	got := admin.listSignIns("person=chair&refused=1")
	if len(got) != 2 ||
		got[0].Device.Name != "=Máy 12" ||
		got[0].From != protocol.SignInFromServer ||
		got[0].Code != protocol.CodeWrongPIN {
		t.Errorf("%+v", got)
	}

	if got := admin.listSignIns("to=2020-01-01"); len(got) != 0 {
		t.Errorf("records before 2020 = %+v, want none", got)
	}

	admin.expectError("GET", "/v1/audit?category=sign_in,guessing&from=1/2/2026", nil, http.StatusBadRequest, protocol.CodeInvalid)
	newSignedInDevice(t, r, servertest.Delegate).expectError(
		"GET",
		"/v1/audit?category=sign_in",
		nil,
		http.StatusForbidden,
		protocol.CodeNotAllowed,
	)

	resp := admin.do("GET", "/v1/audit?category=sign_in,guessing&format=csv", nil, nil)
	defer func() { _ = resp.Body.Close() }()

	data, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}

	for _, pin := range []string{"730164", "730165", servertest.PIN, "865214"} {
		if strings.Contains(string(data), pin) {
			t.Errorf("the table has the PIN %s", pin)
		}
	}

	in := csv.NewReader(strings.NewReader(strings.TrimPrefix(string(data), "\ufeff")))
	in.FieldsPerRecord = -1

	rows, err := in.ReadAll()
	if err != nil || len(rows) != 4+len(admin.listSignIns("")) || rows[3][2] != "Họ và tên" {
		t.Fatalf("%d rows, %v: %q", len(rows), err, rows)
	}
	if !strings.Contains(string(data), "'=Máy 12") {
		t.Error("device name is not escaped against CSV formula injection")
	}
}
