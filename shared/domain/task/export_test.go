package task

import "reflect"

// Sample returns an empty event of the kind, or nil for an unknown kind.
func Sample(kind string) Body {
	t, ok := eventKinds[kind]
	if !ok {
		return nil
	}
	return reflect.Zero(t).Interface().(Body)
}
