package api

import "context"

type (
	// KeysA says how the keys of this computer are kept.
	KeysA struct {
		Guard  string `json:"guard"`  // none, keyring or passphrase
		Locked bool   `json:"locked"` // nothing is signed for the person before they say the passphrase
		Spare  bool   `json:"spare"`  // the person has spare words
	}
	// ProtectQ gives the keys another guard.
	ProtectQ struct {
		Guard      string `json:"guard"`
		Passphrase string `json:"passphrase,omitempty"` // the new one, of 10 characters or more
		Before     string `json:"before,omitempty"`     // the one they have, if any
	}
	// UnlockQ opens the keys until nothing was signed for 15 minutes.
	UnlockQ struct {
		Passphrase string `json:"passphrase"`
	}

	// WordsA has the 24 words of this person's root key.
	WordsA struct {
		Words string `json:"words"`
		Asked []int  `json:"asked"` // numbers of those by which somebody shows that all stand on paper
	}

	// ForgetWordsQ takes the 24 words off this computer.
	ForgetWordsQ struct {
		Paper string `json:"paper,omitempty"` // what is asked for, as it stands on paper; "": nobody is asked
	}
)

func (v *View) keys(Nothing) (KeysA, error) {
	return KeysA{Guard: v.Guard, Locked: v.Locked, Spare: idOf(v.Me.Spare) != nil}, nil
}

// pass refuses what is guarded while the keys are locked.
func (s *Server) pass(guarded bool) error {
	if !guarded {
		return nil
	}
	return s.node.Latch.Pass()
}

func (s *Server) protect(_ context.Context, q ProtectQ) (Nothing, error) {
	return Nothing{}, s.node.Latch.Protect(q.Guard, q.Passphrase, q.Before)
}

func (s *Server) unlock(_ context.Context, q UnlockQ) (Nothing, error) {
	return Nothing{}, s.node.Latch.Unlock(q.Passphrase)
}
