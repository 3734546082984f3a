// Package imagepdf converts photos and scans to PDF. Each image is placed upright on an A4 page of matching
// orientation, and downscaled to reading resolution. The package parses untrusted input, so call it only in a worker
// process that may crash.
package imagepdf

import (
	"bytes"
	"errors"
	"image"
	"image/jpeg"
	"image/png"
	"io"

	"phonghop/server/internal/files/document"
)

// Format is an image file format.
type Format string

// Recognized formats. HEIC must first be converted to JPEG by an external tool.
const (
	Unknown Format = ""
	JPEG    Format = "jpeg"
	PNG     Format = "png"
	TIFF    Format = "tiff"
	HEIC    Format = "heic"
)

// DetectFormat detects the format from the first 12 bytes of a file.
func DetectFormat(head []byte) Format {
	switch {
	case bytes.HasPrefix(head, []byte("\xff\xd8\xff")):
		return JPEG
	case bytes.HasPrefix(head, []byte("\x89PNG\r\n\x1a\n")):
		return PNG
	case bytes.HasPrefix(head, []byte("II*\x00")), bytes.HasPrefix(head, []byte("MM\x00*")):
		return TIFF
	case len(head) >= 12 && string(head[4:8]) == "ftyp":
		switch string(head[8:12]) {
		case "heic", "heix", "hevc", "heim", "heis", "mif1", "msf1":
			return HEIC
		}
	}

	return Unknown
}

// maxPixels limits the image size. Large phone cameras produce 108 million pixels.
const maxPixels = 130_000_000

// sourceImage is a decoded image with its metadata.
type sourceImage struct {
	image            image.Image
	jpegData         []byte  // the original JPEG, if it can be embedded directly
	orientation      int     // EXIF orientation, 1 to 8; other values mean 1
	pixelAspectRatio float64 // pixel width / height; 0 means square
}

// Write converts the images in file to a PDF and writes it to out. If the input file causes the failure, the error is a
// *document.Refusal.
func Write(file io.ReaderAt, size int64, maxPages int, out io.Writer) error {
	head := make([]byte, 12)
	if n, err := file.ReadAt(head, 0); err != nil && !errors.Is(err, io.EOF) {
		return err
	} else if n < len(head) {
		return document.Refuse(document.CodeBroken, "%d bytes", n)
	}

	w := &pdfWriter{out: out}
	switch kind := DetectFormat(head); kind {
	case JPEG, PNG:
		s, err := decodeSingle(file, size, kind)
		if err != nil {
			return err
		}
		if err := w.addPage(s); err != nil {
			return err
		}
	case TIFF:
		if err := forEachPage(file, size, maxPages, w.addPage); err != nil {
			return err
		}
	default:
		return document.Refuse(document.CodeNotPDF, "no picture of a known kind")
	}

	return w.close()
}

// decodeSingle decodes a JPEG or PNG file.
func decodeSingle(file io.ReaderAt, size int64, kind Format) (sourceImage, error) {
	data := make([]byte, size)
	if _, err := file.ReadAt(data, 0); err != nil && !errors.Is(err, io.EOF) {
		return sourceImage{}, err
	}

	s := sourceImage{}
	decode := png.Decode

	decodeConfig := png.DecodeConfig
	if kind == JPEG {
		decode = jpeg.Decode
		decodeConfig = jpeg.DecodeConfig
		s.jpegData = StripExif(data)
		s.orientation = exifOrientation(data)
	}

	config, err := decodeConfig(bytes.NewReader(data))
	if err != nil {
		return s, toRefusal(err)
	}
	if err := checkDimensions(config.Width, config.Height); err != nil {
		return s, toRefusal(err)
	}

	s.image, err = decode(bytes.NewReader(data))
	return s, toRefusal(err)
}

// checkDimensions refuses invalid or excessive dimensions before any memory is allocated.
func checkDimensions(width, height int) error {
	if width <= 0 || height <= 0 {
		return document.Refuse(document.CodeBroken, "%d x %d pixels", width, height)
	}
	if int64(width)*int64(height) > maxPixels {
		return document.Refuse(document.CodeNeedsTooMuchMemory, "%d x %d pixels", width, height)
	}
	return nil
}

// toRefusal converts a decoder error to a refusal.
func toRefusal(err error) error {
	var refusal *document.Refusal
	if err == nil || errors.As(err, &refusal) {
		return err
	}
	return document.Refuse(document.CodeBroken, "%v", err)
}
