package cli

import (
	"github.com/spf13/cobra"

	"coop/crdt/reason"
	"coop/node/charset"
)

// EncodingFlag adds --encoding to a command.
func EncodingFlag(c *cobra.Command, name *string) {
	c.Flags().StringVar(name, "encoding", "", "text encoding of the input, such as Windows-1250 (default: detected)")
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
	d, err := charset.Decode(b, t.encoding)
	if doubt := d.Doubt(); err == nil && doubt != nil {
		return "", reason.New("text/unsure-encoding", doubt, d.Encoding)
	}
	return d.Text, err
}
