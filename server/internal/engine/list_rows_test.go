package engine

import (
	"reflect"
	"testing"
)

func TestJSONShapeChangesWithAnyNestedField(t *testing.T) {
	type inner struct{ A int }
	type embedded struct{ inner }
	type tree struct{ Children []tree }

	seen := map[string]reflect.Type{}
	for _, value := range []any{
		inner{},
		embedded{},
		tree{},
		struct{ A, B int }{},
		struct{ A string }{},
		struct {
			A int `json:"b"`
		}{},
		struct{ A []inner }{},
		struct{ A []struct{ A, B int } }{},
		struct{ A map[string]*inner }{},
		struct {
			A map[string]*struct{ A, B int }
		}{},
	} {
		shape := jsonShape(reflect.TypeOf(value))
		if other, ok := seen[shape]; ok {
			t.Errorf("%T and %v have the same shape %s", value, other, shape)
		}
		seen[shape] = reflect.TypeOf(value)
	}
}
