package web_test

import (
	"bytes"
	"encoding/base64"
	"encoding/pem"
	"encoding/xml"
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/google/uuid"

	"phonghop/server/servertest"
	"phonghop/shared/discovery"
	"phonghop/shared/domain/roster"
)

// parseAppleProfile parses an Apple configuration profile into a map of its keys and values. Keys of the nested
// payload (the root certificate to install) get the prefix "root ".
func parseAppleProfile(t *testing.T, profile []byte) map[string]string {
	t.Helper()
	out := map[string]string{}
	key := ""
	within := ""
	for d := xml.NewDecoder(bytes.NewReader(profile)); ; {
		token, err := d.Token()
		if errors.Is(err, io.EOF) {
			return out
		}
		if err != nil {
			t.Fatalf("%v in %s", err, profile)
		}

		start, ok := token.(xml.StartElement)
		if !ok {
			if end, ok := token.(xml.EndElement); ok && end.Name.Local == "array" {
				within = ""
			}
			continue
		}

		var text string
		switch start.Name.Local {
		case "plist", "dict":
			continue
		case "array":
			within = "root "
			continue
		}

		if err := d.DecodeElement(&text, &start); err != nil {
			t.Fatal(err)
		}

		if start.Name.Local == "key" {
			key = text
			continue
		}

		out[within+key] = text
	}
}

// An iPad installs the room's CA as a profile. A newer profile of the same room replaces the old one.
func TestAppleProfile(t *testing.T) {
	r := servertest.New(t)
	d := newSignedInDevice(t, r, "")
	fetch := func(path string) []byte {
		resp := d.do("GET", path, nil, map[string]string{"Accept-Language": "en"})
		data, err := io.ReadAll(resp.Body)
		_ = resp.Body.Close()
		if err != nil || resp.StatusCode != http.StatusOK {
			t.Fatalf("%s: %d, %v", path, resp.StatusCode, err)
		}
		if kind := resp.Header.Get("Content-Type"); strings.HasSuffix(path, "config") && kind != "application/x-apple-aspen-config" {
			t.Errorf("sent as %s", kind)
		}
		return data
	}

	first := parseAppleProfile(t, fetch("/phonghop.mobileconfig"))
	block, _ := pem.Decode(fetch("/authority.pem"))
	for key, want := range map[string]string{
		"PayloadType":             "Configuration",
		"PayloadVersion":          "1",
		"PayloadDisplayName":      "Phòng họp số 1",
		"root PayloadType":        "com.apple.security.root",
		"root PayloadVersion":     "1",
		"root PayloadDisplayName": "phonghop " + r.Fingerprint.ShortCode(),
		"root PayloadContent":     base64.StdEncoding.EncodeToString(block.Bytes),
	} {
		if first[key] != want {
			t.Errorf("%s is %q, want %q", key, first[key], want)
		}
	}

	if _, err := uuid.Parse(first["PayloadUUID"]); err != nil || first["PayloadUUID"] == first["root PayloadUUID"] {
		t.Errorf("UUIDs %q and %q", first["PayloadUUID"], first["root PayloadUUID"])
	}

	const name = `Phòng "A" & <B>`
	if err := r.Services().Registry.Roster().Do(t.Context(), roster.Actor{IsOwner: true}, roster.SetRoomName{Name: name}); err != nil {
		t.Fatal(err)
	}

	later := parseAppleProfile(t, fetch("/phonghop.mobileconfig"))
	if later["PayloadDisplayName"] != name {
		t.Errorf("the room's new name: %q", later["PayloadDisplayName"])
	}

	for _, key := range []string{"PayloadUUID", "PayloadIdentifier", "root PayloadUUID", "root PayloadIdentifier"} {
		if first[key] == "" || later[key] != first[key] {
			t.Errorf("%s was %q, is %q", key, first[key], later[key])
		}
	}

	r.AdvertisedAddress = "192.168.1.10:8443"
	code, err := discovery.QRPNG("http://192.168.1.10:8443/help", 8)
	if err != nil || !bytes.Equal(fetch("/help.png"), code) {
		t.Errorf("the QR code leads elsewhere (%v)", err)
	}
}

// The help page shows the instructions for the user's operating system first. Note that an iPad's browser identifies
// itself as a Mac.
func TestHelpListsDetectedSystemFirst(t *testing.T) {
	r := servertest.New(t)
	d := newSignedInDevice(t, r, "")
	for agent, want := range map[string]struct {
		first string
		scans bool
	}{
		"Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 Version/18.1 Safari/605.1.15":       {"ipad", true},
		"Mozilla/5.0 (iPhone; CPU iPhone OS 18_1 like Mac OS X) AppleWebKit/605.1.15 Mobile/15E148 Safari/604.1":  {"ipad", false},
		"Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 Chrome/131.0.0.0 Safari/537.36":                    {"android", false},
		"Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 Chrome/131.0.0.0 Safari/537.36 Edg/131.0.0": {"windows", true},
	} {
		resp := d.do("GET", "/help", nil, map[string]string{"User-Agent": agent})
		data, err := io.ReadAll(resp.Body)
		_ = resp.Body.Close()
		if err != nil {
			t.Fatal(err)
		}

		page := string(data)
		own, others, _ := strings.Cut(page, "<details>")
		if !strings.Contains(own, `<section id="`+want.first+`">`) ||
			strings.Count(own, "<section")+strings.Count(others, "<section") != 6 {
			t.Errorf("%s: %s", agent, page)
		}

		if strings.Contains(page, "/help.png") != want.scans {
			t.Errorf("%s: a code to scan: %v", agent, !want.scans)
		}
	}
}
