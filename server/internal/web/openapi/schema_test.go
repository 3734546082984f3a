package openapi

import (
	"reflect"
	"testing"

	"github.com/danielgtaylor/huma/v2"

	"phonghop/server/internal/web/httpx"
)

type encodedAsNumber struct{ Hidden string }

func (encodedAsNumber) MarshalJSON() ([]byte, error) { return []byte("1"), nil }

func TestSchemasAcceptWhatEncodingJSONWrites(t *testing.T) {
	type reply struct {
		Custom encodedAsNumber `json:"custom"`
		Counts map[string]int  `json:"counts"`
		Data   []byte          `json:"data"`
	}

	schemas := newDocument([]httpx.Route{{Template: "GET /v1/x", Reply: reflect.TypeFor[reply]()}}).Components.Schemas
	schema := schemas.Schema(reflect.TypeFor[reply](), false, "")
	if custom := schemas.SchemaFromRef(schema.Properties["custom"].Ref); custom.Type == huma.TypeObject {
		t.Error("a type with its own encoding is described by its fields")
	}
	if !schema.Properties["counts"].Nullable || !schema.Properties["data"].Nullable || schema.AdditionalProperties != nil {
		t.Error("the schema refuses null for a nil map or slice, or refuses later fields")
	}
}
