package web

import (
	"bytes"
	"net/http"

	"phonghop/server/internal/official"
	"phonghop/server/internal/report"
	"phonghop/server/internal/room"
	"phonghop/shared/protocol"
	"phonghop/shared/task"
)

// lookOf reads which tasks a request means.
func lookOf(r *http.Request) room.Look {
	q := r.URL.Query()
	return room.Look{Meeting: q.Get("meeting"), Over: q.Has("over"), Review: q.Has("review"), Kind: q.Get("kind")}
}

// taskList sends the tasks that somebody may look through: as a paper to be shown
// in a meeting, or as a workbook.
func (s *Server) taskList(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	all, err := s.Hall.Tasks().Board(r.Context(), who.person.ID, lookOf(r))
	if err != nil {
		return 0, nil, err
	}
	state := s.Hall.Lobby().State()
	list := report.TaskList{Room: state.Name, All: all, DaysOff: state.DaysOff, Now: s.Now()}
	form := r.URL.Query().Get("form")
	write, mime := list.XLSX, "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
	switch form {
	case "xlsx":
	case "pdf":
		write, mime = list.Document().PDF, "application/pdf"
	case "docx":
		write, mime = list.Document().DOCX, official.ContentType
	default:
		return 0, nil, invalid("form")
	}
	done, err := s.writing(r)
	if err != nil {
		return 0, nil, err
	}
	defer done()
	var out bytes.Buffer
	if err := write(&out); err != nil {
		return 0, nil, err
	}
	sendPaper(w, mime, task.ReviewTitle+"."+form, out.Bytes())
	return 0, nil, nil
}

// taskFigures counts them, for charts.
func (s *Server) taskFigures(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	look := lookOf(r)
	look.Over = true
	all, err := s.Hall.Tasks().Board(r.Context(), who.person.ID, look)
	if err != nil {
		return 0, nil, err
	}
	return http.StatusOK, protocol.TaskStats{Stats: append([]task.Stats{}, task.ComputeStats(all, s.Hall.Lobby().State().DaysOff, s.Now())...)}, nil
}
