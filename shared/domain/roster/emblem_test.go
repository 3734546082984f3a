package roster_test

import (
	"bytes"
	"image"
	"image/png"
	"testing"

	"phonghop/shared/domain/roster"
)

func TestEmblemMustBeSmallPNG(t *testing.T) { // [T7]
	picture := func(width int) []byte {
		var out bytes.Buffer
		if err := png.Encode(&out, image.NewGray(image.Rect(0, 0, width, 10))); err != nil {
			t.Fatal(err)
		}
		return out.Bytes()
	}

	var s roster.State
	for _, c := range []struct {
		name string
		png  []byte
		ok   bool
	}{
		{"largest", picture(roster.MaxEmblemSide), true},
		{"too wide", picture(roster.MaxEmblemSide + 1), false},
		{"too long", append(picture(10), make([]byte, roster.MaxEmblemBytes)...), false},
		{"truncated", picture(10)[:18], false},
		{"not a PNG", []byte("<svg/>"), false},
		{"removed", nil, true},
	} {
		events, err := roster.Decide(s, roster.Actor{IsOwner: true}, roster.SetEmblem{PNG: c.png})
		for _, e := range events {
			s = roster.Apply(s, e)
		}
		if (err == nil) != c.ok || bytes.Equal(s.Emblem, c.png) != c.ok {
			t.Errorf("%s: error %v, emblem of %d bytes", c.name, err, len(s.Emblem))
		}
	}
}
