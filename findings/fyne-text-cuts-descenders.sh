#!/usr/bin/env bash
# Fyne 2.7.1, OpenGL painter: at a scale of 1, text of size 15 loses its lowest row of pixels.
#
# Seen: "gy" drawn by OpenGL has 3 rows of ink below the baseline of "x", although the glyphs need 4. Sizes 14 and 17 are
# whole. The baseline is rounded down the page (16.03 to 17) and the texture's height up the page (20.4 to 20). With the
# many "ng" of Vietnamese, a line looks cut off.
# Workaround: give the texture one more row, or avoid that size.
# Needs Go, gcc, xvfb-run, Mesa and the X11 and GLES headers. The first build takes some minutes.
set -euo pipefail
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"
go mod init example.org/text 2>/dev/null
cat >main.go <<'GO'
package main

import (
	"fmt"
	"image/color"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/app"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
)

func main() {
	a := app.NewWithID("org.example.text")
	w := a.NewWindow("text")
	paper := canvas.NewRectangle(color.White)
	paper.Resize(fyne.NewSize(300, 60))
	all, sizes := container.NewWithoutLayout(paper), []float32{14, 15, 17}
	for i, size := range sizes {
		for j, letters := range []string{"x", "gy"} {
			t := &canvas.Text{Text: letters, TextSize: size, Color: color.Black}
			t.Move(fyne.NewPos(float32(100*i+50*j+10), 10))
			t.Resize(t.MinSize())
			all.Add(t)
		}
	}
	w.SetPadded(false)
	w.SetContent(all)
	w.Resize(paper.Size())
	time.AfterFunc(5*time.Second, func() {
		fyne.Do(func() {
			img := w.Canvas().Capture()
			lowestInk := func(left int) (row int) {
				for y := range 55 {
					for x := left; x < left+50; x++ {
						if r, _, _, _ := img.At(x, y).RGBA(); r < 0xe000 {
							row = y
						}
					}
				}
				return row
			}
			for i, size := range sizes {
				fmt.Printf("seen: size %g, %d rows\n", size, lowestInk(100*i+50)-lowestInk(100*i))
			}
			a.Quit()
		})
	})
	w.ShowAndRun()
}
GO
go get fyne.io/fyne/v2@v2.7.1 2>/dev/null
go build -mod=mod -tags gles -o probe . 2>/dev/null
seen=$(HOME=$dir FYNE_SCALE=1 xvfb-run -a -s '-screen 0 800x600x24 -dpi 96' ./probe 2>/dev/null | sed -n 's/^seen: //p')
echo "$seen"
[ "$seen" = $'size 14, 4 rows\nsize 15, 3 rows\nsize 17, 4 rows' ] || { echo 'CHANGED: size 15 had 3 rows, and the others 4' && exit 1; }
echo 'as described: the larger text has shorter descenders'
