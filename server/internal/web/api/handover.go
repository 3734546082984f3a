package api

import (
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func (h *PeopleHandler) registerHandovers(r *httpx.Router) {
	httpx.Handle(r, protocol.ListHoldings, h.listHoldings,
		httpx.Route{Summary: "List what a person or a unit holds", Role: roster.Administrator})
	httpx.Handle(r, protocol.HandOver, h.handOver,
		httpx.Route{Summary: "Hand over what a person or a unit holds", Role: roster.Administrator})
}

func (h *PeopleHandler) listHoldings(r httpx.Request) (out protocol.Holdings, err error) {
	query := r.URL.Query()
	of := roster.Holder{Person: roster.PersonID(query.Get("person")), Unit: org.UnitID(query.Get("unit"))}
	if !h.Registry.Roster().State().IsHolder(of) {
		return out, httpx.ErrNotFound
	}

	out.Holdings, err = h.Registry.Handovers().Holdings(r.Context(), r.Caller.Person.ID, of)
	return out, err
}

func (h *PeopleHandler) handOver(r httpx.Request, c roster.HandOver) (out protocol.Holdings, err error) {
	before := h.Registry.Roster().State()
	out.Refused, err = h.Registry.Handovers().HandOver(r.Context(), h.rosterActor(r.Caller), c)
	h.requireSecondFactorOfNewAdmin(before, c.To.Person)
	if h.Auth.HasAccountExpired(c.From.Person) {
		h.Hub.DisconnectPerson(string(c.From.Person))
	}
	if err != nil {
		return out, err
	}

	out.Holdings, err = h.Registry.Handovers().Holdings(r.Context(), r.Caller.Person.ID, c.From)
	return out, err
}
