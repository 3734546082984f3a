package web

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"strings"

	"phonghop/server/internal/official"
	"phonghop/server/internal/report"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// sessionPapers are the papers of a whole meeting, with the names of their files.
var sessionPapers = map[string]struct {
	file  string
	write func(report.MeetingData) (official.Document, error)
}{
	protocol.ReportMinutes:     {"Biên bản", report.MeetingData.Minutes},
	protocol.ReportConclusions: {"Thông báo kết luận", report.MeetingData.ConclusionNotice},
	protocol.ReportResolution:  {"Dự thảo nghị quyết", report.MeetingData.Resolution},
	protocol.ReportInvitation:  {"Giấy mời", report.MeetingData.Invitation},
	protocol.ReportAttendance:  {"Danh sách điểm danh", report.MeetingData.AttendanceList},
}

// papersOf is the meeting of a request, for those who may have its papers.
func (s *Server) papersOf(r *http.Request, who caller) (meeting.State, error) {
	state, err := s.seen(r.Context(), who, r.PathValue("meeting"))
	if p := state.People[meeting.PersonID(who.id())]; err == nil && !p.Has(meeting.Secretary) && !p.Has(meeting.Chair) {
		err = errNotAllowed
	}
	return state, err
}

// asked is a paper as the meeting has it, with what it was asked for by.
type asked struct {
	official.Document
	state      meeting.State
	name, file string // of the kind of paper, and of its file
	item       meeting.ItemID
}

// source is the paper of that name, for those who may have the attendance list.
func (s *Server) source(r *http.Request, who caller, name string) (asked, error) {
	state, err := s.papersOf(r, who)
	if err != nil {
		return asked{}, err
	}
	kind, known := sessionPapers[name]
	out := asked{state: state, name: name, file: kind.file, item: meeting.ItemID(r.URL.Query().Get("item"))}
	if !known || out.item != "" && (name != protocol.ReportMinutes || !state.MaySee(meeting.PersonID(who.id()), out.item)) {
		return out, errNotFound
	}
	session := s.paperSession(state)
	session.Item = out.item
	out.Document, err = kind.write(session)
	if errors.Is(err, report.ErrNotHeld) {
		err = trouble(http.StatusConflict, string(meeting.BadState), string(state.Phase))
	}
	return out, err
}

// writing waits until no other long paper is written; done lets the next one be.
func (s *Server) writing(r *http.Request) (done func(), err error) {
	select {
	case s.papers <- struct{}{}:
		return func() { <-s.papers }, nil
	case <-r.Context().Done():
		return nil, r.Context().Err()
	}
}

// sessionPaper sends a paper of a meeting, to be printed or to be worked on, or
// in the office's own form.
func (s *Server) sessionPaper(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	name, form, _ := strings.Cut(r.PathValue("paper"), ".")
	if form != "pdf" && form != "docx" {
		name = "" // there is no such paper
	}
	as, err := s.source(r, who, name)
	if err != nil {
		return 0, nil, err
	}
	byHand, _, err := s.changesFor(r, as, who)
	if err != nil {
		return 0, nil, err
	}
	paper := as.WithEdits(byHand.words())
	write, mime := paper.PDF, "application/pdf"
	if form == "docx" {
		write, mime = paper.DOCX, official.ContentType
	}
	if r.URL.Query().Has("own") {
		own, ok, err := s.Drawer.Open(r.Context(), formsDrawer+name)
		if err != nil {
			return 0, nil, err
		}
		if !ok || form != "docx" {
			return 0, nil, errNotFound
		}
		write = func(w io.Writer) error { return official.Fill(w, own.Data, paper.Fields()) }
	}
	done, err := s.writing(r)
	if err != nil {
		return 0, nil, err
	}
	defer done()
	var out bytes.Buffer
	if err := write(&out); errors.Is(err, official.ErrTemplate) {
		return 0, nil, invalid("form") // nothing in it is known of this paper
	} else if err != nil {
		return 0, nil, err
	}
	sendPaper(w, mime, as.file+"."+form, out.Bytes())
	return 0, nil, nil
}
