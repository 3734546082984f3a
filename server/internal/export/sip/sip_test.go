package sip

import (
	"io"
	"testing"
)

func TestOnlyAConformanceClaimMakesAFilePDFA(t *testing.T) {
	for metadata, want := range map[string]bool{
		`<pdfaid:part>2</pdfaid:part>`:       true,
		`<rdf:Description pdfaid:part="1"/>`: true,
		`<pdfaSchema:namespaceURI>http://www.aiim.org/pdfa/ns/id/</pdfaSchema:namespaceURI>`: false,
	} {
		got, err := NewWriter(io.Discard, Dossier{}).Add(Document{}, func(w io.Writer) error {
			_, err := io.WriteString(w, metadata)
			return err
		})
		if got != want || err != nil {
			t.Errorf("%s: got %v, %v; want %v", metadata, got, err, want)
		}
	}
}
