package membership

import "errors"

var (
	// ErrIdentityLost: the data directory holds state of a node, but the file
	// that says which node (or which life of it) is gone.
	ErrIdentityLost = errors.New("the node's identity is lost")
	// ErrIdentityCorrupt: an identity file is there and cannot be understood.
	ErrIdentityCorrupt = errors.New("the node's identity is corrupt")
	// ErrOtherCluster: a node belongs to another cluster than this one.
	ErrOtherCluster = errors.New("it belongs to another cluster")
	// ErrInvalidConfig: a Config cannot work; the text names the field.
	ErrInvalidConfig = errors.New("invalid membership configuration")
	// ErrMetaTooLarge: what a node says of itself does not fit into gossip.
	ErrMetaTooLarge = errors.New("node metadata is too large")
	// ErrMetaInvalid: a peer announced metadata that is not ours.
	ErrMetaInvalid = errors.New("invalid node metadata")
	// ErrShutdown: the Gossip has been shut down.
	ErrShutdown = errors.New("membership is shut down")
	// ErrBootstrapExpectMismatch: live members disagree on --bootstrap-expect.
	ErrBootstrapExpectMismatch = errors.New("members disagree on --bootstrap-expect")

	// errVotersChanged means that autopilot has chosen a demotion from an outdated configuration.
	errVotersChanged = errors.New("another server has lost its vote since the demotion was decided")
	// errNotInConfiguration: autopilot wanted to promote a removed server.
	errNotInConfiguration = errors.New("the server is not in the raft configuration, or under another address")
	// errNoContact: a node that has never heard a leader has nothing to report.
	errNoContact = errors.New("no contact with a leader yet")
	// errManyAddresses: a name of the join list may lead to members that were not tried.
	errManyAddresses = errors.New("it has more addresses than are tried at a time")
)
