package session

import (
	"context"
	"net/http"

	"phonghop/shared/protocol"
)

// IdentityRequest is a request about the office's identity provider. The functions below create one.
type IdentityRequest IntegrationRequest

const identityProviderPath = "/v1/identity-provider"

// GetIdentityProvider changes nothing.
func GetIdentityProvider() IdentityRequest {
	return IdentityRequest{Method: http.MethodGet, Path: identityProviderPath}
}

// SaveIdentitySettings replaces the settings, and contacts the provider.
func SaveIdentitySettings(settings protocol.IdentitySettings) IdentityRequest {
	return IdentityRequest{http.MethodPut, identityProviderPath, settings}
}

// CheckIdentityProvider contacts the provider now.
func CheckIdentityProvider() IdentityRequest {
	return IdentityRequest{Method: http.MethodPost, Path: identityProviderPath + "/check"}
}

// ChangeIdentityLinks imports, links or unlinks at most protocol.MaxIdentityLinks people.
func ChangeIdentityLinks(links ...protocol.IdentityLink) IdentityRequest {
	return IdentityRequest{http.MethodPost, identityProviderPath + "/links", protocol.IdentityLinks{Links: links}}
}

// IdentityProvider sends the request, and returns the provider's state afterwards.
func (s *Server) IdentityProvider(ctx context.Context, r IdentityRequest) (out protocol.IdentityProvider, err error) {
	return out, s.callJSON(ctx, r.Method, r.Path, r.Body, &out)
}
