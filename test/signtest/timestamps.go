package signtest

import (
	"crypto"
	"crypto/sha256"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/pem"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/digitorus/timestamp"

	"phonghop/test/prereq"
)

// NewTimestampAuthority returns an identity for timestamps that is valid from 2020 to 2060.
func NewTimestampAuthority() Identity {
	usage := must(asn1.Marshal([]asn1.ObjectIdentifier{{1, 3, 6, 1, 5, 5, 7, 3, 8}})) // RFC 3161 wants it critical
	return newIdentity("Máy chủ cấp dấu thử nghiệm", "CA cấp dấu", RSA(2048), 2060, pkix.Extension{
		Id:       asn1.ObjectIdentifier{2, 5, 29, 37},
		Critical: true,
		Value:    usage,
	})
}

var testPolicy = asn1.ObjectIdentifier{1, 2, 3, 4}

func (id Identity) reply(request *timestamp.Request, at time.Time) []byte {
	t := timestamp.Timestamp{
		HashAlgorithm:     request.HashAlgorithm,
		HashedMessage:     request.HashedMessage,
		Nonce:             request.Nonce,
		Time:              at,
		Policy:            testPolicy,
		AddTSACertificate: request.Certificates,
	}

	return must(t.CreateResponseWithOpts(id.Certificate, id.Key, crypto.SHA256))
}

// Timestamp returns a token that says that data existed at a time.
func (id Identity) Timestamp(data []byte, at time.Time) []byte { return id.token(data, at, true) }

// TimestampWithoutCertificate is like Timestamp, but the token lacks the authority's certificate.
func (id Identity) TimestampWithoutCertificate(data []byte, at time.Time) []byte {
	return id.token(data, at, false)
}

func (id Identity) token(data []byte, at time.Time, hasCertificate bool) []byte {
	sum := sha256.Sum256(data)
	var reply struct{ Status, Token asn1.RawValue }
	must(asn1.Unmarshal(
		id.reply(&timestamp.Request{HashAlgorithm: crypto.SHA256, HashedMessage: sum[:], Certificates: hasCertificate}, at),
		&reply,
	))
	return reply.Token.FullBytes
}

// ServeTimestamps starts a timestamp server with the given clock. It stops when the test ends.
func (id Identity) ServeTimestamps(t testing.TB, now func() time.Time) *httptest.Server {
	return serve(t, func(query []byte) []byte { return id.reply(must(timestamp.ParseRequest(query)), now()) })
}

// ServeWithOpenSSL is like ServeTimestamps, but "openssl ts" makes the tokens, with the machine's clock.
func (id Identity) ServeWithOpenSSL(t testing.TB) *httptest.Server {
	prereq.RequirePrograms(t, "openssl")
	key := WriteFile(t, "key.pem", pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: must(x509.MarshalPKCS8PrivateKey(id.Key))}))
	config := WriteFile(t, "tsa.cnf", fmt.Appendf(nil, "[tsa]\ndefault_tsa=own\n[own]\nserial=%s\nsigner_cert=%s\nsigner_key=%s\n"+
		"signer_digest=sha256\ndefault_policy=%s\ndigests=sha256\ness_cert_id_alg=sha256\n",
		WriteFile(t, "serial", []byte("01\n")), WriteFile(t, "tsa.pem", PEM(id.Certificate)), key, testPolicy))

	return serve(t, func(query []byte) []byte {
		path := filepath.Join(filepath.Dir(config), "query")
		if err := os.WriteFile(path, query, 0o600); err != nil {
			t.Error(err)
		}
		//nolint:gosec // test files
		reply, err := exec.CommandContext(t.Context(), "openssl", "ts", "-reply", "-config", config, "-queryfile", path).
			Output()
		if err != nil {
			t.Errorf("openssl ts: %v", err)
		}
		return reply
	})
}

func serve(t testing.TB, reply func(query []byte) []byte) *httptest.Server {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = w.Write(reply(must(io.ReadAll(r.Body)))) // the client reports a failure
	}))
	t.Cleanup(server.Close)
	return server
}

// PEM encodes certificates.
func PEM(certificates ...*x509.Certificate) (out []byte) {
	for _, c := range certificates {
		out = append(out, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: c.Raw})...)
	}
	return out
}
