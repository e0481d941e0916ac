package record_test

import (
	"bytes"
	"encoding/hex"
	"reflect"
	"testing"

	"coop/crdt/record"
)

type listedLine struct {
	Code  string `field:"1"`
	Count uint32 `field:"2"`
}

type listedBody struct {
	Title string       `field:"1"`
	Doc   record.ID    `field:"2"`
	Lines []listedLine `field:"4"`
	First listedLine   `field:"5"`
	Marks []int64      `field:"6"`
	Later bool         `field:"7,since=3"`
}

func TestFieldIsAcceptedFromItsRulesVersion(t *testing.T) {
	body := listedBody{Title: "a", Lines: []listedLine{{Count: 2}, {}}, Marks: []int64{}}
	b := record.MarshalFields(body)
	if got, want := hex.EncodeToString(b), "82"+"82016161"+"8204"+"82"+"81820202"+"80"; got != want {
		t.Errorf("encoded as %s, want %s", got, want)
	}
	var back listedBody
	body.Marks = nil
	if err := record.UnmarshalFields(b, &back, 2); err != nil || !reflect.DeepEqual(back, body) {
		t.Errorf("decoded %+v, %v", back, err)
	}
	later := record.MarshalFields(listedBody{Later: true})
	if record.UnmarshalFields(later, new(listedBody), 2) == nil || record.UnmarshalFields(later, new(listedBody), 3) != nil {
		t.Error("a field must be accepted from its rules version on, and not before")
	}
}

var malformedFieldLists = map[string]string{
	"unknown number":    "81820301",
	"descending":        "8282068101" + "82016161",
	"repeated":          "8282016161" + "82016161",
	"zero value":        "81820160",
	"empty list":        "81820480",
	"empty struct":      "81820580",
	"nested zero value": "81820581820200",
	"short ID":          "8182024101",
	"overlong number":   "818218016161",
	"null":              "f6",
	"trailing byte":     "8000",
	"no bytes":          "",
}

func TestFieldListIsStrict(t *testing.T) {
	for name, text := range malformedFieldLists {
		if b, _ := hex.DecodeString(text); record.UnmarshalFields(b, new(listedBody), 3) == nil {
			t.Errorf("accepted: %s", name)
		}
	}
}

func FuzzFieldList(f *testing.F) {
	f.Add(record.MarshalFields(listedBody{Title: "a", Lines: []listedLine{{"x", 2}}, First: listedLine{"y", 1}}))
	for _, text := range malformedFieldLists {
		b, _ := hex.DecodeString(text)
		f.Add(b)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		var body listedBody
		if record.UnmarshalFields(b, &body, 2) == nil && (body.Later || !bytes.Equal(record.MarshalFields(body), b)) {
			t.Errorf("accepted %x as %+v", b, body)
		}
	})
}
