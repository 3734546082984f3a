package task

import (
	"reflect"
	"testing"
)

// The server would not check the files of such a command.
func TestCommandsWithAMessageAreMessageCommands(t *testing.T) {
	for kind, typ := range commandTypes {
		_, hasMessage := typ.FieldByName("Message")
		if hasMessage && !typ.Implements(reflect.TypeFor[MessageCommand]()) {
			t.Errorf("%s lacks the method WithFiles", kind)
		}
	}
}

func TestEventsOfExistingTasksChangeThem(t *testing.T) {
	for kind := range eventTypes {
		switch SampleEventBody(kind).(type) {
		case change, Assigned, Shown, Hidden:
		default:
			t.Errorf("%s lacks the method apply", kind)
		}
	}
}
