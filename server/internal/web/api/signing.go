package api

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"phonghop/server/internal/files/signature"
	"phonghop/server/internal/files/signature/trust"
	"phonghop/server/internal/officialdocs/signing"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// SigningHandler adds digital signatures to official documents: from an uploaded file, from a key on the signer's
// device, or through VGCA SignService.
type SigningHandler struct {
	Official *OfficialHandler
	Auth     *httpx.Authenticator
	Worker   signing.Worker

	mu              sync.Mutex
	attemptByPerson map[meeting.PersonID]*signingAttempt
	// proposedBySender has the binding that each person's last signature lacked.
	proposedBySender map[meeting.PersonID]roster.Certificate
}

// signingAttempt is a signature that a person has begun. Attempts exist only in memory, and are immutable once saved.
type signingAttempt struct {
	protocol.SigningTarget
	meetingID string
	ref       meeting.OfficialRef
	number    official.Number // when the attempt began
	expires   time.Time

	id      string           // set for a key on the device
	session *signing.Session // likewise

	downloadToken, uploadToken string // set for SignService
	sessionToken               string // likewise; the person's own, so that signing out ends the attempt
}

var (
	errSigningOutdated = httpx.NewError(http.StatusConflict, protocol.CodeSigningOutdated, "")
	errSigningExpired  = httpx.NewError(http.StatusNotFound, protocol.CodeSigningExpired, "")
)

// Register initializes h and adds its routes.
func (h *SigningHandler) Register(r *httpx.Router) {
	h.attemptByPerson = map[meeting.PersonID]*signingAttempt{}
	h.registerSignservice(r)
	h.registerBindings(r)
	httpx.Handle(r, protocol.UploadSignedFile, h.acceptSignedFile,
		httpx.Route{Summary: "Upload a digitally signed file", Consumes: "pdf"})
	httpx.Handle(r, protocol.StartSigning, h.beginSigning, httpx.Route{Summary: "Begin a digital signature"})
	httpx.Handle(r, protocol.ContinueSigning, h.continueSigning, httpx.Route{Summary: "Continue a digital signature"})
}

// saveAttempt replaces the person's attempt, and frees its memory when it expires.
func (h *SigningHandler) saveAttempt(person meeting.PersonID, a *signingAttempt) {
	h.mu.Lock()
	defer h.mu.Unlock()

	h.attemptByPerson[person] = a
	delete(h.proposedBySender, person)
	expires := a.expires // the timer must not keep a replaced attempt in memory

	time.AfterFunc(protocol.SigningTimeout, func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		if current := h.attemptByPerson[person]; current != nil && !current.expires.After(expires) {
			delete(h.attemptByPerson, person)
		}
	})
}

// findAttempt returns the unexpired attempt that matches, or errSigningExpired.
func (h *SigningHandler) findAttempt(matches func(meeting.PersonID, *signingAttempt) bool) (*signingAttempt, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for person, a := range h.attemptByPerson {
		if h.Official.Now().Before(a.expires) && matches(person, a) {
			return a, nil
		}
	}
	return nil, errSigningExpired
}

// loadForSigner returns the document that the URL identifies. The caller must be one of its secretaries, chairs or signers,
// unless it is their own answer to a consultation.
func (h *SigningHandler) loadForSigner(r httpx.Request) (officialRequest, error) {
	o, err := h.Official.loadOfficial(r)
	if err == nil &&
		!o.viewer.IsSecretary &&
		!o.viewer.IsChair &&
		!slices.ContainsFunc(o.document.Versions, o.viewer.Signs) &&
		o.ref != meeting.AnswerRef {
		err = httpx.ErrNotAllowed
	}

	return o, err
}

// placeholderFile stands for a file that is not stored yet, when a command is tried out.
var placeholderFile = official.File{Hash: strings.Repeat("0", 2*sha256.Size), Pages: 1, Bytes: meeting.MaxBytes}

// checkCommand returns the refusal that the meeting would give if a file with these signatures were appended now.
func (h *SigningHandler) checkCommand(o officialRequest, cmd meeting.SignOfficial) error {
	cmd.OfficialRef = o.ref
	cmd.File = placeholderFile
	actor := meeting.Actor{Person: o.viewer.Person, IsServer: true, Roster: h.Official.Registry.Roster().State()}
	_, err := meeting.Decide(o.state, actor, cmd, h.Official.Registry.Now())
	return reportChangeAsOutdated(err)
}

func reportChangeAsOutdated(err error) error {
	if refusal, ok := errors.AsType[*meeting.Refusal](err); ok && refusal.Code == meeting.ChangedSinceRead {
		return errSigningOutdated
	}
	return err
}

// newAttempt checks that the caller may sign the target now.
func (h *SigningHandler) newAttempt(o officialRequest, target protocol.SigningTarget) (*signingAttempt, error) {
	version, _ := o.document.Version(target.Version)
	a := &signingAttempt{
		SigningTarget: target,
		meetingID:     o.meetingID,
		ref:           o.ref,
		number:        version.Number,
		expires:       h.Official.Now().Add(protocol.SigningTimeout),
	}

	return a, h.checkAttempt(o, a)
}

// checkAttempt reports whether the attempt can still succeed.
func (h *SigningHandler) checkAttempt(o officialRequest, a *signingAttempt) error {
	if version, _ := o.document.Version(a.Version); version.State == official.Cancelled {
		return errSigningOutdated
	}
	if err := h.checkCommand(o, a.command(official.Signature{Role: a.Role})); err != nil {
		return err
	}
	if h.Official.Registry.Confidential().IsConfidential(a.Hash) { // SignService gets the file, and a signed copy would have no rules
		return &meeting.Refusal{Code: meeting.ConfidentialElsewhere, What: "document"}
	}

	return nil
}

func (a *signingAttempt) command(signatures ...official.Signature) meeting.SignOfficial {
	return meeting.SignOfficial{Version: a.Version, PreviousHash: a.Hash, Number: a.number, Signatures: signatures}
}

func (h *OfficialHandler) readFile(ctx context.Context, hash string) ([]byte, error) {
	f, err := h.Documents.Open(ctx, hash)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return io.ReadAll(f)
}

// record verifies a signed file and appends it to the version, unless it is there already. It returns the file's hash.
func (h *SigningHandler) record(ctx context.Context, o officialRequest, a *signingAttempt, signed []byte) (string, error) {
	hash := fmt.Sprintf("%x", sha256.Sum256(signed))
	version, _ := o.document.Version(a.Version)
	if slices.ContainsFunc(version.Revisions, func(r official.Revision) bool { return r.File.Hash == hash }) {
		return hash, nil
	}
	if err := h.checkAttempt(o, a); err != nil {
		return "", err
	}

	current, err := h.Official.readFile(ctx, a.Hash)
	if err != nil {
		return "", err
	}

	added, err := signing.Verify(ctx, h.Worker, current, signed, h.Official.Now())
	if err != nil {
		return "", err
	}
	if err := h.checkTrust(ctx, added); err != nil {
		return "", err
	}

	signatures, err := signing.AssignRoles(h.Official.Registry.Roster().State().Certificates, o.ref.Type, version, a.Role, added)
	if unbound, ok := errors.AsType[*signing.UnboundError](err); ok {
		return "", h.proposeBinding(o.viewer.Person, unbound.Proposal)
	}
	if err != nil {
		return "", err
	}
	if a.session != nil && signatures[0].Role != a.Role { // it is drawn in the place of a.Role
		return "", httpx.NewError(http.StatusUnprocessableEntity, protocol.CodeCertificateReused, "")
	}

	cmd := a.command(signatures...)
	if err := h.checkCommand(o, cmd); err != nil { // stored files are never deleted, so check before storing
		return "", err
	}
	if _, err := h.Official.Documents.Upload(ctx, "signed.pdf", bytes.NewReader(signed)); err != nil {
		return "", err
	}

	return hash, reportChangeAsOutdated(h.Official.appendSignedRevision(ctx, o, hash, cmd))
}

// checkTrust records whether the room trusts each new signer, and refuses a revoked certificate. It uses the server's
// clock, so a signature cannot be backdated to before a revocation.
func (h *SigningHandler) checkTrust(ctx context.Context, added []signature.Added) error {
	for i := range added {
		current := added[i].Signature
		current.SignedAt = h.Official.Now()
		current.Timestamps = nil
		h.Official.Documents.CheckTrust(ctx, &current)
		if !current.Trusted && !current.RevokedAt.IsZero() {
			return httpx.NewError(http.StatusUnprocessableEntity, protocol.CodeCertificateRevoked, "")
		}
		h.Official.Documents.CheckTrust(ctx, &added[i].Signature) // for its timestamp
		added[i].Result = current.Result
	}

	return nil
}

// requestTimestamp returns a token of the room's timestamp server for a signature.
func (h *SigningHandler) requestTimestamp(ctx context.Context, signature []byte) ([]byte, error) {
	_, token, err := h.Official.Documents.Trust().Timestamp(ctx, signature)
	if err != nil && !errors.Is(err, trust.ErrNoTimestampServer) {
		h.Auth.Log.Warn("signing without a timestamp", "err", err)
	}
	return token, err
}

// limitBody limits the size of a request body, and the pause between its chunks instead of its total time.
func limitBody(r httpx.Request, maxBytes int64) io.ReadCloser {
	return http.MaxBytesReader(
		r.Writer,
		io.NopCloser(&idleTimeoutReader{body: r.Body, controller: http.NewResponseController(r.Writer)}),
		maxBytes,
	)
}

// acceptSignedFile records a file that was signed with another program.
func (h *SigningHandler) acceptSignedFile(r httpx.Request) (out protocol.OfficialStatus, err error) {
	if _, err := h.loadForSigner(r); err != nil {
		return out, err
	}

	number, err := strconv.Atoi(r.Query("version"))
	if err != nil {
		return out, httpx.NewBadRequestError("version")
	}

	signed, err := io.ReadAll(limitBody(r, protocol.MaxSignedFile))
	if err != nil {
		return out, err
	}

	o, err := h.loadForSigner(r) // again, because the upload may have taken long
	if err != nil {
		return out, err
	}

	version, _ := o.document.Version(number)
	role := official.SignerRole(r.Query("role"))
	if missing := version.MissingSignatures(o.ref.Type); o.viewer.IsSecretary && len(missing) > 0 {
		role = cmp.Or(role, missing[0])
	}

	target := protocol.SigningTarget{Version: number, Hash: version.LatestFile().Hash, Role: cmp.Or(role, official.ChairSigner)}
	if _, err := h.record(r.Context(), o, &signingAttempt{SigningTarget: target, number: version.Number}, signed); err != nil {
		return out, err
	}

	return h.Official.serveOfficialStatus(r)
}

// beginSigning prepares a signature with a key on the caller's device, and returns the first digest.
func (h *SigningHandler) beginSigning(r httpx.Request) (out protocol.SigningProgress, err error) {
	o, err := h.loadForSigner(r)
	if err != nil {
		return out, err
	}

	var body protocol.BeginSigning // with its image, it is too large for httpx.ReadJSON
	if json.NewDecoder(limitBody(r, 2*protocol.MaxSignatureImage)).Decode(&body) != nil {
		return out, httpx.NewBadRequestError("body")
	}

	a, err := h.newAttempt(o, body.SigningTarget)
	if err != nil {
		return out, err
	}

	request := signing.Request{
		Version:      o.document.Latest(),
		Role:         body.Role,
		Certificates: body.Certificates,
		Image:        body.Image,
		Time:         h.Official.Now(),
		Timestamp:    h.requestTimestamp,
	}
	if request.File, err = h.Official.readFile(r.Context(), a.Hash); err != nil {
		return out, err
	}
	if a.session, err = signing.Begin(r.Context(), h.Worker, request); err != nil {
		return out, err
	}

	a.id = rand.Text()
	h.saveAttempt(r.Caller.Person.ID, a)
	digest, _ := a.session.Progress()
	return protocol.SigningProgress{ID: a.id, Digest: digest}, nil
}

// continueSigning takes the signature of a digest. It returns the next digest, or records the signed file.
func (h *SigningHandler) continueSigning(r httpx.Request) (out protocol.SigningProgress, err error) {
	o, err := h.loadForSigner(r)
	if err != nil {
		return out, err
	}

	body, err := httpx.ReadJSON[protocol.SignedDigest](r)
	if err != nil {
		return out, err
	}

	a, err := h.findAttempt(func(person meeting.PersonID, a *signingAttempt) bool {
		return person == r.Caller.Person.ID && a.id == r.PathValue("signing") && a.meetingID == o.meetingID && a.ref == o.ref
	})
	if err != nil {
		return out, err
	}
	if err := a.session.Attach(r.Context(), body); err != nil {
		return out, err
	}

	digest, signed := a.session.Progress()
	if signed != nil {
		_, err = h.record(r.Context(), o, a, signed)
	}

	return protocol.SigningProgress{ID: a.id, Digest: digest}, err
}
