package protocol_test

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"phonghop/shared/discovery"
	"phonghop/shared/keypin"
	"phonghop/test/spec"
)

// specRule returns the text of a SPEC.md rule as one line.
func specRule(t testing.TB, ruleID string) string {
	t.Helper()
	_, rest, ok := strings.Cut(spec.Text(t), "\n**["+ruleID+"]**")
	if !ok {
		t.Fatalf("SPEC.md has no rule [%s]", ruleID)
	}
	if end := strings.Index(rest, "\n**["); end >= 0 {
		rest = rest[:end]
	}

	return strings.Join(strings.Fields(rest), " ")
}

// The values stated in SPEC.md rules match the code.
func TestSpecValuesMatchCode(t *testing.T) { // [D1] [D5] [P1] [P2] [P5]
	for _, c := range []struct{ mark, want string }{
		{"D1", discovery.ServiceType},
		{"D3", fmt.Sprintf("at most %d code points", discovery.MaxNameRunes)},
		{"D5", fmt.Sprintf("Without a port, %d is meant", discovery.DefaultPort)},
		{"P1", fmt.Sprintf("%d characters", len(keypin.Fingerprint{1}.String()))},
		{"P2", keypin.RoomCAOrganizationalUnit},
		{"P5", fmt.Sprintf("first %d bits", keypin.ShortCodeBits)},
	} {
		if !strings.Contains(specRule(t, c.mark), c.want) {
			t.Errorf("[%s] does not say %q", c.mark, c.want)
		}
	}

	var all keypin.Fingerprint
	for i := range all {
		all[i] = byte(i * 37)
	}

	if code := all.ShortCode(); !regexp.MustCompile(`^[0-9A-HJKMNP-TV-Z]{4}(-[0-9A-HJKMNP-TV-Z]{4}){2}$`).MatchString(code) {
		t.Errorf("a code looks like %s", code)
	}

	link := discovery.Address{Host: "h", Port: 8443, Fingerprint: all, Room: "r"}.JoinURL()
	if want := "https://h:8443/join?fp=" + all.String() + "&id=r"; link != want {
		t.Errorf("a link is %s, and by [J1] %s", link, want)
	}
}

// This package cannot import the server's limit constants, so the test reads them from the server's source files.
func TestSpecServerLimitsMatchCode(t *testing.T) { // [G5] [G6] [H1] [M2] [N6] [L2]
	for _, c := range []struct{ file, source, mark, want string }{
		{"auth/account/service.go", `OwnDeviceSessionTTL\s+= 30 \* 24 \* time\.Hour`, "G5", "lasts 30 days"},
		{"auth/account/service.go", `SharedDeviceSessionTTL\s+= 12 \* time\.Hour`, "G5", "`shared` device 12 hours"},
		{"auth/account/service.go", `MaxSessionsPerPerson\s+= 20\b`, "G5", "at most 20;"},
		{"auth/account/throttle.go", `maxRetryAfter\s+= time\.Minute`, "G4", "in seconds, at most 60"},
		{"auth/account/weak.go", `minPINDigits\s+= 6\b`, "G6", "at least 6 digits"},
		{"auth/account/weak.go", `minPasswordRunes\s+= 8\b`, "G6", "at least 8 characters"},
		{"auth/account/weak.go", `maxSecretBytes\s+= 128\b`, "G6", "at most 128 bytes"},
		{"web/httpx/httpx.go", `MaxBodyBytes\s+= 128 << 10`, "H1", "at most 131072 bytes"},
		{"web/api/idle_timeout.go", `bodyIdleTimeout\s+= 30 \* time\.Second`, "H17", "longer than 30 s"},
		{"web/ws/ticket.go", `ticketTTL\s+= 30 \* time\.Second`, "M2", "within 30 s"},
		{"web/httpx/auth.go", `cookieName = "__Host-phonghop"`, "G3", "`__Host-phonghop`"},
		{"web/httpx/auth.go", `CookieRequestHeader = "X-Phonghop-Cookie"`, "G3", "`X-Phonghop-Cookie: 1`"},
		{"web/ws/handler.go", `messagesPerSecond\s+= 60\b`, "L2", "60 messages a second"},
		{"web/ws/handler.go", `messageBurst\s+= 200\b`, "L2", "200 at once"},
		{"engine/presence.go", `presenceInterval\s+= 50 \* time\.Millisecond`, "N6", "every 50 ms"},
	} {
		data, err := os.ReadFile("../../server/internal/" + c.file)
		if err != nil {
			t.Fatal(err)
		}
		if !regexp.MustCompile(c.source).Match(data) {
			t.Errorf("%s does not say %s; [%s] may have to change", c.file, c.source, c.mark)
		}
		if !strings.Contains(specRule(t, c.mark), c.want) {
			t.Errorf("[%s] does not say %q", c.mark, c.want)
		}
	}
}
