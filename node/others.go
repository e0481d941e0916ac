package node

import (
	"log/slog"

	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/store"
)

const othersName = "others"

// readOthers reads what was seen of other computers when this node last ran.
func readOthers(s *store.Store) (desk.Others, error) {
	var kept []desk.Sighting
	_, err := s.ReadSmall(othersName, &kept)
	return desk.NewOthers(kept), err
}

// keepOthers keeps that for when this node runs again.
func keepOthers(o desk.Others, s *store.Store, log *slog.Logger) {
	if len(o.Parted) == 0 || s.Room() != nil {
		return
	}
	if err := s.SetSmall(othersName, record.Marshal(o.Sightings())); err != nil {
		log.Warn("what others hold is not kept", "error", err)
	}
}
