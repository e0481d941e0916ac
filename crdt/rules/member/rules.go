package member

import "coop/crdt/reason"

// Rules is the latest version of the state machine's rules that this program implements. It also
// implements all earlier versions: each rule that differs between them is a [Feature]. Every
// co-op starts at version 1.
const Rules = 10

// NewerRules is the reason code for rules that this program does not implement. Its arguments are
// the required version and [Rules].
const NewerRules = "rules/newer"

// CheckRules returns an error if this program does not implement the given version of the rules.
func CheckRules(version int64) error {
	if version > Rules {
		return reason.New(NewerRules, version, Rules)
	}
	return nil
}

// SetRules switches later operations to a higher version of the rules, even one that this program
// does not implement. It cannot be undone. If that version has [KeptBylaws], a clause whose default
// differs under it is set to the value that was in force.
func (s *State) SetRules(version int64) error {
	if version <= s.Rules {
		return reason.New("rules/not-later", s.Rules)
	}
	hadShares, notice := s.Has(Bookkeeping), s.NoticePeriods()
	s.Rules = version
	if hadShares && s.Has(KeptBylaws) && s.NoticePeriods() != notice {
		s.Bylaws = s.Bylaws.With(Setting{Name: ShareNotice, Number: notice})
	}
	return nil
}

// NeedsUpgrade is the reason code for a feature that the co-op's rules do not have yet. Its argument
// is the version that has it.
const NeedsUpgrade = "rules/upgrade-needed"

// NeedRules returns an error unless the co-op has adopted at least the given version of the rules.
func (s *State) NeedRules(version int64) error {
	if s.Rules < version {
		return reason.New(NeedsUpgrade, version)
	}
	return nil
}
