// Package config reads an agent's configuration from flags and from an HCL file, fills in the defaults and
// validates the result. A flag overrides the file.
package config
