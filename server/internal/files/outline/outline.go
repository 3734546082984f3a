// Package outline finds the headings of a Vietnamese official document in its text: Phần, Chương, Mục, Điều and Phụ lục
// (Decree 30/2020, Appendix I), and numbered headings. It chooses between these and the file's bookmarks. It has no I/O.
package outline

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"phonghop/shared/pagetext"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Heading is an entry of the outline.
type Heading struct {
	protocol.OutlineEntry
	Label string // how it is cited: "Điều 3", or "II.1" for heading 1 below heading II
	Line  int    // index in the page's lines

	rank rank
}

// rank orders the kinds of headings, from the outermost.
type rank int

const (
	appendix rank = iota
	schedule
	part
	chapter
	section
	subsection
	lettered
	roman
	article
	numbered
	subnumbered
)

var keywords = []string{
	appendix: "Phụ lục", schedule: "Biểu", part: "Phần", chapter: "Chương",
	section: "Mục", subsection: "Tiểu mục", article: "Điều",
}

var (
	// keywordPattern matches lower-case text without accents. Recognition reads I as l, 1 or |, II as H, 5 as S or §,
	// and u as n.
	keywordPattern = regexp.MustCompile(`^(phu luc|bieu|phan|chuong|muc|tieu muc|die[un]) ?` +
		`((?:so )?\d{1,3}(?:\.\d+)?[a-z]?|(?:so )?[ivxlh|\d§s]{1,6}|thu ?(?:nhat|hai|ba|tu|nam|sau|bay|tam|chin|muoi)|[a-e]|)( ?[.:,–-] ?| |$)`)
	numberPattern = regexp.MustCompile(`^(?:(\d{1,2}\.\d{1,2})\.?|(\d{1,2}|[IVXHl|1]{1,5}|[A-E]) ?[.,/–-]) ?(\p{Lu}.*)`)
	romanRepairer = strings.NewReplacer("l", "I", "L", "I", "1", "I", "|", "I", "H", "II")
)

const (
	maxTitleLines = 4
	maxTitleWords = 30
)

// Find returns the headings in reading order.
func Find(pages []pagetext.Page) []Heading {
	var out, parents []Heading
	lines := linesOf(pages)
	quotedUntil := -1
	for i, l := range lines {
		quotedUntil = max(quotedUntil, endOfQuotation(lines, i))
		if i <= quotedUntil {
			continue
		}

		h, ok := keywordHeading(lines, i)
		if !ok {
			h, ok = numberedHeading(lines, i, parents)
		}
		if !ok || l.isInContents || isInTable(lines, i) {
			continue
		}

		parents = slices.DeleteFunc(parents, func(p Heading) bool { return p.rank >= h.rank })
		if at := slices.IndexFunc(parents, func(p Heading) bool { return p.rank == roman }); at >= 0 && h.rank >= numbered {
			h.Label = parents[at].Label + "." + h.Label
		}

		h.Page = l.page
		h.Line = l.index
		h.Level = len(parents)
		parents, out = append(parents, h), append(out, h)
	}

	return out
}

// splitKeyword splits a line such as "Điều 3. Hiệu lực" into its heading without a title, the separator and the rest.
func splitKeyword(l line) (h Heading, separator, rest string, ok bool) {
	if !pagetext.StartsWithCapital(l.text) {
		return h, "", "", false
	}

	m := keywordPattern.FindStringSubmatch(text.LowerWithoutAccents(l.text))
	runes := []rune(l.text)
	if m == nil || len([]rune(m[0])) > len(runes) {
		return h, "", "", false
	}

	m[1] = strings.Replace(m[1], "dien", "dieu", 1)
	h.rank = rank(slices.IndexFunc(keywords, func(k string) bool { return text.LowerWithoutAccents(k) == m[1] }))
	keyword := string(runes[:len(m[1])])
	end := len([]rune(m[0]))

	number := strings.TrimSpace(string(runes[len(m[1]) : end-len([]rune(m[3]))]))
	switch {
	case strings.Contains(number, " "): // "THỨ NHẤT", "SỐ II"
		if word, n, _ := strings.Cut(number, " "); strings.Trim(n, "IVX") == "" {
			number = strings.ToLower(word) + " " + n
		} else {
			number = strings.ToLower(number)
		}
	case l.isRecognized && h.rank == article:
		number = strings.NewReplacer("l", "1", "I", "1", "|", "1", "O", "0", "S", "5").Replace(number)
	case l.isRecognized && strings.ContainsAny(number, "IVXHl|"):
		number = romanRepairer.Replace(number)
	}

	h.Label = strings.TrimSpace(keywords[h.rank] + " " + number)
	isKeyword := strings.EqualFold(keyword, keywords[h.rank]) || (l.isRecognized && !strings.EqualFold(keyword, "mức"))
	return h, strings.TrimSpace(m[3]), string(runes[end:]), isKeyword && (number != "" || h.rank == appendix)
}

func keywordHeading(lines []line, i int) (Heading, bool) {
	l := lines[i]
	h, separator, rest, ok := splitKeyword(l)
	if !ok || (rest != "" && !pagetext.StartsWithCapital(rest)) {
		return h, false
	}

	_, _, _, isList := splitKeyword(line{text: rest}) // "Điều 5, Điều 6"
	runsOnInPlainType := separator == "" && !l.isBold
	hasTypedComma := separator == "," && !l.isRecognized
	isReference := rest != "" && !pagetext.IsMostlyCapitals(rest) && (runsOnInPlainType || hasTypedComma)
	if isList || isReference || continuesSentence(lines, i) {
		return h, false
	}

	h.Title = strings.TrimSuffix(h.Label+". "+titleFrom(lines, i, rest), ". ")
	return h, true
}

func numberedHeading(lines []line, i int, parents []Heading) (h Heading, ok bool) {
	l := lines[i]
	m := numberPattern.FindStringSubmatch(l.text)
	if m == nil || continuesSentence(lines, i) {
		return h, false
	}

	isBelow := func(r rank) bool {
		return slices.ContainsFunc(parents, func(p Heading) bool { return p.rank == r })
	}

	h.Label = m[1] + m[2]
	if l.isRecognized && m[1] == "" && pagetext.IsMostlyCapitals(m[3]) {
		h.Label = romanRepairer.Replace(h.Label)
	}

	switch {
	case strings.Trim(h.Label, "IVX") == "":
		h.rank = roman
		ok = l.isBold || pagetext.IsMostlyCapitals(m[3]) || standsAlone(lines, i)
	case !unicode.IsDigit(rune(h.Label[0])):
		h.rank = lettered
		ok = pagetext.IsMostlyCapitals(m[3])
	case isBelow(article): // a clause
	case m[1] != "":
		h.rank = subnumbered
		ok = l.isBold
	default:
		ok = l.isBold || (isBelow(roman) && standsAlone(lines, i))
		h.rank = numbered
	}

	h.Title = h.Label + ". " + titleFrom(lines, i, m[3])
	return h, ok
}

// standsAlone reports whether line i looks like a heading although it is not bold: it is no sentence, no field of a
// form and no item of a list.
func standsAlone(lines []line, i int) bool {
	if i+1 == len(lines) || pagetext.EndsSentence(lines[i].text) || strings.ContainsAny(lines[i].text, ":…") || lines[i].isFull {
		return false
	}
	isItem := func(l line) bool {
		m := numberPattern.FindStringSubmatch(l.text)
		hasSameKindOfLabel := pagetext.StartsWithCapital(l.text) == pagetext.StartsWithCapital(lines[i].text)
		return m != nil && m[1] == "" && !pagetext.IsMostlyCapitals(m[3]) && hasSameKindOfLabel
	}
	return !isItem(lines[i+1]) && (i == 0 || !isItem(lines[i-1]))
}

// titleFrom completes the title that starts on line i. An article without a title gets its first words.
func titleFrom(lines []line, i int, title string) string {
	for n := i + 1; n < min(len(lines), i+1+maxTitleLines) && continuesTitle(title, lines[n-1], lines[n]); n++ {
		title += " " + lines[n].text
	}
	words := strings.Fields(strings.TrimRight(title, ".:;/ "))
	if len(words) > maxTitleWords {
		return strings.Join(words[:maxTitleWords], " ") + "…"
	}
	return strings.Join(words, " ")
}

var itemPattern = regexp.MustCompile(`^(\PL|\pL\))`)

func continuesTitle(title string, last, next line) bool {
	_, separator, rest, isKeyword := splitKeyword(next)
	switch {
	case isKeyword && (separator != "" || rest == ""), numberPattern.MatchString(next.text), pagetext.EndsSentence(title):
		return false
	case title == "":
		return pagetext.StartsWithCapital(next.text) && (next.isBold || pagetext.IsMostlyCapitals(next.text))
	case next.page != last.page || next.box.Top()-last.box.Bottom() > last.box.Height():
		return false
	case pagetext.IsMostlyCapitals(title):
		return pagetext.IsMostlyCapitals(next.text)
	case last.isBold:
		return next.isBold && (last.isFull || startsMidSentence(next.text))
	}

	isOutdented := next.box.Left() < last.box.Left()-last.box.Height()
	return last.isFull && (isOutdented || startsMidSentence(next.text))
}

// startsMidSentence reports whether a line starts with neither a capital nor the label of a list item.
func startsMidSentence(s string) bool {
	return !pagetext.StartsWithCapital(s) && !itemPattern.MatchString(s)
}
