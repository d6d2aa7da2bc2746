package model

import (
	"encoding/json"
	"strconv"
	"strings"
)

// Value returns the value of a reference to a shard's part of its task, and reports whether name is such a reference.
func (s Slice) Value(name string) (string, bool) {
	switch name {
	case "shard.index":
		return strconv.Itoa(s.Index), true
	case "shard.count":
		return strconv.Itoa(s.Count), true
	case "shard.start":
		return strconv.FormatInt(s.Start, 10), true
	case "shard.end":
		return strconv.FormatInt(s.End, 10), true
	case "shard.items":
		return s.ItemsJSON(), true
	case "shard.item":
		return strings.Join(s.Items, ""), true // validation ensures that there is exactly one
	}
	return "", false
}

// ItemsJSON returns the items as a JSON array.
func (s Slice) ItemsJSON() string {
	if len(s.Items) == 0 {
		return "[]"
	}
	encoded, _ := json.Marshal(s.Items) // strings can always be encoded
	return string(encoded)
}

// Value returns the value of a reference to a node, and reports whether name is such a reference.
func (n *Node) Value(name string) (string, bool) {
	switch name {
	case "node.id":
		return n.ID, true
	case "node.name":
		return n.Name, true
	case "node.region":
		return n.Region, true
	case "node.zone":
		return n.Zone, true
	}
	if key, ok := strings.CutPrefix(name, "node.labels."); ok {
		return n.Labels[key], true
	}
	return "", false
}
