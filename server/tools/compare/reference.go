package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// fileTimeout limits one run of a reference program on a whole file.
const fileTimeout = 5 * time.Minute

// convertWithLibreOffice converts a file with LibreOffice's default settings and returns the path of the PDF, which the
// next call replaces. It returns errUnreadable if LibreOffice writes nothing. env adds environment variables.
func convertWithLibreOffice(ctx context.Context, dir, file string, env ...string) (string, error) {
	out := filepath.Join(dir, "libreoffice")
	if err := os.RemoveAll(out); err != nil {
		return "", err
	}

	file, err := filepath.Abs(file) // a relative name could start with "-"
	if err != nil {
		return "", err
	}

	ctx, cancel := context.WithTimeout(ctx, fileTimeout)
	defer cancel()

	profile := url.URL{Scheme: "file", Path: filepath.ToSlash(filepath.Join(dir, "profile"))}
	//nolint:gosec // a tool for developers
	cmd := exec.CommandContext(
		ctx,
		"soffice",
		"-env:UserInstallation="+profile.String(),
		"--headless",
		"--convert-to",
		"pdf",
		"--outdir",
		out,
		file,
	)

	cmd.Env = append(os.Environ(), env...)
	if err := cmd.Run(); errors.Is(err, exec.ErrNotFound) {
		return "", fmt.Errorf("%w (Debian: packaging/debian-packages.sh office)", err)
	}

	written, _ := os.ReadDir(out) // LibreOffice's exit status is unreliable
	if len(written) == 0 {
		return "", errUnreadable
	}

	return filepath.Join(out, written[0].Name()), nil
}

// referenceText is the text of a file, read in two ways. By default, pdftotext mixes the letters of overlapping cells and
// joins "QĐ-" at the end of a line to the next word. In raw mode, it splits words that use two fonts.
type referenceText struct {
	pages []string
	raw   string
}

func (p poppler) extractFileText(ctx context.Context, file string) (referenceText, error) {
	text, err := p.runTool(ctx, "pdftotext", "-q", "-enc", "UTF-8", "-cropbox", file, "-")
	if err != nil {
		return referenceText{}, err
	}
	raw, err := p.runTool(ctx, "pdftotext", "-q", "-enc", "UTF-8", "-cropbox", "-raw", file, "-")
	pages := strings.Split(string(text), "\f") // each page ends with a form feed
	return referenceText{pages: pages[:len(pages)-1], raw: string(raw)}, err
}

// referenceSignature is pdfsig's result for one signature.
type referenceSignature struct {
	verdict  string
	signedAt time.Time // zero if absent
	end      int       // of the signed bytes
}

// validVerdict means that the signed bytes are unchanged. pdfsig does not examine what was appended to them.
const validVerdict = "Signature is Valid."

// verifySignatures runs pdfsig without checking certificates, which would need the network.
func (p poppler) verifySignatures(ctx context.Context, file string) ([]referenceSignature, error) {
	out, err := p.runTool(ctx, "pdfsig", "-nocert", file)
	if err != nil && !errors.Is(err, errUnreadable) { // pdfsig also fails for a file without signatures
		return nil, err
	}
	return parsePdfsig(string(out)), nil
}

var (
	verdictPattern  = regexp.MustCompile(`Signature Validation: (.*)`)
	timePattern     = regexp.MustCompile(`Signing Time: (.*)`)
	rangeEndPattern = regexp.MustCompile(`Signed Ranges: .* (\d+)\]`)
)

// parsePdfsig returns the signatures in pdfsig's output, earliest first. It omits empty signature fields.
func parsePdfsig(output string) (out []referenceSignature) {
	for _, block := range strings.Split(output, "\nSignature #")[1:] {
		find := func(pattern *regexp.Regexp) string {
			if m := pattern.FindStringSubmatch(block); m != nil {
				return m[1]
			}
			return ""
		}

		s := referenceSignature{verdict: find(verdictPattern)}
		s.end, _ = strconv.Atoi(find(rangeEndPattern)) // absent if the ranges are invalid
		if at, err := time.Parse("Jan 02 2006 15:04:05", find(timePattern)); err == nil && at.Unix() > 0 {
			s.signedAt = at
		}
		if s.verdict != "" {
			out = append(out, s)
		}
	}

	slices.SortStableFunc(out, func(a, b referenceSignature) int { return cmp.Compare(a.end, b.end) })
	return out
}
