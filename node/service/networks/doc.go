// Package networks has the commands, queries and tasks for a co-op that belongs to a network of co-ops: joining it,
// finishing and approving payments between co-ops, questions about shared listings, and the vote that delegates share.
//
// A network is itself a co-op, whose members are co-ops and act through their delegates' devices. Paying someone in
// another co-op is an ordinary payment to an address, in package [coop/node/service/payments]. Connections between
// computers are in package [coop/node/service/peers].
package networks
