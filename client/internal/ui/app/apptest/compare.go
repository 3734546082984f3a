package apptest

import "reflect"

// ExpectEqual fails the test unless got and want are deeply equal. what names the value in the message.
func ExpectEqual[T any](r *Room, what string, got, want T) {
	r.T.Helper()
	if !reflect.DeepEqual(got, want) {
		r.T.Errorf("%s is %+v, want %+v", what, got, want)
	}
}
