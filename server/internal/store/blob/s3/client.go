package s3

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"path"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"phonghop/server/internal/store/blob"
)

const (
	maxAttempts         = 4
	responseTimeout     = 30 * time.Second // after the last byte was sent
	maxOwnerRoomIDBytes = 100
)

// client accesses one S3 bucket. Object names match the file paths of package blob (ab/abcd…), so files can be copied
// directly between a bucket and a local store.
type client struct {
	minio.Core
	bucket, prefix string
}

// newClient parses an address of the form s3://BUCKET/FOLDER?endpoint=URL&region=NAME.
func newClient(address string, env func(string) string) (*client, error) {
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "s3" || u.Host == "" || u.User != nil {
		return nil, ErrInvalidAddress
	}

	q := u.Query()
	endpoint, err := url.Parse(q.Get("endpoint"))
	switch {
	case err != nil:
		return nil, ErrInvalidAddress
	case *endpoint == url.URL{}:
		endpoint = &url.URL{Scheme: "https", Host: "s3.amazonaws.com"}
	case !isHTTPOrigin(endpoint):
		return nil, ErrInvalidAddress
	}

	creds := credentials.Value{
		AccessKeyID:     env("AWS_ACCESS_KEY_ID"),
		SecretAccessKey: env("AWS_SECRET_ACCESS_KEY"),
		SessionToken:    env("AWS_SESSION_TOKEN"),
	}
	if creds.AccessKeyID == "" || creds.SecretAccessKey == "" {
		return nil, ErrNoCredentials
	}

	secure := endpoint.Scheme == "https"
	transport, err := minio.DefaultTransport(secure)
	if err != nil {
		return nil, err
	}

	transport.ResponseHeaderTimeout = responseTimeout
	core, err := minio.NewCore(endpoint.Host, &minio.Options{
		Creds:      credentials.NewStaticV4(creds.AccessKeyID, creds.SecretAccessKey, creds.SessionToken),
		Secure:     secure,
		Region:     q.Get("region"),
		Transport:  transport,
		MaxRetries: maxAttempts,
	})
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrInvalidAddress, err)
	}

	return &client{Core: *core, bucket: u.Host, prefix: path.Clean("/" + u.Path)[1:]}, nil
}

// isHTTPOrigin reports whether u is an HTTP or HTTPS address with a host and no path.
func isHTTPOrigin(u *url.URL) bool {
	isHTTP := u.Scheme == "https" || u.Scheme == "http"
	return isHTTP && u.Host != "" && path.Clean("/"+u.Path) == "/"
}

func (c *client) objectName(hash string) string { return path.Join(c.prefix, hash[:2], hash) }

// Put implements blob.RemoteStore. The store verifies the content against its hash.
func (c *client) Put(ctx context.Context, f *os.File, info blob.HashAndSize) error {
	_, err := c.PutObject(ctx, c.bucket, c.objectName(info.Hash), f, info.SizeBytes, "", info.Hash,
		minio.PutObjectOptions{ContentType: "application/octet-stream", DisableContentSha256: true}) // disables only per-chunk signing
	return mapError(err)
}

// Get implements blob.RemoteStore.
func (c *client) Get(ctx context.Context, hash string) (io.ReadCloser, error) {
	body, _, _, err := c.GetObject(ctx, c.bucket, c.objectName(hash), minio.GetObjectOptions{})
	return body, mapError(err)
}

// Delete implements blob.RemoteStore.
func (c *client) Delete(ctx context.Context, hash string) error {
	err := mapError(c.RemoveObject(ctx, c.bucket, c.objectName(hash), minio.RemoveObjectOptions{}))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// ownerObjectName is the object that contains the ID of the owning room.
const ownerObjectName = "room"

// claimBucket checks that the bucket is accessible and belongs to this room. If no room owns the bucket yet, it records
// this room as the owner.
func (c *client) claimBucket(ctx context.Context, room string) error {
	name := path.Join(c.prefix, ownerObjectName)
	body, _, _, err := c.GetObject(ctx, c.bucket, name, minio.GetObjectOptions{})
	if err = mapError(err); errors.Is(err, fs.ErrNotExist) {
		sum := sha256.Sum256([]byte(room))
		_, err = c.PutObject(
			ctx,
			c.bucket,
			name,
			strings.NewReader(room),
			int64(len(room)),
			"",
			hex.EncodeToString(sum[:]),
			minio.PutObjectOptions{DisableContentSha256: true},
		)

		return mapError(err)
	}

	if err != nil {
		return err
	}
	defer func() { _ = body.Close() }() // nothing was written

	owner, err := io.ReadAll(io.LimitReader(body, maxOwnerRoomIDBytes))
	if err == nil && string(owner) != room {
		err = fmt.Errorf("%w: the owner is %s", ErrOtherRoom, owner)
	}

	return err
}

// mapError converts an S3 error to fs.ErrNotExist, blob.ErrNoSpace or ErrRefused.
func mapError(err error) error {
	var resp minio.ErrorResponse
	if !errors.As(err, &resp) {
		return err
	}

	switch {
	case resp.Code == minio.NoSuchKey:
		return fmt.Errorf("%w: %w", fs.ErrNotExist, err)
	case resp.StatusCode == http.StatusInsufficientStorage, resp.Code == "QuotaExceeded":
		return fmt.Errorf("%w: %w", blob.ErrNoSpace, err)
	case resp.StatusCode >= 400 && resp.StatusCode < 500:
		return fmt.Errorf("%w: %w", ErrRefused, err)
	}

	return err
}
