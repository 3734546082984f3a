package web_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"path"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
	"phonghop/test/signtest"
)

var (
	secretaryKey = signtest.New("Trần Thu Vân", signtest.ECDSA())
	chairKey     = signtest.New("Đỗ Khắc Tường", signtest.RSA(2048))
	officeKey    = signtest.New("Ủy ban nhân dân xã Tân Minh", signtest.ECDSA())
)

func newApprovedMinutes(t *testing.T, r *servertest.Room) *officialFixture {
	t.Helper()
	f := newOfficialFixture(t, r)
	f.bindKeys()
	f.approve(minutesRef, 1)
	return f
}

func (f *officialFixture) bindKeys() {
	f.room.BindCertificate(secretaryKey.Certificate, servertest.Secretary)
	f.room.BindCertificate(chairKey.Certificate, servertest.Chair)
	f.room.BindCertificate(officeKey.Certificate, "")
}

func (f *officialFixture) latestMinutes() official.Version {
	return f.status(f.secretary, minutesRef).Document.Latest()
}

func (f *officialFixture) latestFile() []byte {
	return f.read(f.secretary, minutesRef, f.latestMinutes().LatestFile().Hash)
}

func (f *officialFixture) signingTarget(role official.SignerRole) protocol.SigningTarget {
	return protocol.SigningTarget{Version: 1, Hash: f.latestMinutes().LatestFile().Hash, Role: role}
}

type signingReply struct {
	protocol.SigningProgress
	protocol.Problem
}

func (f *officialFixture) beginSigning(d *testDevice, role official.SignerRole, id signtest.Identity) (out signingReply) {
	d.callJSON(
		"POST",
		f.path(minutesRef, "/signing"),
		protocol.BeginSigning{SigningTarget: f.signingTarget(role), Certificates: id.Chain()},
		&out,
	)
	return out
}

// finishSigning signs all digests and returns the error code. It sends each request twice, as a client does after a
// lost response.
func (f *officialFixture) finishSigning(d *testDevice, reply signingReply, id signtest.Identity) string {
	for reply.Code == "" && reply.Digest != nil {
		url := f.path(minutesRef, "/signing/"+reply.ID)
		body := protocol.SignedDigest{Digest: reply.Digest, Signature: id.Sign(reply.Digest)}
		for range 2 {
			reply = signingReply{}
			d.callJSON("POST", url, body, &reply)
		}
	}

	return reply.Code
}

func (f *officialFixture) signWithKey(d *testDevice, role official.SignerRole, id signtest.Identity) string {
	return f.finishSigning(d, f.beginSigning(d, role, id), id)
}

func (f *officialFixture) uploadSigned(d *testDevice, file []byte) (code string) {
	resp := d.do(
		"POST",
		f.path(minutesRef, "/signed")+"&version=1",
		bytes.NewReader(file),
		map[string]string{"Content-Type": "application/pdf"},
	)
	defer resp.Body.Close()

	var problem protocol.Problem
	if err := json.NewDecoder(resp.Body).Decode(&problem); err != nil {
		f.t.Fatal(err)
	}

	return problem.Code
}

// wantSigned checks the result of an action, and the roles that have signed afterwards.
func (f *officialFixture) wantSigned(action, code, wantCode, wantRoles string) {
	f.t.Helper()
	var roles []string
	for _, r := range f.latestMinutes().Revisions {
		for _, s := range r.Signatures {
			roles = append(roles, string(s.Role))
		}
	}

	if got := strings.Join(roles, " "); code != wantCode || got != wantRoles {
		f.t.Fatalf("%s: code %q and signatures %q, want %q and %q", action, code, got, wantCode, wantRoles)
	}
}

func TestMinutesAreSignedSealedAndIssued(t *testing.T) { // [O11] [O12]
	f := newApprovedMinutes(t, servertest.New(t))
	log := watchAuditLog(t, f.room)
	byChair := chairKey.SignWithPdfsig(t, f.latestFile())
	f.wantSigned("the secretary uploads the chair's file", f.uploadSigned(f.secretary, byChair), "", "chair")
	f.wantSigned("the same upload again", f.uploadSigned(f.secretary, byChair), "", "chair")
	f.wantSigned("secretary", f.signWithKey(f.secretary, official.SecretarySigner, secretaryKey), "", "chair secretary")
	f.wantSigned("seal without a number", f.signWithKey(f.secretary, official.Seal, officeKey), string(meeting.BadState), "chair secretary")
	f.step(f.secretary, minutesRef, "/number", protocol.NumberOfficial{Version: 1})
	sealing := f.beginSigning(f.secretary, official.Seal, officeKey)
	f.step(f.secretary, minutesRef, "/number", protocol.NumberOfficial{Version: 1, Serial: 12})

	f.wantSigned(
		"seal with the old number",
		f.finishSigning(f.secretary, sealing, officeKey),
		protocol.CodeSigningOutdated,
		"chair secretary",
	)

	f.wantSigned(
		"seal with her own key",
		f.signWithKey(f.secretary, official.Seal, secretaryKey),
		protocol.CodeCertificateReused,
		"chair secretary",
	)

	f.wantSigned("seal", f.signWithKey(f.secretary, official.Seal, officeKey), "", "chair secretary seal")
	v := f.step(f.secretary, minutesRef, "/issue", protocol.IssueOfficial{Version: 1, Hash: f.latestMinutes().LatestFile().Hash})
	signtest.CheckWithPdfsig(t, f.read(f.delegate, minutesRef, v.LatestFile().Hash), 4)

	var signed string
	for _, record := range log.newRecords() {
		if record.What == protocol.AuditSigned {
			signed += record.Detail + ";"
		}
	}

	if signed != "signs_chair;signs_secretary;signs_seal;" {
		t.Errorf("the audit log has the signatures %q", signed)
	}
}

func TestRefusedSignaturesLeaveTheDocumentUnchanged(t *testing.T) { // [O11] [O12]
	f := newApprovedMinutes(t, servertest.New(t))
	approved := f.latestFile()
	f.wantSigned(
		"expired",
		f.signWithKey(f.chair, official.ChairSigner, signtest.NewExpired("An", signtest.ECDSA())),
		protocol.CodeCertificateExpired,
		"",
	)

	f.wantSigned("the chair as secretary", f.signWithKey(f.chair, official.SecretarySigner, chairKey), protocol.CodeNotAllowed, "")
	f.wantSigned(
		"the chair's key in the secretary's place",
		f.signWithKey(f.secretary, official.SecretarySigner, chairKey),
		protocol.CodeCertificateReused,
		"",
	)

	f.wantSigned("unsigned upload", f.uploadSigned(f.chair, approved), protocol.CodeSignatureMissing, "")
	f.wantSigned("another file", f.uploadSigned(f.chair, servertest.PDF("other", 1)), protocol.CodeSignedFileDiffers, "")

	byChair := f.beginSigning(f.chair, official.ChairSigner, chairKey)
	f.wantSigned("another person's session", f.finishSigning(f.secretary, byChair, chairKey), protocol.CodeSigningExpired, "")
	f.wantSigned("another key", f.finishSigning(f.chair, byChair, officeKey), protocol.CodeSignatureInvalid, "")
	f.wantSigned("secretary", f.signWithKey(f.secretary, official.SecretarySigner, secretaryKey), "", "secretary")
	f.wantSigned("signed by another meanwhile", f.finishSigning(f.chair, byChair, chairKey), protocol.CodeSigningOutdated, "secretary")

	byChair = f.beginSigning(f.chair, official.ChairSigner, chairKey)
	f.room.AdvanceClock(protocol.SigningTimeout)
	f.wantSigned("too late", f.finishSigning(f.chair, byChair, chairKey), protocol.CodeSigningExpired, "secretary")

	byChair = f.beginSigning(f.chair, official.ChairSigner, chairKey)
	f.secretary.runCommand(f.meetingID, meeting.CorrectOfficial{OfficialRef: minutesRef, Version: 1, Reason: "Sai số liệu"})

	code := f.finishSigning(f.chair, byChair, chairKey)
	if old := f.status(f.chair, minutesRef).Document.Versions[0]; code != protocol.CodeSigningOutdated || len(old.Revisions) != 1 {
		t.Errorf("corrected meanwhile: %q, %d revisions", code, len(old.Revisions))
	}
}

func TestSignServiceURLsServeOnlyTheirPurpose(t *testing.T) { // [O13]
	f := newApprovedMinutes(t, servertest.New(t))
	program := *f.delegate
	program.token = ""

	newURLs := func(d *testDevice, role official.SignerRole) (urls protocol.SignServiceURLs) {
		if code := d.callJSON("POST", f.path(minutesRef, "/sign-service"), f.signingTarget(role), &urls); code != http.StatusOK {
			t.Fatal(code)
		}
		return urls
	}

	download := func(url string) []byte {
		resp := program.do("GET", url, nil, nil)
		defer resp.Body.Close()
		if file, err := io.ReadAll(resp.Body); err == nil && resp.StatusCode == http.StatusOK {
			return file
		}
		return nil
	}

	upload := func(url string, file []byte) string {
		body, contentType := signtest.UploadForm(file)
		resp := program.do("POST", url, body, map[string]string{"Content-Type": contentType})
		defer resp.Body.Close()
		var receipt protocol.SignServiceReceipt
		if err := json.NewDecoder(resp.Body).Decode(&receipt); err != nil || receipt.Status == (receipt.Message != "") {
			t.Fatalf("%+v, %v", receipt, err)
		}
		return fmt.Sprint(receipt.Status)
	}

	urls := newURLs(f.chair, official.ChairSigner)
	signed := chairKey.SignWithPdfsig(t, download(urls.Download))
	f.wantSigned("upload with the download token", upload(path.Dir(urls.Download), signed), "false", "")
	if download(urls.Upload+"/minutes.pdf") != nil {
		t.Error("the upload token downloads")
	}

	f.wantSigned("upload", upload(urls.Upload, signed), "true", "chair")
	f.wantSigned("the same upload again", upload(urls.Upload, signed), "true", "chair")
	f.wantSigned("another signature", upload(urls.Upload, chairKey.SignWithPdfsig(t, signed)), "false", "chair")
	if download(urls.Download) != nil {
		t.Error("the download works after signing")
	}

	for _, c := range []struct {
		name string
		end  func()
	}{
		{"the timeout", func() { f.room.AdvanceClock(protocol.SigningTimeout) }},
		{"signing out", func() { f.secretary.callJSON("DELETE", "/v1/sessions/current", nil, nil) }},
	} {
		urls = newURLs(f.secretary, official.SecretarySigner)
		before := download(urls.Download)
		c.end()
		if before == nil || download(urls.Download) != nil {
			t.Errorf("the download must work until %s", c.name)
		}
	}
}
