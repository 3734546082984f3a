package web

import (
	"bytes"
	"net/http"

	"phonghop/server/internal/docgen/report"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// pinHandouts generates a PDF with one handout per person for PINs that an administrator has just set. Nothing is
// stored.
func (s *Server) pinHandouts(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	if !who.person.Admin {
		return 0, nil, errNotAllowed
	}
	if isPlainHTTP(r) {
		return 0, nil, errNotAllowed // an eavesdropper would learn every PIN
	}
	body, err := readJSON[protocol.PINHandoutRequest](w, r)
	if err != nil {
		return 0, nil, err
	}
	if body.Address == "" {
		body.Address = r.Host
	}
	if !hostPortPattern.MatchString(body.Address) {
		return 0, nil, invalid("address")
	}
	if len(body.Handouts) == 0 || len(body.Handouts) > protocol.MaxPINHandouts {
		return 0, nil, newProblem(http.StatusUnprocessableEntity, protocol.CodeTooMany, "slips")
	}
	room := s.Registry.Roster().State()
	paper := report.PINSlips{
		Room: room.Name, Address: body.Address, Code: s.Code, Date: s.Now(),
		Link: s.joinLink(body.Address, nil),
	}
	for _, slip := range body.Handouts {
		p, ok := room.People[roster.PersonID(slip.Person)]
		if !ok {
			return 0, nil, errNotFound
		}
		if len(slip.PIN) > protocol.MaxPIN {
			return 0, nil, invalid("pin")
		}
		paper.People = append(paper.People, report.PINSlip{Name: p.Name, Position: p.Position, Unit: p.Unit, PIN: slip.PIN})
	}
	// Expensive, so generate one document at a time.
	select {
	case s.docSlots <- struct{}{}:
		defer func() { <-s.docSlots }()
	case <-r.Context().Done():
		return 0, nil, r.Context().Err()
	}
	var out bytes.Buffer
	if err := paper.PDF(&out); err != nil {
		return 0, nil, err
	}
	sendDownload(w, "application/pdf", "Phiếu mã PIN.pdf", out.Bytes())
	return 0, nil, nil
}
