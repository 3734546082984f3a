package tsa

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"phonghop/test/signtest"
)

var (
	authority = signtest.NewTimestampAuthority()
	at        = time.Date(2026, 12, 1, 3, 0, 0, 0, time.UTC)
	data      = []byte("signature value")
)

func TestVerify(t *testing.T) {
	valid := authority.Timestamp(data, at)
	got, err := Verify(append(bytes.Clone(valid), make([]byte, 20_000)...), bytes.NewReader(data)) // padded, as in a PDF
	if err != nil ||
		!got.Time.Equal(at) ||
		got.Authority != "Máy chủ cấp dấu thử nghiệm" ||
		!bytes.Equal(got.Certificates[0], authority.Certificate.Raw) {
		t.Errorf("got %+v, %v", got, err)
	}

	for name, token := range map[string][]byte{
		"for other data":         authority.Timestamp([]byte("other"), at),
		"with a changed time":    bytes.Replace(valid, []byte("20261201030000"), []byte("20251201030000"), 1),
		"without a certificate":  authority.TimestampWithoutCertificate(data, at),
		"by an ordinary signer":  signtest.New("An", signtest.RSA(2048)).Timestamp(data, at),
		"before its certificate": authority.Timestamp(data, at.AddDate(-10, 0, 0)),
		"cut off":                valid[:len(valid)/2],
		"empty":                  nil,
	} {
		if got, err := Verify(token, bytes.NewReader(data)); !errors.Is(err, ErrInvalid) {
			t.Errorf("%s: got %+v, %v", name, got, err)
		}
	}
}

// A damaged token is invalid, or has the same content as the original.
func FuzzVerify(f *testing.F) {
	f.Add(authority.Timestamp(data, at))
	f.Fuzz(func(t *testing.T, token []byte) {
		got, err := Verify(token, bytes.NewReader(data))
		if (err == nil && !got.Time.Equal(at)) || (err != nil && !errors.Is(err, ErrInvalid)) {
			t.Errorf("got %+v, %v", got, err)
		}
	})
}

func TestRequestFromOpenSSL(t *testing.T) {
	token, der, err := Request(t.Context(), authority.ServeWithOpenSSL(t).URL, data)
	again, verifyErr := Verify(der, bytes.NewReader(data))
	if errors.Join(err, verifyErr) != nil || !again.Time.Equal(token.Time) || time.Since(token.Time).Abs() > time.Hour {
		t.Errorf("got %+v, %v, %v", token, err, verifyErr)
	}
}

func TestRequestRefusesOtherRepliesWithoutQuotingThem(t *testing.T) {
	real := authority.ServeTimestamps(t, time.Now)
	var first []byte
	for name, handler := range map[string]http.HandlerFunc{
		"a web page": func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "secret") },
		"an error":   func(w http.ResponseWriter, _ *http.Request) { http.Error(w, "secret", http.StatusForbidden) },
		"a redirect": func(w http.ResponseWriter, r *http.Request) {
			http.Redirect(w, r, real.URL+"/secret", http.StatusTemporaryRedirect)
		},
		"an earlier reply": func(w http.ResponseWriter, r *http.Request) {
			if query, _ := io.ReadAll(r.Body); first == nil {
				first, _ = post(r.Context(), real.URL, query)
			}
			_, _ = w.Write(first)
		},
	} {
		server := httptest.NewServer(handler)
		_, _, _ = Request(t.Context(), server.URL, data) // its reply is the earlier one
		if _, _, err := Request(t.Context(), server.URL, data); err == nil || strings.Contains(err.Error(), "secret") {
			t.Errorf("%s: %v", name, err)
		}
		server.Close()
	}
}
