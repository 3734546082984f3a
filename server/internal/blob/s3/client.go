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

	"phonghop/server/internal/blob"
)

const (
	tries        = 4
	answerWithin = 30 * time.Second // after the last byte was sent
	ownerBytes   = 100
)

// client speaks with one bucket. Objects are named as files are in the folder of
// package blob, ab/abcd…, so that either can be copied to the other.
type client struct {
	minio.Core
	bucket, folder string
}

// newClient takes apart s3://BUCKET/FOLDER?endpoint=URL&region=NAME.
func newClient(address string, env func(string) string) (*client, error) {
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "s3" || u.Host == "" || u.User != nil {
		return nil, ErrAddress
	}
	q := u.Query()
	at, err := url.Parse(q.Get("endpoint"))
	switch {
	case err != nil:
		return nil, ErrAddress
	case *at == url.URL{}:
		at = &url.URL{Scheme: "https", Host: "s3.amazonaws.com"}
	case at.Scheme != "https" && at.Scheme != "http" || at.Host == "" || path.Clean("/"+at.Path) != "/":
		return nil, ErrAddress
	}
	who := credentials.Value{AccessKeyID: env("AWS_ACCESS_KEY_ID"), SecretAccessKey: env("AWS_SECRET_ACCESS_KEY"), SessionToken: env("AWS_SESSION_TOKEN")}
	if who.AccessKeyID == "" || who.SecretAccessKey == "" {
		return nil, ErrNoKeys
	}
	secure := at.Scheme == "https"
	transport, err := minio.DefaultTransport(secure)
	if err != nil {
		return nil, err
	}
	transport.ResponseHeaderTimeout = answerWithin
	core, err := minio.NewCore(at.Host, &minio.Options{
		Creds: credentials.NewStaticV4(who.AccessKeyID, who.SecretAccessKey, who.SessionToken), Secure: secure, Region: q.Get("region"), Transport: transport, MaxRetries: tries,
	})
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrAddress, err)
	}
	return &client{*core, u.Host, path.Clean("/" + u.Path)[1:]}, nil
}

func (c *client) name(hash string) string { return path.Join(c.folder, hash[:2], hash) }

// Put implements blob.Remote. The store verifies the content against its hash.
func (c *client) Put(ctx context.Context, f *os.File, info blob.Info) error {
	_, err := c.PutObject(ctx, c.bucket, c.name(info.Hash), f, info.Bytes, "", info.Hash,
		minio.PutObjectOptions{ContentType: "application/octet-stream", DisableContentSha256: true}) // that is of its parts
	return explain(err)
}

// Get implements blob.Remote.
func (c *client) Get(ctx context.Context, hash string) (io.ReadCloser, error) {
	body, _, _, err := c.GetObject(ctx, c.bucket, c.name(hash), minio.GetObjectOptions{})
	return body, explain(err)
}

// Delete implements blob.Remote.
func (c *client) Delete(ctx context.Context, hash string) error {
	err := explain(c.RemoveObject(ctx, c.bucket, c.name(hash), minio.RemoveObjectOptions{}))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// ownerName is an object that has the id of the room whose documents these are.
const ownerName = "room"

// claim finds out whether the place lets us in, and is this room's or nobody's yet.
func (c *client) claim(ctx context.Context, room string) error {
	name := path.Join(c.folder, ownerName)
	body, _, _, err := c.GetObject(ctx, c.bucket, name, minio.GetObjectOptions{})
	if err = explain(err); errors.Is(err, fs.ErrNotExist) {
		sum := sha256.Sum256([]byte(room))
		_, err = c.PutObject(ctx, c.bucket, name, strings.NewReader(room), int64(len(room)), "", hex.EncodeToString(sum[:]), minio.PutObjectOptions{DisableContentSha256: true})
		return explain(err)
	}
	if err != nil {
		return err
	}
	defer func() { _ = body.Close() }() // only read
	was, err := io.ReadAll(io.LimitReader(body, ownerBytes))
	if err == nil && string(was) != room {
		err = fmt.Errorf("%w: it has those of %s", ErrOtherRoom, was)
	}
	return err
}

// explain gives an answer of the store the name that files have for it.
func explain(err error) error {
	var said minio.ErrorResponse
	if !errors.As(err, &said) {
		return err
	}
	switch {
	case said.Code == minio.NoSuchKey:
		return fmt.Errorf("%w: %w", fs.ErrNotExist, err)
	case said.StatusCode == http.StatusInsufficientStorage, said.Code == "QuotaExceeded":
		return fmt.Errorf("%w: %w", blob.ErrNoSpace, err)
	case said.StatusCode >= 400 && said.StatusCode < 500:
		return fmt.Errorf("%w: %w", ErrRefused, err)
	}
	return err
}
