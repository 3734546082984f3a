package task

import "reflect"

// ParseDueDate returns the due date in a sentence. It returns "" if there is no due date or the date
// is before today.
func ParseDueDate(sentence, today string) string { return parseDueDate(sentence, today) }

// SharesStorageWith reports whether list and o share their underlying storage. Lists are immutable, so a true result
// is a cheap proof that both contain the same tasks.
func (list List) SharesStorageWith(o List) bool {
	return reflect.ValueOf(list.tasks).Pointer() == reflect.ValueOf(o.tasks).Pointer()
}
