package seal

import (
	"cmp"
	"iter"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/sealed"
)

const (
	// maxWait bounds the random delay after which a device passes keys, unless another has by then.
	maxWait = 10 * time.Second

	// maxDailyBytes bounds the deliveries that one other author's texts cause in a day. An author could otherwise use
	// up a reader's quota by leaving recipients out.
	maxDailyBytes = 1 << 20
	day           = 24 * time.Hour

	// Estimates of what a delivery takes from that quota.
	recordBytes, recipientBytes, textBytes = 1024, 200, 90
)

// passing caches the progress of key deliveries between calls of [Keyring.Due]. Losing it only costs time.
type passing struct {
	changed uint64     // the value of [coop.Coop.Changed] at the last call
	newest  record.Key // the owner's newest device then
	dueAt   time.Time  // when to look for missing keys, or zero

	// Texts that need no delivery, for as long as the readers stay as they were and no delivery is erased.
	settled map[record.ID]bool
	readers directory
	erased  int

	spent      map[record.ID]int // by author, the bytes since spentSince
	spentSince time.Time
	retryAt    time.Time // when the deliveries that exceeded [maxDailyBytes] are due, or zero if there are none
}

// Due returns the deliveries that the device should write now, and when to call it again, or zero. The caller must
// also call it whenever the co-op has changed. If urgent is set, it returns all deliveries without waiting.
func (k *Keyring) Due(now time.Time, urgent bool) (due []coop.Automatic, next time.Time) {
	if !k.coop.HasSealed() {
		return nil, next
	}
	if changed := k.coop.Changed(); changed != k.changed {
		k.changed = changed
		if k.approvedDevice() {
			k.dueAt = now
		} else if k.dueAt.IsZero() {
			k.dueAt = now.Add(maxWait/10 + time.Duration(k.random.Int64N(int64(maxWait*9/10))))
		}
	}
	if now.Sub(k.spentSince).Abs() >= day {
		if !k.retryAt.IsZero() {
			k.dueAt = now
		}
		k.spent = map[record.ID]int{}
		k.spentSince = now
		k.retryAt = time.Time{}
	}
	if wait := k.dueAt.Sub(now); !urgent && (k.dueAt.IsZero() || (0 < wait && wait <= maxWait)) {
		return nil, cmp.Or(k.dueAt, k.retryAt)
	}
	batches, more := k.collect(urgent)
	k.dueAt = (time.Time{})
	if more {
		k.dueAt = now.Add(time.Millisecond) // lets the node answer other requests in between
	}
	for _, b := range batches {
		if box, err := Box(b.keys, b.Recipients); err == nil { // the rules admit no key that age refuses
			parts := sealed.Parts{Header: record.Marshal(b.Delivery), Box: box}
			due = append(due, coop.Automatic{Kind: document.KindCreate, Body: parts.Create(sealed.KeysSchemaName)})
		}
	}
	return due, cmp.Or(k.dueAt, k.retryAt)
}

// approvedDevice reports whether this device has added another to its owner since the last call.
func (k *Keyring) approvedDevice() bool {
	me, err := k.coop.People().Author(k.device.Public())
	if err != nil || len(me.Devices) == 0 {
		return false
	}
	before, h := k.newest, k.coop.History()
	k.newest = me.Devices[len(me.Devices)-1]
	added, held := h.IntroducedBy(k.newest)
	return before != record.Key{} && before != k.newest && held && h.At(added).Device == k.device.Public()
}

// A batch is a delivery with its keys in the clear. All its recipients are eligible for all of them.
type batch struct {
	sealed.Delivery
	keys []byte
}

// collect returns the keys that eligible recipients lack. Unless urgent is set, it stops after a full batch and reports
// that there may be more.
func (k *Keyring) collect(urgent bool) (batches []*batch, more bool) {
	readers := newDirectory(k.coop, k.device.Public())
	if len(readers.own) == 0 {
		return nil, false
	}
	all := newDeliveries(readers.state)
	if !readers.agrees(k.readers) || all.Erased.Len() != k.erased {
		k.settled = map[record.ID]bool{}
	}
	k.readers, k.erased = *readers, all.Erased.Len()
	k.readers.state = nil // it may point into a cache file that is about to be replaced
	opened, filling := 0, map[string]*batch{}
	for t := range k.unsettled(all, readers.own[0]) {
		missing := k.missing(all, t, readers.eligible(t.Header))
		if len(missing) == 0 {
			k.settled[t.ID] = true
			continue
		}
		if k.spent[t.Owner] > maxDailyBytes && !slices.Contains(readers.own, t.Device) {
			k.retryAt = k.spentSince.Add(day)
			continue
		}
		key, _, err := k.open(all, t)
		if err != nil {
			_, k.settled[t.ID] = k.findKey(all, t) // no later delivery can repair the text itself
			continue
		}
		for recipients := range slices.Chunk(missing, sealed.MaxRecipients) {
			group := string(record.Marshal(recipients))
			b := filling[group]
			if b == nil || len(b.Texts) == sealed.MaxDelivered {
				b = &batch{Delivery: sealed.Delivery{Recipients: recipients}}
				batches, filling[group] = append(batches, b), b
				k.spent[t.Owner] += recordBytes + len(recipients)*recipientBytes
			}
			b.Texts, b.keys = append(b.Texts, t.ID), append(b.keys, key[:]...)
			k.spent[t.Owner] += textBytes
		}
		opened++
		if opened == sealed.MaxDelivered && !urgent {
			return batches, true
		}
	}
	return batches, false
}

// unsettled iterates over the texts whose keys were sent to this device or its root key, unless settled or erased.
func (k *Keyring) unsettled(all deliveries, root record.Key) iter.Seq[sealed.Text] {
	return func(yield func(sealed.Text) bool) {
		seen := map[record.ID]bool{}
		for _, recipient := range []record.Key{k.device.Public(), root} {
			for doc := range all.SealedFor(recipient) {
				if k.settled[doc] {
					continue
				}
				for _, id := range append([]record.ID{doc}, all.get(doc).Texts...) {
					if k.settled[id] || seen[id] {
						continue
					}
					seen[id] = true
					if t, ok := all.Sealed.Get(id); ok && !all.Erasures.Has(id) && !yield(t) {
						return
					}
				}
			}
		}
	}
}

// missing returns those of the eligible keys to which no reader has sent the key of t.
func (k *Keyring) missing(all deliveries, t sealed.Text, eligible []record.Key) []record.Key {
	missing, h := difference(eligible, t.Header.Recipients), k.coop.History()
	for id := range all.DeliveriesOf(t.ID) {
		if len(missing) == 0 {
			break
		}
		ref, _ := h.Find(id)
		if signer := h.At(ref).Device; signer == k.device.Public() || slices.Contains(eligible, signer) {
			missing = difference(missing, all.get(id).Recipients)
		}
	}
	return missing
}
