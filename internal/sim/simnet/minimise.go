package simnet

import (
	"errors"
	"slices"
)

// Minimise shrinks a failing run. It replays cfg at most runs times, omitting more and more actions and faults, and
// returns the smallest configuration found that violates the same [Rule], with that violation. If cfg does not fail,
// the violation is nil.
//
// The smaller run may violate the rule in a different way, because omitting an action changes its consequences.
func Minimise(cfg Config, runs int) (Config, *Broken) {
	least, broken := runToFailure(cfg)
	if broken == nil {
		return cfg, nil
	}
	cfg.Only = least
	for size := len(cfg.Only); size > 0; size /= 2 {
		for at := 0; at < len(cfg.Only) && runs > 0; runs-- {
			less := cfg
			less.Only = slices.Delete(slices.Clone(cfg.Only), at, min(at+size, len(cfg.Only)))
			if happened, b := runToFailure(less); b != nil && b.Rule == broken.Rule {
				cfg.Only, broken = happened, b
			} else {
				at += size
			}
		}
	}
	return cfg, broken
}

// runToFailure runs a world and returns the actions that ran and the violation, or nil and nil if the run passes.
func runToFailure(cfg Config) (happened []string, b *Broken) {
	w := New(cfg)
	if !errors.As(w.Run(), &b) {
		return nil, nil
	}
	for _, name := range w.Happened {
		if w.only == nil || w.only[name] {
			happened = append(happened, name)
		}
	}
	return happened, b
}
