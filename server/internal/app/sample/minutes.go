package sample

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"

	"phonghop/server/internal/app/demodata"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// issuer takes official documents through the HTTP API, as their secretary and signers would. After an error, it does nothing.
type issuer struct {
	*history
	tokens map[roster.PersonID]string
	keys   map[string]signingKey // by the certificate's subject
	err    error
}

// signingKey is a key with a self-signed certificate in DER. The key is never stored.
type signingKey struct {
	private     *ecdsa.PrivateKey
	certificate []byte
}

// issue submits, approves, signs, numbers, seals and issues a closed meeting's minutes and notice of conclusions.
func (i *issuer) issue(ctx context.Context, meetingID string) error {
	for _, kind := range []official.Kind{official.Minutes, official.Notice} {
		path := []string{meetingID, string(kind)}
		latest := func() official.Version {
			return call(ctx, i, secretaryID, protocol.GetOfficialStatus.At(path...)).Document.Latest()
		}
		call(ctx, i, secretaryID, protocol.SubmitForApproval.With(protocol.SubmitOfficial{Version: 1}, path...))
		call(ctx, i, chairID, protocol.ApproveDocument.With(protocol.OfficialFile{Version: 1, Hash: latest().File.Hash}, path...))

		for _, role := range kind.SignerRoles() {
			if role == official.Seal {
				call(ctx, i, secretaryID, protocol.NumberDocument.With(protocol.NumberOfficial{Version: 1}, path...))
			}
			i.sign(ctx, latest(), role, path)
		}

		issue := protocol.IssueOfficial{Version: 1, Hash: latest().LatestFile().Hash, NoMail: true}
		call(ctx, i, secretaryID, protocol.IssueDocument.With(issue, path...))
	}

	for _, token := range i.tokens {
		i.err = errors.Join(i.err, i.services.Accounts.SignOut(ctx, token))
	}

	clear(i.tokens)
	return i.err
}

func (i *issuer) sign(ctx context.Context, v official.Version, role official.SignerRole, path []string) {
	holder := map[official.SignerRole]roster.SetCertificate{
		official.SecretarySigner: {Person: v.Signers.Secretary.Person, Subject: v.Signers.Secretary.Name},
		official.ChairSigner:     {Person: v.Signers.Chair.Person, Subject: v.Signers.Chair.Name},
		official.Seal:            {Unit: v.Issuing.Issuer, Subject: i.services.Registry.Roster().State().Org.Units[v.Issuing.Issuer].Name},
	}[role]
	if i.keys[holder.Subject].private == nil && i.err == nil {
		i.keys[holder.Subject], i.err = i.bindNewKey(ctx, holder)
	}

	key := i.keys[holder.Subject]
	signer := cmp.Or(holder.Person, secretaryID)
	progress := call(ctx, i, signer, protocol.StartSigning.With(protocol.BeginSigning{
		Certificates:  [][]byte{key.certificate},
		SigningTarget: protocol.SigningTarget{Version: 1, Hash: v.LatestFile().Hash, Role: role},
	}, path...))
	for progress.Digest != nil {
		signed := protocol.SignedDigest{Digest: progress.Digest}
		signed.Signature, i.err = ecdsa.SignASN1(rand.Reader, key.private, progress.Digest)
		progress = call(ctx, i, signer, protocol.ContinueSigning.With(signed, path[0], path[1], progress.ID))
	}
}

func (i *issuer) bindNewKey(ctx context.Context, holder roster.SetCertificate) (key signingKey, err error) {
	if key.private, err = ecdsa.GenerateKey(elliptic.P256(), rand.Reader); err != nil {
		return key, err
	}

	c := &x509.Certificate{
		Subject:   pkix.Name{CommonName: holder.Subject},
		KeyUsage:  x509.KeyUsageDigitalSignature | x509.KeyUsageContentCommitment,
		NotBefore: i.Clock.Now().AddDate(0, -1, 0),
		NotAfter:  i.Clock.Now().AddDate(5, 0, 0),
	}
	if key.certificate, err = x509.CreateCertificate(rand.Reader, c, c, key.private.Public(), key.private); err != nil {
		return key, err
	}

	holder.Fingerprint = roster.FingerprintOf(key.certificate)
	return key, i.services.Registry.Roster().Do(ctx, roster.Actor{IsOwner: true}, holder)
}

// call sends a request as a person, and signs them in if necessary. After an error it returns the zero value.
func call[Reply any](ctx context.Context, i *issuer, person roster.PersonID, request protocol.Request[Reply]) (reply Reply) {
	for _, p := range demodata.People() {
		if p.Key == string(person) && i.tokens[person] == "" && i.err == nil {
			i.tokens[person], _, i.err = i.services.Accounts.SignIn(
				ctx,
				person,
				p.PIN,
				protocol.Device{ID: "sample", Name: "Máy văn thư"},
				"127.0.0.1",
			)
		}
	}

	body, err := json.Marshal(request.Body)
	i.err = cmp.Or(i.err, err)
	if i.err != nil {
		return reply
	}

	r := httptest.NewRequestWithContext(ctx, request.Template.Method(), "https://localhost"+request.Path, bytes.NewReader(body))
	w := httptest.NewRecorder()
	r.Header = http.Header{"Authorization": {"Bearer " + i.tokens[person]}, "Content-Type": {"application/json"}}
	i.API.ServeHTTP(w, r)

	if w.Code >= http.StatusBadRequest {
		i.err = fmt.Errorf("%s: %s", request.Path, w.Body)
	} else {
		i.err = json.Unmarshal(w.Body.Bytes(), &reply)
	}

	return reply
}
