// Package testclient is a client that oapi-codegen generated from the OpenAPI document of the API for other systems.
// Only tests use it, to show that the document is enough to write a working client.
//
// After a change of that API, update openapi.json, review the difference, and generate the client again:
//
//	go test ./server/internal/openapi -update
//	go generate ./server/internal/openapi/testclient
package testclient

//go:generate go run github.com/oapi-codegen/oapi-codegen/v2/cmd/oapi-codegen@v2.9.0 -package testclient -generate types,client -o client.gen.go openapi.json
