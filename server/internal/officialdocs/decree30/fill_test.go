package decree30

import (
	"archive/zip"
	"bytes"
	"errors"
	"strings"
	"testing"
)

// customTemplate returns a DOCX template with the given body XML.
func customTemplate(t *testing.T, body string) []byte {
	t.Helper()
	var out bytes.Buffer

	z := zip.NewWriter(&out)
	for name, text := range map[string]string{
		"word/document.xml":     `<w:document ` + wordNamespaces + `><w:body>` + body + `</w:body></w:document>`,
		"word/media/image1.png": "PNG",
	} {
		f, err := z.Create(name)
		if err == nil {
			_, err = f.Write([]byte(text))
		}
		if err != nil {
			t.Fatal(err)
		}
	}

	if err := z.Close(); err != nil {
		t.Fatal(err)
	}

	return out.Bytes()
}

// Fill keeps the formatting of the template. This is true even where Word has split a field's name across several text
// runs.
func TestFill(t *testing.T) {
	fields := sampleDocument().Fields()
	for name, c := range map[string]struct{ body, want string }{
		"in one run": {
			`<w:p><w:r><w:t>Số: {{SỐ}}.</w:t></w:r></w:p>`,
			`<w:p><w:r><w:t xml:space="preserve">Số: 07/TB-VP.</w:t></w:r></w:p>`,
		},
		"cut into runs": {
			`<w:p><w:r><w:t>Số {</w:t></w:r><w:proofErr/><w:r><w:rPr><w:b/></w:rPr><w:t>{ s</w:t></w:r><w:r><w:t>ố }} x</w:t></w:r></w:p>`,
			`Số 07/TB-VP</w:t></w:r><w:proofErr/><w:r><w:rPr><w:b/></w:rPr><w:t xml:space="preserve"></w:t></w:r><w:r><w:t xml:space="preserve"> x</w:t>`,
		},
		"escaped": {`<w:p><w:r><w:t>{{Địa điểm}}</w:t></w:r></w:p>`, `Phòng họp &lt;số 1&gt; &amp; `},
		"unknown": {`<w:p><w:r><w:t>{{số}} {{x &amp; y}}</w:t></w:r></w:p>`, `07/TB-VP …………<`},
		"several at once": {
			`<w:p w14:paraId="1"><w:pPr><w:jc/></w:pPr><w:r><w:t>{{nơi nhận}}</w:t></w:r></w:p>`,
			`<w:p w14:paraId="1"><w:pPr><w:jc/></w:pPr><w:r><w:t xml:space="preserve">- Như trên;</w:t></w:r></w:p><w:p><w:pPr><w:jc/></w:pPr><w:r><w:t xml:space="preserve">- Lưu: VT.</w:t></w:r></w:p>`,
		},
	} {
		var out bytes.Buffer
		if err := Fill(&out, customTemplate(t, c.body), fields); err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}

		z, err := zip.NewReader(bytes.NewReader(out.Bytes()), int64(out.Len()))
		if err != nil || len(z.File) != 2 {
			t.Fatalf("%s: %v", name, err)
		}
		if got := readXMLPart(t, out.Bytes(), "word/document.xml"); !strings.Contains(got, c.want) {
			t.Errorf("%s: no %s in\n%s", name, c.want, got)
		}
	}
}

func TestFillRejectsInvalidTemplates(t *testing.T) {
	fields := sampleDocument().Fields()
	fields["toan van"] = []Line{plainLine(strings.Repeat("x", maxFilledPartBytes/2))}
	for name, file := range map[string][]byte{
		"no archive":                []byte("x"),
		"no field":                  customTemplate(t, `<w:p><w:r><w:t>Số</w:t></w:r></w:p>`),
		"a field that nobody knows": customTemplate(t, `<w:p><w:r><w:t>{{x}}</w:t></w:r></w:p>`),
		"far too much":              customTemplate(t, strings.Repeat(`<w:p><w:r><w:t>{{toàn văn}}</w:t></w:r></w:p>`, 3)),
	} {
		if err := Fill(&bytes.Buffer{}, file, fields); !errors.Is(err, ErrTemplate) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// For any input, Fill must either produce a filled-in document or reject the input as an invalid template.
func FuzzFill(f *testing.F) {
	f.Add(`<w:p><w:r><w:t>{{số}}</w:t></w:r></w:p>`)
	f.Add(`<w:p/><w:p a="1"><w:t>{</w:t><w:t xml:space="preserve">{nơi nhận}</w:t></w:p><w:t>}</w:t></w:p>`)
	fields := sampleDocument().Fields()

	f.Fuzz(func(t *testing.T, body string) {
		var out bytes.Buffer
		if err := Fill(&out, customTemplate(t, body), fields); err != nil && !errors.Is(err, ErrTemplate) {
			t.Error(err)
		}
	})
}
