package web_test

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"math/big"
	"mime/multipart"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

// issueCertificate creates a certificate and key issued by an institution's CA.
func issueCertificate(t *testing.T, host string, notAfter time.Time) (root *x509.Certificate, files map[string][]byte) {
	t.Helper()
	sign := func(tpl, parent *x509.Certificate, public, by *ecdsa.PrivateKey) *x509.Certificate {
		tpl.SerialNumber = big.NewInt(time.Now().UnixNano())
		tpl.NotBefore = time.Now().Add(-48 * time.Hour)

		der, err := x509.CreateCertificate(rand.Reader, tpl, parent, public.Public(), by)
		if err != nil {
			t.Fatal(err)
		}

		c, err := x509.ParseCertificate(der)
		if err != nil {
			t.Fatal(err)
		}

		return c
	}

	var keys [2]*ecdsa.PrivateKey
	for i := range keys {
		var err error
		if keys[i], err = ecdsa.GenerateKey(elliptic.P256(), rand.Reader); err != nil {
			t.Fatal(err)
		}
	}

	ca := &x509.Certificate{
		Subject:               pkix.Name{CommonName: "CA của tỉnh"},
		NotAfter:              time.Now().AddDate(9, 0, 0),
		IsCA:                  true,
		BasicConstraintsValid: true,
		KeyUsage:              x509.KeyUsageCertSign,
	}

	ca = sign(ca, ca, keys[0], keys[0])
	leaf := sign(
		&x509.Certificate{Subject: pkix.Name{CommonName: host}, NotAfter: notAfter, DNSNames: []string{host}},
		ca,
		keys[1],
		keys[0],
	)

	key, err := x509.MarshalPKCS8PrivateKey(keys[1])
	if err != nil {
		t.Fatal(err)
	}

	return ca, map[string][]byte{"phonghop.cer": leaf.Raw, "ca.cer": ca.Raw, "phonghop.key": key}
}

// sendFiles sends a form with files, as a browser does.
func (b *noScriptBrowser) sendFiles(path string, files map[string][]byte) (int, string) {
	b.t.Helper()
	var body bytes.Buffer

	form := multipart.NewWriter(&body)
	for name, data := range files {
		part, err := form.CreateFormFile("files", name)
		if err != nil {
			b.t.Fatal(err)
		}
		_, _ = part.Write(data)
	}

	if err := form.Close(); err != nil {
		b.t.Fatal(err)
	}

	req, err := http.NewRequestWithContext(b.t.Context(), "POST", b.baseURL+path, &body)
	if err != nil {
		b.t.Fatal(err)
	}

	req.Header.Set("Content-Type", form.FormDataContentType())
	req.Header.Set("Origin", b.baseURL)
	return b.do(req)
}

// An uploaded certificate takes effect at once without dropping connections.
func TestCertificateUpload(t *testing.T) {
	r := servertest.New(t)
	d := newSignedInDevice(t, r, servertest.Delegate)
	socket := d.connect()

	b := newNoScriptBrowser(t, r)
	if _, page := b.open("/certificate"); !strings.Contains(page, `name="then" value="/certificate"`) {
		t.Fatalf("anonymous user did not get the sign-in page: %s", page)
	}

	status, page := b.send(
		"/read/sign-in",
		url.Values{"person": {servertest.Secretary}, "pin": {servertest.PIN}, "then": {"/certificate"}},
		b.baseURL,
	)
	if status != http.StatusOK || !strings.Contains(page, `enctype="multipart/form-data"`) {
		t.Fatalf("signed in: %d %s", status, page)
	}

	root, files := issueCertificate(t, "localhost", time.Now().AddDate(1, 0, 0))
	without := map[string][]byte{"phonghop.cer": files["phonghop.cer"]}

	status, page = b.sendFiles("/certificate", without)
	if status != http.StatusUnprocessableEntity || !strings.Contains(page, "Thiếu khóa riêng") {
		t.Errorf("without a key: %d %s", status, page)
	}

	large := map[string][]byte{"phonghop.zip": make([]byte, 1<<20)} // a little more with the rest of the form
	status, page = b.sendFiles("/certificate", large)
	if status != http.StatusUnprocessableEntity || !strings.Contains(page, "Không thấy chứng thư") {
		t.Errorf("another file: %d %s", status, page)
	}

	trusted := func() error {
		pool := x509.NewCertPool()
		pool.AddCert(root)

		c, err := tls.Dial("tcp", strings.TrimPrefix(r.URL, "https://"), &tls.Config{
			RootCAs:    pool,
			ServerName: "localhost",
			NextProtos: []string{"h2", "http/1.1"},
		})
		if err == nil {
			err = c.Close()
		}

		return err
	}
	if trusted() == nil {
		t.Fatal("certificate is trusted before the upload")
	}

	status, page = b.sendFiles("/certificate", files)
	if status != http.StatusOK || !strings.Contains(page, `role="status"`) || !strings.Contains(page, "https://localhost:") ||
		!strings.Contains(page, "CA của tỉnh") || strings.Contains(page, `class="wrong"`) {
		t.Errorf("taken: %d %s", status, page)
	}

	if err := trusted(); err != nil {
		t.Errorf("a browser: %v", err)
	}

	first, _, _ := strings.Cut(page, `action="/certificate/remove"`)
	if strings.Count(first, "<details>") != strings.Count(first, "</details>")+1 {
		t.Error("remove button is not inside a details element")
	}

	socket.send(protocol.Message{Type: protocol.TypeSubscribe, StreamPositions: []protocol.Position{{Stream: protocol.RoomStream}}})
	socket.readUntil(protocol.TypeStream)

	_, page = b.send("/certificate/remove", nil, b.baseURL)
	if strings.Contains(page, "https://localhost:") || trusted() == nil {
		t.Errorf("removed: %s", page)
	}

	// The page warns if the uploaded certificate expires soon, and if the certificate's host name does not resolve in
	// DNS.
	_, files = issueCertificate(t, "phonghop.invalid", time.Now().Add(12*time.Hour))
	_, page = b.sendFiles("/certificate", files)
	if strings.Count(page, `class="wrong"`) != 2 || !strings.Contains(page, "phonghop.invalid → 127.0.0.1") {
		t.Errorf("ends soon: %s", page)
	}
}

// A private key is accepted only over TLS and only from administrators.
func TestCertificateUploadRequiresTLSAndAdmin(t *testing.T) {
	r := servertest.New(t)
	s, c := servePlainHTTPAs(t, r, servertest.Secretary)
	for _, method := range []string{"GET", "POST"} {
		resp := plainHTTPRequest(t, method, s.URL+"/certificate", nil, map[string]string{"Cookie": c.Name + "=" + c.Value, "Origin": s.URL})
		if resp.StatusCode != http.StatusForbidden {
			t.Errorf("%s without encryption: %d", method, resp.StatusCode)
		}
	}

	b := newNoScriptBrowser(t, r)
	plain := newNoScriptBrowser(t, r)
	plain.baseURL = s.URL
	if _, page := plain.open("/help"); !strings.Contains(page, `class="open"`) || strings.Contains(page, `href="/certificate"`) {
		t.Error("plain HTTP help page lacks the warning or links to /certificate")
	}
	if _, page := plain.open("/certificate"); !strings.Contains(page, "https://") || strings.Contains(page, `name="pin"`) {
		t.Errorf("plain HTTP page asks for a PIN: %s", page)
	}

	b.signIn(servertest.Delegate)
	_, files := issueCertificate(t, "localhost", time.Now().AddDate(1, 0, 0))
	if status, page := b.sendFiles("/certificate", files); status != http.StatusForbidden {
		t.Errorf("from a delegate: %d %s", status, page)
	}
}
