package screentest

import (
	"context"
	"image"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// FakeCovers gives every document the first page of a FakeDocument as its cover.
type FakeCovers struct{}

func (FakeCovers) HasCover(string, meeting.ItemID, string) bool { return true }

func (FakeCovers) Cover(ctx context.Context, _ string, _ meeting.ItemID, _ string) (*image.RGBA, error) {
	return new(FakeDocument).PageImage(ctx, 1, protocol.WidthThumb)
}
