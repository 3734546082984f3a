package protocol

import "phonghop/shared/domain/roster"

// Endpoints for the bindings of signing certificates. See [U13].
const (
	ListBindings Endpoint[None, Bindings]                  = "GET /v1/signing-certificates"
	SaveBinding  Endpoint[roster.SetCertificate, Bindings] = "PUT /v1/signing-certificates"
)

// Bindings lists the bindings that the caller may confirm or revoke, the proposed ones first.
type Bindings struct {
	Bindings []Binding `json:"bindings,omitempty"`
}

// Binding is a certificate with its holder.
type Binding struct {
	Certificate roster.Certificate `json:"certificate"`
	// HolderName is the name of the person or unit, and ByName that of Certificate.By.
	HolderName string `json:"holder_name"`
	ByName     string `json:"by_name,omitempty"`
	// Proposed is true if a signature was refused for lack of this binding. Certificate.By is then who sent it.
	Proposed bool `json:"proposed,omitempty"`
	// Own is true if the caller sent that signature, for their own account or as a seal.
	Own bool `json:"own,omitempty"`
}
