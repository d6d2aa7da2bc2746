package fsm

// Advanced returns a channel that closes once the next entry has been applied, whether it changes anything or not, or a
// snapshot has been restored. Read [Store.Index] after this call, and then wait. Any goroutine may call it.
func (s *Store) Advanced() <-chan struct{} {
	for {
		if waiting := s.advanced.Load(); waiting != nil {
			return *waiting
		}
		s.advanced.CompareAndSwap(nil, new(make(chan struct{})))
	}
}

func (s *Store) announceAdvance() {
	if waiting := s.advanced.Swap(nil); waiting != nil {
		close(*waiting)
	}
}
