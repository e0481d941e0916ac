// Package keys keeps what of a co-op must stay on this computer: the device's
// key, the transport key, the network secret, and the 24 words of the root key
// for as long as the person leaves them here.
//
// A home is one folder of one co-op:
//
//	lock      held while a program has the home open; names its process
//	secrets   0600: everything Secrets has, written as a whole and synced; see wrapping
//	marker    the last record this device signed, outside the store
//	peers     addresses of peers, to find them again, each with the device that was there
//	addresses where the co-op's nodes say that they are, as they signed it
//	store/    the records, see package store
//	photos/   of listings, see package album
//	window    on which port the window is, and the key of the browsers that were let in
//	node.sock the node's local interface, while it runs
//	restoring is there while a backup is put back, see Refill
//
// With what stands beside store/, a store that is lost is filled again by the other
// members' nodes. Each of these files has a checksum. A home is its user's alone:
// see closeFolder. What the marker says is also kept outside the home, see witness.
package keys
