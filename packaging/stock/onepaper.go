package stock

import (
	"bytes"
	"context"
	"fmt"
	"net/http"

	"github.com/pdfcpu/pdfcpu/pkg/api"

	"phonghop/packaging/stage"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// onePaperPages is how many pages are left of the one paper.
const onePaperPages = 14

// keepOnePaper has the secretary take all documents out of the meeting that waits, and put back the beginning of the first.
func keepOnePaper(ctx context.Context, h *stage.House) error {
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
	first := s.Agenda[0]
	back, err := shortened(ctx, r, id, first, s.Contents[first].Documents[0])
	if err != nil {
		return err
	}
	var commands []meeting.Command
	for _, item := range s.Agenda {
		for _, d := range s.Contents[item].Documents {
			commands = append(commands, meeting.RemoveDocument{Item: item, Document: d.ID})
		}
	}
	if err := r.DoAll(ctx, id, append(commands, back)...); err != nil {
		return err
	}
	for page := 1; page <= onePaperPages; page++ { // read once, and not by each house
		if err := r.Call(ctx, http.MethodGet, fmt.Sprintf("%s/pages/%d/text", paper(id, first, back.Hash), page), nil, nil); err != nil {
			return err
		}
	}
	return r.Call(ctx, http.MethodDelete, "/v1/sessions/current", nil, nil)
}

func paper(id string, item meeting.ItemID, hash string) string {
	return fmt.Sprintf("/v1/meetings/%s/items/%s/documents/%s", id, item, hash)
}

// shortened uploads the first pages of a document, and says how they are attached in its place.
func shortened(ctx context.Context, r *stage.Room, id string, item meeting.ItemID, d meeting.Document) (c meeting.AttachDocument, err error) {
	var whole []byte
	if err := r.Call(ctx, http.MethodGet, paper(id, item, d.Latest().Hash), nil, &whole); err != nil {
		return c, err
	}
	api.DisableConfigDir()
	var short bytes.Buffer
	if err := api.Trim(ctx, bytes.NewReader(whole), &short, []string{fmt.Sprintf("1-%d", onePaperPages)}, nil); err != nil {
		return c, err
	}
	var file protocol.Uploaded
	err = r.Call(ctx, http.MethodPost, "/v1/documents?name=bao-cao.pdf", short.Bytes(), &file)
	return meeting.AttachDocument{Item: item, Document: d.ID + "-short", Title: d.Title, Type: d.Kind, Hash: file.Hash, Name: "bao-cao.pdf"}, err
}
