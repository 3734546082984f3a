package api

import (
	"slices"

	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func (h *DocumentHandler) registerNotes(r *httpx.Router) {
	httpx.Handle(r, protocol.ListNotes, h.listNotes, httpx.Route{Summary: "List the caller's private notes"})
}

// listNotes lists the caller's private notes in the library and in all meetings.
func (h *DocumentHandler) listNotes(r httpx.Request) (out protocol.NoteList, err error) {
	offset, err := parseOffset(r.URL.Query())
	if err != nil {
		return out, err
	}
	all := slices.Concat(h.Registry.Shelves(r.Caller.ID()), h.Registry.List(r.Caller.ID(), meeting.ForMeeting, meeting.ForOpinions))
	out, count := protocol.NoteList{Meetings: []protocol.MeetingNotes{}}, 0
	for i := offset; i < len(all); i++ {
		if count >= protocol.NotedPagesPerResponse {
			out.Next = i
			break
		}
		own, err := h.Notes.Notes(r.Context(), r.Caller.ID(), all[i].ID)
		if err != nil {
			return out, err
		}
		if !own.HasAnnotationsOrBookmarks() {
			continue
		}
		m, err := h.Registry.Searchable(r.Context(), r.Caller.ID(), all[i].ID)
		if err != nil {
			return out, err
		}
		if pages := m.NotedPages(own); len(pages) > 0 {
			out.Meetings, count = append(out.Meetings, protocol.MeetingNotes{Meeting: all[i], Pages: pages}), count+len(pages)
		}
	}
	return out, nil
}
