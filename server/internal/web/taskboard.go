package web

import (
	"bytes"
	"net/http"

	"phonghop/server/internal/docgen/decree30"
	"phonghop/server/internal/docgen/report"
	"phonghop/server/internal/engine"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// parseTaskQuery reads the task query from the URL.
func parseTaskQuery(r *http.Request) engine.TaskQuery {
	q := r.URL.Query()
	return engine.TaskQuery{Meeting: q.Get("meeting"), IncludeFinished: q.Has("over"), Review: q.Has("review"), Kind: q.Get("kind")}
}

// taskList sends the tasks that the caller may browse, as PDF, DOCX or XLSX.
func (s *Server) taskList(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	all, err := s.Registry.Tasks().Board(r.Context(), who.person.ID, parseTaskQuery(r))
	if err != nil {
		return 0, nil, err
	}
	state := s.Registry.Roster().State()
	list := report.TaskList{Room: state.Name, All: all, DaysOff: state.DaysOff, Now: s.Now()}
	form := r.URL.Query().Get("form")
	write, mime := list.XLSX, "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
	switch form {
	case "xlsx":
	case "pdf":
		write, mime = list.Document().PDF, "application/pdf"
	case "docx":
		write, mime = list.Document().DOCX, decree30.ContentType
	default:
		return 0, nil, invalid("form")
	}
	done, err := s.acquireDocSlot(r)
	if err != nil {
		return 0, nil, err
	}
	defer done()
	var out bytes.Buffer
	if err := write(&out); err != nil {
		return 0, nil, err
	}
	sendDownload(w, mime, task.ReviewTitle+"."+form, out.Bytes())
	return 0, nil, nil
}

// taskStats returns task counts for charts.
func (s *Server) taskStats(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	look := parseTaskQuery(r)
	look.IncludeFinished = true
	all, err := s.Registry.Tasks().Board(r.Context(), who.person.ID, look)
	if err != nil {
		return 0, nil, err
	}
	return http.StatusOK, protocol.TaskStats{Stats: append([]task.Stats{}, task.ComputeStats(all, s.Registry.Roster().State().DaysOff, s.Now())...)}, nil
}
