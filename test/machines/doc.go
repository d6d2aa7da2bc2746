// Package machines tests the files of a release on booted Debian machines; see package guest. "make machines" runs all
// tests. With -short, as in the system suite, only TestPackage runs.
//
// The tests do not run in parallel, because emulated guests need all the processor time of a small host.
//
// The suite needs root on an amd64 host. Without KVM it takes about two hours on two cores. To run a part of it:
//
//	make machines TESTFLAGS='-run TestQuickStart/debian13'
//
// The first run downloads Debian 12 and 13, from ROTA_DEBIAN_MIRROR if that is set, and keeps about 4 GiB of images in
// ~/.cache/rota-guests. Delete that directory to get current packages. To boot quickly, guests run without udev and
// AppArmor.
package machines
