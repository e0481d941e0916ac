package node_test

import (
	"testing"
	"time"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/node/view"
	"coop/sync/wire"
)

// TestCertificatesAreVerifiedOutsideTheLoop checks that certificates are verified on the network's
// goroutine and not in the loop, so that a stranger who sends many delays
// nobody.
func TestCertificatesAreVerifiedOutsideTheLoop(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	var vouch wire.Vouch
	for i := range wire.MaxVouch {
		key := record.NewPrivate([32]byte{200, byte(i)})
		vouch.Certificates = append(vouch.Certificates, key.Certify(record.CertificateTerms{Device: key.Public()}))
	}
	before := record.Remembered()
	busy, over, read := make(chan struct{}), make(chan struct{}), make(chan error, 1)
	go func() {
		read <- ana.Read(t.Context(), func(*view.View) {
			close(busy)
			<-over
		})
	}()
	<-busy
	taken := make(chan struct{})
	go func() {
		ana.Message(1, vouch)
		close(taken)
	}()
	for end := time.Now().Add(10 * time.Second); record.Remembered() < before+wire.MaxVouch && time.Now().Before(end); {
		time.Sleep(time.Millisecond)
	}
	if n := record.Remembered() - before; n < wire.MaxVouch {
		t.Errorf("while the loop was busy %d of %d certificates were verified", n, wire.MaxVouch)
	}
	close(over)
	<-taken
	if err := <-read; err != nil {
		t.Error(err)
	}
}
