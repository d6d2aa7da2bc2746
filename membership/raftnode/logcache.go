package raftnode

import (
	"sync"

	"github.com/hashicorp/raft"
)

// Bounds of the cache. The library's own has none for bytes, and an entry may have megabytes.
const (
	cacheEntries = 128
	cacheBytes   = 1 << 20
)

// logCache keeps the latest entries of a log. That spares followers that keep up, and the idle leader's look at
// its last entry, a read of the store.
type logCache struct {
	raft.LogStore

	mu sync.RWMutex
	// entries follow each other in the log. The last one is kept however large it is.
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
	if len(c.entries) == 0 || index-c.entries[0].Index >= uint64(len(c.entries)) { // an earlier one wraps around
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
