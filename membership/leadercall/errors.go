package leadercall

import "errors"

// ErrReplaced means that a call was cancelled because another node has become the leader.
var ErrReplaced = errors.New("the leader has changed")
