package decide

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/node/command"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/kit"
)

// Fields with which the form of a poll gives effects to its options.
const (
	changeField  = "change"  // one value for each [optionChange] that was added
	targetField  = "target"  // the key of the option that is getting a change
	kindField    = "kind"    // the kind of that change
	effectPrefix = "effect-" // precedes the names of that change's own fields
)

// optionChange is an effect that applies if one option wins. Forms carry it from step to step as JSON.
type optionChange struct {
	Option string // see optionKey
	command.Change
}

// optionKey identifies an option by its content, so that a change stays with it when the options are reordered.
func optionKey(o decide.PollOption) string { return cmp.Or(o.Text, o.When, o.Person) }

// postedChanges returns the changes that the posted form carries.
func postedChanges(r *kit.Request) (all []optionChange, err error) {
	for _, value := range r.PostForm[changeField] {
		var c optionChange
		if json.Unmarshal([]byte(value), &c) != nil {
			return nil, reason.New("request/field", changeField)
		}
		all = append(all, c)
	}
	return all, nil
}

// addChanges gives each change to its option.
func addChanges(options []decide.PollOption, changes ...optionChange) error {
	for _, c := range changes {
		i := slices.IndexFunc(options, func(o decide.PollOption) bool { return optionKey(o) == c.Option })
		if i < 0 {
			return reason.New("option/gone", c.Option)
		}
		options[i].Changes = append(options[i].Changes, c.Change)
	}
	return nil
}

// attachChange adds the change that was just filled in to the form, unless the poll would be refused with it.
func attachChange(r *kit.Request) (string, error) {
	cmd, err := pollCommand(r)
	if err != nil {
		return kit.ShowAgain, err
	}
	values := command.Values{}
	for name, typed := range r.PostForm {
		if name, ok := strings.CutPrefix(name, effectPrefix); ok {
			values[name] = typed
		}
	}
	c := optionChange{r.Typed(targetField), service.AllEffects.ChangeFromForm(r.Typed(kindField), values)}
	if err := addChanges(cmd.Options, c); err != nil {
		return kit.ShowAgain, err
	}
	if err := r.Backend.Client.Try(r.Context(), cmd); err != nil {
		return kit.ShowAgain, err
	}
	encoded, err := json.Marshal(c)
	r.PostForm.Add(changeField, string(encoded))
	return kit.ShowAgain, err
}

// pollFields returns the posted fields that describe the poll, for the next step to carry along.
func pollFields(r *kit.Request) []kit.Field {
	return slices.DeleteFunc(r.InputFields(), func(f kit.Field) bool {
		return slices.Contains([]string{"seen", targetField, kindField}, f.Name) ||
			strings.HasPrefix(f.Name, effectPrefix)
	})
}

// optionEffectKinds returns the effects that the pages offer for the options of a type of poll. Restoring access is
// left out, because only a proposal of its own shows the verification code.
func optionEffectKinds(pr *api.Presenter, t tally.Type) []decideapi.EffectKind {
	return slices.DeleteFunc(decideapi.EffectKinds(pr), func(k decideapi.EffectKind) bool {
		return k.Group == nil || k.Kind == proposal.EffectRecover || k.Kind == proposal.EffectRules ||
			!proposal.MayCarry(t, k.Kind)
	})
}

// fillChangeForm builds the form for the kind of change that was chosen in the preview.
func (p *newPollPage) fillChangeForm(pr *api.Presenter, r *kit.Request) error {
	i := slices.IndexFunc(p.Kinds, func(k decideapi.EffectKind) bool { return k.Kind == r.Typed(kindField) })
	if i < 0 {
		return reason.New("request/field", kindField)
	}
	p.Kind, p.Title, p.Fields = p.Kinds[i].Kind, p.Kinds[i].Title, decideapi.EffectForm(pr, p.Kinds[i].Kind, nil)
	for i := range p.Fields {
		p.Fields[i].Name = effectPrefix + p.Fields[i].Name
	}
	p.prefix, p.unfilled, p.Typed = effectPrefix, r.Typed("do") == "pick", pollFields(r)
	p.Target = r.Typed(targetField)
	p.TargetName = optionName(pr, p.Target)
	return p.fillBylaws(pr, r, r.Typed(effectPrefix+"clause"))
}

// optionName returns the text to show for an option's key, which is an ID if the option is a person.
func optionName(pr *api.Presenter, key string) string {
	if id, err := record.ParseID(key); err == nil {
		if m, ok := pr.State.People.Members.Get(id); ok {
			return m.Name
		}
	}
	return key
}

// addedChange is a change as the poll's form lists it.
type addedChange struct{ Value, Option, Title string }

// fillAddedChanges lists the changes that the posted form carries.
func (p *newPollPage) fillAddedChanges(pr *api.Presenter, r *kit.Request) {
	changes, _ := postedChanges(r) // the action has reported the error
	for i, c := range changes {
		if k := slices.IndexFunc(p.Kinds, func(k decideapi.EffectKind) bool { return k.Kind == c.Kind }); k >= 0 {
			added := addedChange{r.PostForm[changeField][i], optionName(pr, c.Option), p.Kinds[k].Title.Text}
			p.Added = append(p.Added, added)
		}
	}
}

// OptionKey returns the key of the previewed option with a number.
func (p newPollPage) OptionKey(number int) string { return optionKey(p.Command.Options[number-1]) }
