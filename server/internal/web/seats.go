package web

import (
	"bytes"
	"net/http"
	"net/url"

	"phonghop/server/internal/report"
	"phonghop/shared/meeting"
	"phonghop/shared/text"
	"phonghop/shared/workday"
)

// Parameters of a join link that leads to a meeting, to say there that one has
// come [J5].
const (
	hereParameter = "here" // the meeting
	asParameter   = "as"   // whose name is to be offered where nobody is signed in
)

// joinLink is what a QR code of this room says.
func (s *Server) joinLink(address string, more url.Values) string {
	q := url.Values{"fp": {s.Fingerprint}, "id": {s.Room}}
	for name, values := range more {
		q[name] = values
	}
	return "https://" + address + "/join?" + q.Encode()
}

// arrival is what a join link says of somebody who comes to a meeting, "" where
// it says nothing of that. Only ids are handed on.
func arrival(from url.Values) string {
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

// seatCards makes a sheet for the door and a card for each participant's seat:
// for those who may have the attendance list.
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
	if !typedHost.MatchString(address) {
		return 0, nil, invalid("address")
	}
	paper := report.SeatCards{
		Room: s.Hall.Lobby().State().Name, Title: state.Title, Place: state.Place, Address: address, Code: s.Code, Date: s.Now(),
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
	select { // many cards are much to write: one paper at a time
	case s.papers <- struct{}{}:
		defer func() { <-s.papers }()
	case <-r.Context().Done():
		return 0, nil, r.Context().Err()
	}
	var out bytes.Buffer
	if err := paper.PDF(&out); err != nil {
		return 0, nil, err
	}
	sendPaper(w, "application/pdf", "Mã QR báo có mặt.pdf", out.Bytes())
	return 0, nil, nil
}
