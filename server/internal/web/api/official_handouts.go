package api

import (
	"cmp"
	"net/http"
	"net/url"

	"phonghop/server/internal/officialdocs/generator"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

func (h *OfficialHandler) registerHandouts(r *httpx.Router) {
	httpx.Handle(r, protocol.GetJoinSheet, h.serveJoinSheet, httpx.Route{
		Summary:  "Get the instructions for connecting a device",
		Produces: "pdf",
		Allow:    func(c httpx.Caller) bool { return c.Person.HasAnyRole() },
	})
	httpx.Handle(r, protocol.PrintPINHandouts, h.servePINHandouts, httpx.Route{Summary: "Print PIN handouts", Produces: "pdf"})
	httpx.Handle(r, protocol.GetSeatCards, h.serveSeatCards, httpx.Route{Summary: "Get the seat cards", Produces: "pdf"})
}

// joinLink returns the URL for the room's QR codes.
func (h *OfficialHandler) joinLink(address string, extra url.Values) string {
	q := url.Values{"fp": {h.Fingerprint}, "id": {h.Room}}
	for name, values := range extra {
		q[name] = values
	}
	return "https://" + address + "/join?" + q.Encode()
}

// serveSeatCards generates a QR sheet for the entrance and a card for each seat, for the meeting's secretaries and
// chairs.
func (h *OfficialHandler) serveSeatCards(r httpx.Request) error {
	id := r.PathValue("meeting")
	state, err := h.meetingStateFromMainStream(r, id)
	if err != nil {
		return err
	}
	if p := state.People[meeting.PersonID(r.Caller.ID())]; !p.HasRole(meeting.Secretary) && !p.HasRole(meeting.Chair) {
		return httpx.ErrNotAllowed
	}

	address := r.Query("address")
	if address == "" {
		address = r.Host
	}
	if !httpx.HostPortPattern.MatchString(address) {
		return httpx.NewBadRequestError("address")
	}

	printout := generator.SeatCards{
		Room:    h.Registry.Roster().State().Name,
		Title:   state.Title,
		Place:   state.Place,
		Address: address,
		Code:    h.Code,
		Date:    h.Now(),
		Link:    h.joinLink(address, url.Values{protocol.CheckInParam: {id}}),
	}
	if !state.Starts.IsZero() {
		printout.Starts = state.Starts.In(workday.VietnamTimeZone)
	}

	for _, person := range state.PeopleInSeatOrder() {
		p := state.People[person]
		printout.People = append(printout.People, generator.SeatCard{
			Seat:     state.Seating.SeatOf(person),
			Name:     p.Name,
			Position: p.FullPosition(),
			Link:     h.joinLink(address, url.Values{protocol.CheckInParam: {id}, protocol.PersonParam: {string(person)}}),
		})
	}

	return h.sendLarge(r, "Mã QR báo có mặt.pdf", printout.PDF)
}

// servePINHandouts generates a PDF with one printable handout per person. Each handout shows the PIN that an
// administrator has just set for that person. The server does not store the PDF.
func (h *OfficialHandler) servePINHandouts(r httpx.Request) error {
	if !administersRoomOrUnit(h.Registry, r.Caller) {
		return httpx.ErrNotAllowed
	}
	if httpx.IsPlainHTTP(r.Request) {
		return httpx.ErrNotAllowed // an eavesdropper would learn every PIN
	}

	body, err := httpx.ReadJSON[protocol.PINHandoutRequest](r)
	if err != nil {
		return err
	}
	if body.Address == "" {
		body.Address = r.Host
	}
	if !httpx.HostPortPattern.MatchString(body.Address) {
		return httpx.NewBadRequestError("address")
	}
	if len(body.Handouts) == 0 || len(body.Handouts) > protocol.MaxPINHandouts {
		return httpx.NewError(http.StatusUnprocessableEntity, protocol.CodeTooMany, "handouts")
	}

	room := h.Registry.Roster().State()
	printout := generator.PINSlips{
		Room:    room.Name,
		Address: body.Address,
		Code:    h.Code,
		Date:    h.Now(),
		Link:    h.joinLink(body.Address, nil),
	}

	for _, slip := range body.Handouts {
		p, ok := room.People[roster.PersonID(slip.Person)]
		if !ok {
			return httpx.ErrNotFound
		}
		if err := h.Accounts.RequireHomeRoom(r.Context(), p.ID); err != nil {
			return err
		}
		if len(slip.PIN) > protocol.MaxPINBytes {
			return httpx.NewBadRequestError("pin")
		}

		printout.People = append(printout.People, generator.PINSlip{
			Name:     p.Name,
			Position: p.Position,
			Unit:     p.Unit,
			PIN:      slip.PIN,
		})
	}

	return h.sendLarge(r, "Phiếu mã PIN.pdf", printout.PDF)
}

// serveJoinSheet generates the page that says how to connect a device.
func (h *OfficialHandler) serveJoinSheet(r httpx.Request) error {
	address := cmp.Or(r.Query("address"), r.Host)
	if !httpx.HostPortPattern.MatchString(address) {
		return httpx.NewBadRequestError("address")
	}

	sheet := generator.PINSlips{
		Room:    h.Registry.Roster().State().Name,
		Address: address,
		Code:    h.Code,
		Date:    h.Now(),
		Link:    h.joinLink(address, nil),
	}

	return sendGenerated(r, "Hướng dẫn kết nối.pdf", sheet.InstructionsPDF)
}
