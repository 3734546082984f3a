package main

import (
	"bytes"
	"context"
	_ "embed" // known-differences.txt
	"errors"
	"fmt"
	"image"
	_ "image/jpeg" // the server renders some pages as JPEG
	"image/png"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/pdf"
)

// Tolerances and output settings.
const (
	minWordSimilarity           = 0.97 // share of a page's words
	maxFractionOfDifferingTiles = 0.01 // share of a page's tiles
	renderWidthPixels           = 768  // in pixels
	maxDifferingWordsShown      = 6    // of the words that differ
)

//go:embed known-differences.txt
var knownDifferencesFile string

// knownDifferences reads known-differences.txt. It returns a map from a file name to the reason why our output for
// that file differs from the reference.
func knownDifferences() map[string]string {
	out := map[string]string{}
	for line := range strings.Lines(knownDifferencesFile) {
		name, reason, ok := strings.Cut(strings.TrimSpace(line), "\t")
		if ok && !strings.HasPrefix(name, "#") {
			out[name] = strings.TrimSpace(reason)
		}
	}
	return out
}

// comparison compares files one at a time.
type comparison struct {
	uploader        *uploader
	ourRenderer     *pdf.Pool
	popplerRenderer poppler
	dir             string // for temporary files
	maxPagesPerFile int
	outputDir       string // for the results that differ; may be empty
	report          *report
}

// compareFile uploads a file and returns how the result differs from that of LibreOffice and Poppler.
func (c *comparison) compareFile(ctx context.Context, path string) ([]difference, error) {
	ours, err := c.uploader.upload(ctx, path)
	if err != nil {
		return nil, err
	}

	extension := strings.ToLower(filepath.Ext(path))
	reference := path

	isConverted := slices.Contains(officeExtensions, extension)
	if isConverted {
		reference, err = convertWithLibreOffice(ctx, c.dir, path)
	}

	var theirs referenceText
	if err == nil {
		theirs, err = c.popplerRenderer.extractFileText(ctx, reference)
	}

	switch unreadable := errors.Is(err, errUnreadable); {
	case unreadable && ours.refusal != "":
		return nil, nil
	case unreadable:
		return []difference{{kind: kindRefused, detail: "by the reference only", reason: "the server accepts more files"}}, nil
	case err != nil:
		return nil, err
	case ours.refusal != "":
		return []difference{{kind: kindRefused, detail: string(ours.refusal)}}, nil
	}

	if isConverted {
		return c.compareConversion(ctx, path, ours, reference, theirs)
	}

	more, err := c.comparePDF(ctx, path, ours.info)
	return append(compareContent(ours, theirs, false), more...), err
}

// compareConversion compares the server's PDF of an office file with LibreOffice's. If the page counts of a text
// differ, it runs LibreOffice again with the server's fonts, to find out whether fonts are the only cause.
func (c *comparison) compareConversion(
	ctx context.Context,
	path string,
	ours uploadResult,
	reference string,
	theirs referenceText,
) (out []difference, err error) {
	ours.scans = nil // a converted page without text is a loss, not a scan
	extension := strings.ToLower(filepath.Ext(path))

	isWorkbook := strings.HasPrefix(extension, ".xls") || extension == ".ods"
	if before := len(theirs.pages); !isWorkbook && before != len(ours.pages) {
		if reference, err = convertWithLibreOffice(ctx, c.dir, path, c.uploader.fontEnv); err != nil {
			return nil, err
		}
		if theirs, err = c.popplerRenderer.extractFileText(ctx, reference); err != nil {
			return nil, err
		}

		if len(theirs.pages) == len(ours.pages) {
			out = append(out, difference{
				kind:   kindPages,
				detail: fmt.Sprintf("%d, reference %d", len(ours.pages), before),
				reason: "with the server's fonts, LibreOffice has the same page count",
			})
		}
	}

	out = append(out, compareContent(ours, theirs, isWorkbook)...)
	if len(out) == 0 {
		return nil, nil
	}

	return out, errors.Join(c.savePDF(path, "server", ours.pdf), c.savePDF(path, "libreoffice", reference))
}

// comparePDF compares the signatures and the first pages of a PDF file.
func (c *comparison) comparePDF(ctx context.Context, path string, info document.Info) ([]difference, error) {
	signatures, err := c.popplerRenderer.verifySignatures(ctx, path)
	if err != nil {
		return nil, err
	}

	c.report.signatures += len(info.Signatures)
	out := compareSignatures(info.Signatures, signatures)
	for page := 1; page <= min(info.PageCount(), c.maxPagesPerFile); page++ {
		what, err := c.comparePage(ctx, path, page)
		if err != nil {
			return nil, fmt.Errorf("page %d: %w", page, err)
		}
		if what != "" {
			out = append(out, difference{kind: kindPageContent, detail: fmt.Sprintf("page %d: %s", page, what)})
		}
	}

	return out, nil
}

// comparePage describes how our output for one page differs from Poppler's output. It returns "" if there is no
// difference.
func (c *comparison) comparePage(ctx context.Context, path string, page int) (string, error) {
	var out []string
	read, err := c.ourRenderer.Text(ctx, path, page)
	if err != nil {
		return describeRejectedPDF(err)
	}

	theirs, err := c.popplerRenderer.extractText(ctx, path, page)
	if err != nil && !errors.Is(err, errUnreadable) {
		return "", err
	}

	if similarity, a, b := compareWords(read.String(), theirs); err == nil && similarity < minWordSimilarity {
		out = append(out, fmt.Sprintf("%.0f%% of the words match (only the server: %s; only Poppler: %s)",
			100*similarity, formatFirstWords(a), formatFirstWords(b)))
	}

	drawn, err := c.ourRenderer.Draw(ctx, path, page, renderWidthPixels, document.Rect{})
	if err != nil {
		return describeRejectedPDF(err)
	}

	a, _, err := image.Decode(bytes.NewReader(drawn.Data))
	if err != nil {
		return "", err
	}

	b, err := c.popplerRenderer.render(ctx, path, page, renderWidthPixels)
	if errors.Is(err, errUnreadable) {
		return strings.Join(out, "; "), nil
	}
	if err != nil {
		return "", err
	}

	if part := imageDiffRatio(a, b); part > maxFractionOfDifferingTiles {
		out = append(out, fmt.Sprintf("%.1f%% of the image differs", 100*part))
		if err := c.saveImage(path, page, joinImagesSideBySide(a, b)); err != nil {
			return "", err
		}
	}

	return strings.Join(out, "; "), nil
}

func describeRejectedPDF(err error) (string, error) {
	var refusal *document.Refusal
	if errors.As(err, &refusal) {
		return "refused: " + string(refusal.Code), nil
	}
	return "", err
}

func formatFirstWords(words []string) string {
	if len(words) == 0 {
		return "-"
	}
	if len(words) > maxDifferingWordsShown {
		return strings.Join(words[:maxDifferingWordsShown], " ") + fmt.Sprintf(" and %d more", len(words)-maxDifferingWordsShown)
	}
	return strings.Join(words, " ")
}

// savePDF keeps the PDF that a program made of the file at path.
func (c *comparison) savePDF(path, program, result string) error {
	if c.outputDir == "" {
		return nil
	}
	data, err := os.ReadFile(result) //nolint:gosec // in a temporary directory
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(c.outputDir, filepath.Base(path)+"-"+program+".pdf"), data, 0o600) //nolint:gosec // the path comes from the command line
}

func (c *comparison) saveImage(path string, page int, img image.Image) error {
	if c.outputDir == "" {
		return nil
	}

	name := strings.TrimSuffix(filepath.Base(path), filepath.Ext(path))
	f, err := os.Create(filepath.Join(c.outputDir, fmt.Sprintf("%s-%d.png", name, page))) //nolint:gosec // the path comes from the command line
	if err != nil {
		return err
	}

	return errors.Join(png.Encode(f, img), f.Close())
}
