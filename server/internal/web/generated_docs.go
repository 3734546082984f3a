package web

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"strings"

	"phonghop/server/internal/docgen/decree30"
	"phonghop/server/internal/docgen/report"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// meetingDocKinds lists the generated documents of a meeting, with their file names.
var meetingDocKinds = map[string]struct {
	file  string
	write func(report.MeetingData) (decree30.Document, error)
}{
	protocol.ReportMinutes:     {"Biên bản", report.MeetingData.Minutes},
	protocol.ReportConclusions: {"Thông báo kết luận", report.MeetingData.ConclusionNotice},
	protocol.ReportResolution:  {"Dự thảo nghị quyết", report.MeetingData.Resolution},
	protocol.ReportInvitation:  {"Giấy mời", report.MeetingData.Invitation},
	protocol.ReportAttendance:  {"Danh sách điểm danh", report.MeetingData.AttendanceList},
}

// meetingForDocs returns the meeting in the path. The caller must be one of its secretaries or chairs.
func (s *Server) meetingForDocs(r *http.Request, who caller) (meeting.State, error) {
	state, err := s.visibleMeeting(r.Context(), who, r.PathValue("meeting"))
	if p := state.People[meeting.PersonID(who.id())]; err == nil && !p.Has(meeting.Secretary) && !p.Has(meeting.Chair) {
		err = errNotAllowed
	}
	return state, err
}

// requestedDoc is a generated document before manual edits, with the parameters it was requested with.
type requestedDoc struct {
	decree30.Document
	state      meeting.State
	name, file string // document kind and file name
	item       meeting.ItemID
}

// buildDoc builds the named document. The caller must be a secretary or chair of the meeting.
func (s *Server) buildDoc(r *http.Request, who caller, name string) (requestedDoc, error) {
	state, err := s.meetingForDocs(r, who)
	if err != nil {
		return requestedDoc{}, err
	}
	kind, known := meetingDocKinds[name]
	out := requestedDoc{state: state, name: name, file: kind.file, item: meeting.ItemID(r.URL.Query().Get("item"))}
	if !known || out.item != "" && (name != protocol.ReportMinutes || !state.MaySee(meeting.PersonID(who.id()), out.item)) {
		return out, errNotFound
	}
	session := s.reportSession(state)
	session.Item = out.item
	out.Document, err = kind.write(session)
	if errors.Is(err, report.ErrNotHeld) {
		err = newProblem(http.StatusConflict, string(meeting.BadState), string(state.Phase))
	}
	return out, err
}

// acquireDocSlot waits until no other large document is being generated. Call done to release the slot.
func (s *Server) acquireDocSlot(r *http.Request) (done func(), err error) {
	select {
	case s.docSlots <- struct{}{}:
		return func() { <-s.docSlots }, nil
	case <-r.Context().Done():
		return nil, r.Context().Err()
	}
}

// meetingDoc sends a generated document as PDF, as DOCX, or in the custom template.
func (s *Server) meetingDoc(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	name, form, _ := strings.Cut(r.PathValue("paper"), ".")
	if form != "pdf" && form != "docx" {
		name = "" // results in errNotFound
	}
	as, err := s.buildDoc(r, who, name)
	if err != nil {
		return 0, nil, err
	}
	edits, _, err := s.editsFor(r, as, who)
	if err != nil {
		return 0, nil, err
	}
	paper := as.WithEdits(edits.texts())
	write, mime := paper.PDF, "application/pdf"
	if form == "docx" {
		write, mime = paper.DOCX, decree30.ContentType
	}
	if r.URL.Query().Has("own") {
		own, ok, err := s.KV.Open(r.Context(), templateKeyPrefix+name)
		if err != nil {
			return 0, nil, err
		}
		if !ok || form != "docx" {
			return 0, nil, errNotFound
		}
		write = func(w io.Writer) error { return decree30.Fill(w, own.Data, paper.Fields()) }
	}
	done, err := s.acquireDocSlot(r)
	if err != nil {
		return 0, nil, err
	}
	defer done()
	var out bytes.Buffer
	if err := write(&out); errors.Is(err, decree30.ErrTemplate) {
		return 0, nil, invalid("form") // the template has no field of this document
	} else if err != nil {
		return 0, nil, err
	}
	sendDownload(w, mime, as.file+"."+form, out.Bytes())
	return 0, nil, nil
}
