package task

import "reflect"

// SampleEventBody returns an empty event of the kind, or nil for an unknown kind.
func SampleEventBody(kind string) Body {
	t, ok := eventTypes[kind]
	if !ok {
		return nil
	}
	return reflect.Zero(t).Interface().(Body)
}
