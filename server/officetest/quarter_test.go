package officetest

import (
	"net/http"
	"testing"
	"time"
)

// steps are the parts of the quarter, in order. play does the work of a step, and returns a function that checks the
// result. That check runs after every later restart.
var steps = []struct {
	name string
	play func(*office) (check func())
}{
	// 4 January: units and bodies.
	{"units", setUpUnits},

	// 5 January: the library.
	{"library", fillLibrary},

	// 11 January to 19 March: the regular meetings.
	{"meetings", holdRegularMeetings},

	// 22 to 26 March: written opinions.
	{"written opinions", askForWrittenOpinions},

	// 29 March: another system uses the API.
	{"api", useAPI},

	// 30 March: statistics.
	{"statistics", reportOnQuarter},

	// 31 March: exports.
	{"exports", exportTheQuarter},
}

// TestQuarter plays the first quarter of 2027 in a commune. After each step it kills the server, starts it again and
// checks the results of all steps so far.
func TestQuarter(t *testing.T) {
	o := startOffice(t, date(time.January, 4, 7, 0), openCommune)
	o.call(secretary, http.MethodPut, "/v1/room", map[string]string{"name": "Ủy ban nhân dân xã Tân Minh"}, nil)

	var checks []func()
	for _, step := range steps {
		passed := t.Run(step.name, func(t *testing.T) {
			o.t = t
			checks = append(checks, step.play(o))
			o.kill()
			o.start()
			for _, check := range checks {
				check()
			}
		})
		if !passed {
			return
		}
	}
}
