package api

import (
	"net/http"
	"strconv"

	"phonghop/server/internal/officialdocs/record"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func (h *OfficialHandler) registerAttendance(r *httpx.Router) {
	httpx.Handle(r, protocol.GetAttendanceList, h.serveAttendanceList,
		httpx.Route{Summary: "Get the attendance list", Produces: "pdf xlsx"})
	httpx.Handle(r, protocol.ListConnectedPeople, h.listConnectedPeople, httpx.Route{Summary: "List who is connected to a meeting"})
}

func (h *OfficialHandler) listConnectedPeople(r httpx.Request) (out protocol.ConnectedPeople, err error) {
	if _, err := h.loadMeetingForSecretaryOrChair(r); err != nil {
		return out, err
	}

	out.People, err = h.Registry.Meetings().ConnectedPeople(r.Context(), r.PathValue("meeting"))
	return out, err
}

// serveAttendanceList sends a sitting's attendance list, as PDF or XLSX, to the meeting's secretaries and chairs. Like
// all official documents, it is in Vietnamese.
func (h *OfficialHandler) serveAttendanceList(r httpx.Request) error {
	state, err := h.loadMeetingForSecretaryOrChair(r)
	if err == nil && state.Purpose != meeting.ForMeeting {
		err = httpx.ErrNotFound
	}
	if err != nil {
		return err
	}

	data, err := h.loadMeetingData(r)
	if err != nil {
		return err
	}

	sitting, err := requestedSitting(data.Meeting.Sittings, r.Query("sitting"), state.Phase)
	if err != nil {
		return err
	}

	list := data.Attendance(sitting)
	file := protocol.FileNameParts{Kind: protocol.DraftAttendance, Date: sitting.Started}
	if len(data.Meeting.Sittings) > 1 {
		file.Part = "buổi " + strconv.Itoa(sitting.Number)
	}

	switch r.Query("format") {
	case "", "pdf":
		return sendGenerated(r, file.Name("pdf"), list.PDF)
	case "xlsx":
		return sendGenerated(r, file.Name("xlsx"), list.XLSX)
	}

	return httpx.NewBadRequestError("format")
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
