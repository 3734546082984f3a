package trust

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/hex"
	"encoding/pem"
	"slices"
	"strings"
	"sync"
	"time"

	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// entry is a parsed certificate or revocation list.
type entry struct {
	protocol.TrustEntry
	der         []byte
	certificate *x509.Certificate // nil for a list
	list        *revocationList   // nil for a certificate
}

type revocationList struct {
	crl         *x509.RevocationList  // without its entries
	revocations map[string]revocation // by decimal serial number
	isDelta     bool
	// signedByKey caches isSignedBy by the issuer's public key, because verifying hashes the whole list.
	signedByKey sync.Map
}

type revocation struct {
	at             time.Time
	keyCompromised bool
}

// isSignedBy reports whether the list was issued by the given CA.
func (l *revocationList) isSignedBy(issuer *x509.Certificate) bool {
	if !bytes.Equal(l.crl.RawIssuer, issuer.RawSubject) {
		return false
	}

	key := string(issuer.RawSubjectPublicKeyInfo)
	signed, known := l.signedByKey.Load(key)
	if !known {
		signed = issuer.CheckSignature(l.crl.SignatureAlgorithm, l.crl.RawTBSRevocationList, l.crl.Signature) == nil
		l.signedByKey.Store(key, signed)
	}

	return signed == true
}

// parseFile returns the certificates and revocation lists in a DER, PEM or PKCS #7 file. It skips everything else,
// such as private keys.
func parseFile(data []byte) (out []entry) {
	// Some programs append a newline to DER data. Find the end from the ASN.1 length. Trimming white space is unsafe,
	// because the last byte of DER data can have any value.
	var der asn1.RawValue
	if _, err := asn1.Unmarshal(data, &der); err == nil {
		out = parseEntryOrBundle(der.FullBytes)
		if len(out) > 0 {
			return out
		}
	}

	data = bytes.TrimPrefix(data, []byte("\ufeff")) // added by Notepad
	for block, rest := pem.Decode(data); block != nil; block, rest = pem.Decode(rest) {
		out = append(out, parseEntryOrBundle(block.Bytes)...)
	}

	return out
}

// bundle is a PKCS #7 message that carries certificates and revocation lists (RFC 5652, 5.1). Vietnam's national root is
// published in this form, as a .p7b file.
type bundle struct {
	Type    asn1.ObjectIdentifier
	Content struct {
		Version                   int
		DigestAlgorithms, Message asn1.RawValue
		Certificates              []asn1.RawValue `asn1:"optional,tag:0"`
		Lists                     []asn1.RawValue `asn1:"optional,tag:1"`
	} `asn1:"explicit,tag:0"`
}

func parseEntryOrBundle(der []byte) (out []entry) {
	parts := []asn1.RawValue{{FullBytes: der}}
	var b bundle
	if _, err := asn1.Unmarshal(der, &b); err == nil {
		parts = slices.Concat(b.Content.Certificates, b.Content.Lists)
	}

	for _, part := range parts {
		if e, ok := parseDER(part.FullBytes); ok {
			out = append(out, e)
		}
	}

	return out
}

func parseDER(der []byte) (entry, bool) {
	if c, err := x509.ParseCertificate(der); err == nil {
		return entry{der: der, certificate: c, TrustEntry: protocol.TrustEntry{
			ID:         hexDigest(der),
			Kind:       protocol.TrustCertificate,
			Name:       displayName(c.Subject),
			Issuer:     displayName(c.Issuer),
			ValidFrom:  c.NotBefore,
			ValidUntil: c.NotAfter,
		}}, true
	}

	if crl, err := x509.ParseRevocationList(der); err == nil {
		return newListEntry(crl), true
	}

	return entry{}, false
}

// Extensions and reason codes of revocation lists (RFC 5280, 5.2 and 5.3.1).
var (
	oidDeltaIndicator    = asn1.ObjectIdentifier{2, 5, 29, 27}
	oidDistributionPoint = asn1.ObjectIdentifier{2, 5, 29, 28}
)

const (
	reasonKeyCompromise = 1
	reasonCACompromise  = 2
)

// newListEntry converts a revocation list. All editions of one list get the same ID, so a newer one replaces an older one.
func newListEntry(crl *x509.RevocationList) entry {
	list := &revocationList{crl: crl, revocations: map[string]revocation{}}
	for _, r := range crl.RevokedCertificateEntries {
		list.revocations[r.SerialNumber.String()] = revocation{
			at:             r.RevocationTime,
			keyCompromised: r.ReasonCode == reasonKeyCompromise || r.ReasonCode == reasonCACompromise,
		}
	}

	crl.RevokedCertificateEntries = nil
	crl.RevokedCertificates = nil //nolint:staticcheck // frees the deprecated copy too

	var scope []byte // a CA may divide its certificates among several lists
	for _, e := range crl.Extensions {
		list.isDelta = list.isDelta || e.Id.Equal(oidDeltaIndicator)
		if e.Id.Equal(oidDistributionPoint) {
			scope = e.Value
		}
	}

	return entry{der: crl.Raw, list: list, TrustEntry: protocol.TrustEntry{
		ID:           hexDigest(crl.RawIssuer, crl.AuthorityKeyId, scope),
		Kind:         protocol.TrustRevocationList,
		Name:         displayName(crl.Issuer),
		ValidFrom:    crl.ThisUpdate,
		ValidUntil:   crl.NextUpdate,
		RevokedCount: len(list.revocations),
	}}
}

func hexDigest(parts ...[]byte) string {
	sum := sha256.Sum256(bytes.Join(parts, nil))
	return hex.EncodeToString(sum[:])
}

// maxNameRunes limits a displayed name. RFC 5280 allows 64 characters in a common name.
const maxNameRunes = 200

// displayName returns a name for the screen, or "?" if the name is missing or not fit to be shown.
func displayName(name pkix.Name) string {
	if line, ok := text.CleanLine(cmp.Or(name.CommonName, strings.Join(name.Organization, ", ")), 1, maxNameRunes); ok {
		return line
	}
	return "?"
}
