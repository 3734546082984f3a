package web_test

import (
	"bytes"
	"net/http"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

func TestTrustAppliesToStoredDocuments(t *testing.T) { // [H19] [H19a]
	const trustPath = "/v1/signature-trust"
	r := servertest.New(t)
	d, _, _ := prepareMeeting(t, r)
	pdf, certificate, list := servertest.SignedPDF(t)
	hash := d.upload("signed.pdf", pdf).Hash
	d.runCommand(testMeetingID, meeting.AttachDocument{Item: "open", Document: "d3", Title: "Quyết định", Hash: hash, Name: "signed.pdf"})
	infoPath := "/v1/meetings/" + testMeetingID + "/items/open/documents/" + hash + "/info"

	wantSignature := func(when string, trusted, revoked bool) {
		t.Helper()
		var info protocol.DocumentInfo
		d.callJSON("GET", infoPath, nil, &info)
		s := info.Signatures
		if len(s) != 1 || s[0].Trusted != trusted || s[0].RevokedAt.IsZero() == revoked || s[0].RevocationListDate.IsZero() == revoked {
			t.Errorf("%s: %+v", when, s)
		}
	}

	add := func(file []byte, wantStatus int, wantText string) {
		t.Helper()
		status, text := d.readResponse("POST", trustPath, bytes.NewBuffer(file))
		if status != wantStatus || !strings.Contains(text, wantText) {
			t.Errorf("got %d %s, want %d with %s", status, text, wantStatus, wantText)
		}
	}

	wantSignature("at first", false, false)
	response := d.do("GET", infoPath, nil, nil)
	if err := response.Body.Close(); err != nil || response.Header.Get("Cache-Control") != "no-store" {
		t.Errorf("Cache-Control: %q, %v", response.Header.Get("Cache-Control"), err)
	}

	add(list, http.StatusBadRequest, `"issuer"`)
	add(certificate, http.StatusOK, "CA của tỉnh")
	wantSignature("with the CA", true, false)
	add(list, http.StatusOK, `"revoked_count":1`)
	wantSignature("with the list", false, true)

	r.RestoreBackup(r.Backup())
	d = newSignedInDevice(t, r, servertest.Secretary)
	wantSignature("after a restore", false, true)
	var trust protocol.SignatureTrust
	d.callJSON("GET", trustPath, nil, &trust)
	if len(trust.Entries) != 2 {
		t.Fatalf("entries after a restore: %+v", trust)
	}

	d.callJSON("DELETE", trustPath+"/"+trust.Entries[1].ID, nil, &trust)
	wantSignature("without the list", true, false)
}

func TestSigningUsesTheRoomsTrust(t *testing.T) { // [O11] [H19a]
	f := newApprovedMinutes(t, servertest.New(t))
	for _, file := range [][]byte{chairKey.Issuer.Raw, secretaryKey.Issuer.Raw, secretaryKey.RevocationList()} {
		if status, text := f.secretary.readResponse("POST", "/v1/signature-trust", bytes.NewBuffer(file)); status != http.StatusOK {
			t.Fatal(status, text)
		}
	}

	f.wantSigned("revoked", f.signWithKey(f.secretary, official.SecretarySigner, secretaryKey), protocol.CodeCertificateRevoked, "")
	f.wantSigned("trusted", f.signWithKey(f.chair, official.ChairSigner, chairKey), "", "chair")
	if s := f.latestMinutes().Revisions[0].Signatures[0]; !s.Trusted {
		t.Errorf("got %+v, want a trusted signature", s)
	}
}
