package record

import (
	"math"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"coop/internal/lab/tier"
)

type directLine struct {
	_     struct{} `cbor:",toarray"`
	Small int8
	Count uint32 `field:"1"`
	Price int64  `field:"2"`
	Text  string `field:"30,since=3"`
}

type directBody struct {
	_      struct{} `cbor:",toarray"`
	hidden int
	ID     ID           `field:"1"`
	Lines  []directLine `field:"2"`
	One    directLine   `field:"3"`
	On     bool         `field:"4"`
	Raw    []byte       `field:"5"`
	Name   Bytes        `field:"6"`
	Hash   [3]byte      `field:"7"`
	Keys   [][]Key      `field:"8"`
	Big    uint64       `field:"9"`
	Own    ownEncoding  `field:"10"`
}

type ownEncoding string

func (o ownEncoding) MarshalCBOR() ([]byte, error) { return Marshal([]byte(o)), nil }

func (o *ownEncoding) UnmarshalCBOR(b []byte) error {
	var content []byte
	err := Unmarshal(b, &content)
	*o = ownEncoding(content)
	return err
}

func directSamples() (all [][]byte) {
	lines := []directLine{{Small: -128, Count: 24, Price: math.MinInt64, Text: "Äpfel"}, {}, {Count: 1 << 16, Price: 256}}
	for _, b := range []directBody{{}, {Lines: lines[2:], On: true}, {
		ID: ID{1}, Lines: lines, One: lines[0], On: true, Raw: []byte{0}, Name: "\xff", Hash: [3]byte{2},
		Keys: [][]Key{{}, {{3}}}, Big: math.MaxUint64, Own: "x",
	}} {
		all = append(all, Marshal(b), MarshalFields(b))
	}
	return all
}

// checkDirectDecoder demands that both decoders accept the same input, with the same result.
func checkDirectDecoder(t *testing.T, b []byte) {
	for _, rules := range []int64{0, 2, 3} { // 0 stands for the plain encoding
		var got, want directBody
		err := unmarshalByLibrary(b, &want)
		if rules > 0 {
			want = directBody{}
			err = unmarshalFieldsByLibrary(b, &want, rules)
		}
		if err != nil {
			want = directBody{}
		}
		if ok := decodeDirectly(b, &got, rules > 0, rules); ok != (err == nil) || !reflect.DeepEqual(got, want) {
			t.Fatalf("%x under rules %d: got %+v, %v; want %+v, %v", b, rules, got, ok, want, err)
		}
	}
}

func TestDirectDecoderAgreesWithTheLibrary(t *testing.T) {
	tier.Long(t)
	random := rand.New(rand.NewPCG(1, 1))
	for _, sample := range directSamples() {
		for at := range sample {
			checkDirectDecoder(t, sample[:at+1])
			checkDirectDecoder(t, slices.Delete(slices.Clone(sample), at, at+1))
			for _, c := range []byte{0, 1, 0x18, 0x20, 0x40, 0x60, 0x80, 0x81, 0xf6, byte(random.Uint32())} {
				checkDirectDecoder(t, slices.Replace(slices.Clone(sample), at, at+1, c))
				checkDirectDecoder(t, slices.Insert(slices.Clone(sample), at, c))
			}
		}
	}
}

func TestDirectDecoderLeavesDeepAndUsedValuesAlone(t *testing.T) {
	type deep []deep
	var nested, got deep
	for range maxNesting {
		nested = deep{nested}
	}
	if Unmarshal(Marshal(nested), &got) == nil {
		t.Errorf("%d levels of arrays were accepted", maxNesting+1)
	}
	used := directBody{hidden: 1}
	if err := Unmarshal(Marshal(directBody{On: true}), &used); err != nil || used.hidden != 1 || !used.On {
		t.Errorf("got %+v, %v", used, err)
	}
}

func FuzzDirectDecoder(f *testing.F) {
	for _, sample := range directSamples() {
		f.Add(sample)
	}
	f.Fuzz(checkDirectDecoder)
}
