package signing

import (
	"bytes"
	"image"
	_ "image/jpeg" // scanned signatures
	"image/png"
	"io"

	"golang.org/x/image/draw"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/platform/signkey"
	"phonghop/shared/protocol"
)

const (
	maxImageFileBytes = 20 << 20
	maxImagePixels    = 50_000_000
	// imageSide gives a seal about 350 dpi. Even uncompressed, such an image is within protocol.MaxSignatureImage.
	imageSide = 500
)

// LoadImage reads the PNG or JPEG image of a signature or seal, and returns it as a small PNG file.
func (svc *Service) LoadImage(open func() (io.ReadCloser, error), done func([]byte, error)) {
	if !signkey.Supported { // keeps the scaler and the encoder out of the browser client
		done(nil, device.NewError(protocol.CodeSignatureImage))
		return
	}

	svc.device.Go(func() {
		if data, err := shrinkImage(open); err != nil {
			done(nil, device.NewError(protocol.CodeSignatureImage))
		} else {
			done(data, nil)
		}
	})
}

func shrinkImage(open func() (io.ReadCloser, error)) ([]byte, error) {
	r, err := open()
	if err != nil {
		return nil, err
	}
	defer r.Close()

	data, err := io.ReadAll(io.LimitReader(r, maxImageFileBytes))
	if err != nil {
		return nil, err
	}
	if c, _, err := image.DecodeConfig(bytes.NewReader(data)); err != nil || int64(c.Width)*int64(c.Height) > maxImagePixels {
		return nil, image.ErrFormat
	}

	source, _, err := image.Decode(bytes.NewReader(data))
	if err != nil {
		return nil, err
	}

	size := source.Bounds().Size()
	longest := max(size.X, size.Y, imageSide)
	small := image.NewRGBA(image.Rect(0, 0, max(size.X*imageSide/longest, 1), max(size.Y*imageSide/longest, 1)))
	draw.BiLinear.Scale(small, small.Rect, source, source.Bounds(), draw.Src, nil)
	var out bytes.Buffer
	err = png.Encode(&out, small)

	return out.Bytes(), err
}
