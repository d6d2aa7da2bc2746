package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"path"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"
)

// image describes the container image for one architecture. docs/cluster/container-image.md explains its
// settings to users.
type image struct {
	// tree is the directory with the program and the licenses.
	tree      string
	arch      string
	reference string
	created   time.Time
	zones     []entry
}

// write stores the image in dir as an OCI image layout.
func (i image) write(dir string) error {
	tag, err := name.NewTag(i.reference, name.StrictValidation)
	if err != nil {
		return fmt.Errorf("the name of the image must have the form REGISTRY/NAME:TAG: %w", err)
	}
	img, err := i.build(tag.TagStr())
	if err != nil {
		return fmt.Errorf("building the image: %w", err)
	}
	out, err := layout.Write(dir, empty.Index)
	if err != nil {
		return err
	}
	// Podman takes the name of a loaded image from the first annotation, and containerd from the second.
	names := map[string]string{"org.opencontainers.image.ref.name": i.reference, "io.containerd.image.name": i.reference}
	if err := out.AppendImage(img, layout.WithAnnotations(names), layout.WithPlatform(v1.Platform{OS: "linux", Architecture: i.arch})); err != nil {
		return err
	}
	return writeDockerManifest(out, img, i.reference)
}

func (i image) build(version string) (v1.Image, error) {
	files, err := rootFS(i.tree, i.zones, i.created)
	if err != nil {
		return nil, err
	}
	open := func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(files)), nil }
	layer, err := tarball.LayerFromOpener(open, tarball.WithMediaType(types.OCILayer), tarball.WithCompressedCaching)
	if err != nil {
		return nil, err
	}
	created := v1.Time{Time: i.created}
	base, err := mutate.ConfigFile(
		mutate.ConfigMediaType(mutate.MediaType(empty.Image, types.OCIManifestSchema1), types.OCIConfigJSON),
		&v1.ConfigFile{OS: "linux", Architecture: i.arch, Created: created, RootFS: v1.RootFS{Type: "layers"}, Config: settings(version)},
	)
	if err != nil {
		return nil, err
	}
	return mutate.Append(base, mutate.Addendum{Layer: layer, History: v1.History{Created: created, CreatedBy: "make dist"}})
}

// settings returns the defaults of a container. There is no health check, because a worker has no port
// that could be checked.
func settings(version string) v1.Config {
	return v1.Config{
		Entrypoint: []string{"/usr/bin/rota"},
		Cmd:        []string{"--help"},
		// Kubernetes can verify runAsNonRoot only for a numeric user.
		User:         fmt.Sprintf("%[1]d:%[1]d", userID),
		WorkingDir:   "/",
		Env:          []string{"PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"},
		Volumes:      map[string]struct{}{"/var/lib/rota": {}},
		ExposedPorts: map[string]struct{}{"7700/tcp": {}, "7701/tcp": {}, "7702/tcp": {}, "7702/udp": {}},
		Labels: map[string]string{
			"org.opencontainers.image.title":       "rota",
			"org.opencontainers.image.description": "A job scheduler for a cluster of machines",
			"org.opencontainers.image.source":      "https://github.com/rota-scheduler/rota",
			"org.opencontainers.image.licenses":    "Apache-2.0",
			"org.opencontainers.image.version":     version,
		},
	}
}

// writeDockerManifest adds manifest.json, which "docker load" needs unless Docker stores its images in
// containerd. "docker save" combines the two formats in the same way.
func writeDockerManifest(out layout.Path, img v1.Image, reference string) error {
	manifest, err := img.Manifest()
	if err != nil {
		return err
	}
	blob := func(d v1.Descriptor) string { return path.Join("blobs", d.Digest.Algorithm, d.Digest.Hex) }
	entry := tarball.Descriptor{Config: blob(manifest.Config), RepoTags: []string{reference}}
	for _, layer := range manifest.Layers {
		entry.Layers = append(entry.Layers, blob(layer))
	}
	text, err := json.Marshal(tarball.Manifest{entry})
	if err != nil {
		return err
	}
	return out.WriteFile("manifest.json", text, 0o644)
}
