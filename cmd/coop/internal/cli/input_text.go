package cli

import (
	"github.com/spf13/cobra"

	"coop/node/format/charset"
)

// EncodingFlag adds --encoding to a command.
func EncodingFlag(c *cobra.Command, name *string) {
	c.Flags().StringVar(name, "encoding", "", "text encoding of input that is not UTF-8, such as Windows-1252")
}

// AddEncodingFlags adds --encoding to each command below c that can read a text from standard input.
func (t *Terminal) AddEncodingFlags(c *cobra.Command) {
	readsText := c.Flags().Lookup("text") != nil || c.Name() == "comment" ||
		(c.Name() == "edit" && c.Parent().Name() == "comment")
	if readsText && c.Flags().Lookup("encoding") == nil {
		EncodingFlag(c, &t.encoding)
	}
	for _, sub := range c.Commands() {
		t.AddEncodingFlags(sub)
	}
}

// ReadText returns text, or the content of standard input if text is "-".
func (t *Terminal) ReadText(text string) (string, error) {
	if text != "-" {
		return text, nil
	}
	b, err := t.readTextBytes()
	if err != nil {
		return "", err
	}
	return charset.Text(b, t.encoding)
}
