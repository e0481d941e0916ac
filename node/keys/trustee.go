package keys

import (
	"crypto/hmac"
	"crypto/sha256"
	"errors"
	"io/fs"

	"coop/crdt/reason"
)

// trusteeFile holds a trustee's parts of the keys for secret ballots. It is apart from the store, so that no backup
// has it and no earlier version of it is kept.
const trusteeFile = "trustee"

// TrusteeSecretsLost is the reason code for trustee secrets that are damaged, or belong to another device.
const TrusteeSecretsLost = "trustees/secrets-lost"

// trusteeWrapping encrypts the file under the device key, so that whatever guards that key guards the file too.
func (d *DataDir) trusteeWrapping() wrapping {
	seed := d.Device().Seed()
	mac := hmac.New(sha256.New, seed[:])
	mac.Write([]byte("coop/1 trustee secrets"))
	return wrapping{key: Secret(mac.Sum(nil))}
}

// TrusteeSecrets returns what [DataDir.SetTrusteeSecrets] saved, or nil.
func (d *DataDir) TrusteeSecrets() ([]byte, error) {
	b, err := readOwn(d.path(trusteeFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	} else if err != nil {
		return nil, readError(d.path(trusteeFile), err)
	}
	if b, err = verifyChecksum(b); err == nil {
		b, err = d.trusteeWrapping().cipher().Open(nil, nil, b, nil)
	}
	if err != nil {
		return nil, reason.New(TrusteeSecretsLost)
	}
	return b, nil
}

// SetTrusteeSecrets replaces a trustee's secrets atomically and durably.
func (d *DataDir) SetTrusteeSecrets(b []byte) error {
	sealed := d.trusteeWrapping().cipher().Seal(nil, nil, b, nil)
	if err := d.replaceFile(trusteeFile, sealed); err != nil {
		return writeError(d.path(trusteeFile), err)
	}
	return nil
}
