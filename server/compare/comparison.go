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
	"io"
	"os"
	"path/filepath"
	"strings"

	"phonghop/server/internal/document"
	"phonghop/server/internal/document/pdf"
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

// knownDifferences reads known-differences.txt. It returns a map from a PDF file name to the reason why our output for
// that file differs from Poppler's.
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

type pdfRendererComparison struct {
	ourRenderer                                                     *pdf.Pool
	popplerRenderer                                                 poppler
	maxPagesPerFile                                                 int
	imageDir                                                        string
	out                                                             io.Writer
	knownDifferenceByFile                                           map[string]string
	comparedPageCount, differingPageCount, knownDifferencePageCount int
}

// compareFile compares our output with Poppler's output for the first pages of a PDF file.
func (c *pdfRendererComparison) compareFile(ctx context.Context, path string) error {
	info, err := c.ourRenderer.Inspect(ctx, path)
	var refusal *document.Refusal
	if errors.As(err, &refusal) {
		c.comparedPageCount++
		_, err := c.popplerRenderer.render(ctx, path, 1, renderWidthPixels)
		if errors.Is(err, errUnreadable) {
			return nil // neither program can open it
		}
		if err != nil {
			return err
		}
		return c.reportDifference(path, 1, "refused: "+string(refusal.Code))
	}
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	for page := 1; page <= min(info.PageCount(), c.maxPagesPerFile); page++ {
		c.comparedPageCount++
		what, err := c.comparePage(ctx, path, page)
		if err == nil && what != "" {
			err = c.reportDifference(path, page, what)
		}
		if err != nil {
			return fmt.Errorf("%s, page %d: %w", path, page, err)
		}
	}
	return nil
}

// comparePage describes how our output for one page differs from Poppler's output. It returns "" if there is no
// difference.
func (c *pdfRendererComparison) comparePage(ctx context.Context, path string, page int) (string, error) {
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
		out = append(out, fmt.Sprintf("%.0f%% of the words match (only the server: %s; only Poppler: %s)", 100*similarity, formatFirstWords(a), formatFirstWords(b)))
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

func (c *pdfRendererComparison) reportDifference(path string, page int, difference string) error {
	c.differingPageCount++
	name := filepath.Base(path)
	if reason := c.knownDifferenceByFile[name]; reason != "" {
		c.knownDifferencePageCount++
		difference += "\n    known: " + reason
	}
	_, err := fmt.Fprintf(c.out, "%s, page %d: %s\n", name, page, difference)
	return err
}

func (c *pdfRendererComparison) saveImage(path string, page int, img image.Image) error {
	if c.imageDir == "" {
		return nil
	}
	name := strings.TrimSuffix(filepath.Base(path), filepath.Ext(path))
	f, err := os.Create(filepath.Join(c.imageDir, fmt.Sprintf("%s-%d.png", name, page))) //nolint:gosec // the path comes from the command line
	if err != nil {
		return err
	}
	return errors.Join(png.Encode(f, img), f.Close())
}
