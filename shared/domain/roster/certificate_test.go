package roster

import (
	"strings"
	"testing"

	"phonghop/shared/domain/org"
)

func TestCertificateHasOneConfirmedHolder(t *testing.T) { // [U13]
	s := applyAs(t, office(t), "admin", setUnit(org.Unit{
		ID:         "health",
		Name:       "Y tế",
		Letterhead: org.Letterhead{Name: []string{"Y tế"}, Place: "A"},
	}))

	key := FingerprintOf([]byte("key"))
	seal := FingerprintOf([]byte("seal"))
	for i, step := range []struct {
		by   PersonID
		c    SetCertificate
		want string
	}{
		{"head", SetCertificate{Fingerprint: key, Person: "clerk"}, "not_allowed"},
		{"clerk", SetCertificate{Fingerprint: strings.ToUpper(key), Person: "clerk"}, "invalid"},
		{"clerk", SetCertificate{Fingerprint: key, Person: "clerk", By: "admin"}, ""},
		{"nurse", SetCertificate{Fingerprint: key, Person: "nurse"}, "certificate_reused"},
		{"admin", SetCertificate{Fingerprint: key, Unit: "health"}, "certificate_reused"},
		{"nurse", SetCertificate{Fingerprint: key, Person: "nurse", Revoked: true}, "not_found"},
		{"admin", SetCertificate{Fingerprint: key, Person: "clerk", Revoked: true}, ""},
		{"clerk", SetCertificate{Fingerprint: key, Person: "clerk"}, "certificate_withdrawn"},
		{"admin", SetCertificate{Fingerprint: key, Person: "nurse"}, ""},
		{"nurse", SetCertificate{Fingerprint: seal, Unit: "health"}, "not_allowed"},
		{"admin", SetCertificate{Fingerprint: seal, Unit: "finance"}, "not_found"},
		{"admin", SetCertificate{Fingerprint: seal, Unit: "health"}, ""},
	} {
		if got := refusalOf(s, step.by, step.c); got.Code != step.want {
			t.Fatalf("step %d: %v", i, got)
		}
		if step.want == "" {
			s = applyAs(t, s, step.by, step.c)
			if c := s.Certificates[step.c.Fingerprint]; c.By != step.by || c.IsHeldBy(step.c.Person, step.c.Unit) == step.c.Revoked {
				t.Errorf("step %d: %+v", i, c)
			}
		}
	}
}

func TestSubjectResembles(t *testing.T) {
	for subject, want := range map[string]bool{
		"LE HUNG":            true,
		"Lê Hùng (Chủ tịch)": true,
		"Lê Hưng":            false,
		"Lê Hùng Anh":        false,
		"":                   false,
	} {
		if SubjectResembles(subject, "Lê Hùng") != want {
			t.Errorf("%q: want %t", subject, want)
		}
	}
}
