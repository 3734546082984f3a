package api

import (
	"bytes"
	"net/http"
	"strconv"

	"phonghop/server/internal/docgen/report"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
)

// attendanceList sends a sitting's attendance list, as PDF or XLSX, to the meeting's secretaries and chairs. Like all
// official documents, it is in Vietnamese.
func (h *ReportHandler) attendanceList(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	state, err := h.meetingForReports(r, caller)
	if err != nil {
		return 0, nil, err
	}
	list, err := sittingAttendance(state, r.URL.Query().Get("sitting"))
	if err != nil {
		return 0, nil, err
	}
	list.Room, list.Zone = h.Registry.Roster().State().Name, workday.Zone
	var out bytes.Buffer
	switch format := r.URL.Query().Get("form"); format {
	case "", "pdf":
		if err = list.PDF(&out); err == nil {
			sendDownload(w, "application/pdf", "Danh sách điểm danh.pdf", out.Bytes())
		}
	case "xlsx":
		if err = list.XLSX(&out); err == nil {
			sendDownload(w, "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", "Danh sách điểm danh.xlsx", out.Bytes())
		}
	default:
		return 0, nil, httpx.Invalid("form")
	}
	return 0, nil, err
}

// sittingAttendance returns the attendance of a sitting by its 1-based number, or of the last one if param is "". A
// sitting in progress shows current attendance.
func sittingAttendance(s meeting.State, param string) (report.Attendance, error) {
	number := len(s.Sittings)
	if param != "" {
		n, err := strconv.Atoi(param)
		if err != nil || n < 1 {
			return report.Attendance{}, httpx.Invalid("sitting")
		}
		number = n
	}
	if len(s.Sittings) == 0 {
		return report.Attendance{}, httpx.NewError(http.StatusConflict, string(meeting.BadState), string(s.Phase))
	}
	if number > len(s.Sittings) {
		return report.Attendance{}, httpx.ErrNotFound
	}
	out := report.Attendance{Meeting: s, Sitting: s.Sittings[number-1]}
	out.Sitting.Attendance = s.EffectiveAttendance(number)
	if len(s.Sittings) > 1 {
		out.Number = number
	}
	return out, nil
}
