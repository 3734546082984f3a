package task

import "reflect"

// ParseDueDate returns the due date in a sentence. It returns "" if there is no due date or the date
// is before today.
func ParseDueDate(sentence, today string) string { return parseDueDate(sentence, today) }

// IsCopyOf reports whether two lists share the same storage. It is a cheap check that nothing has changed.
func (list List) IsCopyOf(o List) bool {
	return reflect.ValueOf(list.tasks).Pointer() == reflect.ValueOf(o.tasks).Pointer()
}
