// Package signing signs official documents digitally from this device: with a token or a key file on a desktop, or with
// VGCA SignService on a desktop or in a browser. [Service] remembers each person's [Choice], but never a PIN or a key.
package signing

import (
	"context"
	"encoding/json"
	"errors"
	"runtime"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/platform/signkey"
	"phonghop/client/internal/platform/signservice"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// Method is a way to sign. The values are stored on the device.
type Method string

// Methods of signing.
const (
	Token       Method = "token"
	KeyFile     Method = "file"
	SignService Method = "service"
)

// Certificate is a signing certificate on a token.
type Certificate = signkey.TokenCertificate

// Choice is how a person signs in one role.
type Choice struct {
	Method      Method      `json:"method"`
	Certificate Certificate `json:"certificate,omitzero"` // for Token
	FilePath    string      `json:"file_path,omitempty"`  // for KeyFile
	// Image is the result of LoadImage, or empty. SignService uses its own image instead.
	Image []byte `json:"image,omitempty"`
}

// Document is the file to sign, and the role to sign in.
type Document struct {
	MeetingID string
	Ref       meeting.OfficialRef
	protocol.SigningTarget
}

// Error codes that originate on the device.
const (
	CodeNoToken            = "no_token"
	CodeTokenRemoved       = "token_removed"
	CodeTokenFailed        = "token_failed"
	CodeWrongPIN           = "token_wrong_pin"
	CodeLastPINTry         = "token_last_pin_try"
	CodePINLocked          = "token_pin_locked"
	CodeWrongPassword      = "key_file_wrong_password" //nolint:gosec // an error code
	CodeBadKeyFile         = "bad_key_file"
	CodeSignServiceMissing = "sign_service_missing"
	// CodeSignServiceFailed has the program's own message as its Detail.
	CodeSignServiceFailed = "sign_service_failed"
)

var codeByError = map[error]string{
	signkey.ErrNoToken: CodeNoToken, signkey.ErrTokenRemoved: CodeTokenRemoved, signkey.ErrWrongPIN: CodeWrongPIN,
	signkey.ErrLastPINTry: CodeLastPINTry, signkey.ErrPINLocked: CodePINLocked, signkey.ErrWrongPassword: CodeWrongPassword,
	signkey.ErrBadFile: CodeBadKeyFile,
}

// keyError gives an error of package signkey its code.
func keyError(err error) error {
	for known, code := range codeByError {
		if errors.Is(err, known) {
			return &session.Error{Code: code, Err: err}
		}
	}
	return &session.Error{Code: CodeTokenFailed, Err: err}
}

// Service signs documents. Its callbacks are called once, on any goroutine. It is safe for concurrent use.
type Service struct {
	// SignServiceClient can be replaced before the first call.
	SignServiceClient signservice.Client

	device device.Host
}

// New creates the service.
func New(d device.Host) *Service { return &Service{device: d} }

// SigningMethods returns the methods that this platform has. The tablet apps have none.
func (*Service) SigningMethods() []Method {
	switch {
	case signkey.Supported:
		return []Method{Token, KeyFile, SignService}
	case runtime.GOOS == "js":
		return []Method{SignService}
	}
	return nil
}

// choiceRecordName names the signed-in person's choice in the device's cache. The user's cache is not used, because
// signing out deletes it.
func (svc *Service) choiceRecordName(role official.SignerRole) string {
	view := svc.device.SessionView()
	return "signing " + view.RoomID + " " + string(view.Me.ID) + " " + string(role)
}

// LastChoice returns how the signed-in person last signed in a role on this device, or the zero Choice.
func (svc *Service) LastChoice(role official.SignerRole) (c Choice) {
	if !svc.device.DeviceCache().LoadJSON(svc.choiceRecordName(role), &c) {
		return Choice{}
	}
	return c
}

// FindCertificates lists the certificates on the tokens that are plugged in.
func (svc *Service) FindCertificates(done func([]Certificate)) {
	go func() { done(signkey.ListTokenCertificates()) }() // not device.Go: a driver that hangs must not block Close
}

// Sign signs a document and, if that succeeds, remembers the choice. secret is the token's PIN or the file's password.
// After an error the document is unchanged, unless the server's last reply was lost. cancel stops the wait.
func (svc *Service) Sign(doc Document, choice Choice, secret string, done func(error)) (cancel func()) {
	cancelled, cancel := context.WithCancel(context.Background())
	recordName := svc.choiceRecordName(doc.Role)
	svc.device.RunRequest(func(ctx context.Context, server *session.Server) {
		ctx, stop := context.WithTimeout(ctx, protocol.SigningTimeout)
		defer stop()
		defer context.AfterFunc(cancelled, stop)()

		var err error
		if choice.Method == SignService {
			err = svc.signWithSignService(ctx, server, doc)
		} else {
			err = signWithLocalKey(ctx, server, doc, choice, secret)
		}

		if data, encodeErr := json.Marshal(choice); err == nil && encodeErr == nil {
			_ = svc.device.DeviceCache().SaveRecord(recordName, data) // otherwise the person chooses again
		}

		done(err)
	}, done)

	return cancel
}

func openKey(choice Choice, secret string) (signkey.Key, error) {
	if choice.Method == KeyFile {
		return signkey.OpenFile(choice.FilePath, secret)
	}
	return signkey.OpenToken(choice.Certificate, secret)
}

func signingRequest[Body, Reply any](doc Document, e protocol.Endpoint[Body, Reply], body Body, more ...string) protocol.Request[Reply] {
	return e.With(body, append([]string{doc.MeetingID, string(doc.Ref.Type)}, more...)...).ForDocument(doc.Ref)
}

// maxDigests is how many digests one PIN may sign. A seal needs two.
const maxDigests = 2

func signWithLocalKey(ctx context.Context, server *session.Server, doc Document, choice Choice, secret string) error {
	key, err := openKey(choice, secret)
	if err != nil {
		return keyError(err)
	}
	defer key.Close()

	start := protocol.BeginSigning{SigningTarget: doc.SigningTarget, Certificates: key.Chain(), Image: choice.Image}
	progress, err := session.Fetch(ctx, server, signingRequest(doc, protocol.StartSigning, start))
	for n := 0; err == nil && len(progress.Digest) > 0; n++ {
		if n == maxDigests {
			return device.NewError(session.CodeBadResponse)
		}

		id := progress.ID
		signed := protocol.SignedDigest{Digest: progress.Digest}
		if signed.Signature, err = key.Sign(signed.Digest); err != nil {
			return keyError(err)
		}

		progress, err = session.Fetch(ctx, server, signingRequest(doc, protocol.ContinueSigning, signed, id))
		if session.CodeOf(err) == session.CodeNetwork { // the reply may have been lost
			progress, err = session.Fetch(ctx, server, signingRequest(doc, protocol.ContinueSigning, signed, id))
		}
	}

	return err
}

func (svc *Service) signWithSignService(ctx context.Context, server *session.Server, doc Document) error {
	urls, err := session.Fetch(ctx, server, signingRequest(doc, protocol.CreateSignServiceURLs, doc.SigningTarget))
	if err != nil {
		return err
	}

	request := signservice.Request{
		Seal:        doc.Role == official.Seal,
		DownloadURL: server.BaseURL() + urls.Download,
		UploadURL:   server.BaseURL() + urls.Upload,
		Number:      urls.Number,
	}
	if urls.Date != "" {
		request.Date = urls.Date + "T12:00:00+07:00"
	}

	var failed *signservice.Error
	switch err = svc.SignServiceClient.Sign(ctx, request); {
	case errors.Is(err, signservice.ErrNotRunning):
		return &session.Error{Code: CodeSignServiceMissing, Err: err}
	case errors.As(err, &failed):
		return &session.Error{Code: CodeSignServiceFailed, Detail: failed.Message}
	case errors.Is(err, context.DeadlineExceeded):
		return device.NewError(protocol.CodeSigningExpired)
	}

	return err
}
