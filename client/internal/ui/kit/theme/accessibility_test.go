package theme

import (
	"testing"

	"fyne.io/fyne/v2/test"
)

func TestAccessibilityOptions(t *testing.T) {
	app := test.NewTempApp(t)
	for _, o := range []Options{{}, {LeftHanded: true}, {ReduceMotion: true, Scale: 2}, {LeftHanded: true, ReduceMotion: true}} {
		Apply(app, o)
		if LeftHanded() != o.LeftHanded || ReduceMotion() != o.ReduceMotion || Scale() != max(o.Scale, 1) {
			t.Errorf("%+v: left %t, still %t, scale %v", o, LeftHanded(), ReduceMotion(), Scale())
		}
	}
}
