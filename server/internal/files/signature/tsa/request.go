package tsa

import (
	"bytes"
	"context"
	"crypto"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"math/big"
	"net/http"
	"net/url"
	"time"

	"github.com/digitorus/timestamp"

	"phonghop/server/internal/neterror"
	"phonghop/shared/protocol"
)

// Timeout limits one request, because a signer waits for it.
const Timeout = 5 * time.Second

var errNoToken = errors.New("the server sent no valid timestamp; check the address")

// IsURL reports whether address is an HTTP or HTTPS URL without credentials, of at most protocol.MaxTimestampURL bytes.
func IsURL(address string) bool {
	u, err := url.Parse(address)
	if err != nil || len(address) > protocol.MaxTimestampURL {
		return false
	}

	isHTTP := u.Scheme == "http" || u.Scheme == "https"
	return isHTTP && u.Hostname() != "" && u.User == nil
}

var client = &http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}

// Request asks the server at address for a token for data (RFC 3161, 3.4), and returns it verified and in DER. Only the
// SHA-256 of data is sent. The text of an error quotes nothing that the server sent.
func Request(ctx context.Context, address string, data []byte) (token Token, der []byte, err error) {
	nonce := new(big.Int).SetBytes([]byte(rand.Text()[:15]))
	query, err := timestamp.CreateRequest(bytes.NewReader(data), &timestamp.RequestOptions{
		Hash:         crypto.SHA256,
		Certificates: true,
		Nonce:        nonce,
	})
	if err != nil {
		return token, nil, err
	}

	reply, err := post(ctx, address, query)
	if err != nil {
		return token, nil, err
	}

	der, err = tokenInReply(reply, nonce)
	if err != nil {
		return token, nil, neterror.WithText(err, errNoToken.Error())
	}

	token, err = Verify(der, bytes.NewReader(data))
	if err != nil {
		return token, nil, neterror.WithText(err, errNoToken.Error())
	}

	return token, der, nil
}

func post(ctx context.Context, address string, query []byte) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()

	request, err := http.NewRequestWithContext(ctx, http.MethodPost, address, bytes.NewReader(query))
	if err != nil {
		return nil, err
	}

	request.Header.Set("Content-Type", "application/timestamp-query")
	response, err := client.Do(request)
	if err != nil {
		return nil, neterror.Redact(err)
	}
	defer func() { _ = response.Body.Close() }() // read-only

	if response.StatusCode != http.StatusOK {
		return nil, errNoToken
	}

	reply, err := io.ReadAll(io.LimitReader(response.Body, MaxTokenBytes))
	return reply, neterror.Redact(err)
}

func tokenInReply(reply []byte, nonce *big.Int) (der []byte, err error) {
	defer func() {
		if v := recover(); v != nil {
			err = fmt.Errorf("%v", v)
		}
	}()

	parsed, err := timestamp.ParseResponse(reply)
	if err != nil {
		return nil, err
	}
	if parsed.Nonce == nil || parsed.Nonce.Cmp(nonce) != 0 {
		return nil, errors.New("the reply is for another request")
	}

	return parsed.RawToken, nil
}
