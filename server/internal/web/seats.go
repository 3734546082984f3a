package web

import (
	"bytes"
	"net/http"
	"net/url"

	"phonghop/server/internal/docgen/report"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
	"phonghop/shared/text"
)

// Query parameters of a join link that checks a participant in to a meeting [J5].
const (
	hereParameter = "here" // meeting ID
	asParameter   = "as"   // person to preselect if nobody is signed in
)

// joinLink returns the URL for the room's QR codes.
func (s *Server) joinLink(address string, more url.Values) string {
	q := url.Values{"fp": {s.Fingerprint}, "id": {s.Room}}
	for name, values := range more {
		q[name] = values
	}
	return "https://" + address + "/join?" + q.Encode()
}

// checkInQuery returns the check-in parameters of a join link, or "" if it has none. Only valid IDs are passed on.
func checkInQuery(from url.Values) string {
	to := url.Values{}
	for _, name := range []string{hereParameter, asParameter} {
		if id := from.Get(name); text.ValidID(id) {
			to.Set(name, id)
		}
	}
	if !to.Has(hereParameter) {
		return ""
	}
	return to.Encode()
}

// seatCards generates a QR sheet for the entrance and a card for each seat, for the meeting's secretaries and chairs.
func (s *Server) seatCards(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	id := r.PathValue("meeting")
	state, err := s.meetingOf(r, who, id)
	if err != nil {
		return 0, nil, err
	}
	if p := state.People[meeting.PersonID(who.id())]; !p.Has(meeting.Secretary) && !p.Has(meeting.Chair) {
		return 0, nil, errNotAllowed
	}
	address := r.URL.Query().Get("address")
	if address == "" {
		address = r.Host
	}
	if !hostPortPattern.MatchString(address) {
		return 0, nil, invalid("address")
	}
	paper := report.SeatCards{
		Room: s.Registry.Roster().State().Name, Title: state.Title, Place: state.Place, Address: address, Code: s.Code, Date: s.Now(),
		Link: s.joinLink(address, url.Values{hereParameter: {id}}),
	}
	if !state.Starts.IsZero() {
		paper.Starts = state.Starts.In(workday.Zone)
	}
	for _, person := range state.BySeat() {
		p := state.People[person]
		paper.People = append(paper.People, report.SeatCard{Seat: state.Seating.SeatOf(person), Name: p.Name, Position: p.Position,
			Link: s.joinLink(address, url.Values{hereParameter: {id}, asParameter: {string(person)}})})
	}
	select { // expensive, so one document at a time
	case s.docSlots <- struct{}{}:
		defer func() { <-s.docSlots }()
	case <-r.Context().Done():
		return 0, nil, r.Context().Err()
	}
	var out bytes.Buffer
	if err := paper.PDF(&out); err != nil {
		return 0, nil, err
	}
	sendDownload(w, "application/pdf", "Mã QR báo có mặt.pdf", out.Bytes())
	return 0, nil, nil
}
