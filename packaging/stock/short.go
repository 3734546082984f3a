package stock

import (
	"bytes"
	"context"
	"fmt"
	"net/http"

	"github.com/pdfcpu/pdfcpu/pkg/api"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/model"

	"phonghop/packaging/stage"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// firstDocumentPages is the number of pages kept of the first document. The others keep one.
const firstDocumentPages = 14

// shortenDocuments removes all documents from the published meeting, as the secretary, and attaches shortened copies
// of the first item's documents.
func shortenDocuments(ctx context.Context, h *stage.Env) error {
	secretary, err := h.PersonFor(stage.WindowSpec{Role: "secretary"})
	if err != nil {
		return err
	}
	r := h.API
	if err := r.SignIn(ctx, secretary); err != nil {
		return err
	}
	id, err := r.PublishedMeeting(ctx)
	if err != nil {
		return err
	}
	s, err := r.MeetingState(ctx, id)
	if err != nil {
		return err
	}
	var out, back []meeting.Command
	pages := firstDocumentPages
	for _, item := range s.Agenda {
		for _, d := range s.Contents[item].Documents {
			out = append(out, meeting.RemoveDocument{Item: item, Document: d.ID})
			if item != s.Agenda[0] {
				continue
			}
			c, err := uploadFirstPages(ctx, r, id, item, d, pages)
			if err != nil {
				return err
			}
			back, pages = append(back, c), 1
		}
	}
	if err := r.DoAll(ctx, id, append(out, back...)...); err != nil {
		return err
	}
	return r.Call(ctx, http.MethodDelete, "/v1/sessions/current", nil, nil)
}

// uploadFirstPages uploads the first pages of a document and returns the command that attaches them in its place.
func uploadFirstPages(ctx context.Context, r *stage.Client, id string, item meeting.ItemID, d meeting.Document, pages int) (c meeting.AttachDocument, err error) {
	var original []byte
	if err := r.Call(ctx, http.MethodGet, fmt.Sprintf("/v1/meetings/%s/items/%s/documents/%s", id, item, d.Latest().Hash), nil, &original); err != nil {
		return c, err
	}
	var short bytes.Buffer
	if err := api.Trim(ctx, bytes.NewReader(original), &short, []string{fmt.Sprintf("1-%d", pages)}, model.NewStatelessConfiguration()); err != nil {
		return c, err
	}
	var file protocol.UploadResponse
	err = r.Call(ctx, http.MethodPost, "/v1/documents?name=bao-cao.pdf", short.Bytes(), &file)
	return meeting.AttachDocument{Item: item, Document: d.ID + "-short", Title: d.Title, Type: d.Kind, Hash: file.Hash, Name: "bao-cao.pdf"}, err
}
