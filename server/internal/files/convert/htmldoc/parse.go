// Package htmldoc reads the text files that office systems export under Word and Excel names: HTML, fragments of HTML,
// MHTML and delimited tables. [Parse] returns a [Document], which can fit its page to its tables and be written as
// UTF-8 HTML for LibreOffice.
package htmldoc

import (
	"bytes"
	"encoding/base64"
	"encoding/csv"
	"encoding/hex"
	"errors"
	"io"
	"mime"
	"mime/multipart"
	"net/mail"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
	"golang.org/x/net/html/charset"
	"golang.org/x/text/unicode/norm"
)

// Document is a parsed file. It is not safe for concurrent use.
type Document struct {
	root, head *html.Node
}

var (
	htmlPattern  = regexp.MustCompile(`(?is)<html|^\s*(<\?xml[^>]*>\s*|<!--.*?-->\s*)*<(!doctype html|(head|body|meta|link|style|title|table|div|p|h[1-6]|span|font|center|form|br|b|strong)[\s>/])`)
	mhtmlPattern = regexp.MustCompile(`(?i)^([\w-]+:.*\n([ \t].*\n)*)*content-type:\s*multipart/related`)
)

// Detect reports whether head, the beginning of a file, is in a format that Parse reads. isWhole is true if head is the
// whole file.
func Detect(head []byte, isWhole bool) bool {
	text := DecodeText(head, "")
	if htmlPattern.MatchString(text) || mhtmlPattern.MatchString(text) {
		return true
	}
	if !isWhole {
		text = text[:strings.LastIndexByte(text, '\n')+1]
	}
	return readDelimited(text) != nil
}

// maxTags limits the memory of a parsed file.
const maxTags = 2_000_000

var errTooManyTags = errors.New("the file has too many elements")

// Parse reads a file that Detect accepts.
func Parse(data []byte) (*Document, error) {
	text := DecodeText(data, "")
	var images map[string]string
	switch head := text[:min(len(text), 64<<10)]; {
	case mhtmlPattern.MatchString(head):
		var err error
		if text, images, err = readMHTML(data); err != nil {
			return nil, err
		}
	case !htmlPattern.MatchString(head):
		if strings.Count(text, "\t")+strings.Count(text, ",")+strings.Count(text, ";")+strings.Count(text, "\n") > maxTags {
			return nil, errTooManyTags
		}
		rows := readDelimited(text)
		if rows == nil {
			return nil, errors.New("the file is neither HTML nor a table")
		}
		text = tableHTML(rows)
	}

	if strings.Count(text, "<") > maxTags {
		return nil, errTooManyTags
	}

	root, err := html.Parse(strings.NewReader(text))
	if err != nil {
		return nil, err
	}

	d := &Document{root: root}
	d.normalize(images)
	return d, nil
}

// normalize declares UTF-8, composes accents and embeds the given images.
func (d *Document) normalize(images map[string]string) {
	for _, n := range slices.Collect(d.root.Descendants()) {
		switch {
		case n.Type == html.TextNode:
			n.Data = norm.NFC.String(n.Data)
		case n.DataAtom == atom.Head && d.head == nil:
			d.head = n
		case n.DataAtom == atom.Meta, n.Type == html.CommentNode:
			n.Parent.RemoveChild(n)
		case n.DataAtom == atom.Img:
			for i, a := range n.Attr {
				if name := path.Base(a.Val); a.Key == "src" && images[name] != "" {
					n.Attr[i].Val = images[name]
				}
			}
		}
	}

	meta := &html.Node{
		Type: html.ElementNode,
		Data: "meta",
		Attr: []html.Attribute{{Key: "http-equiv", Val: "Content-Type"}, {Key: "content", Val: "text/html; charset=utf-8"}},
	}

	d.head.InsertBefore(meta, d.head.FirstChild) // the parser always creates a head
}

// Bytes returns the document as UTF-8 HTML. It fails if the result is larger than 256 MiB.
func (d *Document) Bytes() ([]byte, error) {
	var out limitedBuffer
	err := html.Render(&out, d.root)
	return out.data, err
}

// limitedBuffer bounds the output, because a small file can refer to one embedded image many times.
type limitedBuffer struct{ data []byte }

func (b *limitedBuffer) Write(p []byte) (int, error) {
	if len(b.data)+len(p) > 256<<20 {
		return 0, errors.New("the file is too large with its images")
	}
	b.data = append(b.data, p...)
	return len(p), nil
}

// DecodeText converts data to UTF-8. contentType is a MIME type with a charset, or empty. Exports often declare no
// encoding or a wrong one, so valid UTF-8 is taken as such.
func DecodeText(data []byte, contentType string) string {
	encoding, name, _ := charset.DetermineEncoding(data, contentType)
	whole := data[:max(0, len(data)-utf8.UTFMax)] // the last character may be cut
	for len(whole) > 0 && !utf8.RuneStart(data[len(whole)]) {
		whole = whole[:len(whole)-1]
	}

	if !utf8.Valid(whole) || (strings.HasPrefix(name, "utf-16") && bytes.IndexByte(data, 0) >= 0) {
		if decoded, err := encoding.NewDecoder().Bytes(data); err == nil {
			data = decoded
		}
	}

	return strings.TrimPrefix(string(data), "\ufeff")
}

// readMHTML returns the page of a web archive (RFC 2557), and its images as data URLs by file name. If the page is the
// frameset of a workbook, it returns all sheets instead.
func readMHTML(data []byte) (page string, images map[string]string, err error) {
	data = bytes.TrimPrefix(data, []byte("\ufeff"))
	message, err := mail.ReadMessage(bytes.NewReader(data))
	if err != nil {
		return "", nil, err
	}

	_, params, err := mime.ParseMediaType(message.Header.Get("Content-Type"))
	if err != nil {
		return "", nil, err
	}

	images = map[string]string{}
	var sheets strings.Builder
	for parts := multipart.NewReader(message.Body, params["boundary"]); ; {
		part, err := parts.NextRawPart()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return "", nil, err
		}

		content, err := readMIMEPart(part)
		if err != nil {
			return "", nil, err
		}

		kind := part.Header.Get("Content-Type")
		name := path.Base(part.Header.Get("Content-Location"))
		switch {
		case strings.HasPrefix(kind, "image/"):
			images[name] = "data:" + kind + ";base64," + base64.StdEncoding.EncodeToString(content)
		case !strings.HasPrefix(kind, "text/html"):
			// Style sheets and other parts are not used.
		case page == "":
			page = DecodeText(content, kind)
		case strings.HasPrefix(name, "sheet"):
			sheets.WriteString(DecodeText(content, kind))
		}
	}

	if sheets.Len() > 0 {
		page = sheets.String()
	}
	if page == "" {
		return "", nil, errors.New("the web archive has no page")
	}

	return page, images, nil
}

var quotedBytePattern = regexp.MustCompile(`=(?:[ \t]*\r?\n|[0-9A-Fa-f]{2})`)

// readMIMEPart returns the decoded content of a part. Web applications write quoted-printable text without breaking its
// lines, which package mime/quotedprintable rejects.
func readMIMEPart(part *multipart.Part) ([]byte, error) {
	encoding := strings.ToLower(part.Header.Get("Content-Transfer-Encoding"))
	if encoding == "base64" {
		return io.ReadAll(base64.NewDecoder(base64.StdEncoding, part))
	}

	content, err := io.ReadAll(part)
	if encoding == "quoted-printable" {
		content = quotedBytePattern.ReplaceAllFunc(content, func(quoted []byte) []byte {
			decoded, _ := hex.DecodeString(string(quoted[1:])) // empty for a soft line break
			return decoded
		})
	}

	return content, err
}

// readDelimited returns the rows of a table whose cells are separated by tabs, semicolons or commas, or nil. Most rows
// must have the same number of cells; the others are titles and notes.
func readDelimited(text string) [][]string {
	if strings.ContainsFunc(text, func(r rune) bool { return r < ' ' && r != '\t' && r != '\r' && r != '\n' }) {
		return nil
	}

	for _, separator := range "\t;," {
		reader := csv.NewReader(strings.NewReader(text))
		reader.Comma = separator
		reader.FieldsPerRecord = -1
		reader.LazyQuotes = true

		rows, err := reader.ReadAll()
		if err != nil {
			continue
		}

		minCells := 3 // prose has commas too
		if separator == '\t' {
			minCells = 2
		}

		rowsByLength := map[int]int{}
		for _, row := range rows {
			rowsByLength[len(row)]++
			if n := rowsByLength[len(row)]; len(row) >= minCells && n >= 2 && 2*n > len(rows) {
				return rows
			}
		}
	}

	return nil
}

func tableHTML(rows [][]string) string {
	columns := len(slices.MaxFunc(rows, func(a, b []string) int { return len(a) - len(b) }))
	var out strings.Builder
	out.WriteString(`<table border="1" cellspacing="0" cellpadding="3">`)

	for _, row := range rows {
		out.WriteString("<tr>")
		for _, cell := range row {
			if len(row) == 1 {
				out.WriteString(`<td colspan="` + strconv.Itoa(columns) + `">`)
			} else {
				out.WriteString("<td>")
			}
			out.WriteString(html.EscapeString(cell))
		}
	}

	return out.String() + "</table>"
}
