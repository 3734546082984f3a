package protocol

import "time"

// Endpoints for the certificates and revocation lists that signatures are checked against. See [H19a].
const (
	GetSignatureTrust    Endpoint[None, SignatureTrust]                   = "GET /v1/signature-trust"
	AddSignatureTrust    Endpoint[File, SignatureTrust]                   = "POST /v1/signature-trust"
	RemoveSignatureTrust Endpoint[None, SignatureTrust]                   = "DELETE /v1/signature-trust/{entry}"
	SetTimestampServer   Endpoint[TimestampServer, TimestampServerStatus] = "PUT /v1/timestamp-server"
)

// SignatureTrust is the response of the routes under /v1/signature-trust: what the room checks PDF signatures against.
type SignatureTrust struct {
	Entries []TrustEntry `json:"entries"` // certificates, then revocation lists, each sorted by name
	// TimestampServer is the URL of the room's timestamp server, or empty if it has none.
	TimestampServer string `json:"timestamp_server,omitempty"`
}

// TimestampServer is the body of PUT /v1/timestamp-server. URL is an HTTP or HTTPS address, or empty for none.
type TimestampServer struct {
	URL string `json:"url"`
}

// TimestampServerStatus is the result of asking a timestamp server for a token. It is zero if the room has no server.
type TimestampServerStatus struct {
	// Authority and At come from the token, if there was one. Trusted is true if the room trusts that authority.
	Authority string    `json:"authority,omitempty"`
	At        time.Time `json:"at,omitzero"`
	Trusted   bool      `json:"trusted,omitempty"`
	// Error says in English why there was no token. It quotes nothing that the server sent.
	Error string `json:"error,omitempty"`
}

// TrustEntry describes a trusted certificate or a revocation list.
type TrustEntry struct {
	// ID is 64 hexadecimal digits. For a certificate, it is the SHA-256 fingerprint.
	ID   string `json:"id"`
	Kind string `json:"kind"`
	// Name is the certificate's subject, or the CA that issued the list.
	Name   string `json:"name"`
	Issuer string `json:"issuer,omitempty"` // of a certificate
	// ValidFrom and ValidUntil are a certificate's validity period. For a list, they are when it was issued and when its
	// next edition is due; the latter may be zero.
	ValidFrom    time.Time `json:"valid_from"`
	ValidUntil   time.Time `json:"valid_until,omitzero"`
	RevokedCount int       `json:"revoked_count,omitempty"` // certificates in a list
	// FromFolder means that the entry is a file in the server's "authorities" folder, which clients cannot remove.
	FromFolder bool `json:"from_folder,omitempty"`
}

// The kinds of a TrustEntry.
const (
	TrustCertificate    = "certificate"
	TrustRevocationList = "revocation_list"
)

// Limits on trusted certificates and revocation lists.
const (
	MaxTrustFileBytes      = 10 << 20
	MaxTrustedCertificates = 500
	MaxRevocationLists     = 50
	MaxTimestampURL        = 500 // bytes
)

// Values of the "what" field of the CodeInvalid error with which POST /v1/signature-trust rejects a file.
const (
	TrustRejectedFormat = "format" // neither a certificate nor a revocation list
	TrustRejectedIssuer = "issuer" // the list is not signed by a certificate that the room has
	TrustRejectedOlder  = "older"  // the room has a newer edition of the list
	TrustRejectedDelta  = "delta"  // the list holds only the changes since another list
	TrustRejectedLimit  = "limit"  // the room would have too many entries
)
