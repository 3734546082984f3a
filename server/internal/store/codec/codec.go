// Package codec defines the storage formats shared by the SQLite and PostgreSQL stores: row types, hash chains,
// command receipts, ballot blocks and page text.
package codec

import (
	"encoding/json"
	"strings"

	"phonghop/server/internal/engine"
)

// refusal is the stored result of a refused command. An accepted command stores the log positions of its events
// instead.
type refusal struct {
	Code string `json:"code"`
	What string `json:"what,omitempty"`
}

// EncodeReceipt returns the result of a command (positions or refusal) as JSON.
func EncodeReceipt(r engine.Receipt) (string, error) {
	var v any = r.Positions
	if r.Code != "" {
		v = refusal{r.Code, r.RefusalSubject}
	}
	b, err := json.Marshal(v)
	return string(b), err
}

// DecodeReceipt decodes the output of EncodeReceipt into r.
func DecodeReceipt(stored string, r *engine.Receipt) error {
	if !strings.HasPrefix(stored, "{") {
		return json.Unmarshal([]byte(stored), &r.Positions)
	}
	var refused refusal
	err := json.Unmarshal([]byte(stored), &refused)
	r.Code = refused.Code
	r.RefusalSubject = refused.What
	return err
}
