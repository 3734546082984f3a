#!/usr/bin/env bash
# github.com/klippa-app/go-pdfium 1.21.4 (WebAssembly): the loose box of a Vietnamese letter with a horn can be wider than its advance.
#
# Seen: in DejaVu Serif Bold 2.37 at 100 points, FPDFText_GetLooseCharBox gives U the width of its advance, but Ư the width of its
# advance plus the part of the horn that overhangs it. The gap to the next word shrinks by as much.
# What follows: a program that separates words by the gaps between loose boxes can read "DỰ THẢO" as "DỰTHẢO".
# Needs Go and npm.
set -euo pipefail
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"
printf 'module loosebox\n\ngo 1.26\n' >go.mod
cat >main.go <<'GO'
package main

import (
	"bytes"
	"fmt"
	"os"
	"time"

	"codeberg.org/go-pdf/fpdf"
	"github.com/klippa-app/go-pdfium/requests"
	"github.com/klippa-app/go-pdfium/webassembly"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func main() {
	pdf := fpdf.New("P", "pt", "A4", "")
	pdf.AddUTF8FontFromBytes("F", "", must(os.ReadFile(os.Args[1])))
	pdf.SetFont("F", "", 100)
	pdf.AddPage()
	pdf.Text(50, 200, "U Ư")
	var file bytes.Buffer
	must(0, pdf.Output(&file))

	pool := must(webassembly.Init(webassembly.Config{MaxTotal: 1}))
	defer pool.Close()
	lib, data := must(pool.GetInstance(time.Minute)), file.Bytes()
	doc := must(lib.OpenDocument(&requests.OpenDocument{File: &data}))
	page := must(lib.FPDFText_LoadPage(&requests.FPDFText_LoadPage{Page: requests.Page{ByIndex: &requests.PageByIndex{Document: doc.Document}}}))
	for i, letter := range []string{"U", "Ư"} {
		box := must(lib.FPDFText_GetLooseCharBox(&requests.FPDFText_GetLooseCharBox{TextPage: page.TextPage, Index: 2 * i})).Rect
		fmt.Printf("%s: advance %.0f, loose box %.0f\n", letter, pdf.GetStringWidth(letter), box.Right-box.Left)
	}
}
GO
go get github.com/klippa-app/go-pdfium@v1.21.4 github.com/tetratelabs/wazero@v1.12.0 codeberg.org/go-pdf/fpdf@v0.12.0 >/dev/null 2>&1
go mod tidy >/dev/null 2>&1
npm install --silent --no-audit --no-fund --prefix fonts dejavu-fonts-ttf@2.37.3 >/dev/null
seen=$(go run . fonts/node_modules/dejavu-fonts-ttf/ttf/DejaVuSerif-Bold.ttf)
echo "$seen"
expected='U: advance 87, loose box 87
Ư: advance 87, loose box 105'
[ "$seen" = "$expected" ] || { echo 'CHANGED: it was' && echo "$expected" && exit 1; }
echo 'as described: only the box of Ư is wider than the advance'
