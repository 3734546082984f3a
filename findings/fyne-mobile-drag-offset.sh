#!/usr/bin/env bash
# Fyne 2.7.1, mobile driver: the positions of a drag are not under the finger.
#
# Seen: a finger touches a widget at x=100 and moves to 120 and 130. TouchDown reports 100, but Dragged reports 140 and
# 150, with the correct deltas 20 and 10. Every position is shifted by the first delta, so a handwritten line is
# displaced by an amount that depends on the writer's speed.
# Workaround: subtract the first delta of a drag from all its positions.
# Needs Go, gcc and the X11, EGL and GLES headers. It opens no window.
set -euo pipefail
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"
go mod init example.org/drag 2>/dev/null
go get fyne.io/fyne/v2@v2.7.1 2>/dev/null
# The driver is an internal package, so the probe runs as a test in a copy of the module.
cp -r --no-preserve=mode "$(go list -m -f '{{.Dir}}' fyne.io/fyne/v2)" fyne
cd fyne
rm internal/driver/mobile/*_test.go
cat >internal/driver/mobile/probe_test.go <<'GO'
package mobile

import (
	"fmt"
	"testing"

	"fyne.io/fyne/v2"
	touch "fyne.io/fyne/v2/driver/mobile"
	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/widget"
)

type pad struct{ widget.Label }

func (*pad) TouchDown(e *touch.TouchEvent) { fmt.Printf("seen: down at %g\n", e.Position.X) }
func (*pad) TouchUp(*touch.TouchEvent)     {}
func (*pad) TouchCancel(*touch.TouchEvent) {}
func (*pad) DragEnd()                      {}
func (*pad) Dragged(e *fyne.DragEvent) {
	fmt.Printf("seen: drag to %g by %g\n", e.Position.X, e.Dragged.DX)
}

func TestProbe(*testing.T) {
	test.NewApp()
	p := &pad{}
	p.ExtendBaseWidget(p)
	c := newCanvas(fyne.CurrentDevice()).(*canvas)
	c.padded = false
	c.SetContent(p)
	c.Resize(fyne.NewSize(400, 400))
	c.tapDown(fyne.NewPos(100, 100), 0)
	for _, x := range []float32{120, 130} {
		c.tapMove(fyne.NewPos(x, 100), 0, fyne.Draggable.Dragged)
	}
}
GO
seen=$(go test -vet=off -mod=mod -count=1 -v ./internal/driver/mobile | sed -n 's/^seen: //p')
echo "$seen"
[ "$seen" = $'down at 100\ndrag to 140 by 20\ndrag to 150 by 10' ] || { echo 'CHANGED: the positions were 140 and 150' && exit 1; }
echo 'as described: each position is shifted by the first delta'
