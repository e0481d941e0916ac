package api

import (
	"reflect"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/service/market"
)

// checkNoLostCharacters refuses a command with U+FFFD in its text. The character stands for one that a wrong encoding
// has destroyed, and a signed record could never be corrected. Listings from a previous co-op are copied as they are.
func checkNoLostCharacters(request any) error {
	_, isCommand := request.(command.Command)
	if _, isCopy := request.(*market.BringListings); !isCommand || isCopy {
		return nil
	}
	if word := findLostCharacter(reflect.ValueOf(request)); word != "" {
		return reason.New("text/lost-character", text.Begin(strings.ReplaceAll(word, "\ufffd", "?"), 40))
	}
	return nil
}

// findLostCharacter returns the first word with U+FFFD among the strings in v, or "".
func findLostCharacter(v reflect.Value) (word string) {
	switch v.Kind() {
	case reflect.String:
		for word := range strings.FieldsSeq(v.String()) {
			if strings.Contains(word, "\ufffd") {
				return word
			}
		}
	case reflect.Pointer:
		return findLostCharacter(v.Elem())
	case reflect.Struct:
		for i := 0; i < v.NumField() && word == ""; i++ {
			word = findLostCharacter(v.Field(i))
		}
	case reflect.Slice:
		for i := 0; i < v.Len() && word == "" && v.Type().Elem().Kind() != reflect.Uint8; i++ {
			word = findLostCharacter(v.Index(i))
		}
	case reflect.Map:
		for entries := v.MapRange(); entries.Next() && word == ""; {
			word = findLostCharacter(entries.Value())
		}
	}
	return word
}
