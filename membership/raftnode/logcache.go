package raftnode

import (
	"sync"

	"github.com/hashicorp/raft"
)

// These constants limit the log cache. The Raft library's cache has no limit in bytes, although an entry can have megabytes.
const (
	cacheEntries = 128
	cacheBytes   = 1 << 20
)

// logCache keeps the latest log entries in memory. It avoids reads from the store when the leader replicates to
// up-to-date followers, and when an idle leader looks up its last entry.
type logCache struct {
	raft.LogStore

	mu sync.RWMutex
	// entries holds the cached entries, whose indexes are consecutive. The newest is kept even if it exceeds cacheBytes.
	entries []*raft.Log
	bytes   int
}

func (c *logCache) GetLog(index uint64, out *raft.Log) error {
	if entry := c.cached(index); entry != nil {
		*out = *entry
		return nil
	}
	return c.LogStore.GetLog(index, out)
}

func (c *logCache) cached(index uint64) *raft.Log {
	c.mu.RLock()
	defer c.mu.RUnlock()
	if len(c.entries) == 0 || index-c.entries[0].Index >= uint64(len(c.entries)) { // a lower index underflows
		return nil
	}
	return c.entries[index-c.entries[0].Index]
}

func (c *logCache) StoreLog(entry *raft.Log) error { return c.StoreLogs([]*raft.Log{entry}) }

func (c *logCache) StoreLogs(entries []*raft.Log) error {
	if err := c.LogStore.StoreLogs(entries); err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, entry := range entries {
		if n := len(c.entries); n > 0 && c.entries[n-1].Index+1 != entry.Index {
			c.entries, c.bytes = nil, 0
		}
		c.entries, c.bytes = append(c.entries, entry), c.bytes+len(entry.Data)
	}
	for len(c.entries) > cacheEntries || len(c.entries) > 1 && c.bytes > cacheBytes {
		c.bytes -= len(c.entries[0].Data)
		c.entries[0], c.entries = nil, c.entries[1:]
	}
	return nil
}

func (c *logCache) DeleteRange(low, high uint64) error {
	c.mu.Lock()
	c.entries, c.bytes = nil, 0
	c.mu.Unlock()
	return c.LogStore.DeleteRange(low, high)
}
