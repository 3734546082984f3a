package task

import "reflect"

// ParseDueDate returns the due date in a sentence, as Propose does, or "" if there is none from today on.
func ParseDueDate(sentence, today string) string { return parseDueDate(sentence, today) }

// Same reports whether two lists share the same storage. It is a cheap check that nothing has changed.
func (list List) Same(o List) bool {
	return reflect.ValueOf(list.tasks).Pointer() == reflect.ValueOf(o.tasks).Pointer()
}
