// Package objectstore reads and writes the objects below one prefix of a bucket in an S3-compatible store.
//
// It does not retry: the caller keeps the data and decides when to try again. It takes credentials only from its
// settings, never from the environment or from a metadata service.
package objectstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
	"github.com/minio/minio-go/v7/pkg/s3utils"
)

// defaultRegion is the region that stores without regions expect in signatures.
const defaultRegion = "us-east-1"

// Settings describe a store.
type Settings struct {
	// URL has the form https://HOST[:PORT]/BUCKET[/PREFIX].
	URL string
	// Region may be empty.
	Region                             string
	AccessKey, SecretKey, SessionToken string
	// Proxy may be nil.
	Proxy func(*http.Request) (*url.URL, error)
}

// Store is a client of one store. It is safe for concurrent use.
type Store struct {
	client         *minio.Client
	transport      *http.Transport
	url            string
	bucket, prefix string
}

// New checks the settings and returns a client. It makes no request. The caller must call Close.
func New(s Settings) (*Store, error) {
	u, err := url.Parse(s.URL)
	if err != nil || u.Scheme != "https" && u.Scheme != "http" || u.Hostname() == "" || u.User != nil || u.RawQuery != "" || u.Fragment != "" {
		// The URL is not repeated, because it may contain a password.
		return nil, errors.New("url must have the form https://HOST/BUCKET or https://HOST/BUCKET/PREFIX, without credentials; for Amazon S3, HOST is s3.REGION.amazonaws.com")
	}
	store := &Store{url: s.URL}
	store.bucket, store.prefix, _ = strings.Cut(strings.Trim(u.Path, "/"), "/")
	if err := s3utils.CheckValidBucketName(store.bucket); err != nil {
		return nil, fmt.Errorf("url %s: the path must begin with the name of a bucket: %w", s.URL, err)
	}
	if store.prefix != "" {
		store.prefix += "/"
	}
	store.transport = &http.Transport{
		Proxy: s.Proxy, DialContext: (&net.Dialer{Timeout: 10 * time.Second}).DialContext, TLSHandshakeTimeout: 10 * time.Second,
		ResponseHeaderTimeout: time.Minute, IdleConnTimeout: time.Minute, MaxIdleConnsPerHost: 16, DisableCompression: true,
	}
	store.client, err = minio.New(u.Host, &minio.Options{
		Creds: credentials.NewStaticV4(s.AccessKey, s.SecretKey, s.SessionToken), Secure: u.Scheme == "https", Transport: store.transport,
		Region: cmp.Or(s.Region, s3utils.GetRegionFromURL(*u), defaultRegion), MaxRetries: 1,
	})
	if err != nil {
		return nil, fmt.Errorf("url %s: %w", s.URL, err)
	}
	return store, nil
}

// Close closes idle connections.
func (s *Store) Close() { s.transport.CloseIdleConnections() }

// explain adds the store to an error, and the cause where the library's message does not show it.
func (s *Store) explain(action string, err error) error {
	if err == nil {
		return nil
	}
	if request, ok := errors.AsType[*url.Error](err); ok {
		err = request.Err // its URL would only repeat ours
	}
	if errors.Is(err, context.DeadlineExceeded) {
		return fmt.Errorf("%s %s: the store did not respond in time", action, s.url)
	}
	if code := minio.ToErrorResponse(err).Code; code != "" {
		return fmt.Errorf("%s %s: %s (%s)", action, s.url, strings.TrimSuffix(err.Error(), "."), code)
	}
	return fmt.Errorf("%s %s: %w", action, s.url, err)
}

// Check returns an error unless the bucket exists and the credentials allow listing it.
func (s *Store) Check(ctx context.Context) error {
	// The prefix matches no object, so that the listing is one cheap request.
	for object := range s.client.ListObjectsIter(ctx, s.bucket, minio.ListObjectsOptions{Prefix: s.prefix + "-check-", MaxKeys: 1}) {
		return s.explain("listing", object.Err)
	}
	return s.explain("listing", ctx.Err())
}

// Put stores an object of the given size, which is at most 5 GiB.
func (s *Store) Put(ctx context.Context, key string, content io.Reader, size int64) error {
	_, err := s.client.PutObject(ctx, s.bucket, s.prefix+key, content, size, minio.PutObjectOptions{ContentType: "application/x-tar", DisableMultipart: true})
	return s.explain("writing to", err)
}

// Get returns an object and its size. The error wraps fs.ErrNotExist if there is no such object.
func (s *Store) Get(ctx context.Context, key string) (io.ReadCloser, int64, error) {
	body, info, _, err := minio.Core{Client: s.client}.GetObject(ctx, s.bucket, s.prefix+key, minio.GetObjectOptions{})
	if minio.ToErrorResponse(err).Code == minio.NoSuchKey {
		return nil, 0, fmt.Errorf("object %s: %w", key, fs.ErrNotExist)
	}
	return body, info.Size, s.explain("reading from", err)
}

// Delete removes the objects directly below the prefix for which expired returns true.
func (s *Store) Delete(ctx context.Context, expired func(key string, modified time.Time) bool) error {
	var listErr error
	chosen := func(yield func(minio.ObjectInfo) bool) {
		for object := range s.client.ListObjectsIter(ctx, s.bucket, minio.ListObjectsOptions{Prefix: s.prefix}) {
			if listErr = object.Err; listErr != nil {
				return
			}
			if expired(strings.TrimPrefix(object.Key, s.prefix), object.LastModified) && !yield(object) {
				return
			}
		}
	}
	results, err := s.client.RemoveObjectsWithIter(ctx, s.bucket, chosen, minio.RemoveObjectsOptions{})
	if err == nil {
		for result := range results {
			err = cmp.Or(err, result.Err)
		}
	}
	return s.explain("deleting from", cmp.Or(listErr, err, ctx.Err()))
}
