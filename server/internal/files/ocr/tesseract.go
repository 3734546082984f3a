package ocr

import (
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"image"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"phonghop/server/internal/files/sandbox"
	"phonghop/shared/text"
)

// InstallCommand is the Debian command that installs the required tools.
const InstallCommand = "apt install --no-install-recommends tesseract-ocr tesseract-ocr-vie bubblewrap"

const maxWordRunes = 100

// resourceLimits apply to one run of Tesseract.
var resourceLimits = []string{"--as=2147483648", "--cpu=120", "--core=0", "--fsize=33554432"}

// Capabilities reports what text recognition needs and this machine has.
type Capabilities struct {
	Tesseract     bool
	HasVietnamese bool // Tesseract's language data "vie"
	HasSandbox    bool // bubblewrap: no network and no access to tenant files
	LacksSandbox  bool // the sandbox is required and does not work, so Tesseract does not run and HasVietnamese is false
}

// tesseract runs the program of that name. Its fields are exported because it is sent to the worker as JSON.
type tesseract struct {
	Path, Dir string
	Prefix    []string // the commands that confine it
	Capabilities
}

// findTesseract looks for Tesseract, and prepares to run it in dir.
func findTesseract(dir string, policy sandbox.Policy, log *slog.Logger) tesseract {
	candidates := []string{"tesseract"}
	switch runtime.GOOS {
	case "windows":
		candidates = append(candidates, filepath.Join(os.Getenv("ProgramFiles"), "Tesseract-OCR", "tesseract.exe"))
	case "darwin":
		candidates = append(candidates, "/opt/homebrew/bin/tesseract", "/usr/local/bin/tesseract")
	}

	for _, name := range candidates {
		if path, err := exec.LookPath(name); err == nil {
			bwrap, err := sandbox.Confine(dir, "text recognition", policy, log)
			if err != nil {
				return tesseract{Dir: dir, Capabilities: Capabilities{Tesseract: true, LacksSandbox: true}}
			}

			t := tesseract{Path: path, Dir: dir, Prefix: slices.Concat(bwrap, sandbox.ResourceLimits(resourceLimits...))}
			ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
			languages, _ := t.run(ctx, "--list-langs") // a broken installation lists none
			cancel()
			t.Capabilities = Capabilities{
				Tesseract:     true,
				HasVietnamese: slices.Contains(strings.Fields(languages), "vie"),
				HasSandbox:    bwrap != nil,
			}

			return t
		}
	}

	return tesseract{Dir: dir}
}

// run runs Tesseract and returns its standard output.
func (t tesseract) run(ctx context.Context, args ...string) (string, error) {
	command := slices.Concat(t.Prefix, []string{t.Path}, args)

	// Tesseract's threads wait actively for each other, which is very slow on a busy machine.
	cmd, err := sandbox.Command(ctx, t.Dir, command, "OMP_THREAD_LIMIT=1")
	if err != nil {
		return "", err
	}

	var stdout, stderr bytes.Buffer
	cmd.Stdout = &stdout
	cmd.Stderr = &stderr
	if err := cmd.Run(); err != nil {
		return "", fmt.Errorf("run Tesseract: %w: %s", err, stderr.Bytes()[max(stderr.Len()-300, 0):])
	}

	return stdout.String(), nil
}

// word is a word that Tesseract read.
type word struct {
	text        string
	left, right int     // in pixels of the line's image
	confidence  float64 // 0 to 100
}

// lineOptions make Tesseract read an image as one line. Its other modes crop the line again, and lose stacked accents.
var lineOptions = []string{"--psm", "13"}

// read returns the words of each image, which must show one line of text.
func (t tesseract) read(ctx context.Context, lines []*image.Gray, options []string) ([][]word, error) {
	if len(lines) == 0 {
		return nil, nil
	}

	const input = "lines.tif"
	path := filepath.Join(t.Dir, input)
	defer func() { _ = os.Remove(path) }() // the next startup removes a leftover

	if err := os.WriteFile(path, encodeTIFF(lines), 0o600); err != nil { //nolint:gosec // the server creates the directory
		return nil, err
	}

	args := []string{
		input,
		"stdout",
		"-l",
		"vie",
		"--dpi",
		strconv.Itoa(dotsPerInch),
		"-c",
		"tessedit_create_tsv=1",
		"-c",
		"tessedit_do_invert=0",
	}

	output, err := t.run(ctx, append(args, options...)...)
	return parseTSV(output, len(lines)), err
}

// parseTSV returns the words on each page of Tesseract's TSV output. It skips malformed rows.
func parseTSV(output string, pages int) [][]word {
	const pageColumn, leftColumn, widthColumn, confidenceColumn, textColumn = 1, 6, 8, 10, 11
	out := make([][]word, pages)
	for row := range strings.Lines(output) {
		fields := strings.Split(row, "\t")
		if len(fields) != textColumn+1 {
			continue
		}

		number := func(column int) float64 {
			v, _ := strconv.ParseFloat(fields[column], 64) // 0 is harmless in every column
			return v
		}

		content, ok := text.CleanLine(text.RepairLetters(norm.NFC.String(fields[textColumn])), 1, maxWordRunes)
		if page := int(number(pageColumn)); ok && page >= 1 && page <= pages {
			if content == "~" { // a dash at the start of a line
				content = "-"
			}
			left := int(number(leftColumn))
			out[page-1] = append(out[page-1], word{
				text:       content,
				left:       left,
				right:      left + int(number(widthColumn)),
				confidence: number(confidenceColumn),
			})
		}
	}

	return out
}

// encodeTIFF returns an uncompressed TIFF file with one page per image. x/image/tiff cannot write several pages.
//
//nolint:gosec // sizes and offsets are far below 2³²
func encodeTIFF(pages []*image.Gray) []byte {
	const typeLong, tagCount = 4, 8
	order := binary.LittleEndian
	out := []byte("II*\x00\x00\x00\x00\x00")
	link := 4 // where the offset of the next directory goes
	for _, g := range pages {
		order.PutUint32(out[link:], uint32(len(out)))
		link = len(out) + 2 + 12*tagCount
		out = order.AppendUint16(out, tagCount)
		for _, tag := range [tagCount][2]int{
			{256, g.Rect.Dx()}, {257, g.Rect.Dy()}, {258, 8}, {259, 1}, // width, height, bits per sample, no compression
			{262, 1}, {273, link + 4}, {278, g.Rect.Dy()}, {279, len(g.Pix)}, // black is 0; offset, rows and bytes of the only strip
		} {
			out = order.AppendUint16(order.AppendUint16(out, uint16(tag[0])), typeLong)
			out = order.AppendUint32(order.AppendUint32(out, 1), uint32(tag[1]))
		}

		out = append(out, 0, 0, 0, 0)
		out = append(out, g.Pix...)
		out = append(out, make([]byte, len(out)%2)...) // a directory starts at an even offset
	}

	return out
}
