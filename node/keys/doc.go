// Package keys manages a data directory ([DataDir]) and the secrets in it: the
// device key, the transport key, the co-op's network secret, and the recovery
// phrase for as long as the user leaves it there.
//
// A data directory belongs to one device in one co-op. It contains:
//
//	format     the version of these files; see CheckFormat
//	lock       locked while a process has the directory open; holds its ID
//	secrets    the Secrets, mode 0600, optionally encrypted, replaced atomically
//	marker     the last record that this device signed; see Marker
//	peers      addresses at which devices were last seen
//	addresses  address lists that the co-op's nodes have signed
//	window     the web UI's port, and the key of its browser sessions
//	store/     the records; see package store
//	photos/    the photos of listings; see package photostore
//	past/      imported histories; see package archive
//	node.sock  the node's local API, while it runs
//	restoring  present while a backup is being restored; see DataDir.Refill
//
// The files outside store/ are enough to refill a lost store from other members'
// nodes. The secrets, marker, peers, addresses and window files have checksums.
// A copy of the marker is kept outside the directory, to detect a rollback of
// the whole disk.
//
// Only its owner may have access to a data directory. [Open] tightens the
// permissions and rejects links and files of other users.
package keys
