package record_test

import (
	"fmt"
	"log"

	"coop/crdt/record"
)

// A device signs a record, and a peer decodes and verifies it.
func Example() {
	device := record.NewPrivate([32]byte{1}) // a real seed is random
	header := record.Header{Seq: 1, Depth: 1, Kind: "greeting"}
	signed, err := record.New(header, []byte("hello"), device)
	if err != nil {
		log.Fatal(err)
	}

	received, err := record.Decode(signed.Encode())
	if err != nil {
		log.Fatal(err)
	}
	if err := received.Verify(); err != nil {
		log.Fatal(err)
	}
	fmt.Printf("record %s by %s says %q\n", received.ID.Short(), received.Device.Short(), received.Body)

	// The ID and the signature cover only the header, which has the body's hash. Both survive erasing the body.
	erased, err := record.Decode(signed.Erase().Encode())
	if err != nil {
		log.Fatal(err)
	}
	if err := erased.Verify(); err != nil {
		log.Fatal(err)
	}
	fmt.Printf("record %s by %s says %q\n", erased.ID.Short(), erased.Device.Short(), erased.Body)

	// Output:
	// record hwnzse4u by z3gbkb64 says "hello"
	// record hwnzse4u by z3gbkb64 says ""
}
