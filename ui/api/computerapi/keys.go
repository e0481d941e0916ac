package computerapi

import (
	"context"

	"coop/ui/api"
	"coop/ui/api/peopleapi"
)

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

func getKeys(pr *api.Presenter, _ api.Nothing) (KeysResponse, error) {
	return KeysResponse{Guard: pr.Guard, Locked: pr.Locked, Spare: api.OptionalID(pr.Me.Spare) != nil}, nil
}

func protect(_ context.Context, s *api.Server, q ProtectRequest) (api.Nothing, error) {
	return api.Nothing{}, s.Node.KeyLock.Protect(q.Guard, q.Passphrase, q.Before)
}

func unlock(_ context.Context, s *api.Server, q UnlockRequest) (api.Nothing, error) {
	return api.Nothing{}, s.Node.KeyLock.Unlock(q.Passphrase)
}

// These handlers pass a request on to the node or the process.

func recoveryPhrase(_ context.Context, s *api.Server, _ api.Nothing) (out WordsResponse, err error) {
	words, err := s.Node.KeyLock.Words()
	if err == nil {
		out.Words, out.Asked = words.String(), words.Asked()
	}
	return out, err
}

func forgetPhrase(ctx context.Context, s *api.Server, q ForgetWordsRequest) (api.Nothing, error) {
	return api.Nothing{}, s.Node.ForgetWords(ctx, q.Paper)
}

func lock(_ context.Context, s *api.Server, _ api.Nothing) (api.Nothing, error) {
	return api.Nothing{}, s.Node.KeyLock.Lock()
}

func trustHome(ctx context.Context, s *api.Server, _ api.Nothing) (api.Nothing, error) {
	return api.Nothing{}, s.Node.TrustHome(ctx)
}

func confirmClock(ctx context.Context, s *api.Server, _ api.Nothing) (api.Nothing, error) {
	return api.Nothing{}, s.Node.ClockOK(ctx)
}

// DevicesResponse lists the user's computers.
type DevicesResponse struct {
	Devices []peopleapi.Device `json:"devices"`
}

func listDevices(pr *api.Presenter, _ api.Nothing) (DevicesResponse, error) {
	return DevicesResponse{peopleapi.PresentMember(pr, pr.Me).Devices}, nil
}
