package api

import "context"

type (
	// KeysResponse says how this computer's keys are protected.
	KeysResponse struct {
		Guard  string `json:"guard"`  // none, keyring or passphrase
		Locked bool   `json:"locked"` // whether the passphrase is needed before signing
		Spare  bool   `json:"spare"`  // whether the user has a spare recovery phrase
	}
	// ProtectRequest changes how the keys are protected.
	ProtectRequest struct {
		Guard      string `json:"guard"`                // none, keyring or passphrase
		Passphrase string `json:"passphrase,omitempty"` // the new passphrase, of at least 10 characters
		Before     string `json:"before,omitempty"`     // the current passphrase, if any
	}
	// UnlockRequest unlocks the keys until nothing has been signed for 15 minutes.
	UnlockRequest struct {
		Passphrase string `json:"passphrase"`
	}

	// WordsResponse holds the user's recovery phrase.
	WordsResponse struct {
		Words string `json:"words"`
		Asked []int  `json:"asked"` // positions of the words with which the user proves having a copy
	}

	// ForgetWordsRequest deletes the recovery phrase from this computer.
	ForgetWordsRequest struct {
		Paper string `json:"paper,omitempty"` // the requested words from the user's copy; empty skips the check
	}
)

func getKeys(pr *Presenter, _ Nothing) (KeysResponse, error) {
	return KeysResponse{Guard: pr.Guard, Locked: pr.Locked, Spare: idOf(pr.Me.Spare) != nil}, nil
}

// checkUnlocked refuses a guarded request while the keys are locked.
func (s *Server) checkUnlocked(guarded bool) error {
	if !guarded {
		return nil
	}
	return s.node.KeyLock.Pass()
}

func (s *Server) protect(_ context.Context, q ProtectRequest) (Nothing, error) {
	return Nothing{}, s.node.KeyLock.Protect(q.Guard, q.Passphrase, q.Before)
}

func (s *Server) unlock(_ context.Context, q UnlockRequest) (Nothing, error) {
	return Nothing{}, s.node.KeyLock.Unlock(q.Passphrase)
}
