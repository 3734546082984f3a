// Package s3 stores files by the SHA-256 of their content in an S3-compatible
// store, behind a blob.Cache.
package s3

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"phonghop/server/internal/store/blob"
)

// Errors of Open.
var (
	// ErrInvalidAddress means that the address is malformed.
	ErrInvalidAddress = errors.New("the address of the documents' store is not s3://BUCKET?endpoint=https://HOST")
	// ErrRefused means that the store rejected the credentials or does not have the bucket.
	ErrRefused = errors.New("the document store rejected the request")
	// ErrOtherRoom means that the bucket or folder belongs to another room. Rooms cannot share one, because one room
	// could delete files that the other uses.
	ErrOtherRoom = errors.New("the bucket holds the documents of another room")
	// ErrNoCredentials means that the environment has no credentials.
	ErrNoCredentials = errors.New("AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY are not set")
)

const bucketClaimTimeout = 10 * time.Second

// Open opens the bucket at address, s3://BUCKET/FOLDER?endpoint=https://HOST, with a cache in folder. The credentials
// are AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN. room is the ID of the room that owns the
// documents.
//
// If the store is unreachable, Open calls onUnreachable, and fails only if that returns an error.
func Open(ctx context.Context, address, folder, room string, onUnreachable func(error) error) (*blob.Cache, error) {
	remote, err := newClient(address, os.Getenv)
	if err != nil {
		return nil, err
	}

	ctx, cancel := context.WithTimeout(ctx, bucketClaimTimeout)
	defer cancel()

	err = remote.claimBucket(ctx, room)
	if err != nil && !errors.Is(err, ErrRefused) && !errors.Is(err, ErrOtherRoom) {
		err = onUnreachable(err)
	}
	if err != nil {
		return nil, fmt.Errorf("open the document store: %w", err)
	}

	return blob.OpenCache(folder, remote)
}
