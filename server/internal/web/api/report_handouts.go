package api

import (
	"bytes"
	"net/http"
	"net/url"

	"phonghop/server/internal/docgen/report"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// joinLink returns the URL for the room's QR codes.
func (h *ReportHandler) joinLink(address string, extra url.Values) string {
	q := url.Values{"fp": {h.Fingerprint}, "id": {h.Room}}
	for name, values := range extra {
		q[name] = values
	}
	return "https://" + address + "/join?" + q.Encode()
}

// serveSeatCards generates a QR sheet for the entrance and a card for each seat, for the meeting's secretaries and
// chairs.
func (h *ReportHandler) serveSeatCards(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	id := r.PathValue("meeting")
	state, err := h.meetingStateFromMainStream(r, caller, id)
	if err != nil {
		return 0, nil, err
	}
	if p := state.People[meeting.PersonID(caller.ID())]; !p.HasRole(meeting.Secretary) && !p.HasRole(meeting.Chair) {
		return 0, nil, httpx.ErrNotAllowed
	}
	address := r.URL.Query().Get("address")
	if address == "" {
		address = r.Host
	}
	if !httpx.HostPortPattern.MatchString(address) {
		return 0, nil, httpx.NewBadRequestError("address")
	}
	printout := report.SeatCards{
		Room: h.Registry.Roster().State().Name, Title: state.Title, Place: state.Place, Address: address, Code: h.Code, Date: h.Now(),
		Link: h.joinLink(address, url.Values{httpx.CheckInMeetingParam: {id}}),
	}
	if !state.Starts.IsZero() {
		printout.Starts = state.Starts.In(workday.VietnamTimeZone)
	}
	for _, person := range state.PeopleInSeatOrder() {
		p := state.People[person]
		printout.People = append(printout.People, report.SeatCard{Seat: state.Seating.SeatOf(person), Name: p.Name, Position: p.Position,
			Link: h.joinLink(address, url.Values{httpx.CheckInMeetingParam: {id}, httpx.CheckInPersonParam: {string(person)}})})
	}
	release, err := h.acquireRenderSlot(r)
	if err != nil {
		return 0, nil, err
	}
	defer release()
	var out bytes.Buffer
	if err := printout.PDF(&out); err != nil {
		return 0, nil, err
	}
	sendDownload(w, "application/pdf", "Mã QR báo có mặt.pdf", out.Bytes())
	return 0, nil, nil
}

// servePINHandouts generates a PDF with one printable handout per person. Each handout shows the PIN that an
// administrator has just set for that person. The server does not store the PDF.
func (h *ReportHandler) servePINHandouts(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	if !administersRoomOrUnit(h.Registry, caller) {
		return 0, nil, httpx.ErrNotAllowed
	}
	if httpx.IsPlainHTTP(r) {
		return 0, nil, httpx.ErrNotAllowed // an eavesdropper would learn every PIN
	}
	body, err := httpx.ReadJSON[protocol.PINHandoutRequest](w, r)
	if err != nil {
		return 0, nil, err
	}
	if body.Address == "" {
		body.Address = r.Host
	}
	if !httpx.HostPortPattern.MatchString(body.Address) {
		return 0, nil, httpx.NewBadRequestError("address")
	}
	if len(body.Handouts) == 0 || len(body.Handouts) > protocol.MaxPINHandouts {
		return 0, nil, httpx.NewError(http.StatusUnprocessableEntity, protocol.CodeTooMany, "slips")
	}
	room := h.Registry.Roster().State()
	printout := report.PINSlips{
		Room: room.Name, Address: body.Address, Code: h.Code, Date: h.Now(),
		Link: h.joinLink(body.Address, nil),
	}
	for _, slip := range body.Handouts {
		p, ok := room.People[roster.PersonID(slip.Person)]
		if !ok {
			return 0, nil, httpx.ErrNotFound
		}
		if len(slip.PIN) > protocol.MaxPINBytes {
			return 0, nil, httpx.NewBadRequestError("pin")
		}
		printout.People = append(printout.People, report.PINSlip{Name: p.Name, Position: p.Position, Unit: p.Unit, PIN: slip.PIN})
	}
	release, err := h.acquireRenderSlot(r)
	if err != nil {
		return 0, nil, err
	}
	defer release()
	var out bytes.Buffer
	if err := printout.PDF(&out); err != nil {
		return 0, nil, err
	}
	sendDownload(w, "application/pdf", "Phiếu mã PIN.pdf", out.Bytes())
	return 0, nil, nil
}
