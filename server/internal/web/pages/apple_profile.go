package pages

import (
	"bytes"
	"encoding/base64"
	"encoding/pem"
	"encoding/xml"
	"net/http"
	"strings"
	"text/template"

	"github.com/google/uuid"

	"phonghop/server/internal/web/httpx"
)

// appleProfileTemplate is an Apple configuration profile that installs the room's CA. It is unsigned, because the
// device trusts no signer yet.
var appleProfileTemplate = template.Must(
	template.New("profile").Funcs(template.FuncMap{"x": escapeXML}).Parse(`<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE plist PUBLIC "-//Apple//DTD PLIST 1.0//EN" "http://www.apple.com/DTDs/PropertyList-1.0.dtd">
<plist version="1.0"><dict>
<key>PayloadType</key><string>Configuration</string>
<key>PayloadVersion</key><integer>1</integer>
<key>PayloadIdentifier</key><string>{{.Identifier}}</string>
<key>PayloadUUID</key><string>{{.UUID "profile"}}</string>
<key>PayloadDisplayName</key><string>{{x .Name}}</string>
<key>PayloadDescription</key><string>{{x .Description}}</string>
<key>PayloadOrganization</key><string>phonghop</string>
<key>PayloadContent</key><array><dict>
<key>PayloadType</key><string>com.apple.security.root</string>
<key>PayloadVersion</key><integer>1</integer>
<key>PayloadIdentifier</key><string>{{.Identifier}}.root</string>
<key>PayloadUUID</key><string>{{.UUID "root"}}</string>
<key>PayloadDisplayName</key><string>phonghop {{.Code}}</string>
<key>PayloadCertificateFileName</key><string>phonghop.cer</string>
<key>PayloadContent</key><data>{{.Certificate}}</data>
</dict></array>
</dict></plist>
`),
)

type appleProfileData struct{ Name, Description, Code, fingerprint, Certificate string }

// Identifier returns the ID of the configuration profile. The ID never changes for a room, so installing a new profile
// replaces the old one on the device.
func (d appleProfileData) Identifier() string {
	return "phonghop.room." + strings.ToLower(strings.ReplaceAll(d.Code, "-", ""))
}

// UUID returns a UUID derived from the room's key.
func (d appleProfileData) UUID(part string) string {
	return strings.ToUpper(uuid.NewSHA1(uuid.NameSpaceOID, []byte("phonghop "+part+" "+d.fingerprint)).String())
}

func escapeXML(s string) (string, error) {
	var out strings.Builder
	err := xml.EscapeText(&out, []byte(s))
	return out.String(), err
}

// serveAppleProfile serves the room's CA to iPads, iPhones and Macs.
func (h *Handler) serveAppleProfile(w http.ResponseWriter, r *http.Request) {
	block, _ := pem.Decode(h.CACertPEM)
	if block == nil {
		h.WriteError(w, r, httpx.ErrNotFound)
		return
	}

	httpx.SetDeadlines(w, httpx.BodyReadTimeout, httpx.ResponseTimeout)
	base := h.commonPageDataFor(r)
	var out bytes.Buffer

	err := appleProfileTemplate.Execute(&out, appleProfileData{
		Name:        base.Title,
		Description: base.T("help.profile"),
		Code:        h.Code,
		fingerprint: h.Fingerprint,
		Certificate: base64.StdEncoding.EncodeToString(block.Bytes),
	})
	if err != nil {
		h.WriteError(w, r, err)
		return
	}

	w.Header().Set("Content-Type", "application/x-apple-aspen-config")
	w.Header().Set("Content-Disposition", `inline; filename="phonghop.mobileconfig"`)
	_, _ = w.Write(out.Bytes())
}
