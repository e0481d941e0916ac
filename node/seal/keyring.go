package seal

import (
	"math/rand/v2"
	"slices"
	"unicode/utf8"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/sealed"
)

// The reason codes of [Keyring.Open].
const (
	NoKey   = "sealed/not-reader" // the device has been sent no key that fits
	Damaged = "sealed/damaged"    // the text was altered, copied from another document, or is too long
)

// A Keyring opens sealed texts for one device. It keeps keys in memory only, and never keeps a text. It must be used
// from the goroutine that owns the co-op.
type Keyring struct {
	coop   *coop.Coop
	device *record.Private
	root   func() *record.Private
	random *rand.Rand

	boxes map[record.ID][]byte // by document, the content of each box that was tried
	passing
}

// NewKeyring returns the keyring of a device. The function root returns the owner's root key, or nil while the device
// lacks the recovery phrase. random is used only for delays.
func NewKeyring(c *coop.Coop, device *record.Private, root func() *record.Private, random *rand.Rand) *Keyring {
	return &Keyring{coop: c, device: device, root: root, random: random, boxes: map[record.ID][]byte{}}
}

// Open returns the words of a text of the state s.
func (k *Keyring) Open(s *coop.State, t sealed.Text) (string, error) {
	_, text, err := k.open(newDeliveries(s), t)
	return text, err
}

func (k *Keyring) open(all deliveries, t sealed.Text) (textKey, string, error) {
	key, found := k.findKey(all, t)
	if !found && k.identityAmong(t.Header.Recipients) == nil {
		return key, "", reason.New(NoKey)
	}
	parts := k.coop.SealedParts(t.ID)
	plain, err := Cipher(key).Open(nil, nil, parts.Text, associatedData(all.People.Coop, t.Device, parts.Header))
	if !found || err != nil || !utf8.Valid(plain) || utf8.RuneCount(plain) > sealed.MaxLen {
		return textKey{}, "", reason.New(Damaged)
	}
	return key, string(plain), nil
}

// findKey looks for the key that a text commits to, in its own box and then in deliveries.
func (k *Keyring) findKey(all deliveries, t sealed.Text) (key textKey, found bool) {
	try := func(doc record.ID, recipients []record.Key, position int) bool {
		keys := k.unbox(doc, recipients)
		return copy(key[:], keys[min(len(keys), position*keyLen):]) == keyLen && key.hash() == t.Header.KeyHash
	}
	if try(t.ID, t.Header.Recipients, 0) {
		return key, true
	}
	for id := range all.DeliveriesOf(t.ID) {
		if d := all.get(id); try(id, d.Recipients, slices.Index(d.Texts, t.ID)) {
			return key, true
		}
	}
	return textKey{}, false
}

// unbox returns the content of a document's box, or nothing if it does not open.
func (k *Keyring) unbox(doc record.ID, recipients []record.Key) []byte {
	keys, tried := k.boxes[doc]
	if tried {
		return keys
	}
	if identity := k.identityAmong(recipients); identity != nil {
		keys, _ = Unbox(k.coop.SealedParts(doc).Box, identity) // a damaged box has no key that fits
		k.boxes[doc] = slices.Clone(keys)
	}
	return keys
}

// identityAmong returns the private key that this device has for one of recipients, or nil.
func (k *Keyring) identityAmong(recipients []record.Key) *record.Private {
	if slices.Contains(recipients, k.device.Public()) {
		return k.device
	}
	if root := k.root(); root != nil && slices.Contains(recipients, root.Public()) {
		return root
	}
	return nil
}

// deliveries decodes each delivery of a state once, although hundreds of texts may lead to it.
type deliveries struct {
	*coop.State
	decoded map[record.ID]sealed.Delivery
}

func newDeliveries(s *coop.State) deliveries { return deliveries{s, map[record.ID]sealed.Delivery{}} }

func (all deliveries) get(id record.ID) sealed.Delivery {
	d, ok := all.decoded[id]
	if !ok {
		if d, ok = all.Deliveries.Get(id); ok {
			all.decoded[id] = d
		}
	}
	return d
}
