package api

import (
	"bytes"
	"cmp"
	"context"
	"image"
	"io"
	"slices"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/export/notespdf"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/web/audittrail"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/notesummary"
	"phonghop/shared/protocol"
)

func (h *DocumentHandler) registerNotes(r *httpx.Router) {
	httpx.Handle(r, protocol.ListNotes, h.listNotes, httpx.Route{Summary: "List the caller's private notes"})
	httpx.Handle(r, protocol.CarryOverNotes, h.carryOverNotes,
		httpx.Route{Summary: "Add the caller's notes from earlier meetings", Routine: true})
	httpx.Handle(r, protocol.GetNoteSummary, h.exportNoteSummary,
		httpx.Route{Summary: "Download a summary of the caller's private notes", Produces: "pdf"})
}

// listNotes lists the caller's private notes in the library and in all meetings.
func (h *DocumentHandler) listNotes(r httpx.Request) (out protocol.NoteList, err error) {
	offset, err := parseOffset(r.URL.Query())
	if err != nil {
		return out, err
	}

	catalog := h.Registry.Catalog()
	all := slices.Concat(catalog.Shelves(r.Caller.ID()), catalog.List(r.Caller.ID(), meeting.ForMeeting, meeting.ForOpinions))
	out.Meetings = []protocol.MeetingNotes{}
	for i := offset; i < len(all); i++ {
		if len(out.Meetings) == protocol.NotedMeetingsPerResponse {
			out.Next = i
			break
		}

		own, err := h.Notes.Notes(r.Context(), r.Caller.ID(), all[i].ID)
		if err != nil {
			return out, err
		}
		if !own.HasWritingOrBookmarks() {
			continue
		}

		m, err := h.Registry.SearchIndex().Searchable(r.Context(), r.Caller.ID(), all[i].ID)
		if err != nil {
			return out, err
		}
		if overview, ok := m.NoteSource(own).Overview(all[i]); ok {
			out.Meetings = append(out.Meetings, overview)
		}
	}

	return out, nil
}

// exportNoteSummary sends the caller's private notes in a meeting as a PDF.
func (h *DocumentHandler) exportNoteSummary(r httpx.Request) error {
	httpx.SetDeadlines(r.Writer, exportTimeout, httpx.ResponseTimeout)
	ctx, cancel := context.WithTimeout(r.Context(), exportTimeout)
	defer cancel()

	summary, err := h.collectNotes(ctx, r)
	if err != nil {
		return err
	}

	ticket, err := h.Admission.Enter(ctx, admission.Rewrite, r.Caller.ID())
	if err != nil {
		return err
	}
	defer ticket.Close()

	files := &notedFiles{
		DocumentHandler: h,
		request:         r,
		ticket:          ticket,
		granted:         map[protocol.FileRef]gate.File{},
		byHash:          map[string]gate.File{},
	}
	return sendGenerated(r, summary.FileName(), func(w io.Writer) error {
		defer ticket.Release()
		if err := summary.Write(ctx, w, files); err != nil {
			return err
		}
		return files.confirmAndRecord(ctx)
	})
}

func (h *DocumentHandler) collectNotes(ctx context.Context, r httpx.Request) (out notespdf.Summary, err error) {
	id := r.PathValue("meeting")
	person := r.Caller.ID()
	if _, ok, err := h.Registry.Meetings().VisibleState(ctx, person, id); err != nil || !ok {
		return out, cmp.Or(err, error(httpx.ErrNotFound))
	}

	m, err := h.Registry.SearchIndex().Searchable(ctx, person, id)
	if err != nil {
		return out, err
	}

	own, err := h.Notes.Notes(ctx, person, id)
	source := m.NoteSource(own)
	items := source.Collect(func(layer meeting.LayerID, d meeting.Document) []notesummary.Page {
		return source.Pages(layer, d, func(old meeting.Version) reanchor.Map {
			latest := protocol.FileRef{Meeting: id, Item: layer.Item, Hash: d.LatestVersion().Hash}
			from := latest
			from.Hash = old.Hash
			anchors, _ := h.positionMap(ctx, r.Caller, latest, from) // without it, notes keep their version
			return anchors
		})
	})

	return notespdf.Summary{Title: source.State.Title, Author: r.Caller.Person.Name, At: h.Now(), Items: items}, err
}

// notedFiles implements notespdf.Files for one request.
type notedFiles struct {
	*DocumentHandler
	request httpx.Request
	ticket  *admission.Ticket
	granted map[protocol.FileRef]gate.File
	byHash  map[string]gate.File // those whose pages are quoted
}

func (f *notedFiles) Access(ctx context.Context, item meeting.ItemID, hash string) notespdf.Access {
	request := gate.Request{
		FileRef: protocol.FileRef{Meeting: f.request.PathValue("meeting"), Item: item, Hash: hash},
		To:      recipientOf(f.request.Caller),
		Form:    meeting.FormCopy,
		IsSaved: true,
	}
	isQuoted := f.Gate.Allows(request.FileRef, meeting.FormExact)
	if !isQuoted {
		request.To.Device = protocol.Device{} // only the notes are written
	}

	file, err := f.Gate.Open(ctx, request)
	if err != nil {
		return notespdf.Nothing
	}

	f.granted[request.FileRef] = file
	if file.IsWatermarked() || !isQuoted {
		return notespdf.NotesOnly
	}

	f.byHash[hash] = file
	return notespdf.NotesAndPages
}

// confirmAndRecord checks that the caller has lost no access during the export, and audits the quoted files.
func (f *notedFiles) confirmAndRecord(ctx context.Context) error {
	if _, err := f.Auth.Reauthenticate(f.request.Request); err != nil {
		return err
	}

	for ref, file := range f.granted {
		if file.Recheck(ctx) != nil {
			return cmp.Or(ctx.Err(), error(&meeting.Refusal{Code: meeting.ChangedSinceRead, What: "document"}))
		}
		if !file.IsWatermarked() {
			f.Audit.RecordExcerpt(f.request.Request, audittrail.File{Meeting: ref.Meeting, Item: string(ref.Item), Hash: ref.Hash})
		}
	}

	return ctx.Err()
}

func (f *notedFiles) Content(ctx context.Context, p notesummary.Page) (notesummary.Content, error) {
	if err := f.ticket.Yield(ctx, nil); err != nil { // once for each page
		return notesummary.Content{}, err
	}

	record, err := f.byHash[p.Hash].Record(ctx)
	if err != nil || p.Page > record.Info.PageCount() {
		return notesummary.Content{}, err
	}

	size := record.Info.PageSizes[p.Page-1]
	words, err := f.byHash[p.Hash].Text(ctx, p.Page)
	return notesummary.Content{
		Width:  float64(size.W),
		Height: float64(size.H),
		Text:   words.PageText(p.Page),
		NoCopy: record.Info.NoCopy,
	}, err
}

func (f *notedFiles) Image(ctx context.Context, p notesummary.Page) (image.Image, error) {
	rendered, err := f.byHash[p.Hash].Page(ctx, p.Page, protocol.WidthLarge)
	if err != nil {
		return nil, err
	}
	img, _, err := image.Decode(bytes.NewReader(rendered.Data))
	return img, err
}
