package web_test

import (
	"net/http"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

// Only room administrators can create PIN handouts. A request must list only people who exist, and must not exceed the
// maximum number of handouts.
func TestPINHandouts(t *testing.T) { // [H26]
	r := servertest.New(t)
	one := protocol.PINHandoutRequest{
		Address:  "192.168.1.10:8443",
		Handouts: []protocol.PINHandout{{Person: servertest.Chair, PIN: "485217"}},
	}
	newSignedInDevice(t, r, servertest.Chair).expectError("POST", "/v1/pin-handouts", one, http.StatusForbidden, protocol.CodeNotAllowed)

	d := newSignedInDevice(t, r, servertest.Secretary)
	if got := d.callJSON("POST", "/v1/pin-handouts", one, nil); got != http.StatusOK {
		t.Errorf("one handout: status = %d, want 200", got)
	}

	many := one
	many.Handouts = make([]protocol.PINHandout, protocol.MaxPINHandouts+1)
	d.expectError("POST", "/v1/pin-handouts", many, http.StatusUnprocessableEntity, protocol.CodeTooMany)
	d.expectError("POST", "/v1/pin-handouts", protocol.PINHandoutRequest{}, http.StatusUnprocessableEntity, protocol.CodeTooMany)

	d.expectError(
		"POST",
		"/v1/pin-handouts",
		protocol.PINHandoutRequest{Handouts: []protocol.PINHandout{{Person: "nobody", PIN: "485217"}}},
		http.StatusNotFound,
		protocol.CodeNotFound,
	)

	for _, address := range []string{"a b", "host/path", `"><script>`, strings.Repeat("a", 300)} {
		odd := one
		odd.Address = address
		d.expectError("POST", "/v1/pin-handouts", odd, http.StatusBadRequest, protocol.CodeInvalid)
	}

	long := one
	long.Handouts = []protocol.PINHandout{{Person: servertest.Chair, PIN: strings.Repeat("1", protocol.MaxPINBytes+1)}}
	d.expectError("POST", "/v1/pin-handouts", long, http.StatusBadRequest, protocol.CodeInvalid)
}
