package api

import (
	"encoding/json"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
	"coop/node/desk"
	"coop/node/format/charset"
	"coop/node/wish"
)

type (
	// PollTemplate is a poll that members can start again and again.
	PollTemplate struct {
		desk.PollOutline
		ID       record.ID `json:"id"`
		TypeName *Said     `json:"type_name"`
		Author   Who       `json:"author"`
		Mine     bool      `json:"mine"`
	}
	// PollTemplatesA lists the templates by name.
	PollTemplatesA struct {
		Templates []PollTemplate `json:"templates"`
	}
)

// MaxTemplateBytes is the size of the largest file that [ReadPollTemplate] reads.
const MaxTemplateBytes = 256 << 10

// File returns the template as a file for another co-op. It does not name its author.
func (t PollTemplate) File() []byte {
	b, _ := json.MarshalIndent(t.PollOutline, "", "  ") // it has only strings and numbers
	return append(b, '\n')
}

// ReadPollTemplate returns the command that saves a [PollTemplate.File]. The encoding is for a file that is not UTF-8.
func ReadPollTemplate(file []byte, encoding string) (w wish.SavePollTemplate, err error) {
	if len(file) > MaxTemplateBytes {
		return w, reason.New("template/file")
	}
	text, err := charset.Text(file, encoding)
	if err != nil && !reason.Is(err, "charset/binary") {
		return w, err
	}
	d := json.NewDecoder(strings.NewReader(text))
	d.DisallowUnknownFields()
	if d.Decode(&w.PollOutline) != nil || d.More() {
		return w, reason.New("template/file")
	}
	return w, nil
}

func describeTemplate(v *View, t desk.PollTemplate) PollTemplate {
	return PollTemplate{
		PollOutline: t.PollOutline, ID: t.ID, TypeName: v.localize(member.PollTypeName(tally.Type(t.Type))),
		Author: v.who(t.Author), Mine: t.Author == v.Me.ID,
	}
}

func listPollTemplates(v *View, _ Nothing) (PollTemplatesA, error) {
	out := PollTemplatesA{[]PollTemplate{}}
	for _, t := range v.PollTemplates() {
		out.Templates = append(out.Templates, describeTemplate(v, t))
	}
	return out, nil
}

func getPollTemplate(v *View, q IDQ) (PollTemplate, error) {
	t, err := v.FindPollTemplate(q.ID)
	if err != nil {
		return PollTemplate{}, err
	}
	return describeTemplate(v, t), nil
}
