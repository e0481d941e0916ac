package member

import "coop/crdt/reason"

// Rules is the latest version of the rules of acts that this program has. It has all earlier ones: a rule that changes
// asks Head.Rules which to apply. Every co-op begins with 1.
const Rules = 1

// NewerRules is the code of what this program cannot judge. It has the version that it takes, and Rules.
const NewerRules = "rules/newer"

// CheckRules says that this program lacks a version of the rules, or nil.
func CheckRules(version int64) error {
	if version > Rules {
		return reason.New(NewerRules, version, Rules)
	}
	return nil
}

// SetRules has later acts judged by a later version, whether this program has it or not. There is no way back.
func (s *State) SetRules(version int64) error {
	if version <= s.Rules {
		return reason.New("rules/not-later", s.Rules)
	}
	s.Rules = version
	return nil
}
