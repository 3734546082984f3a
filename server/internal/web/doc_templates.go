package web

import (
	"io"
	"net/http"
	"strings"

	"phonghop/server/internal/docgen/decree30"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// templateKeyPrefix plus the document kind is the key of a custom DOCX template.
const templateKeyPrefix = kvstore.TemplatePrefix

// listTemplates lists the document kinds that have a custom template.
func (s *Server) listTemplates(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	if _, err := s.meetingForDocs(r, who); err != nil {
		return 0, nil, err
	}
	forms, err := s.KV.List(r.Context(), templateKeyPrefix)
	if err != nil {
		return 0, nil, err
	}
	out, people := protocol.ReportTemplates{Templates: []protocol.ReportTemplate{}}, s.Registry.Roster().State().People
	for _, f := range forms {
		out.Templates = append(out.Templates, protocol.ReportTemplate{Report: strings.TrimPrefix(f.Name, templateKeyPrefix), Name: f.Title, At: f.At, By: people[roster.PersonID(f.By)].Name})
	}
	return http.StatusOK, out, nil
}

// templateKey returns the key of the template in the path. The caller must be an administrator.
func templateKey(r *http.Request, who caller) (string, error) {
	if !who.person.Admin {
		return "", errNotAllowed
	}
	paper := r.PathValue("paper")
	if _, known := meetingDocKinds[paper]; !known {
		return "", errNotFound
	}
	return templateKeyPrefix + paper, nil
}

// saveTemplate stores or replaces the custom template of a document kind.
func (s *Server) saveTemplate(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	name, err := templateKey(r, who)
	if err != nil {
		return 0, nil, err
	}
	title, ok := text.CleanLine(r.URL.Query().Get("name"), 1, protocol.MaxTemplateName)
	if !ok {
		return 0, nil, invalid("name")
	}
	data, err := io.ReadAll(http.MaxBytesReader(w, io.NopCloser(&idleTimeoutReader{from: r.Body, c: http.NewResponseController(w)}), protocol.MaxTemplate))
	if err != nil {
		return 0, nil, err
	}
	if decree30.ValidateTemplate(data) != nil {
		return 0, nil, invalid("form")
	}
	return http.StatusNoContent, nil, s.KV.Put(r.Context(), kvstore.File{Name: name, Title: title, By: who.id(), At: s.Now(), Data: data})
}

// deleteTemplate removes a custom template, leaving only the standard layout.
func (s *Server) deleteTemplate(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	name, err := templateKey(r, who)
	if err != nil {
		return 0, nil, err
	}
	return http.StatusNoContent, nil, s.KV.Delete(r.Context(), name)
}
