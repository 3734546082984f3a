package web

import (
	"io"
	"net/http"
	"strings"

	"phonghop/server/internal/drawer"
	"phonghop/server/internal/official"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
	"phonghop/shared/text"
)

// formsDrawer begins the names of the office's own forms; the paper's follows.
const formsDrawer = drawer.TemplatePrefix

// paperList says which papers the office has forms of its own for.
func (s *Server) paperList(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	if _, err := s.papersOf(r, who); err != nil {
		return 0, nil, err
	}
	forms, err := s.Drawer.List(r.Context(), formsDrawer)
	if err != nil {
		return 0, nil, err
	}
	out, people := protocol.ReportTemplates{Templates: []protocol.ReportTemplate{}}, s.Hall.Lobby().State().People
	for _, f := range forms {
		out.Templates = append(out.Templates, protocol.ReportTemplate{Report: strings.TrimPrefix(f.Name, formsDrawer), Name: f.Title, At: f.At, By: people[roster.PersonID(f.By)].Name})
	}
	return http.StatusOK, out, nil
}

// formOf names the form that a request is about, for the room's secretaries.
func formOf(r *http.Request, who caller) (string, error) {
	if !who.person.Admin {
		return "", errNotAllowed
	}
	paper := r.PathValue("paper")
	if _, known := sessionPapers[paper]; !known {
		return "", errNotFound
	}
	return formsDrawer + paper, nil
}

// keepForm takes in the office's own form of a paper, in the place of the one before.
func (s *Server) keepForm(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	name, err := formOf(r, who)
	if err != nil {
		return 0, nil, err
	}
	title, ok := text.CleanLine(r.URL.Query().Get("name"), 1, protocol.MaxTemplateName)
	if !ok {
		return 0, nil, invalid("name")
	}
	data, err := io.ReadAll(http.MaxBytesReader(w, io.NopCloser(&patient{from: r.Body, c: http.NewResponseController(w)}), protocol.MaxTemplate))
	if err != nil {
		return 0, nil, err
	}
	if official.ValidateTemplate(data) != nil {
		return 0, nil, invalid("form")
	}
	return http.StatusNoContent, nil, s.Drawer.Put(r.Context(), drawer.File{Name: name, Title: title, By: who.id(), At: s.Now(), Data: data})
}

// dropForm takes it away: the paper is there in the usual form only.
func (s *Server) dropForm(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	name, err := formOf(r, who)
	if err != nil {
		return 0, nil, err
	}
	return http.StatusNoContent, nil, s.Drawer.Delete(r.Context(), name)
}
