package ink

import (
	"encoding/base64"
	"math"
	"strings"
)

// The packed format of points:
//
//	byte 0   0x10 for this version, plus flags: 1 = with pressure,
//	         2 = coordinates as second differences
//	then     a sequence of nibbles, high nibble first:
//	         the number of points, and for each point
//	         x and y in sixteenths of a point, as a signed delta from
//	         the previous point (flag 2: from the linear extrapolation
//	         of the previous two);
//	         the time since the previous point in units of 4 ms;
//	         with flag 1, the pressure in fifteenths: one nibble
//
// A number is written in groups of 3 bits, lowest first, with 8 added to every group but the last. A signed number n
// is written as 2n, or as -2n-1 if negative. An odd final nibble is padded with 0. The bytes are encoded as unpadded
// base64.
const (
	packVersion           = 0x10
	flagPressure          = 1
	flagSecondDifferences = 2

	// UnitsPerPoint is the coordinate resolution per point (1/72 inch). 1/16 point is 0.02 mm.
	UnitsPerPoint  = 16
	timeUnitMillis = 4 // ms
	pressureLevels = 15

	// maxPackedBytes is the largest packed size of a stroke with MaxStrokePoints points. Longer input is rejected.
	maxPackedBytes = MaxStrokePoints*11 + 8
)

var packEncoding = base64.RawStdEncoding

// Pack encodes points, rounding them to the packed resolution. It returns an *Error for no or too many points, a NaN
// or out-of-range value, or a time that runs backwards.
func Pack(points []Point, withPressure bool) (string, error) {
	q, err := quantise(points)
	if err != nil {
		return "", err
	}

	one := encodePoints(q, withPressure, 0)
	two := encodePoints(q, withPressure, flagSecondDifferences)
	if len(two) < len(one) {
		one = two
	}

	return packEncoding.EncodeToString(one), nil
}

// packedPoint is a point in packed units.
type packedPoint struct{ x, y, t, p int }

func quantise(points []Point) ([]packedPoint, error) {
	if len(points) == 0 || len(points) > MaxStrokePoints {
		return nil, newOutOfBoundsError("number of points")
	}

	out := make([]packedPoint, len(points))
	last := 0
	for i, p := range points {
		if !inRange(p.X) || !inRange(p.Y) {
			return nil, newOutOfBoundsError("place of a point")
		}
		if p.Millis < last || p.Millis > MaxStrokeMillis {
			return nil, newOutOfBoundsError("time of a point")
		}
		if math.IsNaN(p.Pressure) || p.Pressure < 0 || p.Pressure > 1 {
			return nil, newOutOfBoundsError("pressure")
		}

		last = p.Millis
		out[i] = packedPoint{
			x: int(math.Round(p.X * UnitsPerPoint)),
			y: int(math.Round(p.Y * UnitsPerPoint)),
			t: p.Millis / timeUnitMillis,
			p: int(math.Round(p.Pressure * pressureLevels)),
		}
	}

	return out, nil
}

func inRange(x float64) bool { return x >= -AllowedPointsBeyondPageEdge && x <= MaxCoordinate } // false for NaN

func encodePoints(q []packedPoint, withPressure bool, order byte) []byte {
	w := nibbleBuffer{data: make([]byte, 1, 8+len(q)*3)}
	w.data[0] = packVersion | order
	if withPressure {
		w.data[0] |= flagPressure
	}

	w.writeNumber(uint(len(q)))
	t := 0
	for i, p := range q {
		x, y := predictPosition(q, i, order)
		w.writeSigned(p.x - x)
		w.writeSigned(p.y - y)
		w.writeNumber(uint(p.t - t))
		t = p.t
		if withPressure {
			w.writeNibble(byte(p.p))
		}
	}

	return w.data
}

// predictPosition returns the position of point i as predicted from the earlier points.
func predictPosition(q []packedPoint, i int, order byte) (x, y int) {
	switch {
	case i == 0:
		return 0, 0
	case i == 1 || order&flagSecondDifferences == 0:
		return q[i-1].x, q[i-1].y
	}
	return 2*q[i-1].x - q[i-2].x, 2*q[i-1].y - q[i-2].y
}

// Unpack decodes packed points. It returns an *Error for input that Pack cannot have produced.
func Unpack(s string) ([]Point, error) {
	points, _, err := unpack(s)
	return points, err
}

// HasPressure reports whether the packed points include pressure values.
func HasPressure(s string) bool {
	head, err := packEncoding.DecodeString(s[:min(len(s), 4)])
	return err == nil && len(head) > 0 && head[0]&flagPressure != 0
}

func unpack(s string) (points []Point, pressure bool, err error) {
	bad := newOutOfBoundsError("ink")
	if len(s) > packEncoding.EncodedLen(maxPackedBytes) || strings.ContainsAny(s, "\r\n") { // the base64 decoder would skip them
		return nil, false, bad
	}

	data, err := packEncoding.Strict().DecodeString(s)
	if err != nil || len(data) < 2 || data[0]&^(flagPressure|flagSecondDifferences) != packVersion {
		return nil, false, bad
	}

	pressure = data[0]&flagPressure != 0
	r := nibbleBuffer{data: data[1:]}

	n, ok := r.readNumber()
	if !ok || n == 0 || n > MaxStrokePoints || int(n) > 2*len(data) {
		return nil, false, bad
	}

	q := make([]packedPoint, n)
	for i := range q {
		if !r.readPoint(q[:i+1], data[0]) {
			return nil, false, bad
		}
	}

	if !r.atEnd() {
		return nil, false, bad
	}

	return toPoints(q), pressure, nil
}

// readPoint decodes the next point from the buffer into the last element of q. The earlier elements of q must hold the
// points already decoded.
func (h *nibbleBuffer) readPoint(q []packedPoint, flags byte) bool {
	i := len(q) - 1
	x, y := predictPosition(q, i, flags)
	dx, okX := h.readSigned()
	dy, okY := h.readSigned()

	dt, okT := h.readNumber()
	if !okX || !okY || !okT || dt > MaxStrokeMillis/timeUnitMillis {
		return false
	}

	p := packedPoint{x + dx, y + dy, int(dt), pressureLevels}
	if i > 0 {
		p.t += q[i-1].t
	}

	if flags&flagPressure != 0 {
		f, ok := h.readNibble()
		if !ok {
			return false
		}
		p.p = int(f)
	}

	q[i] = p
	return p.inRange() && p.t <= MaxStrokeMillis/timeUnitMillis && p.p <= pressureLevels
}

func (q packedPoint) inRange() bool {
	const minDist, most = -AllowedPointsBeyondPageEdge * UnitsPerPoint, MaxCoordinate * UnitsPerPoint
	return q.x >= minDist && q.x <= most && q.y >= minDist && q.y <= most
}

func toPoints(q []packedPoint) []Point {
	out := make([]Point, len(q))
	for i, p := range q {
		out[i] = Point{
			X:        float64(p.x) / UnitsPerPoint,
			Y:        float64(p.y) / UnitsPerPoint,
			Millis:   p.t * timeUnitMillis,
			Pressure: float64(p.p) / pressureLevels,
		}
	}
	return out
}

// nibbleBuffer reads and writes 4-bit values.
type nibbleBuffer struct {
	data     []byte
	position int // nibbles read, or written after the header
}

func (h *nibbleBuffer) writeNibble(b byte) {
	if h.position%2 == 0 {
		h.data = append(h.data, b<<4)
	} else {
		h.data[len(h.data)-1] |= b
	}
	h.position++
}

func (h *nibbleBuffer) writeNumber(n uint) {
	for n > 7 {
		h.writeNibble(byte(n&7) | 8)
		n >>= 3
	}
	h.writeNibble(byte(n))
}

func (h *nibbleBuffer) writeSigned(n int) {
	if n < 0 {
		h.writeNumber(uint(-2*n - 1))
		return
	}
	h.writeNumber(uint(2 * n))
}

func (h *nibbleBuffer) readNibble() (byte, bool) {
	if h.position >= 2*len(h.data) {
		return 0, false
	}

	b := h.data[h.position/2]
	if h.position%2 == 0 {
		b >>= 4
	}

	h.position++
	return b & 15, true
}

// readNumber reads an unsigned number that is encoded in at most 9 groups of 3 bits. It returns false if the number is
// not in its shortest possible encoding.
func (h *nibbleBuffer) readNumber() (uint, bool) {
	var n uint
	for shift := uint(0); shift < 27; shift += 3 {
		b, ok := h.readNibble()
		if !ok {
			return 0, false
		}
		n |= uint(b&7) << shift
		if b&8 == 0 {
			return n, b != 0 || shift == 0
		}
	}

	return 0, false
}

func (h *nibbleBuffer) readSigned() (int, bool) {
	n, ok := h.readNumber()
	if n%2 == 1 {
		return -int(n/2) - 1, ok
	}
	return int(n / 2), ok
}

// atEnd reports whether only padding is left.
func (h *nibbleBuffer) atEnd() bool {
	if h.position == 2*len(h.data) {
		return true
	}
	b, _ := h.readNibble()
	return b == 0 && h.position == 2*len(h.data)
}
