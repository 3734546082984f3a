package officialdocs

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/files/signature"
	"phonghop/server/internal/files/signature/trust"
	"phonghop/server/internal/officialdocs/signing"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// signingAttempt is a signature that a person has begun. Attempts exist only in memory, and are immutable once saved.
type signingAttempt struct {
	protocol.SigningTarget
	document ID
	signer   meeting.PersonID
	number   official.Number // when the attempt began
	expires  time.Time

	id      string           // set for a key on the device
	session *signing.Session // likewise

	downloadToken, uploadToken string                      // set for SignService
	checkSession               func(context.Context) error // likewise
}

var (
	errSigningOutdated = refuse(protocol.CodeSigningOutdated, "")
	errSigningExpired  = refuse(protocol.CodeSigningExpired, "")
)

// saveAttempt replaces the person's attempt, and frees its memory when it expires.
func (s *Service) saveAttempt(a *signingAttempt) {
	s.signingMu.Lock()
	defer s.signingMu.Unlock()

	person := a.signer
	s.attemptByPerson[person] = a
	delete(s.proposedBySender, person)
	expires := a.expires // the timer must not keep a replaced attempt in memory

	time.AfterFunc(protocol.SigningTimeout, func() {
		s.signingMu.Lock()
		defer s.signingMu.Unlock()
		if current := s.attemptByPerson[person]; current != nil && !current.expires.After(expires) {
			delete(s.attemptByPerson, person)
		}
	})
}

// findAttempt returns the unexpired attempt that matches, or errSigningExpired.
func (s *Service) findAttempt(matches func(*signingAttempt) bool) (*signingAttempt, error) {
	s.signingMu.Lock()
	defer s.signingMu.Unlock()
	for _, a := range s.attemptByPerson {
		if s.Now().Before(a.expires) && matches(a) {
			return a, nil
		}
	}
	return nil, errSigningExpired
}

// placeholderFile stands for a file that is not stored yet, when a command is tried out.
var placeholderFile = official.File{Hash: strings.Repeat("0", 2*sha256.Size), Pages: 1, Bytes: meeting.MaxBytes}

// checkCommand returns the refusal that the meeting would give if a file with these signatures were appended now.
func (s *Service) checkCommand(o openedDocument, cmd meeting.SignOfficial) error {
	cmd.OfficialRef = o.Ref
	cmd.File = placeholderFile
	actor := meeting.Actor{Person: o.viewer.Person, IsServer: true, Roster: s.Registry.Roster().State()}
	_, err := meeting.Decide(o.state, actor, cmd, s.Registry.Now())
	return reportChangeAsOutdated(err)
}

func reportChangeAsOutdated(err error) error {
	if refusal, ok := errors.AsType[*meeting.Refusal](err); ok && refusal.Code == meeting.ChangedSinceRead {
		return errSigningOutdated
	}
	return err
}

// newAttempt checks that the caller may sign the target now.
func (s *Service) newAttempt(ctx context.Context, o openedDocument, target protocol.SigningTarget) (*signingAttempt, error) {
	version, _ := o.document.Version(target.Version)
	a := &signingAttempt{
		SigningTarget: target,
		document:      o.ID,
		signer:        o.caller,
		number:        version.Number,
		expires:       s.Now().Add(protocol.SigningTimeout),
	}

	return a, s.checkAttempt(ctx, o, a)
}

// checkAttempt reports whether the attempt can still succeed.
func (s *Service) checkAttempt(ctx context.Context, o openedDocument, a *signingAttempt) error {
	if version, _ := o.document.Version(a.Version); version.State == official.Cancelled {
		return errSigningOutdated
	}
	if err := s.checkCommand(o, a.command(official.Signature{Role: a.Role})); err != nil {
		return err
	}

	_, err := s.Gate.OpenOrdinary(ctx, a.Hash) // SignService gets the file
	return err
}

func (a *signingAttempt) command(signatures ...official.Signature) meeting.SignOfficial {
	return meeting.SignOfficial{Version: a.Version, PreviousHash: a.Hash, Number: a.number, Signatures: signatures}
}

// recordSignedFile verifies a signed file and appends it to the version, unless it is there already. It returns the file's hash.
func (s *Service) recordSignedFile(ctx context.Context, o openedDocument, a *signingAttempt, signed []byte) (string, error) {
	hash := fmt.Sprintf("%x", sha256.Sum256(signed))
	version, _ := o.document.Version(a.Version)
	if slices.ContainsFunc(version.Revisions, func(r official.Revision) bool { return r.File.Hash == hash }) {
		return hash, nil
	}
	if err := s.checkAttempt(ctx, o, a); err != nil {
		return "", err
	}

	source, err := s.Gate.OpenOrdinary(ctx, a.Hash)
	if err != nil {
		return "", err
	}

	current, err := readAll(ctx, source)
	if err != nil {
		return "", err
	}

	added, err := signing.Verify(ctx, s.Worker, current, signed, s.Now())
	if err != nil {
		return "", err
	}
	if err := s.checkTrust(ctx, added); err != nil {
		return "", err
	}

	signatures, err := signing.AssignRoles(s.Registry.Roster().State().Certificates, o.Ref.Type, version, a.Role, added)
	if unbound, ok := errors.AsType[*signing.UnboundError](err); ok {
		return "", s.proposeBinding(o.viewer.Person, unbound.Proposal)
	}
	if err != nil {
		return "", err
	}
	if a.session != nil && signatures[0].Role != a.Role { // it is drawn in the place of a.Role
		return "", refuse(protocol.CodeCertificateReused, "")
	}

	cmd := a.command(signatures...)
	if err := s.checkCommand(o, cmd); err != nil { // stored files are never deleted, so check before storing
		return "", err
	}
	if _, err := source.StoreDerived(ctx, gate.SignedRevision, "signed.pdf", bytes.NewReader(signed)); err != nil {
		return "", err
	}
	if cmd.File, err = s.storedFile(ctx, hash); err != nil {
		return "", err
	}

	cmd.OfficialRef = o.Ref
	return hash, reportChangeAsOutdated(s.Registry.ExecuteTrusted(ctx, o.Meeting, o.viewer.Person, cmd))
}

// checkTrust records whether the room trusts each new signer, and refuses a revoked certificate. It uses the server's
// clock, so a signature cannot be backdated to before a revocation.
func (s *Service) checkTrust(ctx context.Context, added []signature.Added) error {
	for i := range added {
		current := added[i].Signature
		current.SignedAt = s.Now()
		current.Timestamps = nil
		s.Documents.CheckTrust(ctx, &current)
		if !current.Trusted && !current.RevokedAt.IsZero() {
			return refuse(protocol.CodeCertificateRevoked, "")
		}
		s.Documents.CheckTrust(ctx, &added[i].Signature) // for its timestamp
		added[i].Result = current.Result
	}

	return nil
}

// requestTimestamp returns a token of the room's timestamp server for a signature.
func (s *Service) requestTimestamp(ctx context.Context, signature []byte) ([]byte, error) {
	_, token, err := s.Documents.Trust().Timestamp(ctx, signature)
	if err != nil && !errors.Is(err, trust.ErrNoTimestampServer) {
		s.Log.Warn("signing without a timestamp", "err", err)
	}
	return token, err
}

// SignedFile is the latest file of a version, with signatures that another program has appended.
type SignedFile struct {
	Version int
	// Role is that of the first new signature. The default is the next missing role for a secretary, and otherwise the chair's.
	Role    official.SignerRole
	Content []byte
}

// AddSignedFile verifies and records a file that was signed with another program. See [O11].
func (s *Service) AddSignedFile(ctx context.Context, caller meeting.PersonID, id ID, file SignedFile) error {
	o, err := s.openAs(ctx, caller, id, AsSigner)
	if err != nil {
		return err
	}

	version, _ := o.document.Version(file.Version)
	role := file.Role
	if missing := version.MissingSignatures(o.Ref.Type); o.viewer.IsSecretary && len(missing) > 0 {
		role = cmp.Or(role, missing[0])
	}

	target := protocol.SigningTarget{Version: file.Version, Hash: version.LatestFile().Hash, Role: cmp.Or(role, official.ChairSigner)}
	_, err = s.recordSignedFile(ctx, o, &signingAttempt{SigningTarget: target, number: version.Number}, file.Content)
	return err
}

// BeginSigning prepares a signature with a key on the caller's device, and returns the first digest. It replaces the caller's
// earlier attempt, and expires after protocol.SigningTimeout. See [O12].
func (s *Service) BeginSigning(
	ctx context.Context,
	caller meeting.PersonID,
	id ID,
	body protocol.BeginSigning,
) (out protocol.SigningProgress, err error) {
	o, err := s.openAs(ctx, caller, id, AsSigner)
	if err != nil {
		return out, err
	}

	a, err := s.newAttempt(ctx, o, body.SigningTarget)
	if err != nil {
		return out, err
	}

	request := signing.Request{
		Version:      o.document.Latest(),
		Role:         body.Role,
		Certificates: body.Certificates,
		Image:        body.Image,
		Time:         s.Now(),
		Timestamp:    s.requestTimestamp,
	}
	if request.File, err = s.readFile(ctx, a.Hash); err != nil {
		return out, err
	}
	if a.session, err = signing.Begin(ctx, s.Worker, request); err != nil {
		return out, err
	}

	a.id = rand.Text()
	s.saveAttempt(a)
	digest, _ := a.session.Progress()
	return protocol.SigningProgress{ID: a.id, Digest: digest}, nil
}

// ContinueSigning takes the signature of a digest. It returns the next digest, or none once it has recorded the signed file.
// attemptID is the ID that BeginSigning returned.
func (s *Service) ContinueSigning(
	ctx context.Context,
	caller meeting.PersonID,
	id ID,
	attemptID string,
	body protocol.SignedDigest,
) (out protocol.SigningProgress, err error) {
	o, err := s.openAs(ctx, caller, id, AsSigner)
	if err != nil {
		return out, err
	}

	a, err := s.findAttempt(func(a *signingAttempt) bool { return a.signer == caller && a.id == attemptID && a.document == id })
	if err != nil {
		return out, err
	}
	if err := a.session.Attach(ctx, body); err != nil {
		return out, err
	}

	digest, signed := a.session.Progress()
	if signed != nil {
		_, err = s.recordSignedFile(ctx, o, a, signed)
	}

	return protocol.SigningProgress{ID: a.id, Digest: digest}, err
}
