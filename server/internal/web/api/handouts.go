package api

import (
	"cmp"
	"net/http"
	"net/url"
	"time"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/officialdocs"
	"phonghop/server/internal/officialdocs/generator"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// HandoutHandler serves the printouts that help people to join: seat cards, PIN handouts and the instructions for connecting.
type HandoutHandler struct {
	Registry        *engine.Registry
	Accounts        *account.Service
	Admission       *admission.Controller
	RoomID          string
	Fingerprint     string
	FingerprintCode string
	Now             func() time.Time
}

// Register adds h's routes.
func (h *HandoutHandler) Register(r *httpx.Router) {
	httpx.Handle(r, protocol.GetJoinSheet, h.serveJoinSheet, httpx.Route{
		Summary:  "Get the instructions for connecting a device",
		Produces: "pdf",
		Allow:    func(c httpx.Caller) bool { return c.Person.HasAnyRole() },
	})
	httpx.Handle(r, protocol.PrintPINHandouts, h.servePINHandouts, httpx.Route{Summary: "Print PIN handouts", Produces: "pdf"})
	httpx.Handle(r, protocol.GetSeatCards, h.serveSeatCards, httpx.Route{Summary: "Get the seat cards", Produces: "pdf"})
}

// joinLink returns the URL for the room's QR codes.
func (h *HandoutHandler) joinLink(address string, extra url.Values) string {
	q := url.Values{"fp": {h.Fingerprint}, "id": {h.RoomID}}
	for name, values := range extra {
		q[name] = values
	}
	return "https://" + address + "/join?" + q.Encode()
}

// serveSeatCards generates a QR sheet for the entrance and a card for each seat, for the meeting's secretaries and
// chairs.
func (h *HandoutHandler) serveSeatCards(r httpx.Request) error {
	id := r.PathValue("meeting")
	state, err := h.Registry.Meetings().MainStreamState(r.Context(), r.Caller.Person.ID, id)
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
		Code:    h.FingerprintCode,
		Date:    h.Now(),
		Link:    h.joinLink(address, url.Values{protocol.CheckInParam: {id}}),
	}
	if !state.Starts.IsZero() {
		printout.Starts = state.Starts.In(workday.VietnamTimeZone)
	}

	for _, person := range state.PeopleInSeatOrder() {
		p := state.People[person]
		link := h.joinLink(address, url.Values{protocol.CheckInParam: {id}, protocol.PersonParam: {string(person)}})
		if p.HasNoAccount {
			link = printout.Link // there is no name to preselect
		}

		printout.People = append(printout.People, generator.SeatCard{
			Seat:     state.Seating.SeatOf(person),
			Name:     p.Name,
			Position: p.FullPosition(),
			Link:     link,
		})
	}

	return sendAdmitted(r, h.Admission, officialdocs.File{Name: "Mã QR báo có mặt.pdf", Write: printout.PDF, IsLarge: true})
}

// servePINHandouts generates a PDF with one printable handout per person. Each handout shows the PIN that an
// administrator has just set for that person. The server does not store the PDF.
func (h *HandoutHandler) servePINHandouts(r httpx.Request) error {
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
		Code:    h.FingerprintCode,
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

	return sendAdmitted(r, h.Admission, officialdocs.File{Name: "Phiếu mã PIN.pdf", Write: printout.PDF, IsLarge: true})
}

// serveJoinSheet generates the page that says how to connect a device.
func (h *HandoutHandler) serveJoinSheet(r httpx.Request) error {
	address := cmp.Or(r.Query("address"), r.Host)
	if !httpx.HostPortPattern.MatchString(address) {
		return httpx.NewBadRequestError("address")
	}

	sheet := generator.PINSlips{
		Room:    h.Registry.Roster().State().Name,
		Address: address,
		Code:    h.FingerprintCode,
		Date:    h.Now(),
		Link:    h.joinLink(address, nil),
	}

	return sendGenerated(r, "Hướng dẫn kết nối.pdf", sheet.InstructionsPDF)
}
