// Package peers says what this node knows of other devices. It is the lowest service, and has no commands.
//
//   - Which devices are online, and whether enough tellers can be reached to commit an operation: [Reached],
//     [TellersReachable] and [LastSeen].
//   - How far the user's records have travelled: [DeliveryOf], [ReachOf] and [Undelivered].
//   - How long records take where they go by drive: [UsualConfirmation], [SlowVoters] and [NextTrip].
//   - Which acts were rejected for good, and can be repeated: [LostActs].
//
// Tellers are the validators, and an act is an operation that they order. Most answers here are estimates from this
// node's sessions and from timestamps. They may lead to advice, but no rule may depend on them.
package peers
