package web

import (
	"bytes"
	"net/http"
	"strconv"

	"phonghop/server/internal/report"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/workday"
)

// attendance sends the attendance list of a sitting to the secretaries of the
// meeting and to who may preside: as a PDF or as a workbook. It is in
// Vietnamese, as official papers are.
func (s *Server) attendance(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	state, err := s.papersOf(r, who)
	if err != nil {
		return 0, nil, err
	}
	list, err := sittingOf(state, r.URL.Query().Get("sitting"))
	if err != nil {
		return 0, nil, err
	}
	list.Room, list.Zone = s.Hall.Lobby().State().Name, workday.Zone
	var out bytes.Buffer
	switch form := r.URL.Query().Get("form"); form {
	case "", "pdf":
		if err = list.PDF(&out); err == nil {
			sendPaper(w, "application/pdf", "Danh sách điểm danh.pdf", out.Bytes())
		}
	case "xlsx":
		if err = list.XLSX(&out); err == nil {
			sendPaper(w, "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", "Danh sách điểm danh.xlsx", out.Bytes())
		}
	default:
		return 0, nil, invalid("form")
	}
	return 0, nil, err
}

// meetingOf is a meeting's own part as a person may read it.
func (s *Server) meetingOf(r *http.Request, who caller, id string) (meeting.State, error) {
	views, err := s.Hall.View(r.Context(), who.id(), id)
	if err != nil {
		return meeting.State{}, err
	}
	for _, v := range views {
		if v.Stream == protocol.MeetingStream(id) {
			return meeting.State{}.RestoreMeeting(v.Snapshot)
		}
	}
	return meeting.State{}, errNotFound
}

// sittingOf finds a sitting by its number, from 1; "" is the last one. That
// under way has who is there now.
func sittingOf(s meeting.State, asked string) (report.Attendance, error) {
	number := len(s.Sittings)
	if asked != "" {
		n, err := strconv.Atoi(asked)
		if err != nil || n < 1 {
			return report.Attendance{}, invalid("sitting")
		}
		number = n
	}
	if len(s.Sittings) == 0 {
		return report.Attendance{}, trouble(http.StatusConflict, string(meeting.BadState), string(s.Phase))
	}
	if number > len(s.Sittings) {
		return report.Attendance{}, errNotFound
	}
	out := report.Attendance{Meeting: s, Sitting: s.Sittings[number-1]}
	out.Sitting.Attendance = s.EffectiveAttendance(number)
	if len(s.Sittings) > 1 {
		out.Number = number
	}
	return out, nil
}
