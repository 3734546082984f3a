package signtest

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"io"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/gorilla/websocket"
)

// SignServiceRequest is a request that the fake of VGCA SignService has received.
type SignServiceRequest struct {
	Function                                           string `json:"-"` // the path, such as "/SignApproved"
	FileName, FileUploadHandler, DocNumber, IssuedDate string
}

// NewSignService starts a fake of VGCA SignService that follows its published protocol. It downloads the file, calls
// sign, and uploads the result. If sign returns nil, it replies as if the user had cancelled. NewSignService returns
// the fake's origin and the authority of its certificate.
func NewSignService(t testing.TB, sign func(r SignServiceRequest, file []byte) []byte) (origin string, roots *x509.CertPool) {
	t.Helper()
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		conn, err := (&websocket.Upgrader{}).Upgrade(w, r, nil)
		if err != nil {
			return
		}
		defer func() { _ = conn.Close() }()

		request := SignServiceRequest{Function: r.URL.Path}
		if conn.ReadJSON(&request) != nil {
			return
		}

		stored, err := signAndUpload(request, sign)
		reply := map[string]any{"Status": 0, "Message": "", "FileName": request.FileName, "FileServer": stored}
		if err != nil {
			reply["Status"] = 14
			reply["Message"] = err.Error()
		}

		_ = conn.WriteJSON(reply) // the client may have left
	}))

	t.Cleanup(server.Close)
	roots = x509.NewCertPool()
	roots.AddCert(server.Certificate())
	return "wss" + strings.TrimPrefix(server.URL, "https"), roots
}

// signAndUpload makes its requests without any session, as the real program does.
//
//nolint:noctx // the test's server ends the requests
func signAndUpload(r SignServiceRequest, sign func(SignServiceRequest, []byte) []byte) (stored string, err error) {
	client := &http.Client{
		//nolint:gosec // a test server
		Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, DisableKeepAlives: true},
	}

	download, err := client.Get(r.FileName)
	if err != nil {
		return "", err
	}
	defer download.Body.Close()

	file, err := io.ReadAll(download.Body)
	if err != nil || download.StatusCode != http.StatusOK {
		return "", errors.New("download failed")
	}

	file = sign(r, file)
	if file == nil {
		return "", errors.New("cancelled")
	}

	body, contentType := UploadForm(file)
	upload, err := client.Post(r.FileUploadHandler, contentType, body)
	if err != nil {
		return "", err
	}
	defer upload.Body.Close()

	var receipt struct {
		Status              bool
		Message, FileServer string
	}
	if json.NewDecoder(upload.Body).Decode(&receipt) != nil || !receipt.Status {
		return "", errors.New(receipt.Message)
	}

	return receipt.FileServer, nil
}

// UploadForm returns the multipart form in which SignService uploads a file.
func UploadForm(file []byte) (body io.Reader, contentType string) {
	var out bytes.Buffer
	form := multipart.NewWriter(&out)
	must(must(form.CreateFormFile("uploadfile", "signed.pdf")).Write(file))
	_ = form.Close() // a Buffer never fails
	return &out, form.FormDataContentType()
}
