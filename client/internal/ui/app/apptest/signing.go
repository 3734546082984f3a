package apptest

import (
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
	"phonghop/test/signtest"
)

// Sign signs the latest file with a new key, which is first confirmed as the person's.
func (d OfficialDocument) Sign(person meeting.PersonID, role official.SignerRole) {
	r := d.room
	r.T.Helper()
	id := signtest.New(r.Roster().People[person].Name, signtest.ECDSA())
	r.BindCertificate(id.Certificate, person)

	target := protocol.SigningTarget{Version: d.version(), Hash: d.Latest().LatestFile().Hash, Role: role}
	begin := protocol.BeginSigning{SigningTarget: target, Certificates: id.Chain()}
	progress := Fetch(r, person, protocol.StartSigning.With(begin, MeetingID, string(d.Ref.Type)).ForDocument(d.Ref))

	signed := protocol.SignedDigest{Digest: progress.Digest, Signature: id.Sign(progress.Digest)}
	Fetch(r, person, protocol.ContinueSigning.With(signed, MeetingID, string(d.Ref.Type), progress.ID).ForDocument(d.Ref))
}
