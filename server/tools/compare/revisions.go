package main

import (
	"fmt"
	"html"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"
)

// This file revises the XML of a Word document as offices do, for markTrial.

// revision returns a document unchanged if that has no place for it. Without apply, it stands for a scan.
type revision struct {
	name  string
	apply func(xml string, random *rand.Rand) string
}

var revisions = []revision{
	{"figure", repeatedly(12, withoutQuotation(editWord(hasDigit, func(w string) (string, string) { return changeDigit(w), "" })))},
	{"sentence", repeatedly(4, addSentence, withoutQuotation(edits[2].apply), removeParagraph)},
	{"article", repeatedly(3, addSimilarArticle)},
	{"font", changeFont},
	{"row", repeatedly(3, addSimilarRow, withoutQuotation(removeRow))},
	{"scan", nil},
	{"order", repeatedly(4, withoutQuotation(swapParagraphs))},
}

func withoutQuotation(apply func(string, *rand.Rand) (string, string)) func(string, *rand.Rand) string {
	return func(xml string, random *rand.Rand) string {
		xml, _ = apply(xml, random)
		return xml
	}
}

func repeatedly(count int, steps ...func(string, *rand.Rand) string) func(string, *rand.Rand) string {
	return func(xml string, random *rand.Rand) string {
		for _, step := range slices.Repeat(steps, count) {
			xml = step(xml, random)
		}
		return xml
	}
}

var (
	shadePattern    = regexp.MustCompile(`<w:shd w:val="clear" w:fill="([0-9A-F]{6})"/>`)
	oldShadePattern = regexp.MustCompile(`<w:(shd|highlight) [^>]*/>`)
	articlePattern  = regexp.MustCompile(`^Điều \d+`)
	fontPattern     = regexp.MustCompile(`<w:rFonts [^>]*/>|<w:sz w:val="\d+"/>`)
)

// maxShades is the number of colours of shadeOf.
const maxShades = 10 * 10 * 10

// shadeOf returns the nth pale colour, as RRGGBB. None is grey.
func shadeOf(n int) string {
	return fmt.Sprintf("%02X%02X%02X", 225+n%10*3, 226+n/10%10*3, 227+n/100*3)
}

// shadePassages gives a few words in each of many paragraphs a background colour of their own. It returns the colours of those that begin
// their paragraph.
func shadePassages(xml string, random *rand.Rand) (_ string, startsParagraph map[string]bool) {
	const maxPassages, maxWords = 80, 14
	xml = oldShadePattern.ReplaceAllString(xml, "")
	startsParagraph = map[string]bool{}
	paragraphs := findAll(paragraphPattern, xml)
	for _, p := range slices.Backward(paragraphs) {
		paragraph := xml[p[0]:p[1]]
		runs := runPattern.FindAllStringSubmatchIndex(paragraph, -1)
		if len(runs) == 0 || strings.Contains(paragraph, "<w:txbx") || random.IntN(len(paragraphs)) >= maxPassages {
			continue
		}

		at := runs[random.IntN(len(runs))]
		words := strings.Split(paragraph[at[4]:at[5]], " ")
		from := 1 + random.IntN(max(len(words)-2, 1))
		if textOf(paragraph[:at[0]]) == "" && random.IntN(2) == 0 {
			from = 0
		}

		to := min(from+1+random.IntN(maxWords), len(words))
		if to == len(words) && textOf(paragraph[at[1]:]) != "" { // the next run may continue the word
			to--
		}
		if to <= from {
			continue
		}

		shade := shadeOf(len(startsParagraph) % maxShades)
		startsParagraph[shade] = from == 0
		run := func(text, property string) string {
			properties := paragraph[max(at[2], 0):max(at[3], 0)] + property
			return `<w:r><w:rPr>` + properties + `</w:rPr><w:t xml:space="preserve">` + text + `</w:t></w:r>`
		}
		text := strings.Join(words, " ")
		start := len(strings.Join(words[:from], " ")) + min(from, 1)
		end := len(strings.Join(words[:to], " "))
		shaded := run(text[:start], "") + run(text[start:end], `<w:shd w:val="clear" w:fill="`+shade+`"/>`) + run(text[end:], "")
		xml = xml[:p[0]+at[0]] + shaded + xml[p[0]+at[1]:]
	}

	return xml, startsParagraph
}

// shadedTexts returns the words of each passage, by its colour.
func shadedTexts(xml string) map[string]string {
	out := map[string]string{}
	for _, run := range runPattern.FindAllStringSubmatch(xml, -1) {
		if shade := shadePattern.FindStringSubmatch(run[1]); shade != nil {
			out[shade[1]] += run[2]
		}
	}
	for shade, text := range out {
		out[shade] = strings.Join(strings.Fields(norm.NFC.String(html.UnescapeString(text))), " ")
	}
	return out
}

func addSentence(xml string, random *rand.Rand) string {
	const sentence = "và báo cáo Ủy ban nhân dân trước khi trình Hội đồng nhân dân xem xét tại kỳ họp gần nhất "
	xml, _ = editWord(isPlainWord, func(w string) (string, string) { return sentence + w, "" })(xml, random)
	return xml
}

// bodyParagraphs returns the paragraphs that follow another one directly, and do not end a section or a cell.
func bodyParagraphs(xml string) [][]int {
	return slices.DeleteFunc(findAll(paragraphPattern, xml), func(p []int) bool {
		return !strings.HasSuffix(xml[:p[0]], "</w:p>") || strings.HasPrefix(xml[p[1]:], "</w:tc>") ||
			strings.Contains(xml[p[0]:p[1]], "<w:sectPr") || strings.Contains(xml[p[0]:p[1]], "<w:drawing")
	})
}

func removeParagraph(xml string, random *rand.Rand) string {
	all := bodyParagraphs(xml)
	if len(all) == 0 {
		return xml
	}
	p := all[random.IntN(len(all))]
	return xml[:p[0]] + xml[p[1]:]
}

// similarCopy returns a part without its shades, and with other figures and one other word. ok is false if it has no word to change.
func similarCopy(part string, random *rand.Rand) (_ string, ok bool) {
	part = textPattern.ReplaceAllStringFunc(shadePattern.ReplaceAllString(part, ""), func(element string) string {
		start := strings.Index(element, ">") + 1
		words := strings.Split(strings.TrimSuffix(element[start:], "</w:t>"), " ")
		for i, w := range words {
			if hasDigit(w) {
				words[i] = changeDigit(w)
			}
		}
		return element[:start] + strings.Join(words, " ") + "</w:t>"
	})

	part, changed := edits[0].apply(part, random)
	return part, changed != ""
}

// addSimilarArticle puts a similar copy of an article, or else of a long paragraph, before or after it.
func addSimilarArticle(xml string, random *rand.Rand) string {
	all := bodyParagraphs(xml)
	startsArticle := func(p []int) bool { return articlePattern.MatchString(textOf(xml[p[0]:p[1]])) }
	hasArticles := slices.ContainsFunc(all, startsArticle)
	for _, first := range random.Perm(len(all)) {
		last := first
		for hasArticles && last+1 < len(all) && all[last+1][0] == all[last][1] && !startsArticle(all[last+1]) {
			last++
		}

		part := xml[all[first][0]:all[last][1]]
		if similar, ok := similarCopy(part, random); ok && len(textOf(part)) > 60 && hasArticles == startsArticle(all[first]) {
			at := []int{all[first][0], all[last][1]}[random.IntN(2)]
			return xml[:at] + similar + xml[at:]
		}
	}
	return xml
}

func addSimilarRow(xml string, random *rand.Rand) string {
	all := findAll(rowPattern, xml)
	for _, n := range random.Perm(max(len(all)-1, 0)) {
		at := all[n+1]
		row := xml[at[0]:at[1]]
		if similar, ok := similarCopy(row, random); ok && all[n][1] == at[0] && !strings.Contains(row, "<w:tbl>") {
			return xml[:at[0]] + similar + xml[at[0]:]
		}
	}
	return xml
}

func changeFont(xml string, _ *rand.Rand) string {
	const font = `<w:rFonts w:ascii="Arial" w:hAnsi="Arial" w:cs="Arial"/><w:sz w:val="25"/>`
	xml = strings.ReplaceAll(fontPattern.ReplaceAllString(xml, ""), "<w:rPr>", "<w:rPr>"+font)
	return regexp.MustCompile(`(<w:r(?: [^>]*)?>)(<w:t[ >])`).ReplaceAllString(xml, "$1<w:rPr>"+font+"</w:rPr>$2")
}
