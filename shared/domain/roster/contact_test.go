package roster

import (
	"errors"
	"strings"
	"testing"
)

func TestContactNormalization(t *testing.T) {
	for _, c := range []struct{ in, want Contact }{
		{Contact{}, Contact{}},
		{Contact{Mail: " an.tran@hailam.gov.vn ", Phone: "0912 345 678"}, Contact{Mail: "an.tran@hailam.gov.vn", Phone: "0912345678"}},
		{Contact{Phone: "912345678"}, Contact{Phone: "0912345678"}},
		{Contact{Phone: "+84 (0) 912.345-678"}, Contact{Phone: "+840912345678"}},
		{Contact{Phone: "0225\u00a03838 123"}, Contact{Phone: "02253838123"}},
	} {
		got, err := c.in.Normalize()
		if err != nil || got != c.want {
			t.Errorf("%+v is kept as %+v, %v", c.in, got, err)
		}
		if again, err := got.Normalize(); err != nil || again != got {
			t.Errorf("%+v becomes %+v the second time, %v", got, again, err)
		}
	}
}

func TestInvalidContactIsRefused(t *testing.T) {
	for _, mail := range []string{
		"an",
		"an@",
		"@hailam.vn",
		"an@hailam",
		"an@hai lam.vn",
		"an@@hailam.vn",
		"an@hailam.vn\r\nBcc: x@y.vn",
		"ân@hailam.vn",
		"a..n@hailam.vn",
		"an@-hailam.vn",
		"an@hailam.vn, binh@hailam.vn",
		strings.Repeat("a", 65) + "@hailam.vn",
		"a@" + strings.Repeat("hailam.", 40) + "vn",
	} {
		wantRefusedField(t, Contact{Mail: mail}, "contact.mail")
	}

	for _, phone := range []string{"12", "+", "không có", "0912345678 (nhà)", "09+12345678", strings.Repeat("9", MaxPhone+1)} {
		wantRefusedField(t, Contact{Phone: phone}, "contact.phone")
	}
}

func wantRefusedField(t *testing.T, c Contact, field string) {
	t.Helper()
	_, err := c.Normalize()
	var r *Refusal
	if !errors.As(err, &r) || r.Code != "invalid" || r.What != field {
		t.Errorf("%+v: %v", c, err)
	}
}
