package task

import "reflect"

// SharesStorageWith reports whether list and o share their underlying storage. Lists are immutable, so a true result
// is a cheap proof that both contain the same tasks.
func (list List) SharesStorageWith(o List) bool {
	return reflect.ValueOf(list.tasks).Pointer() == reflect.ValueOf(o.tasks).Pointer()
}
