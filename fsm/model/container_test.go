package model

import "testing"

func TestCheckContainer(t *testing.T) {
	for _, c := range []struct {
		image, volume string
		ok            bool
	}{
		{"alpine", "data:/d", true},
		{"r.example:5000/team/app:v1.2@sha256:0f", "/srv/a b:/d:ro,Z", true},
		{"--privileged", "/a:/d", false},
		{"", "/a:/d", false},
		{"oci-archive:/tmp/a.tar", "/a:/d", false},
		{"oci-archive:1/root/tmp/a.tar", "/a:/d", false}, // podman's folder is /proc
		{"docker-daemon:alpine", "/a:/d", false},
		{"docker:27", "/a:/d", true},
		{"alpine\n", "/a:/d", false},
		{"alpine", "-v:/d", false},
		{"alpine", "../a:/d", false},
		{"alpine", "/a:/d:rshared", false},
		{"alpine", ":/d", false},
	} {
		task := Task{Driver: DriverPodman, Container: &Container{Image: c.image, Volumes: []string{c.volume}}}
		if err := task.CheckContainer(); (err == nil) != c.ok {
			t.Errorf("%q, %q: %v", c.image, c.volume, err)
		}
		if format := (&JobSpec{Tasks: []Task{task}}).Format(); format != FeatureNodeFaults.Format() {
			t.Errorf("format %d", format)
		}
	}
}
