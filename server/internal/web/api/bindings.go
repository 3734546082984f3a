package api

import (
	"cmp"
	"net/http"
	"slices"

	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

func (h *SigningHandler) registerBindings(r *httpx.Router) {
	h.proposedBySender = map[meeting.PersonID]roster.Certificate{}
	httpx.Handle(r, protocol.ListBindings, h.listBindings, httpx.Route{Summary: "List the bindings of signing certificates"})
	httpx.Handle(r, protocol.SaveBinding, h.saveBinding, httpx.Route{Summary: "Confirm or revoke the binding of a signing certificate"})
}

// proposeBinding keeps a binding until it is confirmed, and returns the refusal of the signature that lacked it.
func (h *SigningHandler) proposeBinding(sender meeting.PersonID, c roster.Certificate) error {
	c.By = sender
	c.Day = org.DateOf(h.Official.Now())
	h.mu.Lock()
	defer h.mu.Unlock()
	h.proposedBySender[sender] = c
	return httpx.NewError(http.StatusUnprocessableEntity, protocol.CodeCertificateUnbound, c.Fingerprint)
}

func (h *SigningHandler) listBindings(r httpx.Request) (protocol.Bindings, error) {
	room := h.Official.Registry.Roster().State()
	me := r.Caller.Person.ID
	describe := func(c roster.Certificate) protocol.Binding {
		return protocol.Binding{
			Certificate: c,
			HolderName:  room.People[c.Person].Name + room.Org.Units[c.Unit].Name,
			ByName:      room.People[c.By].Name,
		}
	}

	var proposed, stored []protocol.Binding
	for _, c := range room.Certificates {
		if room.MayBind(me, roster.Certificate{Person: c.Person, Unit: c.Unit, Revoked: !c.Revoked}) {
			stored = append(stored, describe(c))
		}
	}

	h.mu.Lock()
	for _, c := range h.proposedBySender {
		old, known := room.Certificates[c.Fingerprint]
		wasRevokedForOtherHolder := old.Revoked && (old.Person != c.Person || old.Unit != c.Unit)
		if room.MayBind(me, c) && (!known || wasRevokedForOtherHolder) {
			b := describe(c)
			b.Proposed = true
			b.Own = c.By == me && cmp.Or(c.Person, me) == me
			proposed = append(proposed, b)
		}
	}
	h.mu.Unlock()

	proposed = withoutRepeatedProposals(proposed)
	for _, list := range [][]protocol.Binding{proposed, stored} {
		text.SortPeople(list, func(b protocol.Binding) (int, string, string) { return 0, b.HolderName, b.Certificate.Fingerprint })
	}

	return protocol.Bindings{Bindings: append(proposed, stored...)}, nil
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

func (h *SigningHandler) saveBinding(r httpx.Request, body roster.SetCertificate) (protocol.Bindings, error) {
	if err := changeRoster(r, h.Official.Registry, body); err != nil {
		return protocol.Bindings{}, err
	}
	return h.listBindings(r)
}
