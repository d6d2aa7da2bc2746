// Package guest boots Debian machines under QEMU for tests. Unlike the machines of package machine, a guest has its own
// kernel, so it has the cgroup layout that users have, and a power cut discards its page cache.
//
// Guests use KVM if the host has hardware virtualization, and are emulated otherwise. An emulated guest needs about half
// a processor core.
// Guests can reach only each other and the test, whose network namespace has no other interface.
//
// The first use of an [Image] downloads and builds it, which takes a few minutes. Images are kept in the user's cache
// directory, in rota-guests. Everything else is removed when the test ends.
package guest
