// Package objectstore reads and writes the objects below one prefix of a bucket in an S3-compatible store.
//
// It does not retry: the caller keeps the data and decides when to try again. It takes credentials only from its
// settings, never from the environment or from a metadata service.
package objectstore

import (
	"cmp"
	"context"
	"crypto/md5" //nolint:gosec // S3 defines this checksum
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"hash"
	"io"
	"io/fs"
	"net"
	"net/http"
	"net/url"
	"strings"
	"sync"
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
	// VirtualHosted means that URL has the form https://BUCKET.HOST[:PORT][/PREFIX] instead.
	VirtualHosted bool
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
	// checkKey names the object that Check writes. It is random, because all servers share the prefix.
	checkKey string
}

// New checks the settings and returns a client. It makes no request. The caller must call Close.
func New(s Settings) (*Store, error) {
	u, err := url.Parse(s.URL)
	if err != nil || u.Scheme != "https" && u.Scheme != "http" || u.Hostname() == "" || u.User != nil || u.RawQuery != "" || u.Fragment != "" {
		// The URL is not repeated, because it may contain a password.
		return nil, errors.New("url must have the form https://HOST/BUCKET or https://HOST/BUCKET/PREFIX, without credentials; for Amazon S3, HOST is s3.REGION.amazonaws.com")
	}
	store := &Store{url: s.URL, checkKey: "-check-" + rand.Text()}
	lookup, path := minio.BucketLookupAuto, strings.Trim(u.Path, "/")
	if s.VirtualHosted {
		if net.ParseIP(u.Hostname()) != nil || !strings.Contains(u.Host, ".") {
			return nil, fmt.Errorf("url %s: with virtual_hosted, the host must have the form BUCKET.HOST", s.URL)
		}
		lookup, store.prefix = minio.BucketLookupDNS, path
		store.bucket, u.Host, _ = strings.Cut(u.Host, ".")
	} else {
		store.bucket, store.prefix, _ = strings.Cut(path, "/")
	}
	if err := s3utils.CheckValidBucketName(store.bucket); err != nil {
		return nil, fmt.Errorf("url %s: the path must begin with the name of a bucket, or the host if virtual_hosted = true: %w", s.URL, err)
	}
	if store.prefix != "" {
		store.prefix += "/"
	}
	store.transport = &http.Transport{
		OnProxyConnectResponse: func(_ context.Context, proxy *url.URL, _ *http.Request, resp *http.Response) error {
			if resp.StatusCode == http.StatusOK {
				return nil
			}
			return fmt.Errorf("the proxy %s refused the connection with status %d: check the settings proxy and no_proxy", proxy.Host, resp.StatusCode)
		},
		Proxy: s.Proxy, DialContext: (&net.Dialer{Timeout: 10 * time.Second}).DialContext, TLSHandshakeTimeout: 10 * time.Second,
		ResponseHeaderTimeout: time.Minute, IdleConnTimeout: time.Minute, MaxIdleConnsPerHost: 16, DisableCompression: true,
	}
	store.client, err = minio.New(u.Host, &minio.Options{
		Creds: credentials.NewStaticV4(s.AccessKey, s.SecretKey, s.SessionToken), Secure: u.Scheme == "https", Transport: store.transport,
		Region: cmp.Or(s.Region, s3utils.GetRegionFromURL(*u), defaultRegion), MaxRetries: 1, BucketLookup: lookup,
	})
	if err != nil {
		return nil, fmt.Errorf("url %s: %w", s.URL, err)
	}
	store.keepEndpoint(u, s.Region)
	return store, nil
}

// keepEndpoint stops the library from replacing an Amazon host with the dual-stack host from its own table of regions,
// which a firewall or a VPC endpoint may not allow.
func (s *Store) keepEndpoint(endpoint *url.URL, region string) {
	s.client.SetS3EnableDualstack(strings.Contains(endpoint.Host, "dualstack"))
	// The host for transfer acceleration is used verbatim, which also covers regions that the table lacks. The library
	// refuses it for a bucket with dots. If the host is not in the configured region, only the region's host can work.
	inRegion := region == "" || region == cmp.Or(s3utils.GetRegionFromURL(*endpoint), defaultRegion)
	if inRegion && !strings.Contains(s.bucket, ".") && !s3utils.IsAmazonExpressRegionalEndpoint(*endpoint) {
		s.client.SetS3TransferAccelerate(endpoint.Host)
	}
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

// Check returns an error unless objects can be listed, written and read.
func (s *Store) Check(ctx context.Context) error {
	if err := s.checkListing(ctx); err != nil {
		return err
	}
	const content = "rota has written this object to check the store. You can delete it.\n"
	err := s.Put(ctx, s.checkKey, func(w io.Writer) error {
		_, err := io.WriteString(w, content)
		return err
	})
	if err != nil {
		return err
	}
	// A store that refuses deletions can still take output. That error is reported when output expires.
	defer func() { _ = s.client.RemoveObject(ctx, s.bucket, s.prefix+s.checkKey, minio.RemoveObjectOptions{}) }()
	body, _, err := s.Get(ctx, s.checkKey)
	if err != nil {
		return err
	}
	defer body.Close()
	stored, err := io.ReadAll(io.LimitReader(body, int64(len(content))+1))
	if err == nil && string(stored) != content {
		err = errors.New("an object differs from what was written: check that url names the store's S3 endpoint")
	}
	return s.explain("reading from", err)
}

func (s *Store) checkListing(ctx context.Context) error {
	// The prefix matches at most one object, so that the listing is one cheap request.
	for object := range s.client.ListObjectsIter(ctx, s.bucket, minio.ListObjectsOptions{Prefix: s.prefix + s.checkKey, MaxKeys: 1}) {
		err := s.explain("listing", object.Err)
		// A store responds with NoSuchKey if the host names the bucket, and the path is taken for an object.
		if code := minio.ToErrorResponse(object.Err).Code; code == minio.NoSuchKey || strings.HasSuffix(code, "DomainForbidden") {
			return fmt.Errorf("%w: write url as https://BUCKET.HOST/PREFIX, and set virtual_hosted = true", err)
		}
		return err
	}
	return s.explain("listing", ctx.Err())
}

// Put stores the object that write produces, which is at most 5 GiB. It calls write twice: first for the size and the
// checksum, which the store verifies and which a bucket with Object Lock requires.
func (s *Store) Put(ctx context.Context, key string, write func(io.Writer) error) error {
	sum := &countingHash{Hash: md5.New()} //nolint:gosec // S3 defines this checksum
	if err := write(sum); err != nil {
		return err
	}
	content, w := io.Pipe()
	var writing sync.WaitGroup
	defer writing.Wait()
	defer content.Close()
	writing.Go(func() { w.CloseWithError(write(w)) })
	// Over plain HTTP the library would sign the content in chunks, which Alibaba OSS and other stores reject. Its own option
	// for the checksum would read the whole object into memory.
	options := minio.PutObjectOptions{ContentType: "application/x-tar", DisableContentSha256: true}
	_, err := minio.Core{Client: s.client}.PutObject(ctx, s.bucket, s.prefix+key, content, sum.size, base64.StdEncoding.EncodeToString(sum.Sum(nil)), "", options)
	return s.explain("writing to", err)
}

// countingHash also counts the bytes that it hashes.
type countingHash struct {
	hash.Hash
	size int64
}

func (h *countingHash) Write(p []byte) (int, error) {
	h.size += int64(len(p))
	return h.Hash.Write(p)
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
