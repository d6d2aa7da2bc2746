package membership

import "errors"

var (
	// ErrIdentityLost means that the data directory belongs to a node, but its ID file or incarnation file is missing.
	ErrIdentityLost = errors.New("the node's identity is lost")
	// ErrIdentityCorrupt means that an identity file exists but has invalid content.
	ErrIdentityCorrupt = errors.New("the node's identity is corrupt")
	// ErrOtherCluster means that a node belongs to a different cluster than this node.
	ErrOtherCluster = errors.New("it belongs to another cluster")
	// ErrInvalidConfig means that a configuration is invalid. The wrapping error names the field.
	ErrInvalidConfig = errors.New("invalid membership configuration")
	// ErrMetaTooLarge means that a node's metadata exceeds memberlist's size limit.
	ErrMetaTooLarge = errors.New("node metadata is too large")
	// ErrMetaInvalid means that a peer's metadata is not in rota's format.
	ErrMetaInvalid = errors.New("invalid node metadata")
	// ErrShutdown means that the Gossip has been shut down.
	ErrShutdown = errors.New("membership is shut down")
	// ErrBootstrapExpectMismatch means that live members have different values of --bootstrap-expect.
	ErrBootstrapExpectMismatch = errors.New("members disagree on --bootstrap-expect")

	// errVotersChanged means that autopilot decided on a demotion based on an outdated Raft configuration.
	errVotersChanged = errors.New("another server has lost its vote since the demotion was decided")
	// errNotInConfiguration means that autopilot tried to promote a server that was removed or has changed its address.
	errNotInConfiguration = errors.New("the server is not in the raft configuration, or has another address there")
	// errNoContact means that a node cannot report its Raft statistics, because no leader has contacted it yet.
	errNoContact = errors.New("no contact with a leader yet")
	// errManyAddresses means that a name in the join list has so many addresses that some may not have been tried.
	errManyAddresses = errors.New("the name has too many addresses to try them all")
)
