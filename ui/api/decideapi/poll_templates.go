package decideapi

import (
	"encoding/json"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
	"coop/node/format/charset"
	"coop/node/service/decide"
	"coop/ui/api"
)

type (
	// PollTemplate is a poll that members can start again and again.
	PollTemplate struct {
		decide.PollOutline
		ID       record.ID      `json:"id"`
		TypeName *api.Localized `json:"type_name"`
		Author   api.Who        `json:"author"`
		Mine     bool           `json:"mine"`
	}
	// PollTemplatesResponse lists the templates by name.
	PollTemplatesResponse struct {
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
func ReadPollTemplate(file []byte, encoding string) (cmd decide.SavePollTemplate, err error) {
	if len(file) > MaxTemplateBytes {
		return cmd, reason.New("template/file")
	}
	text, err := charset.Text(file, encoding)
	if err != nil && !reason.Is(err, "charset/binary") {
		return cmd, err
	}
	d := json.NewDecoder(strings.NewReader(text))
	d.DisallowUnknownFields()
	if d.Decode(&cmd.PollOutline) != nil || d.More() {
		return cmd, reason.New("template/file")
	}
	return cmd, nil
}

func describeTemplate(pr *api.Presenter, t decide.PollTemplate) PollTemplate {
	return PollTemplate{
		PollOutline: t.PollOutline, ID: t.ID, TypeName: pr.Localize(member.PollTypeName(tally.Type(t.Type))),
		Author: pr.Who(t.Author), Mine: t.Author == pr.Me.ID,
	}
}

func listPollTemplates(pr *api.Presenter, _ api.Nothing) (PollTemplatesResponse, error) {
	out := PollTemplatesResponse{[]PollTemplate{}}
	for _, t := range decide.PollTemplates(pr.View) {
		out.Templates = append(out.Templates, describeTemplate(pr, t))
	}
	return out, nil
}

func getPollTemplate(pr *api.Presenter, q api.IDRequest) (PollTemplate, error) {
	t, err := decide.FindPollTemplate(pr.View, q.ID)
	if err != nil {
		return PollTemplate{}, err
	}
	return describeTemplate(pr, t), nil
}
