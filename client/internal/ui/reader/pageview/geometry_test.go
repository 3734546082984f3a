package pageview

import (
	"image"
	"testing"

	"pgregory.net/rapid"
)

// After any gesture, the zoom and the offset stay within their limits. The visible area lies inside the page, and the
// region chosen for rendering covers the visible area.
func TestGeometryStaysInBounds(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		size := rapid.Float32Range(10, 3000)
		g := pageGeometry{
			viewWidth:  size.Draw(t, "vw"),
			viewHeight: size.Draw(t, "vh"),
			pageWidth:  size.Draw(t, "pw"),
			pageHeight: size.Draw(t, "ph"),
			margin:     rapid.Float32Range(0, 24).Draw(t, "margin"),
		}

		g.clampZoomAndOffset()
		for range rapid.IntRange(1, 20).Draw(t, "n") {
			d := rapid.Float32Range(-2000, 2000)
			switch rapid.IntRange(0, 5).Draw(t, "what") {
			case 0:
				g.pan(d.Draw(t, "dx"), d.Draw(t, "dy"))
			case 1:
				g.zoomAt(rapid.Float32Range(0.01, 20).Draw(t, "f"), d.Draw(t, "x"), d.Draw(t, "y"))
			case 2:
				g.fitMode = FitMode(rapid.IntRange(0, 2).Draw(t, "fit"))
				g.clampZoomAndOffset()
			case 3:
				g.viewWidth = size.Draw(t, "vw")
				g.viewHeight = size.Draw(t, "vh")
				g.clampZoomAndOffset()
			case 4:
				g.showRect(PageRect{d.Draw(t, "x"), d.Draw(t, "y"), d.Draw(t, "w"), d.Draw(t, "h")})
			default:
				g.pageWidth = size.Draw(t, "pw")
				g.pageHeight = size.Draw(t, "ph")
				g.scrollToTop()
			}

			v := g.visiblePageRect()
			const e = 1
			if v.X < -e || v.Y < -e || v.X+v.W > g.pageWidth+e || v.Y+v.H > g.pageHeight+e || v.W <= 0 || v.H <= 0 {
				t.Fatalf("visible %v of %v x %v", v, g.pageWidth, g.pageHeight)
			}

			p := g.newRenderPlan(1, 1.5)
			if !g.visiblePixels(1.5).In(p.region) || !p.region.In(image.Rect(0, 0, p.pageWidth, p.pageHeight)) {
				t.Fatalf("plan %v does not cover %v", p, g.visiblePixels(1.5))
			}
		}
	})
}

func TestTwoFingersThatScrollKeepTheFit(t *testing.T) {
	for factor, want := range map[float32]FitMode{0.96: FitWidth, 1.04: FitWidth, 1.3: FitFree} {
		g := pageGeometry{viewWidth: 1180, viewHeight: 700, pageWidth: 595, pageHeight: 842, fitMode: FitWidth}
		g.zoom = g.fitZoom(FitWidth)
		g.zoomAt(factor, 500, 300)
		g.snapToFit()
		if g.fitMode != want {
			t.Errorf("after a factor of %v: mode %v, want %v", factor, g.fitMode, want)
		}
	}
}
