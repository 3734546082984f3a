//go:build !js

package controller

import (
	"phonghop/shared/domain/roster"
)

func newPerson(name string) roster.Person {
	return roster.Person{Kind: roster.KindPerson, Name: name, Position: "Chuyên viên", Order: 9}
}
