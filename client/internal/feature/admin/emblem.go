package admin

import (
	"bytes"
	"context"
	"image"
	_ "image/jpeg" // emblems may be JPEG files
	"image/png"
	"io"

	"golang.org/x/image/draw"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// EmblemExtensions lists the file types that SetEmblem accepts.
var EmblemExtensions = []string{".png", ".jpg", ".jpeg"}

// Limits on the image file that is chosen as the emblem.
const (
	maxEmblemFileBytes  = 20 << 20
	maxEmblemFilePixels = 36_000_000
)

const codeBadEmblem = "bad_emblem"

// Emblem returns the office's emblem as a PNG image, or nil. The caller must not modify it.
func (svc *RoomService) Emblem() []byte { return svc.device.SessionView().Roster.Emblem }

// SetEmblem scales an image file down and makes it the office's emblem. A nil file removes the emblem. done is called
// once, on any goroutine.
func (svc *RoomService) SetEmblem(file *desk.File, done func(error)) {
	svc.runRequest(done, func(ctx context.Context, s *session.Server) error {
		var emblem roster.SetEmblem
		if file != nil {
			source, err := readEmblemFile(file)
			if err != nil {
				return device.NewError(codeBadEmblem)
			}
			emblem.PNG = shrinkEmblem(source)
		}
		return s.Send(ctx, protocol.SetEmblem.With(emblem).Call, nil)
	})
}

func readEmblemFile(file *desk.File) (image.Image, error) {
	r, err := file.Open()
	if err != nil {
		return nil, err
	}
	defer r.Close()

	data, err := io.ReadAll(io.LimitReader(r, maxEmblemFileBytes))
	if err != nil {
		return nil, err
	}

	size, _, err := image.DecodeConfig(bytes.NewReader(data))
	if err != nil || int64(size.Width)*int64(size.Height) > maxEmblemFilePixels {
		return nil, image.ErrFormat
	}

	img, _, err := image.Decode(bytes.NewReader(data))
	return img, err
}

// shrinkEmblem encodes the image as the largest PNG that is within the roster's limits.
func shrinkEmblem(source image.Image) []byte {
	bounds := source.Bounds()
	longest := max(bounds.Dx(), bounds.Dy())
	for side := min(longest, roster.MaxEmblemSide); ; side = side * 7 / 8 {
		img := image.NewNRGBA(image.Rect(0, 0, max(bounds.Dx()*side/longest, 1), max(bounds.Dy()*side/longest, 1)))
		draw.CatmullRom.Scale(img, img.Rect, source, source.Bounds(), draw.Src, nil)
		if side == min(longest, roster.MaxEmblemSide) {
			// later attempts need not read the large original
			source = &image.NRGBA{Pix: bytes.Clone(img.Pix), Stride: img.Stride, Rect: img.Rect}
		}

		for i, v := range img.Pix {
			img.Pix[i] = uint8((int(v) + 8) / 17 * 17) //nolint:gosec // at most 255; 16 levels per channel compress far better
		}

		var out bytes.Buffer
		_ = (&png.Encoder{CompressionLevel: png.BestCompression}).Encode(&out, img) // cannot fail for a buffer and a non-empty image
		if out.Len() <= roster.MaxEmblemBytes {
			return out.Bytes()
		}
	}
}
