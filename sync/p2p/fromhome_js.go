package p2p

import (
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
)

// fromHome does nothing, because a browser cannot sync from home.
type fromHome struct{}

func newFromHome(*Net) *fromHome { return nil }

func (*fromHome) hides(ma.Multiaddr) bool               { return false }
func (*fromHome) mayHaveReadNote(network.Conn) bool     { return false }
func (*fromHome) mayTell(peer.ID, *session) bool        { return true }
func (*fromHome) noteDial(ma.Multiaddr)                 {}
func (*fromHome) noteWelcome(network.Conn)              {}
func (*fromHome) closeRelay()                           {}
func (*fromHome) isOnlyRelay() bool                     { return false }
func (*fromHome) serves(peer.ID) bool                   { return true }
func (*fromHome) mayCarry(_, _ peer.ID) bool            { return true }
func (*fromHome) meter(s network.Stream) network.Stream { return s }
func (*fromHome) seekRelays()                           {}
