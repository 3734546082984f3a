package neterror

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"net"
	"net/http"
)

// Redact returns an error whose text holds nothing that the peer sent, or nil if err is nil. errors.Is and errors.As
// still find err.
func Redact(err error) error {
	if err == nil {
		return nil
	}
	return WithText(err, describe(err))
}

// WithText is like Redact, for a caller that can describe the error better.
func WithText(err error, text string) error { return &redactedError{err, text} }

type redactedError struct {
	cause error
	text  string
}

func (e *redactedError) Error() string { return e.text }
func (e *redactedError) Unwrap() error { return e.cause }

// describe uses only texts that are known to be safe, because parsers quote their input in many ways.
func describe(err error) string {
	if op, ok := errors.AsType[*net.OpError](err); ok {
		return op.Error() // an address, and an error of the operating system or the name of a TLS alert
	}

	netErr, isNetErr := errors.AsType[net.Error](err)
	invalid, isInvalid := errors.AsType[x509.CertificateInvalidError](err)
	switch {
	case isNetErr && netErr.Timeout():
		return "the server did not answer in time"
	case errors.Is(err, context.Canceled):
		return "the request was cancelled"
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
		return "the server closed the connection"
	case is[tls.RecordHeaderError](err), errors.Is(err, http.ErrSchemeMismatch):
		return "the server does not use TLS on this port"
	case is[x509.HostnameError](err):
		return "the server's certificate is for another host name"
	case is[x509.UnknownAuthorityError](err):
		return "the server's certificate is from an unknown authority"
	case isInvalid && invalid.Reason == x509.Expired:
		return "the server's certificate has expired or is not valid yet"
	case isInvalid, is[*tls.CertificateVerificationError](err):
		return "the server's certificate is not valid"
	}

	return "no valid response; check the address and the port"
}

func is[E error](err error) bool {
	_, ok := errors.AsType[E](err)
	return ok
}
