package htmldoc

import (
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
)

func TestExportsAreRead(t *testing.T) {
	utf16 := func(text string) string {
		out, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(text)
		return out
	}
	archive := func(parts ...string) string {
		return "MIME-Version: 1.0\r\nContent-Type: multipart/related;\r\n boundary=\"b\"\r\n\r\n--b\r\n" +
			strings.Join(parts, "\r\n--b\r\n") + "\r\n--b--\r\n"
	}
	page := func(name, body string) string {
		return "Content-Location: file:///C:/x/" + name +
			"\r\nContent-Transfer-Encoding: quoted-printable\r\nContent-Type: text/html\r\n\r\n" + body
	}
	for name, c := range map[string]struct{ file, wantText, wantHTML string }{
		"fragment":       {"\r\n<div><table><tr><td>Đơn <b>vị</b><td>1</table><p style='display:none'>ẩn</div>", "Đơn vị|1", ""},
		"wrong charset":  {`<meta charset="windows-1252"><p>Đơn vị</p>`, "Đơn vị", "charset=utf-8"},
		"late UTF-8":     {"<style>" + strings.Repeat(" ", 2000) + "</style><p>Đơn vị</p>", "Đơn vị", ""},
		"windows-1258":   {"<meta charset=windows-1258><p>\xd0\xf5n vi\xf2</p>", "Đơn vị", ""},
		"UTF-16":         {utf16("<table><tr><td>Đơn vị</table>"), "Đơn vị", ""},
		"tabs in UTF-16": {utf16("Biểu 1\r\nMã\tTên\r\n01\t<Hà>\r\n"), "Biểu 1|Mã|Tên|01|<Hà>", ""},
		"semicolons":     {"a;b;c\n1,5;2;\"x;y\"\n", "a|b|c|1,5|2|x;y", ""},
		"Word archive": {
			archive(
				page("a.htm", "<html><p>H=C3=A0<img src=3D\"x/i.png\">"),
				"Content-Location: x/i.png\r\nContent-Type: image/png\r\nContent-Transfer-Encoding: base64\r\n\r\nAAEC",
			),
			"Hà",
			"data:image/png;base64,AAEC",
		},
		"workbook archive": {
			archive(
				page("a.htm", "<html><frameset></frameset>"),
				page("sheet001.htm", "<html><p>1</html>"),
				page("tabstrip.htm", "x"),
				page("sheet002.htm", "<html><p>2</html>"),
			),
			"1|2",
			"",
		},
	} {
		d, err := Parse([]byte(c.file))
		if !Detect([]byte(c.file), true) || err != nil {
			t.Errorf("%s is not accepted: %v", name, err)
			continue
		}

		var texts []string
		for _, p := range d.Passages() {
			texts = append(texts, p.Text)
		}

		out, err := d.Bytes()
		if got := strings.Join(texts, "|"); got != c.wantText || err != nil || !strings.Contains(string(out), c.wantHTML) {
			t.Errorf("%s: text = %q, error = %v, HTML = %s", name, got, err, out)
		}
	}
}

func TestOtherFilesAreNotDetected(t *testing.T) {
	for _, file := range []string{"", "chữ", "Kính gửi anh, chị\nXin chào, cảm ơn\n", "a\tb\x00\nc\td\n", `<?xml version="1.0"?><svg/>`} {
		if Detect([]byte(file), true) {
			t.Errorf("%q is detected", file)
		}
	}
}

func TestFitPage(t *testing.T) {
	cells := func(n int) string { return "<tr>" + strings.Repeat("<td>1.234.567.000", n) }
	for table, want := range map[string]string{
		"<table width=100%>" + cells(3):                  "",
		"<table>" + cells(7):                             "size:841.9pt 595.3pt",
		"<table><tr><td><table>" + cells(7):              "size:841.9pt 595.3pt",
		"<table style='width:1915pt'>" + cells(2):        "size:2000.0pt 1414.2pt",
		"<table><tr><td colspan=99999999 width=9999999>": "size:8000.0pt",
	} {
		d, err := Parse([]byte(table))
		if err != nil {
			t.Fatal(err)
		}
		d.FitPage()
		if out, _ := d.Bytes(); strings.Contains(string(out), "@page") != (want != "") || !strings.Contains(string(out), want) {
			t.Errorf("want %q in %s", want, out)
		}
	}
}
