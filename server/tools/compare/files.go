package main

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"phonghop/server/internal/files/convert/textcheck"
	"phonghop/server/internal/files/document"
)

// The kinds of difference, as the report names them.
const (
	kindRefused        = "refused"
	kindPages          = "pages"
	kindWords          = "missing words"
	kindNumbers        = "missing numbers"
	kindWarning        = "warning"
	kindSignatureCount = "signature count"
	kindVerdict        = "signature verdict"
	kindSigningTime    = "signing time"
	kindPageContent    = "page content"
)

// difference is one way in which the server's result for a file differs from that of the reference programs.
type difference struct {
	kind, detail string
	reason       string // why the difference is intended; empty if it is not known to be
}

// compareContent compares the server's result for a file with the reference text.
func compareContent(ours uploadResult, theirs referenceText, isWorkbook bool) (out []difference) {
	samePages := len(ours.pages) == len(theirs.pages)
	if !samePages {
		d := difference{kind: kindPages, detail: fmt.Sprintf("%d, reference %d", len(ours.pages), len(theirs.pages))}
		if isWorkbook {
			d.reason = "the server fits sheets to the width of a page"
		}
		out = append(out, d)
	}

	if samePages {
		theirs, out = withoutScannedPages(ours, theirs)
	}

	// Headers and page numbers repeat on each page, so repetitions count only if the pages are the same.
	words, numbers := findMissing(strings.Join(ours.pages, "\n"), theirs, samePages)
	if len(words) > 0 {
		d := difference{kind: kindWords, detail: formatFirstWords(words)}
		if ours.info.LegacyTextConverted {
			d.reason = "the server converts TCVN3 and VNI text to Unicode"
		}
		out = append(out, d)
	}

	if len(numbers) > 0 {
		out = append(out, difference{kind: kindNumbers, detail: formatFirstWords(numbers)})
	}

	if n := ours.info.MissingTextCount; n > 0 {
		detail := fmt.Sprintf("the secretary is told of missing text in %d places", n)
		for _, loss := range ours.info.MissingText {
			detail += fmt.Sprintf("\n    %s %s %q: %s", loss.Place, loss.Ref, loss.Start, loss.Words)
		}
		d := difference{kind: kindWarning, detail: detail}
		if len(words)+len(numbers) == 0 {
			d.reason = "the reference lacks this text too"
		}
		out = append(out, d)
	}

	return out
}

// withoutScannedPages empties the reference's pages that the server takes for scans. It returns a difference if the
// server dropped text there.
func withoutScannedPages(ours uploadResult, theirs referenceText) (_ referenceText, out []difference) {
	theirs.pages = slices.Clone(theirs.pages)
	var dropped []string
	for _, i := range ours.scans {
		if strings.TrimSpace(ours.pages[i]) == "" && strings.TrimSpace(theirs.pages[i]) != "" {
			dropped = append(dropped, strconv.Itoa(i+1))
			theirs.pages[i] = ""
		}
	}

	if len(dropped) > 0 {
		out = append(out, difference{
			kind:   kindWords,
			detail: "all on pages " + formatFirstWords(dropped),
			reason: "the server drops the garbled text of a scan, and recognises it again",
		})
	}

	return theirs, out
}

var wordOrNumberPattern = regexp.MustCompile(`\pL+|\d+(?:[.,]\d+)*`)

// lookalikeReplacer makes the corrections that the server makes in extracted text.
var lookalikeReplacer = strings.NewReplacer("ƣ", "ư", "ð", "đ")

// findMissing returns the words and the numbers that both readings of the reference have, and that our text lacks.
func findMissing(ours string, theirs referenceText, countRepetitions bool) (words, numbers []string) {
	normalize := func(s string) string { return lookalikeReplacer.Replace(strings.ToLower(norm.NFC.String(s))) }
	var source []textcheck.Passage

	inRaw := map[string]int{}
	for _, word := range wordOrNumberPattern.FindAllString(normalize(theirs.raw), -1) {
		if countRepetitions || inRaw[word] == 0 {
			inRaw[word]++
		}
	}

	for _, word := range wordOrNumberPattern.FindAllString(normalize(strings.Join(theirs.pages, "\n")), -1) {
		inRaw[word]--
		if inRaw[word] >= 0 {
			source = append(source, textcheck.Passage{Text: word})
		}
	}

	for _, loss := range textcheck.Compare(source, normalize(ours)) {
		if strings.ContainsFunc(loss.Words, unicode.IsLetter) {
			words = append(words, loss.Words)
		} else {
			numbers = append(numbers, loss.Words)
		}
	}

	return words, numbers
}

// compareSignatures compares the server's results with pdfsig's. Both lists start with the earliest signature.
func compareSignatures(ours []document.Signature, theirs []referenceSignature) (out []difference) {
	if len(ours) != len(theirs) {
		d := difference{kind: kindSignatureCount, detail: fmt.Sprintf("%d, pdfsig %d", len(ours), len(theirs))}
		if len(theirs) == 0 &&
			!slices.ContainsFunc(ours, func(s document.Signature) bool { return s.State != document.SignatureRewritten }) {
			d.reason = "pdfsig does not find signatures that a rewritten file no longer lists in its form"
		}
		return []difference{d}
	}

	var localAsUTC []string
	for i, s := range ours {
		if (s.State == document.SignatureIntact) != (theirs[i].verdict == validVerdict) {
			out = append(out, difference{
				kind:   kindVerdict,
				detail: fmt.Sprintf("signature %d is %q, pdfsig: %s", i+1, s.State, theirs[i].verdict),
			})
		}

		detail := fmt.Sprintf("signature %d at %s UTC, pdfsig %s",
			i+1, s.SignedAt.Format(time.DateTime), theirs[i].signedAt.Format(time.DateTime))
		switch later := theirs[i].signedAt.Sub(s.SignedAt); {
		case (later - 7*time.Hour).Abs() < timeTolerance:
			localAsUTC = append(localAsUTC, detail)
		case later.Abs() > timeTolerance:
			out = append(out, difference{kind: kindSigningTime, detail: detail})
		}
	}

	if n := len(localAsUTC); n > 0 {
		out = append(out, difference{
			kind:   kindSigningTime,
			detail: fmt.Sprintf("%s (%d such signatures)", localAsUTC[0], n),
			reason: "the signing tool labelled Vietnamese time as UTC",
		})
	}

	return out
}

// timeTolerance is how much the two times that one signature states may differ.
const timeTolerance = 30 * time.Minute
