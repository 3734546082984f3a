package office

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"

	"phonghop/server/internal/files/convert/imagepdf"
	"phonghop/server/internal/files/document"
)

// HEIC photos (ISO/IEC 23008-12, used by iPhones) are decoded by libheif's command-line tool, in the same sandbox as
// LibreOffice.

// findHEICDecoder returns the path of libheif's command-line decoder, or "" if it is not installed.
func findHEICDecoder() string {
	for _, name := range []string{"heif-dec", "heif-convert"} { // newer name first
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	return ""
}

// heicToJPEG converts a HEIC photo to an upright JPEG and returns its path.
func (c *Converter) heicToJPEG(ctx context.Context, file, work string) (string, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, runTimeout, errTimeout)
	defer cancel()

	r := conversion{dir: work, format: heic}
	if err := r.copyInputFile(file); err != nil {
		return "", err
	}

	jpegPath := filepath.Join(work, "photo.jpg")
	command := append(append(append([]string{}, c.sandbox.bwrapPrefix...), c.sandbox.prlimitPrefix...),
		c.heicDecoderPath,
		"-q",
		"88",
		r.currentFilePath(),
		jpegPath,
	)

	cmd, err := c.sandbox.buildCommand(ctx, work, command)
	if err != nil {
		return "", err
	}

	output, err := cmd.CombinedOutput()
	switch {
	case errors.Is(context.Cause(ctx), errTimeout):
		return "", document.Refuse(document.CodeTimeout, "%v", errTimeout)
	case ctx.Err() != nil:
		return "", context.Cause(ctx)
	}

	if _, fileErr := os.Stat(jpegPath); fileErr != nil { // a multi-image file gives several outputs; the first is the primary image
		jpegPath = filepath.Join(work, "photo-1.jpg")
	}

	data, fileErr := os.ReadFile(jpegPath) //nolint:gosec // private work directory
	if fileErr != nil || err != nil {
		c.log.Info("cannot decode HEIC photo", "error", err, "output", string(output[:min(len(output), 500)]))
		return "", document.Refuse(document.CodeBroken, "libheif cannot read it")
	}

	// Some libheif versions rotate the image but keep the EXIF orientation tag. Remove the EXIF data, so that the image
	// is not rotated a second time.
	return jpegPath, os.WriteFile(jpegPath, imagepdf.StripExif(data), 0o600) //nolint:gosec // private work directory
}
