package api

import (
	"net/http"
	"slices"

	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// listNotes lists the caller's private notes in the library and in all meetings.
func (h *DocumentHandler) listNotes(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	offset, err := parseOffset(r.URL.Query())
	if err != nil {
		return 0, nil, err
	}
	all := slices.Concat(h.Registry.Shelves(caller.ID()), h.Registry.List(caller.ID(), meeting.ForMeeting, meeting.ForOpinions))
	out, count := protocol.NoteList{Meetings: []protocol.MeetingNotes{}}, 0
	for i := offset; i < len(all); i++ {
		if count >= protocol.NotedPagesPerResponse {
			out.Next = i
			break
		}
		own, err := h.Notes.Notes(r.Context(), caller.ID(), all[i].ID)
		if err != nil {
			return 0, nil, err
		}
		if !own.HasAnnotationsOrBookmarks() {
			continue
		}
		m, err := h.Registry.Searchable(r.Context(), caller.ID(), all[i].ID)
		if err != nil {
			return 0, nil, err
		}
		if pages := m.NotedPages(own); len(pages) > 0 {
			out.Meetings, count = append(out.Meetings, protocol.MeetingNotes{Meeting: all[i], Pages: pages}), count+len(pages)
		}
	}
	return http.StatusOK, out, nil
}
