package outline

import (
	"regexp"
	"slices"
	"strings"

	"phonghop/shared/pagetext"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Choose returns the outline of a document: the file's own bookmarks, or the headings in its text.
//
// Word and LibreOffice make a bookmark of each paragraph with a heading style, and offices use these styles for layout. So the
// bookmarks are judged by their titles, whichever program made them. Those of the document's form are removed. The rest are chosen
// unless they lack more of the headings than they add, or some were removed and the rest skip the body. If none was removed and they
// add ten or more, they are always chosen, because a collection of decisions has a bookmark for each decision and none for its articles.
func Choose(bookmarks []protocol.OutlineEntry, headings []Heading) []protocol.OutlineEntry {
	const minDeliberateEntries = 10
	kept := withoutForm(bookmarks)
	lacking, added := compare(kept, headings)

	isUsedForLayout := len(kept) < len(bookmarks)
	addsMore := lacking < added && (!isUsedForLayout || !skipsBody(kept, headings))
	winsTie := lacking == added && !isUsedForLayout
	isDeliberate := added >= minDeliberateEntries*fullWeight && !isUsedForLayout
	if len(headings) == 0 || addsMore || winsTie || isDeliberate {
		return kept
	}

	entries := make([]protocol.OutlineEntry, len(headings))
	for i, h := range headings {
		entries[i] = h.OutlineEntry
	}

	return entries
}

// skipsBody reports whether the document has divisions, and no bookmark after the title page precedes the last of them. The bookmarks
// then cover only an annex.
func skipsBody(bookmarks []protocol.OutlineEntry, headings []Heading) bool {
	for _, last := range slices.Backward(headings) {
		if last.isDivision() {
			return !slices.ContainsFunc(bookmarks, func(b protocol.OutlineEntry) bool { return b.Page > 1 && b.Page <= last.Page })
		}
	}
	return false
}

// The fixed parts of a document's form (Decree 30/2020, Appendix I).
var (
	// openingPattern and signerPattern match a text.FoldedForm.
	openingPattern = regexp.MustCompile(`^(cong hoa xa hoi chu nghia viet nam$|doc lap tu do hanh phuc$|kinh gui\b)`)
	signerPattern  = regexp.MustCompile(`^(pho )?(chu tich|giam doc|chanh van phong|bi thu|bo truong|truong ban)$`)
	// closingPattern matches the first line of the recipients or of a signature, such as "TM. ỦY BAN NHÂN DÂN".
	closingPattern = regexp.MustCompile(`^((?i:nơi nhận) ?(:|$)|(TM|KT|TL|TUQ)\.)`)
)

// withoutForm removes the bookmarks without words, those of the letterhead, and those from the recipients or the signature to the
// end of their page.
func withoutForm(bookmarks []protocol.OutlineEntry) (kept []protocol.OutlineEntry) {
	closingPage := 0
	for _, b := range bookmarks {
		key := text.FoldedForm(b.Title)
		isSigner := pagetext.IsCapitals(b.Title) && signerPattern.MatchString(key)
		isClosing := isSigner || closingPattern.MatchString(text.RepairLetters(b.Title))
		if isClosing {
			closingPage = b.Page
		}

		isAfterClosing := closingPage > 0 && b.Page == closingPage
		if !isClosing && !isAfterClosing && key != "" && !openingPattern.MatchString(key) {
			kept = append(kept, b)
		}
	}

	return kept
}

// Weights for compare. A bookmarked document often leaves out its annexes and lowest headings on purpose, but not an article.
const (
	minorWeight = 1
	fullWeight  = 4
)

// isDivision reports whether a heading is one of those into which the body is divided, from a part to an article.
func (h Heading) isDivision() bool { return h.rank >= part && h.rank <= article }

// compare returns the weight of the headings that have no bookmark, and that of the bookmarks that are further headings.
func compare(bookmarks []protocol.OutlineEntry, headings []Heading) (lacking, added int) {
	keys := make([]string, len(bookmarks))
	for i, b := range bookmarks {
		keys[i] = text.FoldedForm(b.Title) + " "
	}

	isFound := make([]bool, len(bookmarks))
	for _, h := range headings {
		_, name, _ := strings.Cut(h.Title, ". ")
		whole := text.FoldedForm(h.Title) + " "
		name = text.FoldedForm(name) + " "

		isBookmarked := false
		for i, key := range keys {
			if bookmarks[i].Page != h.Page {
				continue
			}

			// Either may be cut short, and a bookmark may lack an automatic number.
			if strings.HasPrefix(whole, key) || strings.HasPrefix(key, whole) || strings.HasPrefix(key, name) {
				isFound[i] = true
				isBookmarked = true
			}
		}

		if !isBookmarked && h.isDivision() {
			lacking += fullWeight
		} else if !isBookmarked {
			lacking += minorWeight
		}
	}

	isDivided := slices.ContainsFunc(headings, Heading.isDivision)
	for i, b := range bookmarks {
		_, isPageNumber := pagetext.PageNumber(b.Title) // scanners add these
		isTitle := isDivided && b.Page == 1             // the kind, the subject and the issuer of the document
		if !isFound[i] && !isPageNumber && !isTitle && !pagetext.EndsSentence(b.Title) {
			added += fullWeight
		}
	}

	return lacking, added
}
