// Package security applies the node's key file. It switches connections to TLS when the cluster is secured, and
// seals and opens the secrets and the certificate key that are stored in the log.
package security
