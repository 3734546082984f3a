package resample

import (
	"encoding/binary"
	"image"
	"math"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
)

// fixedPointOne is 1.0 in fixed point: the filter weights of a pixel add up to it.
const fixedPointOne = 1 << 14

// axisFilter holds, for one axis, the source pixels and weights of each output pixel.
type axisFilter struct {
	weightsPerOutputPixel int
	firstSourcePixel      []int   // first source pixel of each output pixel
	weights               []int32 // weightsPerOutputPixel weights per output pixel
}

// newAxisFilter computes the weights for output pixels from..to when srcLen pixels are scaled to dstLen. Weights
// depend only on the position on the page, so separately rendered regions join seamlessly.
func newAxisFilter(dstLen, srcLen, from, to int) axisFilter {
	step := float64(srcLen) / float64(dstLen)
	stretch := max(step, 1) // upscaling needs only the neighbours; downscaling needs every covered pixel

	reach := kernelRadius() * stretch
	a := axisFilter{weightsPerOutputPixel: min(int(math.Ceil(2*reach))+1, srcLen), firstSourcePixel: make([]int, to-from)}
	a.weights = make([]int32, a.weightsPerOutputPixel*(to-from))
	for i := range a.firstSourcePixel {
		centre := (float64(from+i)+0.5)*step - 0.5
		a.firstSourcePixel[i] = min(max(int(math.Ceil(centre-reach)), 0), srcLen-a.weightsPerOutputPixel)
		a.fillWeights(a.weights[i*a.weightsPerOutputPixel:(i+1)*a.weightsPerOutputPixel], float64(a.firstSourcePixel[i])-centre, stretch)
	}

	return a
}

// fillWeights computes the filter weights of one output pixel. offset is the position of its first source pixel. The
// weights always sum to exactly fixedPointOne, so that rounding does not change the brightness of a white area.
func (a axisFilter) fillWeights(weights []int32, offset, stretch float64) {
	sum := 0.0
	all := make([]float64, 0, 16)
	for k := range weights {
		v := kernelAt(math.Abs(offset+float64(k)) / stretch)
		all = append(all, v)
		sum += v
	}

	left := int32(fixedPointOne)
	limit := 0
	for k, v := range all {
		weights[k] = int32(math.Round(v / sum * fixedPointOne))
		left -= weights[k]
		if weights[k] > weights[limit] {
			limit = k
		}
	}

	weights[limit] += left
}

// kernelRadius returns the filter radius in pixels. In a browser the radius is 1, which is cheaper to compute, because
// a browser has only one thread.
func kernelRadius() float64 {
	if runtime.GOOS == "js" {
		return 1
	}
	return 2
}

// kernelAt returns the filter weight at distance t: Catmull-Rom, or linear if the radius is 1.
func kernelAt(t float64) float64 {
	switch {
	case t >= kernelRadius():
		return 0
	case kernelRadius() == 1:
		return 1 - t
	case t < 1:
		return (1.5*t-2.5)*t*t + 1
	}

	return ((-0.5*t+2.5)*t-4)*t + 2
}

// Source is a whole-page image that is read by rows. Row fills its slice with the pixels from column x, each packed
// as R, G, B, A from the lowest byte.
type Source interface {
	Size() (w, h int)
	Row(y, x int, row []uint32)
}

// ScaleRegion scales src to size and writes the given region of the result into dst. origin is the position of dst's
// top-left corner in the scaled image. Each worker goroutine gets a function from newContinueCheck and calls it after
// each line. ScaleRegion returns false if any of these functions cancels the work.
func ScaleRegion(
	src Source,
	size image.Point,
	region image.Rectangle,
	dst *image.RGBA,
	origin image.Point,
	newContinueCheck func() func() bool,
) bool {
	if region.Empty() {
		return true
	}

	w, h := src.Size()
	across := newAxisFilter(size.X, w, region.Min.X, region.Max.X)
	down := newAxisFilter(size.Y, h, region.Min.Y, region.Max.Y)

	bands := min(runtime.GOMAXPROCS(0), 4, (region.Dy()+63)/64)
	var wait sync.WaitGroup
	var ended atomic.Bool
	for b := range bands {
		from := region.Dy() * b / bands
		to := region.Dy() * (b + 1) / bands
		wait.Go(func() {
			p := newRowRangeScaler(src, across, down)
			on := newContinueCheck()
			for y := from; y < to; y++ {
				at := dst.PixOffset(region.Min.X-origin.X+dst.Rect.Min.X, region.Min.Y+y-origin.Y+dst.Rect.Min.Y)
				p.renderLine(y, dst.Pix[at:at+4*region.Dx()])
				if !on() {
					ended.Store(true)
					return
				}
			}
		})
	}

	wait.Wait()
	return !ended.Load()
}

// SourceBounds returns the pixels of a source of size src that ScaleRegion reads for a non-empty region.
func SourceBounds(src, size image.Point, region image.Rectangle) image.Rectangle {
	x := newAxisFilter(size.X, src.X, region.Min.X, region.Max.X)
	y := newAxisFilter(size.Y, src.Y, region.Min.Y, region.Max.Y)
	return image.Rect(
		x.firstSourcePixel[0],
		y.firstSourcePixel[0],
		x.firstSourcePixel[len(x.firstSourcePixel)-1]+x.weightsPerOutputPixel,
		y.firstSourcePixel[len(y.firstSourcePixel)-1]+y.weightsPerOutputPixel,
	)
}

// rowRangeScaler renders consecutive lines and caches the source rows that the next line also needs.
type rowRangeScaler struct {
	src                              Source
	horizontalFilter, verticalFilter axisFilter
	firstColumn                      int // first source column
	sourceRow, previousRow           []uint32
	previousY                        int
	rows                             []scaledRow // ring buffer indexed by row number
	filterInputRows                  [][]uint32  // rows used by the current line
}

// scaledRow is a source row scaled to the output width. Identical rows have the same contentID.
type scaledRow struct {
	y, contentID int
	pix          []uint32
}

func newRowRangeScaler(src Source, horizontal, vertical axisFilter) *rowRangeScaler {
	left := horizontal.firstSourcePixel[0]
	right := slices.Max(horizontal.firstSourcePixel) + horizontal.weightsPerOutputPixel
	p := &rowRangeScaler{
		src:              src,
		horizontalFilter: horizontal,
		verticalFilter:   vertical,
		firstColumn:      left,
		previousY:        -1,
	}

	p.sourceRow = make([]uint32, right-left)
	p.previousRow = make([]uint32, right-left)
	p.rows = make([]scaledRow, vertical.weightsPerOutputPixel+1)
	p.filterInputRows = make([][]uint32, vertical.weightsPerOutputPixel)

	for i := range p.rows {
		p.rows[i] = scaledRow{y: -1, pix: make([]uint32, len(horizontal.firstSourcePixel))}
	}

	return p
}

func (p *rowRangeScaler) renderLine(y int, out []byte) {
	n := p.verticalFilter.weightsPerOutputPixel
	rows := p.filterInputRows

	first := p.verticalFilter.firstSourcePixel[y]
	kind := 0
	same := true
	for k := range n {
		r := p.scaledRowAt(first + k)
		rows[k] = r.pix
		if k == 0 {
			kind = r.contentID
		}
		same = same && r.contentID == kind
	}

	if same {
		for x, c := range rows[0] {
			binary.LittleEndian.PutUint32(out[4*x:], c)
		}
		return
	}

	blendRows(rows, p.verticalFilter.weights[y*n:(y+1)*n], out)
}

// blendRows computes the weighted sum of rows. The race detector is disabled because it is too slow here; no other
// goroutine uses this output line.
//
//go:norace
//go:nocheckptr
func blendRows(rows [][]uint32, weights []int32, out []byte) {
	for x, c := range rows[0] {
		flat := true
		for _, r := range rows[1:] {
			if r[x] != c {
				flat = false
				break
			}
		}

		if flat {
			binary.LittleEndian.PutUint32(out[4*x:], c)
			continue
		}

		var r, g, b int32
		for k, row := range rows {
			c := row[x]
			w := weights[k]
			r += int32(c&0xff) * w
			g += int32(c>>8&0xff) * w
			b += int32(c>>16&0xff) * w
		}

		binary.LittleEndian.PutUint32(out[4*x:], packPixel(r, g, b))
	}
}

func packPixel(r, g, b int32) uint32 {
	return clampToByte(r) | clampToByte(g)<<8 | clampToByte(b)<<16 | 0xff<<24
}

// clampToByte rounds a weighted sum to a byte, clamping the kernel's overshoot.
func clampToByte(v int32) uint32 { return uint32(min(max((v+fixedPointOne/2)>>14, 0), 255)) } //nolint:gosec // 0 to 255

// scaledRowAt returns source row y scaled to the output width.
func (p *rowRangeScaler) scaledRowAt(y int) scaledRow {
	r := &p.rows[y%len(p.rows)]
	if r.y == y {
		return *r
	}

	p.src.Row(y, p.firstColumn, p.sourceRow)
	before := &p.rows[max(p.previousY, 0)%len(p.rows)]
	if p.previousY >= 0 && before != r && before.y == p.previousY && slices.Equal(p.sourceRow, p.previousRow) {
		copy(r.pix, before.pix)
		r.contentID = before.contentID
	} else {
		p.scaleRow(r.pix)
		r.contentID = y + 1
	}

	r.y = y
	p.sourceRow, p.previousRow, p.previousY = p.previousRow, p.sourceRow, y
	return *r
}

// scaleRow scales the current row to the output width. It uses only this goroutine's memory.
//
//go:norace
//go:nocheckptr
func (p *rowRangeScaler) scaleRow(out []uint32) {
	n := p.horizontalFilter.weightsPerOutputPixel
	for x := range out {
		from := p.horizontalFilter.firstSourcePixel[x] - p.firstColumn
		taps := p.sourceRow[from : from+n]
		c := taps[0]
		flat := true
		for _, other := range taps[1:] {
			if other != c {
				flat = false
				break
			}
		}

		if flat {
			out[x] = c
			continue
		}

		var r, g, b int32
		for k, w := range p.horizontalFilter.weights[x*n : (x+1)*n] {
			c := taps[k]
			r += int32(c&0xff) * w
			g += int32(c>>8&0xff) * w
			b += int32(c>>16&0xff) * w
		}

		out[x] = packPixel(r, g, b)
	}
}

// ImageRows is a Source backed by a whole-page image.
type ImageRows struct{ Image *image.RGBA }

// Size implements Source.
func (s ImageRows) Size() (w, h int) { return s.Image.Rect.Dx(), s.Image.Rect.Dy() }

// Row implements Source.
func (s ImageRows) Row(y, x int, row []uint32) {
	pix := s.Image.Pix[y*s.Image.Stride+4*x:]
	for i := range row {
		row[i] = binary.LittleEndian.Uint32(pix[4*i:])
	}
}
