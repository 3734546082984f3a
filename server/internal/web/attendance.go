package web

import (
	"bytes"
	"net/http"
	"strconv"

	"phonghop/server/internal/docgen/report"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// attendance sends a sitting's attendance list, as PDF or XLSX, to the meeting's secretaries and chairs. Like all
// official documents, it is in Vietnamese.
func (s *Server) attendance(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	state, err := s.meetingForDocs(r, who)
	if err != nil {
		return 0, nil, err
	}
	list, err := sittingOf(state, r.URL.Query().Get("sitting"))
	if err != nil {
		return 0, nil, err
	}
	list.Room, list.Zone = s.Registry.Roster().State().Name, workday.Zone
	var out bytes.Buffer
	switch form := r.URL.Query().Get("form"); form {
	case "", "pdf":
		if err = list.PDF(&out); err == nil {
			sendDownload(w, "application/pdf", "Danh sách điểm danh.pdf", out.Bytes())
		}
	case "xlsx":
		if err = list.XLSX(&out); err == nil {
			sendDownload(w, "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", "Danh sách điểm danh.xlsx", out.Bytes())
		}
	default:
		return 0, nil, invalid("form")
	}
	return 0, nil, err
}

// meetingOf returns the state of a meeting's main stream, if the caller may read it.
func (s *Server) meetingOf(r *http.Request, who caller, id string) (meeting.State, error) {
	views, err := s.Registry.View(r.Context(), who.id(), id)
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

// sittingOf returns the attendance of a sitting by its 1-based number, or of the last one if asked is "". A sitting in
// progress shows current attendance.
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
		return report.Attendance{}, newProblem(http.StatusConflict, string(meeting.BadState), string(s.Phase))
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
