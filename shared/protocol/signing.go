package protocol

import (
	"time"

	"phonghop/shared/domain/official"
)

// Endpoints for digital signatures. See [O11] to [O13], and [Y6].
const (
	UploadSignedFile      Endpoint[File, OfficialStatus]           = "POST /v1/meetings/{meeting}/official/{kind}/signed{?item,key,version,role}"
	StartSigning          Endpoint[BeginSigning, SigningProgress]  = "POST /v1/meetings/{meeting}/official/{kind}/signing{?item,key}"
	ContinueSigning       Endpoint[SignedDigest, SigningProgress]  = "POST /v1/meetings/{meeting}/official/{kind}/signing/{signing}{?item,key}"
	CreateSignServiceURLs Endpoint[SigningTarget, SignServiceURLs] = "POST /v1/meetings/{meeting}/official/{kind}/sign-service{?item,key}"
	SignServiceDownload   Endpoint[None, File]                     = "GET /v1/sign-service/{token}/{file}"
	SignServiceUpload     Endpoint[File, SignServiceReceipt]       = "POST /v1/sign-service/{token}"
	CreateAnswerForm      Endpoint[None, SigningTarget]            = "POST /v1/meetings/{meeting}/answer-form"
)

// Limits on digital signing.
const (
	MaxSignatureImage = 1 << 20  // bytes of the image of a signature or seal
	MaxSignedFile     = 32 << 20 // bytes of a signed file
	MaxOwnText        = 25 << 20 // bytes of the PDF of an own or adopted text; it leaves space for signatures
	// SigningTimeout is how long a signing session and the URLs for VGCA SignService stay valid.
	SigningTimeout = 10 * time.Minute
)

// SignServiceOrigin is where VGCA SignService, the government's signing program, listens on the signer's computer.
const SignServiceOrigin = "wss://127.0.0.1:8987"

// Error codes of digital signing. The document is unchanged after each of them.
const (
	CodeCertificateExpired   = "certificate_expired"   // or not valid yet
	CodeCertificateWeak      = "certificate_weak"      // the key is too short or not meant for signing
	CodeCertificateRevoked   = "certificate_revoked"   // according to the room's revocation lists
	CodeCertificateReused    = "certificate_reused"    // its holder is not the person or office that signs in this role
	CodeCertificateWithdrawn = "certificate_withdrawn" // its binding was revoked
	CodeCertificateUnbound   = "certificate_unbound"   // nobody has confirmed whose it is
	CodeSignatureImage       = "signature_image"       // not a usable PNG or JPEG file
	CodeSignatureMissing     = "signature_missing"     // the uploaded file has no new signature
	CodeSignatureInvalid     = "signature_invalid"     // a signature does not verify
	CodeSignatureFinal       = "signature_final"       // it forbids the signatures that must follow
	CodeSignatureHidesWords  = "signature_hides_words" // its appearance covers words of the document
	CodeSignedFileDiffers    = "signed_file_differs"   // not the current file with only signatures appended
	CodeSigningOutdated      = "signing_outdated"      // the file or its number has changed since signing began
	CodeSigningExpired       = "signing_expired"       // the session or URL is unknown or too old
)

// Error codes of TimestampDocument.
const (
	CodeTimestampServerMissing = "timestamp_server_missing" // the room has no timestamp server
	CodeTimestampUntrusted     = "timestamp_untrusted"      // the room does not trust the server's certificate
	CodeTimestampIncomplete    = "timestamp_incomplete"     // it was added, but a certificate has expired or the room lacks validation data
	CodeTimestampFailed        = "timestamp_failed"         // the server sent no valid token in time
)

// SigningTarget names what is signed. It is the body of POST …/sign-service. Hash is that of the version's latest file.
type SigningTarget struct {
	Version int                 `json:"version"`
	Hash    string              `json:"hash"`
	Role    official.SignerRole `json:"role"`
}

// BeginSigning is the body of POST …/signing.
type BeginSigning struct {
	SigningTarget
	// Certificates holds the signer's certificate and then its issuers, in DER.
	Certificates [][]byte `json:"certificates"`
	// Image is the handwritten signature or the seal, as PNG or JPEG. Without it, the signer's name and the time are
	// drawn.
	Image []byte `json:"image,omitempty"`
}

// SigningProgress is the response of POST …/signing and POST …/signing/{signing}. Digest is the SHA-256 hash to sign
// next. It is empty once the signed file is recorded.
type SigningProgress struct {
	ID     string `json:"id"`
	Digest []byte `json:"digest,omitempty"`
}

// SignedDigest is the body of POST …/signing/{signing}. Signature is PKCS #1 v1.5 for RSA, and ASN.1 for ECDSA.
type SignedDigest struct {
	Digest    []byte `json:"digest"`
	Signature []byte `json:"signature"`
}

// SignServiceURLs is the response of POST …/sign-service. Download and Upload are paths on this server that need no
// session. Number and Date are set for a seal; Date has the form 2006-01-02.
type SignServiceURLs struct {
	Download string `json:"download"`
	Upload   string `json:"upload"`
	Number   string `json:"number,omitempty"`
	Date     string `json:"date,omitempty"`
}

// SignServiceReceipt is the response to SignService's upload. That program defines the field names. FileServer is the
// hash of the recorded file. If Status is false, Message says why.
type SignServiceReceipt struct {
	Status     bool   `json:"Status"`
	Message    string `json:"Message"`
	FileName   string `json:"FileName"`
	FileServer string `json:"FileServer"`
}
