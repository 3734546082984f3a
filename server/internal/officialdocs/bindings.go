package officialdocs

import (
	"cmp"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// proposeBinding keeps a binding until it is confirmed, and returns the refusal of the signature that lacked it.
func (s *Service) proposeBinding(sender meeting.PersonID, c roster.Certificate) error {
	c.By = sender
	c.Day = org.DateOf(s.Now())
	s.signingMu.Lock()
	defer s.signingMu.Unlock()
	s.proposedBySender[sender] = c
	return refuse(protocol.CodeCertificateUnbound, c.Fingerprint)
}

// Bindings lists the bindings of signing certificates that the caller may confirm or revoke, the proposed ones first. See [U13].
func (s *Service) Bindings(caller meeting.PersonID) protocol.Bindings {
	room := s.Registry.Roster().State()
	describe := func(c roster.Certificate) protocol.Binding {
		return protocol.Binding{
			Certificate: c,
			HolderName:  room.People[c.Person].Name + room.Org.Units[c.Unit].Name,
			ByName:      room.People[c.By].Name,
		}
	}

	var proposed, stored []protocol.Binding
	for _, c := range room.Certificates {
		if room.MayBind(caller, roster.Certificate{Person: c.Person, Unit: c.Unit, Revoked: !c.Revoked}) {
			stored = append(stored, describe(c))
		}
	}

	s.signingMu.Lock()
	for _, c := range s.proposedBySender {
		old, known := room.Certificates[c.Fingerprint]
		wasRevokedForOtherHolder := old.Revoked && (old.Person != c.Person || old.Unit != c.Unit)
		if room.MayBind(caller, c) && (!known || wasRevokedForOtherHolder) {
			b := describe(c)
			b.Proposed = true
			b.Own = c.By == caller && cmp.Or(c.Person, caller) == caller
			proposed = append(proposed, b)
		}
	}
	s.signingMu.Unlock()

	proposed = withoutRepeatedProposals(proposed)
	for _, list := range [][]protocol.Binding{proposed, stored} {
		text.SortPeople(list, func(b protocol.Binding) (int, string, string) { return 0, b.HolderName, b.Certificate.Fingerprint })
	}

	return protocol.Bindings{Bindings: append(proposed, stored...)}
}

// withoutRepeatedProposals keeps one of the proposals that several senders made for the same certificate and holder. It
// prefers the caller's own.
func withoutRepeatedProposals(all []protocol.Binding) (out []protocol.Binding) {
	for _, b := range all {
		c := b.Certificate
		at := slices.IndexFunc(out, func(o protocol.Binding) bool {
			return o.Certificate.Fingerprint == c.Fingerprint && o.Certificate.Person == c.Person && o.Certificate.Unit == c.Unit
		})
		if at < 0 {
			out = append(out, b)
		} else if b.Own || (!out[at].Own && c.By < out[at].Certificate.By) {
			out[at] = b
		}
	}

	return out
}
