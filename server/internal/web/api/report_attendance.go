package api

import (
	"bytes"
	"net/http"
	"strconv"

	"phonghop/server/internal/docgen/record"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// serveAttendanceList sends a sitting's attendance list, as PDF or XLSX, to the meeting's secretaries and chairs. Like
// all official documents, it is in Vietnamese.
func (h *ReportHandler) serveAttendanceList(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	state, err := h.loadMeetingForSecretaryOrChair(r, caller)
	if err == nil && state.Purpose != meeting.ForMeeting {
		err = httpx.ErrNotFound
	}
	if err != nil {
		return 0, nil, err
	}
	data, err := h.loadMeetingReportData(r)
	if err != nil {
		return 0, nil, err
	}
	sitting, err := requestedSitting(data.Meeting.Sittings, r.URL.Query().Get("sitting"), state.Phase)
	if err != nil {
		return 0, nil, err
	}
	list := data.Attendance(sitting)
	file := protocol.ReportFile{Kind: protocol.ReportAttendance, Date: sitting.Started}
	if len(data.Meeting.Sittings) > 1 {
		file.Part = "buổi " + strconv.Itoa(sitting.Number)
	}
	var out bytes.Buffer
	switch format := r.URL.Query().Get("form"); format {
	case "", "pdf":
		if err = list.PDF(&out); err == nil {
			sendDownload(w, "application/pdf", file.Name("pdf"), out.Bytes())
		}
	case "xlsx":
		if err = list.XLSX(&out); err == nil {
			sendDownload(w, "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", file.Name("xlsx"), out.Bytes())
		}
	default:
		return 0, nil, httpx.NewBadRequestError("form")
	}
	return 0, nil, err
}

// requestedSitting returns the sitting with the 1-based number in param, or the last one if param is "".
func requestedSitting(sittings []record.Sitting, param string, phase meeting.Phase) (record.Sitting, error) {
	number := len(sittings)
	if param != "" {
		n, err := strconv.Atoi(param)
		if err != nil || n < 1 {
			return record.Sitting{}, httpx.NewBadRequestError("sitting")
		}
		number = n
	}
	switch {
	case len(sittings) == 0:
		return record.Sitting{}, httpx.NewError(http.StatusConflict, string(meeting.BadState), string(phase))
	case number > len(sittings):
		return record.Sitting{}, httpx.ErrNotFound
	}
	return sittings[number-1], nil
}
