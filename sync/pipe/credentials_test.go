package pipe

import (
	"crypto/x509"
	"encoding/hex"
	"encoding/json"
	"os"
	"testing"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// TestCredentialsMatchVectors compares the credentials with those that an independent program computed.
func TestCredentialsMatchVectors(t *testing.T) {
	type vector struct{ Secret, Key, Password, Certificate, Fingerprint string }
	var vectors []vector
	if err := json.Unmarshal(must(os.ReadFile("../../testdata/vectors/pipe.json")), &vectors); err != nil {
		t.Fatal(err)
	}
	if len(vectors) == 0 {
		t.Fatal("no vectors")
	}
	for _, want := range vectors {
		c := must(Derive([32]byte(must(hex.DecodeString(want.Secret)))))
		got := vector{want.Secret, hex.EncodeToString(must(c.key.Bytes())), c.password,
			hex.EncodeToString(c.certificate), fingerprint(c.certificate)}
		if got != want {
			t.Errorf("got  %v\nwant %v", got, want)
		}
		parsed := must(x509.ParseCertificate(c.certificate))
		if err := parsed.CheckSignature(parsed.SignatureAlgorithm, parsed.RawTBSCertificate, parsed.Signature); err != nil {
			t.Error(err)
		}
	}
}
