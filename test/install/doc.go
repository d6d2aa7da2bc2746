// Package install tests the files of a release: packages on machines with a real systemd, the image and
// the Compose file with podman, and "go install".
package install
