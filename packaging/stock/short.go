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

// firstPages is how many pages are left of the first paper; of the others it is one.
const firstPages = 14

// shorten has the secretary take all documents out of the meeting that waits, and put back the beginnings of the first item's.
func shorten(ctx context.Context, h *stage.House) error {
	secretary, err := h.Who(stage.Seat{Role: "secretary"})
	if err != nil {
		return err
	}
	r := h.Room
	if err := r.SignIn(ctx, secretary); err != nil {
		return err
	}
	id, err := r.Ready(ctx)
	if err != nil {
		return err
	}
	s, err := r.State(ctx, id)
	if err != nil {
		return err
	}
	var out, back []meeting.Command
	pages := firstPages
	for _, item := range s.Agenda {
		for _, d := range s.Contents[item].Documents {
			out = append(out, meeting.RemoveDocument{Item: item, Document: d.ID})
			if item != s.Agenda[0] {
				continue
			}
			c, err := beginning(ctx, r, id, item, d, pages)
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

// beginning uploads the first pages of a document, and says how they are attached in its place.
func beginning(ctx context.Context, r *stage.Room, id string, item meeting.ItemID, d meeting.Document, pages int) (c meeting.AttachDocument, err error) {
	var whole []byte
	if err := r.Call(ctx, http.MethodGet, fmt.Sprintf("/v1/meetings/%s/items/%s/documents/%s", id, item, d.Latest().Hash), nil, &whole); err != nil {
		return c, err
	}
	var short bytes.Buffer
	if err := api.Trim(ctx, bytes.NewReader(whole), &short, []string{fmt.Sprintf("1-%d", pages)}, model.NewStatelessConfiguration()); err != nil {
		return c, err
	}
	var file protocol.UploadResponse
	err = r.Call(ctx, http.MethodPost, "/v1/documents?name=bao-cao.pdf", short.Bytes(), &file)
	return meeting.AttachDocument{Item: item, Document: d.ID + "-short", Title: d.Title, Type: d.Kind, Hash: file.Hash, Name: "bao-cao.pdf"}, err
}
