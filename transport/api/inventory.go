package api

import "context"

// Inventory lists the namespaces and the optional features that are in use, as far as the caller may see them.
type Inventory struct {
	// Namespaces lists the first 1,000 namespaces that have jobs, a history, receivers, secrets, calendars or executor apps.
	Namespaces []string `json:"namespaces"`
	// MoreNamespaces is true if there are further namespaces.
	MoreNamespaces bool `json:"more_namespaces,omitempty"`
	// Features lists those of autoscale, calendars, executors, pools and silences that are in use.
	Features []string `json:"features"`
}

// Inventory returns the namespaces and the optional features that are in use.
func (c *Client) Inventory(ctx context.Context) (Inventory, error) {
	return readOne[Inventory](ctx, c, "/v1/inventory", nil, Read{})
}
