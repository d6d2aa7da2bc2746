// Package netswitch is a user-space switch that forwards IPv4 packets between the TUN devices of network namespaces,
// and injects network faults. For each direction of each pair of addresses, it can add delay and jitter, drop or
// reorder packets, limit the rate, or block all traffic.
//
// It works on kernels without netem, and offers faults that netem does not, such as a cut in one direction or between
// two of three machines. Because it forwards whole packets, TCP behaves as on a real faulty network: it retransmits,
// backs off and times out.
//
// # Guarantees
//
//   - A packet is delivered at most once, to the device of its destination, and not before the delay of its link has
//     passed.
//   - The packets of a link stay in order, unless its Reorder is set.
//   - A link queues at most maxQueued packets and drops the rest, as a router does.
//   - Cutting a link also drops the packets that are in flight on it.
//   - The loss and the delay of each packet are determined by the seed and the order of arrival.
//
// A device that fails because its namespace is gone is removed, and the others keep working. The methods of [Switch]
// are safe for concurrent use.
package netswitch
